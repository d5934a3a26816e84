//! `DescribeStreamConsumer`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Serialize;

use super::consumer_id::{NamedConsumer, OnlyConsumer};
use super::consumer_ref::ConsumerRef;
use super::shape::{Consumer, ConsumerStatus};

/// The consumer to describe.
#[derive(Debug)]
pub struct Input {
    /// The consumer.
    pub consumer: NamedConsumer,
}

impl protocol::Input for Input {
    type Wire = OnlyConsumer;

    fn check(wire: OnlyConsumer, caller: &Caller) -> Result<Input, ApiError> {
        let consumer = wire.consumer(caller)?;
        Ok(Input { consumer })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.consumer.arn())
    }
}

/// A consumer and its stream.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    consumer_description: Consumer,
}

impl Output {
    /// What is shown of a consumer.
    pub fn new(consumer: ConsumerRef, status: ConsumerStatus) -> Output {
        Output {
            consumer_description: Consumer::new(consumer, status).with_stream(),
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::stream;

    #[test]
    fn a_consumer_is_described_with_its_stream() {
        let consumer = ConsumerRef {
            stream: stream("s"),
            name: "c".to_owned(),
            created_seconds: 7,
        };
        let expected = json!({ "ConsumerDescription": {
            "ConsumerName": "c",
            "ConsumerARN": "arn:aws:kinesis:us-east-1:000000000000:stream/s/consumer/c:7",
            "ConsumerStatus": "ACTIVE",
            "ConsumerCreationTimestamp": 7.0,
            "StreamARN": "arn:aws:kinesis:us-east-1:000000000000:stream/s",
        } });
        let output = Output::new(consumer, ConsumerStatus::Active);
        assert_eq!(serde_json::to_value(output).unwrap(), expected);
    }
}
