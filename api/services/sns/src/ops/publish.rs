//! `Publish` and `PublishBatch`.

use api_sqs::batch::{BatchRequestEntry, EntryId, ID_LENGTH_MAX};
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::types::MessageId;
use api_wire::validation::FromRequest;

use super::topics::parse_topic;
use crate::endpoint::DeliveryProtocol;
use crate::errors::{
    BATCH_ENTRY_IDS_NOT_DISTINCT, EMPTY_BATCH_REQUEST, INVALID_BATCH_ENTRY_ID,
    TOO_MANY_ENTRIES_IN_BATCH_REQUEST, batch_request_too_long, invalid, invalid_because, no_value,
};
use crate::generated::{PublishBatchInput, PublishBatchRequestEntry, PublishInput, PublishOutput};
use crate::message::{PublishedMessage, UncheckedPublishMessage, invalid_subject};
use crate::platform::EndpointRef;
use crate::sms::PhoneNumber;
use crate::topic_arn::{TopicRef, parts};
use crate::topic_attributes::TopicSettings;
use crate::wire::required;

const ENTRIES_MAX: usize = 10;

/// The recipient of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PublishTarget {
    /// All subscribers of a topic.
    Topic(TopicRef),
    /// An app on a device.
    Endpoint(EndpointRef),
    /// A phone, by SMS.
    Phone(PhoneNumber),
}

impl PublishTarget {
    /// The key of the only relevant body, if the message has per-protocol bodies.
    fn only_key(&self) -> Option<&'static str> {
        match self {
            PublishTarget::Topic(_) => None,
            PublishTarget::Endpoint(endpoint) => Some(endpoint.application.platform.as_str()),
            PublishTarget::Phone(_) => Some(DeliveryProtocol::Sms.as_str()),
        }
    }
}

/// The input of `Publish`.
#[derive(Debug)]
pub struct Publication {
    pub target: PublishTarget,
    /// A message for a topic still has to be [prepared](PublishedMessage::prepare).
    pub message: PublishedMessage,
}

impl FromRequest for Publication {
    type Request = PublishInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let target = (request.topic_arn, request.target_arn, request.phone_number);
        let target = check_target(target, caller)?;
        let message = UncheckedPublishMessage {
            message: request.message,
            subject: request.subject,
            structure: request.message_structure,
            attributes: request.message_attributes,
            deduplication_id: request.message_deduplication_id,
            message_group_id: request.message_group_id,
            only_key: target.only_key(),
        };
        Ok(Publication { target, message: PublishedMessage::check(message, "")? })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        match &self.target {
            PublishTarget::Topic(topic) => Some(topic.arn()),
            PublishTarget::Endpoint(endpoint) => Some(endpoint.arn()),
            PublishTarget::Phone(_) => None,
        }
    }
}

/// A target is named by one of three members. `TargetArn` may name a topic, too.
fn check_target(
    given: (Option<String>, Option<String>, Option<String>),
    caller: &Caller,
) -> Result<PublishTarget, ApiError> {
    match given {
        (None, None, None) => Err(no_value("TopicArn or TargetArn")),
        (Some(_), Some(_), _) => Err(invalid_because(
            "TopicArn",
            "Both TopicArn and TargetArn specified. Use only one or the other.",
        )),
        (Some(_), _, Some(_)) | (_, Some(_), Some(_)) => {
            Err(invalid("Only one of TopicArn, TargetArn or PhoneNumber can be specified"))
        }
        (Some(topic), None, None) => {
            TopicRef::parse(Some(&topic), "TopicArn", caller).map(PublishTarget::Topic)
        }
        (None, Some(target), None) => {
            let arn = parts(Some(&target), "TargetArn")?;
            if EndpointRef::is_endpoint_arn(&arn) {
                let endpoint = EndpointRef::parse(Some(&target), "TargetArn", caller);
                return endpoint.map(PublishTarget::Endpoint);
            }
            TopicRef::parse(Some(&target), "TargetArn", caller).map(PublishTarget::Topic)
        }
        (None, None, Some(number)) => {
            let phone = PhoneNumber::parse(&number).map(PublishTarget::Phone);
            phone.ok_or_else(|| {
                let reason = format!("{number} is not valid to publish to");
                invalid_because("PhoneNumber", reason)
            })
        }
    }
}

