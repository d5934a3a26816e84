//! How to call each service whose operations take a document.

use Protocol::{Json, Query, Rest};

/// A service's signing name, and its protocol.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Api(pub(super) &'static str, pub(super) Protocol);

#[derive(Clone, Copy, Debug)]
pub(super) enum Protocol {
    /// The protocol's version, and the prefix of `X-Amz-Target`.
    Json(&'static str, &'static str),
    /// The API's version.
    Query(&'static str),
    /// JSON, posted to `/operationName`.
    Rest,
}

impl Api {
    pub(crate) fn service(self) -> &'static str {
        self.0
    }
}

pub(crate) const ADMIN: Api = Api("millrace", Json("1.0", "Millrace"));
pub(crate) const ANALYTICS: Api = Api("kinesisanalytics", Json("1.1", "KinesisAnalytics_20180523"));
pub(crate) const AUTOSCALING: Api = Api("autoscaling", Query("2011-01-01"));
pub(crate) const CLOUDWATCH: Api = Api("monitoring", Json("1.0", "GraniteServiceVersion20100801"));
pub(crate) const DYNAMODB: Api = Api("dynamodb", Json("1.0", "DynamoDB_20120810"));
pub(crate) const FIREHOSE: Api = Api("firehose", Json("1.1", "Firehose_20150804"));
pub(crate) const KINESIS: Api = Api("kinesis", Json("1.1", "Kinesis_20131202"));
pub(crate) const KMS: Api = Api("kms", Json("1.1", "TrentService"));
pub(crate) const LOGS: Api = Api("logs", Json("1.1", "Logs_20140328"));
pub(crate) const SNS: Api = Api("sns", Query("2010-03-31"));
pub(crate) const SQS: Api = Api("sqs", Json("1.0", "AmazonSQS"));
pub(crate) const VIDEO: Api = Api("kinesisvideo", Rest);
