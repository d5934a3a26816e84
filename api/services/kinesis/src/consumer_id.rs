//! Consumer references in requests: an ARN, or a stream and a name.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;

use super::consumer_ref::ConsumerRef;
use super::errors;
use super::stream_ref::StreamRef;

/// The consumer that an operation targets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConsumerId {
    /// Exactly this one.
    Arn(ConsumerRef),
    /// The one that has the name now.
    Name {
        /// The stream that it reads.
        stream: StreamRef,
        /// Its name.
        name: String,
    },
}

impl ConsumerId {
    /// The stream that the consumer reads.
    pub fn stream(&self) -> &StreamRef {
        match self {
            ConsumerId::Arn(consumer) => &consumer.stream,
            ConsumerId::Name { stream, .. } => stream,
        }
    }

    /// Whether this identifies the given consumer of [`ConsumerId::stream`].
    pub fn is(&self, consumer: &ConsumerRef) -> bool {
        match self {
            ConsumerId::Arn(own) => own == consumer,
            ConsumerId::Name { stream, name } => {
                *stream == consumer.stream && *name == consumer.name
            }
        }
    }

    /// [`RESOURCE_NOT_FOUND`](errors::RESOURCE_NOT_FOUND) for this consumer.
    pub fn not_found(&self) -> ApiError {
        match self {
            ConsumerId::Arn(consumer) => errors::consumer_not_found(consumer, &consumer.stream),
            ConsumerId::Name { stream, name } => errors::consumer_not_found(name, stream),
        }
    }
}

/// A consumer that a request names, with its resource name for policies.
#[derive(Debug)]
pub struct NamedConsumer {
    /// The consumer.
    pub id: ConsumerId,
    resource: String,
}

impl NamedConsumer {
    pub(super) fn new(id: ConsumerId) -> NamedConsumer {
        let resource = match &id {
            ConsumerId::Arn(consumer) => consumer.resource(),
            // The registration time is not known yet.
            ConsumerId::Name { stream, name } => {
                format!("{}/consumer/{name}:*", stream.name.as_resource())
            }
        };
        NamedConsumer { id, resource }
    }

    /// The consumer that a request names in `ConsumerARN`, in `StreamARN` and `ConsumerName`, or in
    /// all three.
    pub(super) fn from_members(
        arn: &Option<String>,
        stream_arn: &Option<String>,
        name: &Option<String>,
        caller: &Caller,
    ) -> Result<NamedConsumer, ApiError> {
        let id = match (arn, stream_arn.as_deref(), name.as_deref()) {
            (Some(arn), stream, name) => {
                let consumer = consumer(arn)?;
                let is_other = stream.is_some_and(|stream| stream != consumer.stream.to_string())
                    || name.is_some_and(|name| name != consumer.name);
                if is_other {
                    return Err(errors::two_consumers_named());
                }
                ConsumerId::Arn(consumer)
            }
            (None, Some(arn), Some(name)) => ConsumerId::Name {
                stream: StreamRef::given(None, Some(arn), caller)?,
                name: name.to_owned(),
            },
            _ => return Err(errors::no_consumer_named()),
        };
        id.stream().check_region(caller)?;
        Ok(NamedConsumer::new(id))
    }

    pub(super) fn arn(&self) -> Arn<'_> {
        self.id.stream().arn_of(&self.resource)
    }
}

/// Parses a consumer ARN that satisfies the model's constraints.
pub(super) fn consumer(arn: &str) -> Result<ConsumerRef, ApiError> {
    ConsumerRef::read(arn).ok_or_else(|| errors::invalid_arn("ConsumerARN", arn))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::example::{input, stream};
    use crate::{DescribeStreamConsumerInput, OnConsumer};

    fn named(wire: Value) -> Result<NamedConsumer, ApiError> {
        input::<OnConsumer<DescribeStreamConsumerInput>>(wire).map(|input| input.consumer)
    }

    #[test]
    fn a_consumer_is_named_by_its_arn_or_by_its_stream_and_its_name() {
        let consumer =
            ConsumerRef { stream: stream("s"), name: "c".to_owned(), created_seconds: 7 };
        for (wire, arn) in [
            (json!({ "ConsumerARN": consumer }), consumer.to_string()),
            (
                json!({ "ConsumerARN": consumer, "ConsumerName": "c", "StreamARN": stream("s") }),
                consumer.to_string(),
            ),
            (
                json!({ "ConsumerName": "c", "StreamARN": stream("s") }),
                "arn:aws:kinesis:us-east-1:000000000000:stream/s/consumer/c:*".to_owned(),
            ),
        ] {
            let named = named(wire).unwrap();
            assert!(named.id.is(&consumer));
            assert_eq!((named.id.stream(), named.arn().to_string()), (&stream("s"), arn));
        }
        let other = json!({ "ConsumerARN": consumer, "ConsumerName": "d" });
        assert_eq!(named(other).unwrap_err(), errors::two_consumers_named());
        for wire in [json!({}), json!({ "ConsumerName": "c" }), json!({ "StreamARN": stream("s") })]
        {
            assert_eq!(named(wire).unwrap_err(), errors::no_consumer_named());
        }
    }

    #[test]
    fn a_missing_consumer_is_named_as_the_request_names_it() {
        let id = named(json!({ "ConsumerName": "c", "StreamARN": stream("s") })).unwrap().id;
        assert_eq!(
            id.not_found().to_string(),
            "ResourceNotFoundException: Consumer c under stream s under account 000000000000 not \
             found."
        );
    }
}
