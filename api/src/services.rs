//! The table of services: the only place that names them all.
//!
//! A request goes to the service that it names. Otherwise SNS's `AddPermission` would run as SQS's,
//! because both have the same name in the query protocol.

use bytes::Bytes;
use http::HeaderName;
use http::request::Parts;

use crate::protocol::{
    self, Framing, OperationSpec, RecognisedRequest, RejectedRequest, ServiceEntry,
};
use crate::{
    admin, analytics, autoscaling, cloudwatch, dynamodb, ec2, firehose, glue, iam, kinesis, kms,
    lambda, logs, sns, sqs, sts, video,
};

/// An operation of any service that is served.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum AnyOperation {
    /// An SQS operation.
    Sqs(sqs::Operation),
    /// An SNS operation.
    Sns(sns::Operation),
    /// A Kinesis Data Streams operation.
    Kinesis(kinesis::Operation),
    /// A Data Firehose operation.
    Firehose(firehose::Operation),
    /// An operation of Managed Service for Apache Flink.
    Analytics(analytics::Operation),
    /// A Kinesis Video Streams operation.
    Video(video::Operation),
    /// A Glue operation.
    Glue(glue::Operation),
    /// A DynamoDB operation.
    DynamoDb(dynamodb::Operation),
    /// A CloudWatch operation.
    CloudWatch(cloudwatch::Operation),
    /// An Auto Scaling operation.
    AutoScaling(autoscaling::Operation),
    /// An operation on launch templates.
    Ec2(ec2::Operation),
    /// An IAM operation.
    Iam(iam::Operation),
    /// A KMS operation.
    Kms(kms::Operation),
    /// A Lambda operation.
    Lambda(lambda::Operation),
    /// A CloudWatch Logs operation.
    Logs(logs::Operation),
    /// An STS operation.
    Sts(sts::Operation),
    /// One of Millrace's own admin calls.
    Admin(admin::Operation),
}

impl protocol::ServiceOperation for AnyOperation {
    #[inline]
    fn spec(self) -> &'static OperationSpec {
        match self {
            AnyOperation::Sqs(operation) => operation.spec(),
            AnyOperation::Sns(operation) => operation.spec(),
            AnyOperation::Kinesis(operation) => operation.spec(),
            AnyOperation::Firehose(operation) => operation.spec(),
            AnyOperation::Analytics(operation) => operation.spec(),
            AnyOperation::Video(operation) => operation.spec(),
            AnyOperation::Glue(operation) => operation.spec(),
            AnyOperation::DynamoDb(operation) => operation.spec(),
            AnyOperation::CloudWatch(operation) => operation.spec(),
            AnyOperation::AutoScaling(operation) => operation.spec(),
            AnyOperation::Ec2(operation) => operation.spec(),
            AnyOperation::Iam(operation) => operation.spec(),
            AnyOperation::Kms(operation) => operation.spec(),
            AnyOperation::Lambda(operation) => operation.spec(),
            AnyOperation::Logs(operation) => operation.spec(),
            AnyOperation::Sts(operation) => operation.spec(),
            AnyOperation::Admin(operation) => operation.spec(),
        }
    }
}

/// A request whose operation and caller are known.
pub type AnyCall = protocol::ApiCall<AnyOperation>;

/// Decompresses a request body.
///
/// # Errors
/// If it cannot be unpacked, or is longer than `bytes_max` then.
pub fn decompress(head: &Parts, body: Bytes, bytes_max: usize) -> Result<Bytes, RejectedRequest> {
    protocol::decompress(SERVICES, head, body, bytes_max)
}

/// Determines the requested operation.
///
/// # Errors
/// If it names no operation of a service that is served.
pub fn recognise<'a>(
    head: &'a Parts,
    body: &'a Bytes,
) -> Result<RecognisedRequest<'a, AnyOperation>, RejectedRequest> {
    protocol::recognise(SERVICES, head, body).map_err(|mut rejected| {
        if let Some(error) = target(head).and_then(analytics::errors::not_served) {
            rejected.error = error;
        }
        rejected
    })
}

