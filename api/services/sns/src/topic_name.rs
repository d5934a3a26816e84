//! Names of topics.

use api_sqs::queue_name::FIFO_SUFFIX;
use api_wire::error::ApiError;
use api_wire::types::text;

use super::errors;

const LENGTH_MAX: usize = 256;

/// A topic's name: 1 to 256 of `[A-Za-z0-9_-]`, where a FIFO topic's suffix counts.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TopicName(String);

impl TopicName {
    /// Parses a topic name.
    pub fn parse(text: &str) -> Option<TopicName> {
        let stem = text.strip_suffix(FIFO_SUFFIX).unwrap_or(text);
        let is_allowed = |b: u8| b.is_ascii_alphanumeric() || b == b'_' || b == b'-';
        let valid = !stem.is_empty() && text.len() <= LENGTH_MAX && stem.bytes().all(is_allowed);
        valid.then(|| TopicName(text.to_owned()))
    }

    /// The name of a new topic, whose type its attributes say.
    ///
    /// # Errors
    /// `InvalidParameter` if the name is not valid for a topic of that type.
    pub(crate) fn of_new_topic(text: &str, fifo: bool) -> Result<TopicName, ApiError> {
        let name = TopicName::parse(text).filter(|name| name.is_fifo() == fifo);
        name.ok_or_else(|| errors::invalid("Topic Name"))
    }

    /// Whether it names a FIFO topic.
    pub fn is_fifo(&self) -> bool {
        self.0.ends_with(FIFO_SUFFIX)
    }

    /// The name as a string.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

text!(TopicName);
