//! `PublishBatch`.

use std::collections::BTreeMap;

use api_sqs::batch::ID_LENGTH_MAX;
use api_sqs::sequence_number::SequenceNumber;
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::text::Text;
use api_wire::types::MessageId;
use serde::{Deserialize, Serialize};

use crate::errors::{
    BATCH_ENTRY_IDS_NOT_DISTINCT, EMPTY_BATCH_REQUEST, INVALID_BATCH_ENTRY_ID,
    TOO_MANY_ENTRIES_IN_BATCH_REQUEST, batch_request_too_long,
};
use crate::message::{MessageWire, Published, invalid_subject};
use crate::message_attributes::ValueWire;
use crate::topic_arn::TopicRef;
use crate::topic_attributes::TopicSettings;
use crate::wire;
pub use api_sqs::batch::{Entry, EntryId, Failed};

const ENTRIES_MAX: usize = 10;

/// The messages and their topic.
#[derive(Debug)]
pub struct Input {
    pub topic: TopicRef,
    /// The messages. Valid ones still have to be [prepared](Input::prepare).
    pub entries: Vec<Entry<Published>>,
}

impl Input {
    /// Validates the messages against their topic.
    ///
    /// # Errors
    /// If the topic rejects one of them, or if they are too long together. It accepts all valid
    /// entries or none.
    pub fn prepare(self, topic: &TopicSettings) -> Result<Vec<Entry<Published>>, ApiError> {
        let messages = self.entries.iter().flat_map(|entry| &entry.content);
        if messages.map(Published::size).sum::<usize>() > topic.message_bytes_max {
            return Err(batch_request_too_long());
        }
        let prepare = |Entry { id, content }: Entry<Published>| {
            let content = match content {
                Ok(message) => Ok(message.prepare(topic)?),
                Err(error) => Err(error),
            };
            Ok(Entry { id, content })
        };
        self.entries.into_iter().map(prepare).collect()
    }
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    topic_arn: Option<String>,
    publish_batch_request_entries: Option<Vec<EntryWire>>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct EntryWire {
    id: Option<String>,
    message: Option<Text>,
    subject: Option<String>,
    message_structure: Option<String>,
    message_attributes: Option<BTreeMap<String, ValueWire>>,
    message_deduplication_id: Option<String>,
    message_group_id: Option<String>,
}

impl EntryWire {
    /// Checks an entry. Only an invalid subject fails the entry without failing the batch.
    fn check(self, place: &str) -> Result<Entry<Published>, ApiError> {
        let id = check_id(wire::required(self.id, &format!("{place}id"))?)?;
        let message = MessageWire {
            message: self.message,
            subject: self.subject,
            structure: self.message_structure,
            only_key: None,
            attributes: self.message_attributes,
            deduplication_id: self.message_deduplication_id,
            message_group_id: self.message_group_id,
        };
        let content = match Published::check(message, place) {
            Err(error) if error != invalid_subject() => return Err(error),
            content => content,
        };
        Ok(Entry { id, content })
    }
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

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let topic = wire::topic(wire.topic_arn, caller)?;
        let wire = wire.publish_batch_request_entries.unwrap_or_default();
        if wire.is_empty() {
            let message = "The batch request doesn't contain any entries.";
            return Err(ApiError::new(&EMPTY_BATCH_REQUEST, message));
        }
        if wire.len() > ENTRIES_MAX {
            let message = "The batch request contains more entries than permissible.";
            return Err(ApiError::new(&TOO_MANY_ENTRIES_IN_BATCH_REQUEST, message));
        }
        let mut entries: Vec<Entry<Published>> = Vec::with_capacity(wire.len());
        for (place, entry) in (1..).zip(wire) {
            let entry = entry.check(&format!("publishBatchRequestEntries.{place}.member."))?;
            if entries.iter().any(|earlier| earlier.id == entry.id) {
                let message = "Two or more batch entries in the request have the same Id.";
                return Err(ApiError::new(&BATCH_ENTRY_IDS_NOT_DISTINCT, message));
            }
            entries.push(entry);
        }
        Ok(Input { topic, entries })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// The results of the entries. Both lists are present even if empty.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    /// Messages that were published.
    pub successful: Vec<Sent>,
    /// Messages that were not.
    pub failed: Vec<Failed>,
}

/// A message that was published.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Sent {
    /// The entry's id.
    pub id: EntryId,
    /// The message's id.
    pub message_id: MessageId,
    /// Its number; on FIFO topics only.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sequence_number: Option<SequenceNumber>,
}
