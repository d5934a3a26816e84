//! Registering, describing and listing the consumers of a stream.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::timestamp::Timestamp;
use api_wire::validation::FromRequest;

use super::consumer_id::NamedConsumer;
use super::consumer_ref::ConsumerRef;
use super::generated::*;
use super::page::KinesisPage;
use super::stream_ref::StreamRef;
use super::target::addressed;
use super::{errors, tags};

/// A page never has more consumers, whatever the request asks for.
const CONSUMERS_MAX: u32 = 100;

addressed! {
    RegisterStreamConsumerInput => StreamRef::from_arn(stream_arn),
        |request| tags::check_initial(request.tags.as_ref());
    DeregisterStreamConsumerInput =>
        NamedConsumer::from_members(consumer_arn, stream_arn, consumer_name);
    DescribeStreamConsumerInput =>
        NamedConsumer::from_members(consumer_arn, stream_arn, consumer_name);
}

impl Consumer {
    /// A consumer as responses show it. Its time is the one in its ARN.
    pub fn new(consumer: ConsumerRef, status: ConsumerStatus) -> Self {
        let created_ms = consumer.created_seconds.saturating_mul(1000);
        Consumer {
            consumer_name: consumer.name.clone(),
            consumer_status: status,
            consumer_creation_timestamp: Timestamp::from_millis(created_ms).unwrap_or_default(),
            consumer_arn: consumer,
        }
    }
}

impl DescribeStreamConsumerOutput {
    /// A consumer together with its stream.
    pub fn new(consumer: ConsumerRef, status: ConsumerStatus) -> Self {
        let consumer = Consumer::new(consumer, status);
        let consumer_description = ConsumerDescription {
            stream_arn: consumer.consumer_arn.stream.clone(),
            consumer_name: consumer.consumer_name,
            consumer_arn: consumer.consumer_arn,
            consumer_status: status,
            consumer_creation_timestamp: consumer.consumer_creation_timestamp,
        };
        DescribeStreamConsumerOutput { consumer_description }
    }
}

/// The stream whose consumers to list, and the page.
#[derive(Debug)]
pub struct ListStreamConsumers {
    /// The stream.
    pub stream: StreamRef,
    /// The page, by name.
    pub page: KinesisPage<String>,
    created: Option<Timestamp>,
}

impl FromRequest for ListStreamConsumers {
    type Request = ListStreamConsumersInput;

    fn parse(request: ListStreamConsumersInput, caller: &Caller) -> Result<Self, ApiError> {
        let stream = StreamRef::from_arn(&request.stream_arn, caller)?;
        let (token, created) = (request.next_token.as_deref(), request.stream_creation_timestamp);
        if token.is_some() && created.is_some() {
            return Err(errors::mutually_exclusive("NextToken", "StreamCreationTimestamp"));
        }
        let list = ["ListStreamConsumers", &stream.to_string()];
        let length = request.max_results.unwrap_or(CONSUMERS_MAX).min(CONSUMERS_MAX);
        Ok(ListStreamConsumers {
            page: KinesisPage::check(token, &list, length, |name| Some(name.to_owned()))?,
            created,
            stream,
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

impl ListStreamConsumers {
    /// Rejects a request for an earlier or later stream of the same name.
    ///
    /// # Errors
    /// `ResourceNotFoundException`.
    pub fn check_created(&self, created_ms: u64) -> Result<(), ApiError> {
        self.stream.check_created(self.created, created_ms)
    }
}

impl ListStreamConsumersOutput {
    /// Fills the page from the stream's consumers, which are sorted by name and all after
    /// [`KinesisPage::after`].
    ///
    /// # Errors
    /// `ExpiredNextTokenException`.
    pub fn new(
        page: &KinesisPage<String>,
        consumers: impl Iterator<Item = Consumer>,
        now_ms: u64,
    ) -> Result<Self, ApiError> {
        let name = |consumer: &Consumer| consumer.consumer_name.clone();
        let (consumers, next_token) = page.fill(consumers, name, now_ms)?;
        Ok(ListStreamConsumersOutput { consumers: Some(consumers), next_token })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::OnStream;
    use crate::example::{input, rejection, stream};

    #[test]
    fn a_consumer_is_registered_for_a_stream() {
        let wire = json!({ "StreamARN": stream("s"), "ConsumerName": "c", "Tags": { "a": "b" } });
        let input: OnStream<RegisterStreamConsumerInput> = input(wire).unwrap();
        assert_eq!((input.stream, input.request.consumer_name.as_str()), (stream("s"), "c"));
        assert_eq!(input.request.tags.unwrap()["a"], "b");
        let message = rejection::<OnStream<RegisterStreamConsumerInput>>(json!({}));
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
        let output = RegisterStreamConsumerOutput {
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

    #[test]
    fn a_consumer_is_described_with_its_stream() {
        let consumer =
            ConsumerRef { stream: stream("s"), name: "c".to_owned(), created_seconds: 7 };
        let expected = json!({ "ConsumerDescription": {
            "ConsumerName": "c",
            "ConsumerARN": "arn:aws:kinesis:us-east-1:000000000000:stream/s/consumer/c:7",
            "ConsumerStatus": "ACTIVE",
            "ConsumerCreationTimestamp": 7.0,
            "StreamARN": "arn:aws:kinesis:us-east-1:000000000000:stream/s",
        } });
        let output = DescribeStreamConsumerOutput::new(consumer, ConsumerStatus::Active);
        assert_eq!(serde_json::to_value(output).unwrap(), expected);
    }

    fn consumer(name: &str) -> Consumer {
        let consumer =
            ConsumerRef { stream: stream("s"), name: name.to_owned(), created_seconds: 7 };
        Consumer::new(consumer, ConsumerStatus::Active)
    }

    #[test]
    fn consumers_come_in_pages_of_their_stream() {
        let wire = json!({
            "StreamARN": stream("s"),
            "MaxResults": 1,
            "StreamCreationTimestamp": 7,
        });
        let first: ListStreamConsumers = input(wire).unwrap();
        assert_eq!(first.check_created(7_999), Ok(()));
        assert!(first.check_created(8_000).is_err());
        let consumers = ["a", "b"].map(consumer).into_iter();
        let output = ListStreamConsumersOutput::new(&first.page, consumers, 0).unwrap();
        assert_eq!(output.consumers.unwrap(), [consumer("a")]);
        let token = output.next_token;
        let wire = json!({ "StreamARN": stream("s"), "NextToken": token });
        assert_eq!(input::<ListStreamConsumers>(wire).unwrap().page.after(), Some(&"a".to_owned()));
        let wire = json!({
            "StreamARN": stream("s"),
            "NextToken": token,
            "StreamCreationTimestamp": 7,
        });
        let both = errors::mutually_exclusive("NextToken", "StreamCreationTimestamp");
        assert_eq!(rejection::<ListStreamConsumers>(wire), both.to_string());
        let wire = json!({ "StreamARN": stream("other"), "NextToken": token });
        assert_eq!(
            rejection::<ListStreamConsumers>(wire),
            errors::invalid_next_token().to_string()
        );
    }
}
