//! Resources that can have tags and a policy: streams and consumers, named by `ResourceARN`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;

use super::consumer_id::{ConsumerId, NamedConsumer};
use super::consumer_ref::ConsumerRef;
use super::errors;
use super::stream_ref::StreamRef;

/// A stream or a consumer.
#[derive(Debug)]
pub enum KinesisResource {
    /// A stream.
    Stream(StreamRef),
    /// A consumer, by its ARN.
    Consumer(NamedConsumer),
}

impl KinesisResource {
    /// The resource of a request's `ResourceARN`.
    pub(super) fn from_arn(arn: &str, caller: &Caller) -> Result<KinesisResource, ApiError> {
        let resource = match (StreamRef::read(arn), ConsumerRef::read(arn)) {
            (Some(stream), _) => KinesisResource::Stream(stream),
            (None, Some(consumer)) => {
                KinesisResource::Consumer(NamedConsumer::new(ConsumerId::Arn(consumer)))
            }
            (None, None) => return Err(errors::resource_not_found(arn)),
        };
        resource.stream().check_region(caller)?;
        Ok(resource)
    }

    /// The stream, or the one that the consumer reads.
    pub fn stream(&self) -> &StreamRef {
        match self {
            KinesisResource::Stream(stream) => stream,
            KinesisResource::Consumer(consumer) => consumer.id.stream(),
        }
    }

    pub(super) fn arn(&self) -> Arn<'_> {
        match self {
            KinesisResource::Stream(stream) => stream.arn(),
            KinesisResource::Consumer(consumer) => consumer.arn(),
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::{input, stream};
    use crate::{GetResourcePolicyInput, OnResource};

    #[test]
    fn streams_and_consumers_are_resources() {
        let check = |arn: Option<&str>| {
            let input = input::<OnResource<GetResourcePolicyInput>>(json!({ "ResourceARN": arn }));
            input.map(|input| input.resource)
        };
        let stream = stream("s").to_string();
        let consumer = format!("{stream}/consumer/c:7");
        for (arn, is_stream) in [(&stream, true), (&consumer, false)] {
            let resource = check(Some(arn)).unwrap();
            assert_eq!(matches!(resource, KinesisResource::Stream(_)), is_stream);
            assert_eq!(resource.arn().to_string(), *arn);
            assert_eq!(resource.stream().to_string(), stream);
        }
        let queue = "arn:aws:kinesis:us-east-1:000000000000:queue/q";
        assert_eq!(check(Some(queue)).unwrap_err(), errors::resource_not_found(queue));
        for (arn, text) in [(None, "Value null at 'resourceARN'"), (Some("x"), "Value 'x' at")] {
            let error = check(arn).unwrap_err();
            assert!(error.message().contains(text), "{error}");
        }
    }
}