impl PublishOutput {
    /// The output for a message that was published directly to a device or a phone.
    pub fn direct(message_id: MessageId) -> Self {
        Self { message_id, sequence_number: None }
    }
}

/// The input of `PublishBatch`.
#[derive(Debug)]
pub struct BatchPublication {
    pub topic: TopicRef,
    /// Valid messages still have to be [prepared](Self::prepare).
    pub entries: Vec<BatchRequestEntry<PublishedMessage>>,
}

impl BatchPublication {
    /// Validates the messages against their topic.
    ///
    /// # Errors
    /// If the topic rejects one of them, or if they are too long together. It accepts all valid
    /// entries or none.
    pub fn prepare(
        self,
        topic: &TopicSettings,
    ) -> Result<Vec<BatchRequestEntry<PublishedMessage>>, ApiError> {
        let messages = self.entries.iter().flat_map(|entry| &entry.content);
        if messages.map(PublishedMessage::size).sum::<usize>() > topic.message_bytes_max {
            return Err(batch_request_too_long());
        }
        let prepare = |BatchRequestEntry { id, content }: BatchRequestEntry<PublishedMessage>| {
            let content = match content {
                Ok(message) => Ok(message.prepare(topic)?),
                Err(error) => Err(error),
            };
            Ok(BatchRequestEntry { id, content })
        };
        self.entries.into_iter().map(prepare).collect()
    }
}

impl FromRequest for BatchPublication {
    type Request = PublishBatchInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let topic = parse_topic(request.topic_arn.as_deref(), caller)?;
        let given = request.publish_batch_request_entries.unwrap_or_default();
        if given.is_empty() {
            let message = "The batch request doesn't contain any entries.";
            return Err(ApiError::new(&EMPTY_BATCH_REQUEST, message));
        }
        if given.len() > ENTRIES_MAX {
            let message = "The batch request contains more entries than permissible.";
            return Err(ApiError::new(&TOO_MANY_ENTRIES_IN_BATCH_REQUEST, message));
        }
        let mut entries: Vec<BatchRequestEntry<PublishedMessage>> = Vec::with_capacity(given.len());
        for (number, entry) in (1..).zip(given) {
            let entry =
                check_entry(entry, &format!("publishBatchRequestEntries.{number}.member."))?;
            if entries.iter().any(|earlier| earlier.id == entry.id) {
                let message = "Two or more batch entries in the request have the same Id.";
                return Err(ApiError::new(&BATCH_ENTRY_IDS_NOT_DISTINCT, message));
            }
            entries.push(entry);
        }
        Ok(BatchPublication { topic, entries })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// Checks an entry. Only an invalid subject fails the entry without failing the batch.
fn check_entry(
    entry: PublishBatchRequestEntry,
    path: &str,
) -> Result<BatchRequestEntry<PublishedMessage>, ApiError> {
    let id = check_id(required(entry.id, &format!("{path}id"))?)?;
    let message = UncheckedPublishMessage {
        message: entry.message,
        subject: entry.subject,
        structure: entry.message_structure,
        only_key: None,
        attributes: entry.message_attributes,
        deduplication_id: entry.message_deduplication_id,
        message_group_id: entry.message_group_id,
    };
    let content = match PublishedMessage::check(message, path) {
        Err(error) if error != invalid_subject() => return Err(error),
        content => content,
    };
    Ok(BatchRequestEntry { id, content })
}

fn check_id(id: String) -> Result<EntryId, ApiError> {
    EntryId::parse(id.clone()).ok_or_else(|| {
        let what = if id.len() > ID_LENGTH_MAX {
            "is too long"
        } else {
            "contains an impermissible character"
        };
        let message = format!("The Id of a batch entry in the batch request {what}: {id}");
        ApiError::new(&INVALID_BATCH_ENTRY_ID, message)
    })
}
