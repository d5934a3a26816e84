//! The topic settings that govern publishing and delivery, parsed from strings.

use super::table::{
    ARCHIVE_POLICY, CONTENT_BASED, FIFO_TOPIC, MESSAGE_SIZE, SIGNATURE_VERSION, THROUGHPUT_SCOPE,
};
use super::{Map, archive};

/// The default maximum size of a message.
pub(crate) const MESSAGE_BYTES_DEFAULT: usize = 262_144;
const DAY_MS: u64 = 86_400_000;

/// The digest used to sign notifications.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SignatureVersion {
    /// SHA-1.
    V1,
    /// SHA-256.
    V2,
}

/// A topic's parsed attributes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TopicSettings {
    /// Whether messages keep their order within their groups.
    pub fifo: bool,
    /// Whether a missing deduplication id is derived from the body.
    pub content_based_deduplication: bool,
    /// Whether deduplication ids count within their group only.
    pub deduplicate_by_group: bool,
    /// The maximum size of a message, attributes included.
    pub message_bytes_max: usize,
    /// The signature version of notifications.
    pub signature_version: SignatureVersion,
    /// Whether the topic has the attribute `SignatureVersion`.
    pub sets_signature_version: bool,
    /// How long messages are kept for replays, if they are.
    pub archive_ms: Option<u64>,
}

impl TopicSettings {
    /// Reads a topic's canonical attributes. One that is missing has its default.
    pub fn of(attributes: &Map) -> TopicSettings {
        let text = |name| attributes.get(name).map(String::as_str);
        let bytes_max = text(MESSAGE_SIZE).and_then(|text| text.parse().ok());
        TopicSettings {
            fifo: text(FIFO_TOPIC) == Some("true"),
            content_based_deduplication: text(CONTENT_BASED) == Some("true"),
            deduplicate_by_group: text(THROUGHPUT_SCOPE) == Some("MessageGroup"),
            message_bytes_max: bytes_max.unwrap_or(MESSAGE_BYTES_DEFAULT),
            signature_version: match text(SIGNATURE_VERSION) {
                Some("2") => SignatureVersion::V2,
                _ => SignatureVersion::V1,
            },
            sets_signature_version: text(SIGNATURE_VERSION).is_some(),
            archive_ms: text(ARCHIVE_POLICY).and_then(archive::days).map(|days| days * DAY_MS),
        }
    }
}
