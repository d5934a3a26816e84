//! The table of services: the only place that names them all.
//!
//! A request goes to the service that it names, whether that is served or not. Otherwise SNS's
//! `AddPermission` would run as that of SQS, because the query protocol has one name for both. The
//! services that are known and not served are those that Millrace is to serve, and those that their
//! client libraries call, too: one variable, `AWS_ENDPOINT_URL`, sends them all here. Each of them
//! rejects every operation in its own protocol.

use bytes::Bytes;
use http::request::Parts;

#[cfg(feature = "counter")]
use crate::counter;
use crate::protocol::Codec::{AwsJson11, Query, RestJson};
use crate::protocol::{self, Entry, Framing, OperationSpec, Recognised, Rejected, Service};
use crate::{cloudwatch, dynamodb, kinesis, sns, sqs, sts};

/// An operation of any service that is served.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Operation {
    /// Of the Simple Queue Service.
    Sqs(sqs::Operation),
    /// Of the Simple Notification Service.
    Sns(sns::Operation),
    /// Of Kinesis Data Streams.
    Kinesis(kinesis::Operation),
    /// Of DynamoDB.
    DynamoDb(dynamodb::Operation),
    /// Of CloudWatch.
    CloudWatch(cloudwatch::Operation),
    /// Of the Security Token Service.
    Sts(sts::Operation),
    /// Of a service that exists in tests only.
    #[cfg(feature = "counter")]
    Counter(counter::Operation),
}

impl protocol::Operation for Operation {
    #[inline]
    fn spec(self) -> &'static OperationSpec {
        match self {
            Operation::Sqs(operation) => operation.spec(),
            Operation::Sns(operation) => operation.spec(),
            Operation::Kinesis(operation) => operation.spec(),
            Operation::DynamoDb(operation) => operation.spec(),
            Operation::CloudWatch(operation) => operation.spec(),
            Operation::Sts(operation) => operation.spec(),
            #[cfg(feature = "counter")]
            Operation::Counter(operation) => operation.spec(),
        }
    }
}

/// A request whose operation and caller are known.
pub type Call = protocol::Call<Operation>;

/// A request's body as it was before the client compressed it.
///
/// # Errors
/// If it cannot be unpacked, or is longer than `bytes_max` then.
pub fn decompress(head: &Parts, body: Bytes, bytes_max: usize) -> Result<Bytes, Rejected> {
    protocol::decompress(SERVICES, head, body, bytes_max)
}

/// Finds out what a request asks for.
///
/// # Errors
/// If it names no operation of a service that is served.
pub fn recognise<'a>(
    head: &'a Parts,
    body: &'a Bytes,
) -> Result<Recognised<'a, Operation>, Rejected> {
    protocol::recognise(SERVICES, head, body)
}

/// How to answer a request of which only the head is known, such as one whose body is too long.
pub fn framing_of(head: &Parts) -> Framing {
    protocol::framing_of(SERVICES, head)
}

/// Whether a request is `PutRecord` or `PutRecords` of Kinesis. They have the longest bodies.
pub fn puts_records(head: &Parts) -> bool {
    let target = head.headers.get("x-amz-target");
    let prefix = kinesis::SERVICE.target_prefix.as_bytes();
    let operation = target.and_then(|name| name.as_bytes().strip_prefix(prefix));
    matches!(operation, Some(b".PutRecord" | b".PutRecords"))
}

/// All services. The first one gets the requests that name none.
static SERVICES: &[Entry<Operation>] = &[
    Entry {
        service: sqs::SERVICE,
        operation: Some(|name| sqs::Operation::named(name).map(Operation::Sqs)),
    },
    Entry {
        service: sns::SERVICE,
        operation: Some(|name| sns::Operation::named(name).map(Operation::Sns)),
    },
    Entry {
        service: dynamodb::SERVICE,
        operation: Some(|name| dynamodb::Operation::named(name).map(Operation::DynamoDb)),
    },
    Entry {
        service: cloudwatch::SERVICE,
        operation: Some(|name| cloudwatch::Operation::named(name).map(Operation::CloudWatch)),
    },
    #[cfg(feature = "counter")]
    Entry {
        service: counter::SERVICE,
        operation: Some(|name| counter::Operation::named(name).map(Operation::Counter)),
    },
    Entry {
        service: kinesis::SERVICE,
        operation: Some(|name| kinesis::Operation::named(name).map(Operation::Kinesis)),
    },
    not_served(Service {
        title: "Amazon Data Firehose",
        signing_name: "firehose",
        target_prefix: "Firehose_20150804",
        protocols: &[AwsJson11],
        ..Service::UNKNOWN
    }),
    Entry {
        service: sts::SERVICE,
        operation: Some(|name| sts::Operation::named(name).map(Operation::Sts)),
    },
    not_served(Service {
        title: "AWS IAM",
        signing_name: "iam",
        version: "2010-05-08",
        protocols: &[Query],
        xml_namespace: "https://iam.amazonaws.com/doc/2010-05-08/",
        ..Service::UNKNOWN
    }),
    not_served(Service {
        title: "AWS KMS",
        signing_name: "kms",
        target_prefix: "TrentService",
        protocols: &[AwsJson11],
        ..Service::UNKNOWN
    }),
    not_served(Service {
        title: "AWS Lambda",
        signing_name: "lambda",
        protocols: &[RestJson],
        ..Service::UNKNOWN
    }),
];

const fn not_served(service: Service) -> Entry<Operation> {
    Entry {
        service,
        operation: None,
    }
}
