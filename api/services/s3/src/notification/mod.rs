//! Event notifications: a bucket's rules, their XML, and the messages that destinations get.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::json::JsonFragment;
use serde::{Deserialize, Serialize};

use crate::Operation;
use crate::errors::invalid_argument;

mod record;
#[cfg(test)]
mod tests;
mod wire;

pub use record::{S3EventRecord, SUBJECT, encode_key};
pub use wire::{document, parse};

/// A kind of write to an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EventType {
    /// `PutObject`.
    Put,
    /// An upload by an HTML form.
    Post,
    /// `CopyObject`.
    Copy,
    /// `CompleteMultipartUpload`.
    CompleteMultipartUpload,
    /// `DeleteObject`, or one key of `DeleteObjects`.
    Delete,
    /// `PutObjectTagging`.
    PutTagging,
    /// `DeleteObjectTagging`.
    DeleteTagging,
    /// A delete without a version id, in a bucket that has versions.
    DeleteMarker,
}

/// The events that a rule may name, in the order of [`EventType`].
const NAMES: [&str; 8] = [
    "ObjectCreated:Put",
    "ObjectCreated:Post",
    "ObjectCreated:Copy",
    "ObjectCreated:CompleteMultipartUpload",
    "ObjectRemoved:Delete",
    "ObjectTagging:Put",
    "ObjectTagging:Delete",
    "ObjectRemoved:DeleteMarkerCreated",
];

impl EventType {
    /// The event that an operation raises, if it changes an object.
    pub fn of(operation: Operation) -> Option<EventType> {
        Some(match operation {
            Operation::PutObject => EventType::Put,
            Operation::PostObject => EventType::Post,
            Operation::CopyObject => EventType::Copy,
            Operation::CompleteMultipartUpload => EventType::CompleteMultipartUpload,
            Operation::DeleteObject | Operation::DeleteObjects => EventType::Delete,
            Operation::PutObjectTagging => EventType::PutTagging,
            Operation::DeleteObjectTagging => EventType::DeleteTagging,
            _ => return None,
        })
    }

    /// Whether it removes an object or a version.
    pub fn is_removal(self) -> bool {
        matches!(self, EventType::Delete | EventType::DeleteMarker)
    }

    /// The `eventName` of a record.
    pub fn name(self) -> &'static str {
        NAMES[self as usize]
    }
}

/// One validated rule. The catalog stores a bucket's rules as JSON.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NotificationRule {
    /// Its name, which records show as `configurationId`.
    pub id: String,
    /// The ARN of a queue or topic.
    pub destination: String,
    /// As given, such as `s3:ObjectCreated:*`.
    events: Vec<String>,
    prefix: Option<String>,
    suffix: Option<String>,
}

/// What a rule sends its events to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotificationTargetKind {
    /// A standard queue.
    Queue,
    /// A standard topic.
    Topic,
    /// A function, or one of its versions or aliases.
    Function,
}

impl NotificationRule {
    /// Its filter for people, such as `images/*.png`.
    pub fn key_pattern(&self) -> Option<String> {
        let ends = [&self.prefix, &self.suffix].map(|end| end.as_deref().unwrap_or_default());
        (ends != ["", ""]).then(|| ends.join("*"))
    }

    /// Whether a write raises an event. As on AWS, filters see the key after [`encode_key`].
    pub fn matches(&self, kind: EventType, encoded_key: &str) -> bool {
        let (prefix, suffix) = self.filters();
        encoded_key.starts_with(prefix) && encoded_key.ends_with(suffix) && self.has(kind.name())
    }

    /// The kind of its destination.
    pub fn kind(&self) -> NotificationTargetKind {
        match Arn::parse(&self.destination).map(|arn| arn.service) {
            Some("sqs") => NotificationTargetKind::Queue,
            Some("lambda") => NotificationTargetKind::Function,
            _ => NotificationTargetKind::Topic,
        }
    }

    fn filters(&self) -> (&str, &str) {
        (self.prefix.as_deref().unwrap_or(""), self.suffix.as_deref().unwrap_or(""))
    }

    fn has(&self, name: &str) -> bool {
        self.events.iter().any(|event| covers(event, name))
    }

    /// Fails if the rules have one name, or if one write could match both. The messages are AWS's.
    fn check_no_conflict(&self, other: &NotificationRule) -> Result<(), ApiError> {
        if self.id == other.id {
            return Err(invalid_argument(
                "Same ID used for multiple configurations. IDs must be unique.",
            ));
        }
        let ((prefix, suffix), (other_prefix, other_suffix)) = (self.filters(), other.filters());
        let overlaps = (prefix.starts_with(other_prefix) || other_prefix.starts_with(prefix))
            && (suffix.ends_with(other_suffix) || other_suffix.ends_with(suffix))
            && NAMES.iter().any(|name| self.has(name) && other.has(name));
        match [prefix, suffix, other_prefix, other_suffix] {
            _ if !overlaps => Ok(()),
            ["", "", "", ""] => Err(invalid_argument(
                "Configurations overlap. Configurations on the same bucket cannot share a common \
                 event type.",
            )),
            _ => Err(invalid_argument(
                "Configuration is ambiguously defined. Cannot have overlapping suffixes in two \
                 rules if the prefixes are overlapping for the same event type.",
            )),
        }
    }
}

/// Whether an event of a rule, which may end in `:*`, includes one of [`NAMES`].
fn covers(event: &str, name: &str) -> bool {
    let event = event.strip_prefix("s3:").unwrap_or_default();
    event == name || event.strip_suffix(":*") == name.split(':').next()
}

/// The error for destinations that cannot get events. It lists the first three ARNs and reasons.
pub fn invalid_destinations(failures: &[(&str, String)]) -> ApiError {
    const MEMBERS: [(&str, &str); 3] = [
        ("ArgumentName1", "ArgumentValue1"),
        ("ArgumentName2", "ArgumentValue2"),
        ("ArgumentName3", "ArgumentValue3"),
    ];
    let members = MEMBERS.into_iter().zip(failures);
    let members = members.flat_map(|((name, value), (arn, reason))| {
        [(name, JsonFragment::of(arn)), (value, JsonFragment::of(reason))]
    });
    invalid_argument("Unable to validate the following destination configurations")
        .with_members(members.collect())
}
