//! `RegisterStreamConsumer`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::rules::NAME;
use super::shape::Consumer;
use super::stream_ref::StreamRef;
use super::tags::{self, Tags};
use super::violations::Violations;
use super::wire;

/// A new consumer.
#[derive(Debug)]
pub struct Input {
    /// The stream that it is to read.
    pub stream: StreamRef,
    /// Its name.
    pub name: String,
    /// Its tags.
    pub tags: Tags,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    consumer_name: Option<String>,
    tags: Option<Tags>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let name = model.needed_text("consumerName", wire.consumer_name, &NAME);
        tags::check_lengths(&mut model, wire.tags.as_ref());
        Ok(Input {
            stream: wire::stream_of_arn(model, wire.stream_arn.as_deref(), caller)?,
            name,
            tags: tags::with(&Tags::new(), &tags::check(wire.tags.unwrap_or_default())?)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

/// The consumer.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    /// The new one.
    pub consumer: Consumer,
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::consumer_ref::ConsumerRef;
    use crate::example::{input, refusal, stream};
    use crate::shape::ConsumerStatus;

    #[test]
    fn a_consumer_is_registered_for_a_stream() {
        let wire = json!({ "StreamARN": stream("s"), "ConsumerName": "c", "Tags": { "a": "b" } });
        let input: Input = input(wire).unwrap();
        assert_eq!((input.stream, input.name.as_str()), (stream("s"), "c"));
        assert_eq!(input.tags["a"], "b");
        let message = refusal::<Input>(json!({}));
        for text in ["null at 'consumerName'", "null at 'streamARN'"] {
            assert!(message.contains(text), "{message}");
        }
    }

    /// As AWS documents it.
    #[test]
    fn a_consumer_has_its_time_in_its_arn() {
        let consumer = ConsumerRef {
            stream: stream("s"),
            name: "con1".to_owned(),
            created_seconds: 1_540_591_608,
        };
        let output = Output {
            consumer: Consumer::new(consumer, ConsumerStatus::Creating),
        };
        let expected = json!({ "Consumer": {
            "ConsumerName": "con1",
            "ConsumerARN":
                "arn:aws:kinesis:us-east-1:000000000000:stream/s/consumer/con1:1540591608",
            "ConsumerStatus": "CREATING",
            "ConsumerCreationTimestamp": 1_540_591_608.0,
        } });
        assert_eq!(serde_json::to_value(output).unwrap(), expected);
    }
}
