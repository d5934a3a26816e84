//! Names of streams.

use api_wire::types::text;
use serde::{Serialize, Serializer};

use super::patterns::is_name;

/// The prefix of a stream's name in ARNs.
const TYPE: &str = "stream/";
const LENGTH_MAX: usize = 128;

/// A stream's name: 1 to 128 of `[a-zA-Z0-9_.-]`.
///
/// It is stored with the prefix `stream/`, because each call needs the stream's ARN.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct StreamName(String);

impl StreamName {
    /// Parses a stream name.
    pub fn parse(text: &str) -> Option<StreamName> {
        let valid = (1..=LENGTH_MAX).contains(&text.len()) && is_name(text);
        valid.then(|| StreamName([TYPE, text].concat()))
    }

    /// The name in the resource of an ARN, `stream/<name>`.
    pub(super) fn of_resource(resource: &str) -> Option<StreamName> {
        StreamName::parse(resource.strip_prefix(TYPE)?)
    }

    /// The name as a string.
    pub fn as_str(&self) -> &str {
        &self.0[TYPE.len()..]
    }

    /// `stream/<name>`.
    pub(super) fn as_resource(&self) -> &str {
        &self.0
    }
}

text!(StreamName);

impl Serialize for StreamName {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_has_up_to_128_letters_digits_and_marks() {
        for name in ["a", "A_b.c-9", &"x".repeat(128)] {
            let parsed = StreamName::parse(name).unwrap();
            assert_eq!(parsed.as_str(), name);
            assert_eq!(StreamName::of_resource(parsed.as_resource()), Some(parsed));
        }
        for name in ["", "a b", "é", "a/b", "a:b", &"x".repeat(129)] {
            assert_eq!(StreamName::parse(name), None, "{name}");
        }
        assert_eq!(StreamName::of_resource("topic/a"), None);
    }
}
