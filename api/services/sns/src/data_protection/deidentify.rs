//! Masks or redacts sensitive data in a string.

use std::ops::Range;

/// The way in which data is removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Method {
    /// Each character becomes this one.
    Mask(u8),
    /// Nothing is left.
    Redact,
}

/// Removes the given ranges. Of overlapping ranges, the first is applied whole, then the remainder
/// of the next.
pub(super) fn apply(text: &[u8], mut parts: Vec<(Range<usize>, Method)>) -> Vec<u8> {
    parts.sort_by_key(|(range, _)| range.start);
    let mut changed = Vec::with_capacity(text.len());
    let mut done = 0;
    for (range, method) in parts {
        let range = range.start.max(done)..range.end;
        if range.is_empty() {
            continue;
        }
        changed.extend_from_slice(&text[done..range.start]);
        done = range.end;
        if let Method::Mask(character) = method {
            let characters = text[range].iter().filter(|byte| !continues(**byte));
            changed.extend(characters.map(|_| character));
        }
    }
    changed.extend_from_slice(&text[done..]);
    changed
}

/// Whether a byte of UTF-8 belongs to the character before it.
pub(super) fn continues(byte: u8) -> bool {
    byte & 0b1100_0000 == 0b1000_0000
}
