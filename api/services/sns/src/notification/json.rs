//! JSON as AWS lays it out: each member on a line of its own, a space on both sides of the colon.

use std::fmt::Display;

use api_sqs::body::bad_character;

/// An object that is being written.
pub(super) struct JsonObjectWriter {
    text: Vec<u8>,
}

impl JsonObjectWriter {
    /// Room for `bytes` without growing.
    pub(super) fn with_capacity(bytes: usize) -> JsonObjectWriter {
        let mut text = Vec::with_capacity(bytes);
        text.push(b'{');
        JsonObjectWriter { text }
    }

    /// Writes a string member.
    pub(super) fn member(&mut self, name: &str, value: &str) {
        self.name(name);
        push_string(&mut self.text, value);
    }

    /// Writes a member whose value is formatted as a string.
    pub(super) fn display(&mut self, name: &str, value: impl Display) {
        self.member(name, &value.to_string());
    }

    /// Begins a member. Its value must follow.
    pub(super) fn name(&mut self, name: &str) {
        let separator: &[u8] = match self.text.len() {
            1 => b"\n  ",
            _ => b",\n  ",
        };
        self.text.extend_from_slice(separator);
        push_string(&mut self.text, name);
        self.text.extend_from_slice(b" : ");
    }

    /// The output so far, without the closing brace.
    pub(super) fn into_open(self) -> Vec<u8> {
        self.text
    }

    /// The whole object.
    pub(super) fn close(mut self) -> Vec<u8> {
        self.text.extend_from_slice(b"\n}");
        self.text
    }
}

/// Appends a quoted string. It escapes only quotes, backslashes, control characters, and U+FFFE and
/// U+FFFF, which queues forbid.
pub(super) fn push_string(to: &mut Vec<u8>, text: &str) {
    let start = to.len();
    serde_json::to_writer(&mut *to, text).expect("a vector takes every text");
    if bad_character(&to[start..]).is_some() {
        let written = to.split_off(start);
        let written = String::from_utf8_lossy(&written).replace('\u{fffe}', "\\uFFFE");
        to.extend_from_slice(written.replace('\u{ffff}', "\\uFFFF").as_bytes());
    }
}
