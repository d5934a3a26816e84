//! The errors for an account that has as many resources of a kind as its quota allows.
//!
//! AWS has no quota for queues, platform applications and provisioned streams. They get the error
//! that their service has for similar limits.

use crate::error::ApiError;
use crate::{dynamodb, kinesis, sns, sqs};

/// `OverLimit` of SQS.
pub fn too_many_queues(limit: u64) -> ApiError {
    ApiError::new(&sqs::errors::OVER_LIMIT, reached(limit, "queues"))
}

/// `TopicLimitExceeded` of SNS.
pub fn too_many_topics() -> ApiError {
    ApiError::new(&sns::errors::TOPIC_LIMIT_EXCEEDED, "Topic limit exceeded")
}

/// `InvalidParameter` of SNS. The model has no error of a limit for this operation.
pub fn too_many_applications(limit: u64) -> ApiError {
    sns::errors::invalid(reached(limit, "platform applications"))
}

/// `LimitExceededException` of Kinesis. `what` is the plural of what is counted.
pub fn too_many_streams(limit: u64, what: &str) -> ApiError {
    ApiError::new(&kinesis::errors::LIMIT_EXCEEDED, reached(limit, what))
}

/// `LimitExceededException` of DynamoDB.
pub fn too_many_tables(limit: u64) -> ApiError {
    let message = format!("Subscriber limit exceeded: {}", reached(limit, "tables"));
    ApiError::new(&dynamodb::errors::LIMIT_EXCEEDED, message)
}

fn reached(limit: u64, what: &str) -> String {
    format!("The account has reached its limit of {limit} {what} in this region.")
}
