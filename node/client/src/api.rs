//! How to call each service whose operations take a document.

use Protocol::{Json, Query, Rest};

/// A service's signing name, and its protocol.
#[derive(Clone, Copy, Debug)]
pub struct Api(pub(crate) &'static str, pub(crate) Protocol);

#[derive(Clone, Copy, Debug)]
pub(crate) enum Protocol {
    /// The protocol's version, and the prefix of `X-Amz-Target`.
    Json(&'static str, &'static str),
    /// The API's version.
    Query(&'static str),
    /// JSON, posted to `/operationName`.
    Rest,
}

impl Api {
    pub fn service(self) -> &'static str {
        self.0
    }
}

pub const ADMIN: Api = Api("millrace", Json("1.0", "Millrace"));
pub const ANALYTICS: Api = Api("kinesisanalytics", Json("1.1", "KinesisAnalytics_20180523"));
pub const AUTOSCALING: Api = Api("autoscaling", Query("2011-01-01"));
pub const CLOUDWATCH: Api = Api("monitoring", Json("1.0", "GraniteServiceVersion20100801"));
pub const DYNAMODB: Api = Api("dynamodb", Json("1.0", "DynamoDB_20120810"));
pub const FIREHOSE: Api = Api("firehose", Json("1.1", "Firehose_20150804"));
pub const KINESIS: Api = Api("kinesis", Json("1.1", "Kinesis_20131202"));
pub const KMS: Api = Api("kms", Json("1.1", "TrentService"));
pub const LOGS: Api = Api("logs", Json("1.1", "Logs_20140328"));
pub const SNS: Api = Api("sns", Query("2010-03-31"));
pub const SQS: Api = Api("sqs", Json("1.0", "AmazonSQS"));
pub const VIDEO: Api = Api("kinesisvideo", Rest);