fn target(head: &Parts) -> Option<&[u8]> {
    const TARGET: HeaderName = HeaderName::from_static("x-amz-target");
    Some(head.headers.get(TARGET)?.as_bytes())
}

/// The response framing when only the request head is known, for example if the body is too long.
pub fn framing_of(head: &Parts) -> Framing {
    // S3 has no row: it claims its requests before their bodies are read.
    if crate::s3::input::is_for_s3(head) {
        return crate::s3::FRAMING;
    }
    protocol::framing_of(SERVICES, head)
}

/// The limit of a request's body, if its operation has one of its own.
pub fn body_bytes_max(head: &Parts) -> Option<usize> {
    protocol::body_bytes_max(SERVICES, head).or_else(|| analytics::body_bytes_max(target(head)?))
}

/// Whether a request is `PutRecord` or `PutRecords` of Kinesis. They have long bodies.
pub fn puts_records(head: &Parts) -> bool {
    let target = target(head);
    let operation = |prefix: &str| target?.strip_prefix(prefix.as_bytes());
    matches!(operation(kinesis::SERVICE.target_prefix), Some(b".PutRecord" | b".PutRecords"))
        || matches!(
            operation(firehose::SERVICE.target_prefix),
            Some(b".PutRecord" | b".PutRecordBatch")
        )
}

/// All services. The first one gets the requests that name none.
static SERVICES: &[ServiceEntry<AnyOperation>] = &[
    ServiceEntry {
        service: sqs::SERVICE,
        operation: |name| sqs::Operation::named(name).map(AnyOperation::Sqs),
    },
    ServiceEntry {
        service: sns::SERVICE,
        operation: |name| sns::Operation::named(name).map(AnyOperation::Sns),
    },
    ServiceEntry {
        service: dynamodb::SERVICE,
        operation: |name| dynamodb::Operation::named(name).map(AnyOperation::DynamoDb),
    },
    ServiceEntry {
        service: cloudwatch::SERVICE,
        operation: |name| cloudwatch::Operation::named(name).map(AnyOperation::CloudWatch),
    },
    ServiceEntry {
        service: kinesis::SERVICE,
        operation: |name| kinesis::Operation::named(name).map(AnyOperation::Kinesis),
    },
    ServiceEntry {
        service: firehose::SERVICE,
        operation: |name| firehose::Operation::named(name).map(AnyOperation::Firehose),
    },
    ServiceEntry {
        service: glue::SERVICE,
        operation: |name| glue::Operation::named(name).map(AnyOperation::Glue),
    },
    ServiceEntry {
        service: sts::SERVICE,
        operation: |name| sts::Operation::named(name).map(AnyOperation::Sts),
    },
    ServiceEntry {
        service: iam::SERVICE,
        operation: |name| iam::Operation::named(name).map(AnyOperation::Iam),
    },
    ServiceEntry {
        service: kms::SERVICE,
        operation: |name| kms::Operation::named(name).map(AnyOperation::Kms),
    },
    ServiceEntry {
        service: logs::SERVICE,
        operation: |name| logs::Operation::named(name).map(AnyOperation::Logs),
    },
    ServiceEntry {
        service: autoscaling::SERVICE,
        operation: |name| autoscaling::Operation::named(name).map(AnyOperation::AutoScaling),
    },
    ServiceEntry {
        service: ec2::SERVICE,
        operation: |name| ec2::Operation::named(name).map(AnyOperation::Ec2),
    },
    ServiceEntry {
        service: lambda::SERVICE,
        operation: |name| lambda::Operation::named(name).map(AnyOperation::Lambda),
    },
    ServiceEntry {
        service: analytics::SERVICE,
        operation: |name| analytics::Operation::named(name).map(AnyOperation::Analytics),
    },
    ServiceEntry {
        service: video::SERVICE,
        operation: |name| video::Operation::named(name).map(AnyOperation::Video),
    },
    ServiceEntry {
        service: admin::SERVICE,
        operation: |name| admin::Operation::named(name).map(AnyOperation::Admin),
    },
];
