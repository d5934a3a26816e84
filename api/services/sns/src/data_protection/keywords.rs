//! Keywords that must appear near a value for it to match.

use std::ops::Range;

use regex::bytes::{Regex, RegexBuilder};

use super::finder::CACHE_BYTES_MAX;

/// Bytes between a value and its keyword.
const DISTANCE_MAX: usize = 50;

/// Keywords that must appear near a value.
#[derive(Debug)]
pub(super) struct Keywords(Regex);

impl Keywords {
    /// As on AWS, their case does not count, and a space may be missing, `_`, or `-`.
    pub(super) fn new(words: &[&str]) -> Result<Keywords, regex::Error> {
        let mut words = words.to_vec();
        // The longest keyword comes first: `card` would hide `card number`.
        words.sort_by_key(|word| std::cmp::Reverse(word.len()));
        let parts = words.iter().map(|word| {
            let parts: Vec<String> = word.split(' ').map(regex::escape).collect();
            parts.join("[ _-]?")
        });
        let parts: Vec<String> = parts.collect();
        let pattern = format!("(?:{})s?", parts.join("|"));
        let mut builder = RegexBuilder::new(&pattern);
        builder.case_insensitive(true).dfa_size_limit(CACHE_BYTES_MAX);
        Ok(Keywords(builder.build()?))
    }

    /// The locations of the keywords in a string.
    pub(super) fn find(&self, text: &[u8]) -> Vec<Range<usize>> {
        let (mut found, mut at) = (Vec::new(), 0);
        while let Some(next) = self.0.find_at(text, at) {
            let range = next.range();
            if is_word(text, &range) {
                at = range.end;
                found.push(range);
            } else {
                at = range.start + 1;
            }
        }
        found
    }

    /// Whether one of these places is near a value.
    pub(super) fn any_near(places: &[Range<usize>], value: &Range<usize>) -> bool {
        let first = places.partition_point(|place| place.end + DISTANCE_MAX < value.start);
        let next = places.get(first);
        next.is_some_and(|place| place.start <= value.end + DISTANCE_MAX)
    }
}

/// Whether a keyword is a word of its own, as in `user_ssn`, `userSsn` and `ssn2`.
fn is_word(text: &[u8], place: &Range<usize>) -> bool {
    let (before, after) = text.split_at(place.start);
    let begins = match before {
        [.., b'\\', b'n' | b'r' | b't'] => true,
        [.., last] if last.is_ascii_alphabetic() => {
            last.is_ascii_lowercase() && after[0].is_ascii_uppercase()
        }
        _ => true,
    };
    let ends = text.get(place.end).is_none_or(|next| {
        let last = text[place.end - 1];
        !next.is_ascii_alphabetic() || !last.is_ascii_alphabetic() || {
            next.is_ascii_uppercase() && last.is_ascii_lowercase()
        }
    });
    begins && ends
}
