//! `ListStreamConsumers`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::timestamp::Timestamp;
use serde::{Deserialize, Serialize};

use super::errors;
use super::page::Page;
use super::rules::NEXT_TOKEN;
use super::shape::Consumer;
use super::stream_ref::StreamRef;
use super::violations::Violations;
use super::wire;

/// A page never has more consumers, whatever is asked for.
const CONSUMERS_MAX: u32 = 100;
const LIMIT: (u32, u32) = (1, 10_000);

/// Which consumers to list of which stream.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// The page, by name.
    pub page: Page<String>,
    created: Option<Timestamp>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    next_token: Option<String>,
    max_results: Option<Integer>,
    stream_creation_timestamp: Option<Timestamp>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let length = model.number("maxResults", wire.max_results, LIMIT);
        let length = length.unwrap_or(CONSUMERS_MAX).min(CONSUMERS_MAX);
        let token = wire.next_token.as_deref();
        model.text("nextToken", token, &NEXT_TOKEN);
        let stream = wire::stream_of_arn(model, wire.stream_arn.as_deref(), caller)?;
        if token.is_some() && wire.stream_creation_timestamp.is_some() {
            return Err(errors::not_together("NextToken", "StreamCreationTimestamp"));
        }
        let list = ["ListStreamConsumers", &stream.to_string()];
        Ok(Input {
            page: Page::check(token, &list, length, |name| Some(name.to_owned()))?,
            created: wire.stream_creation_timestamp,
            stream,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

impl Input {
    /// Refuses a request for an earlier or later stream of the same name.
    ///
    /// # Errors
    /// `ResourceNotFoundException`.
    pub fn check_created(&self, created_ms: u64) -> Result<(), ApiError> {
        wire::check_created(&self.stream, self.created, created_ms)
    }
}

/// A page of consumers.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    consumers: Vec<Consumer>,
    #[serde(skip_serializing_if = "Option::is_none")]
    next_token: Option<String>,
}

impl Output {
    /// Fills the page from the stream's consumers, which are sorted by name and all behind
    /// [`Page::after`].
    ///
    /// # Errors
    /// `ExpiredNextTokenException`.
    pub fn new(
        page: &Page<String>,
        consumers: impl Iterator<Item = Consumer>,
        now_ms: u64,
    ) -> Result<Output, ApiError> {
        let name = |consumer: &Consumer| consumer.name().to_owned();
        let (consumers, next_token) = page.fill(consumers, name, now_ms)?;
        Ok(Output {
            consumers,
            next_token,
        })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::consumer_ref::ConsumerRef;
    use crate::example::{input, refusal, stream};
    use crate::shape::ConsumerStatus;

    fn consumer(name: &str) -> Consumer {
        let consumer = ConsumerRef {
            stream: stream("s"),
            name: name.to_owned(),
            created_seconds: 7,
        };
        Consumer::new(consumer, ConsumerStatus::Active)
    }

    #[test]
    fn consumers_come_in_pages_of_their_stream() {
        let wire = json!({
            "StreamARN": stream("s"),
            "MaxResults": 1,
            "StreamCreationTimestamp": 7,
        });
        let first: Input = input(wire).unwrap();
        assert_eq!(first.check_created(7_999), Ok(()));
        assert!(first.check_created(8_000).is_err());
        let consumers = ["a", "b"].map(consumer).into_iter();
        let output = Output::new(&first.page, consumers, 0).unwrap();
        assert_eq!(output.consumers, [consumer("a")]);
        let token = output.next_token;
        let wire = json!({ "StreamARN": stream("s"), "NextToken": token });
        assert_eq!(input::<Input>(wire).unwrap().page.after(), Some(&"a".to_owned()));
        let wire = json!({
            "StreamARN": stream("s"),
            "NextToken": token,
            "StreamCreationTimestamp": 7,
        });
        let both = errors::not_together("NextToken", "StreamCreationTimestamp");
        assert_eq!(refusal::<Input>(wire), both.to_string());
        let wire = json!({ "StreamARN": stream("other"), "NextToken": token });
        assert_eq!(refusal::<Input>(wire), errors::invalid_next_token().to_string());
    }
}
