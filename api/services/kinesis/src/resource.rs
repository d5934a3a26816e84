//! What can have tags and a policy: streams and consumers, named by `ResourceARN`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::consumer_id::{ConsumerId, NamedConsumer};
use super::consumer_ref::ConsumerRef;
use super::errors;
use super::rules::RESOURCE_ARN;
use super::stream_ref::StreamRef;
use super::violations::Violations;

/// A stream or a consumer.
#[derive(Debug)]
pub enum Resource {
    /// A stream.
    Stream(StreamRef),
    /// A consumer, by its ARN.
    Consumer(NamedConsumer),
}

impl Resource {
    /// Ends the checks against the model with that of `ResourceARN`, and gives the resource.
    pub(super) fn check(
        mut model: Violations,
        arn: Option<&str>,
        caller: &Caller,
    ) -> Result<Resource, ApiError> {
        model.text("resourceARN", arn, &RESOURCE_ARN);
        let arn = model.needed("resourceARN", arn);
        model.refuse()?;
        let resource = match (StreamRef::read(arn), ConsumerRef::read(arn)) {
            (Some(stream), _) => Resource::Stream(stream),
            (None, Some(consumer)) => {
                Resource::Consumer(NamedConsumer::new(ConsumerId::Arn(consumer)))
            }
            (None, None) => return Err(errors::resource_not_found(arn)),
        };
        resource.stream().check_region(caller)?;
        Ok(resource)
    }

    /// The stream, or the one that the consumer reads.
    pub fn stream(&self) -> &StreamRef {
        match self {
            Resource::Stream(stream) => stream,
            Resource::Consumer(consumer) => consumer.id.stream(),
        }
    }

    pub(super) fn arn(&self) -> Arn<'_> {
        match self {
            Resource::Stream(stream) => stream.arn(),
            Resource::Consumer(consumer) => consumer.arn(),
        }
    }
}

/// The wire form of operations that take a resource and nothing else.
#[derive(Debug, Deserialize)]
pub struct OnlyResource {
    #[serde(rename = "ResourceARN")]
    arn: Option<String>,
}

impl OnlyResource {
    pub(super) fn resource(self, caller: &Caller) -> Result<Resource, ApiError> {
        Resource::check(Violations::default(), self.arn.as_deref(), caller)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::example::{caller, stream};

    #[test]
    fn streams_and_consumers_are_resources() {
        let check = |arn: Option<&str>| Resource::check(Violations::default(), arn, &caller());
        let stream = stream("s").to_string();
        let consumer = format!("{stream}/consumer/c:7");
        for (arn, is_stream) in [(&stream, true), (&consumer, false)] {
            let resource = check(Some(arn)).unwrap();
            assert_eq!(matches!(resource, Resource::Stream(_)), is_stream);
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
