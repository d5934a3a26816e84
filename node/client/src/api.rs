//! How to call each service whose operations take a document.

use ClientProtocol::{Json, Query, Rest};

/// A service's signing name, and its protocol.
#[derive(Clone, Copy, Debug)]
pub struct ServiceApi(pub(crate) &'static str, pub(crate) ClientProtocol);

#[derive(Clone, Copy, Debug)]
pub(crate) enum ClientProtocol {
    /// The protocol's version, and the prefix of `X-Amz-Target`.
    Json(&'static str, &'static str),
    /// The API's version.
    Query(&'static str),
    /// JSON, posted to `/operationName`.
    Rest,
}

impl ServiceApi {
    pub fn service(self) -> &'static str {
        self.0
    }
}

pub const ADMIN: ServiceApi = ServiceApi("millrace", Json("1.0", "Millrace"));
pub const ANALYTICS: ServiceApi =
    ServiceApi("kinesisanalytics", Json("1.1", "KinesisAnalytics_20180523"));
pub const AUTOSCALING: ServiceApi = ServiceApi("autoscaling", Query("2011-01-01"));
pub const CLOUDWATCH: ServiceApi =
    ServiceApi("monitoring", Json("1.0", "GraniteServiceVersion20100801"));
pub const DYNAMODB: ServiceApi = ServiceApi("dynamodb", Json("1.0", "DynamoDB_20120810"));
pub const FIREHOSE: ServiceApi = ServiceApi("firehose", Json("1.1", "Firehose_20150804"));
pub const KINESIS: ServiceApi = ServiceApi("kinesis", Json("1.1", "Kinesis_20131202"));
pub const KMS: ServiceApi = ServiceApi("kms", Json("1.1", "TrentService"));
pub const LOGS: ServiceApi = ServiceApi("logs", Json("1.1", "Logs_20140328"));
pub const SNS: ServiceApi = ServiceApi("sns", Query("2010-03-31"));
pub const SQS: ServiceApi = ServiceApi("sqs", Json("1.0", "AmazonSQS"));
pub const VIDEO: ServiceApi = ServiceApi("kinesisvideo", Rest);
