//! Wildcard patterns, in which `*` matches zero or more characters.

use crate::filter::error::FilterPolicyError;

/// A pattern, cut at its wildcards.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::filter) struct WildcardPattern {
    /// The strings between the wildcards: always one more than there are wildcards.
    pieces: Vec<String>,
}

impl WildcardPattern {
    /// Reads a pattern, where `\*` is an asterisk and `\\` a backslash.
    ///
    /// # Errors
    /// Two wildcards in a row and other escapes. AWS counts positions from a quote that it puts
    /// before the pattern.
    pub(super) fn parse(pattern: &str) -> Result<WildcardPattern, FilterPolicyError> {
        let reject = |what: &str, at: usize| {
            let reason = format!("{what} at pos {}", at + 1);
            Err(FilterPolicyError::new(reason))
        };
        let mut pieces = vec![];
        let mut piece = String::new();
        let mut rest = pattern.char_indices().peekable();
        while let Some((at, character)) = rest.next() {
            let next = rest.peek().map(|(_, next)| *next);
            match (character, next) {
                ('*', Some('*')) => return reject("Consecutive wildcard characters", at),
                ('*', _) => pieces.push(std::mem::take(&mut piece)),
                ('\\', Some(escaped @ ('*' | '\\'))) => {
                    piece.push(escaped);
                    rest.next();
                }
                ('\\', _) => return reject("Invalid escape character", at),
                _ => piece.push(character),
            }
        }
        pieces.push(piece);
        Ok(WildcardPattern { pieces })
    }

    /// How many wildcards it has.
    pub(in crate::filter) fn wildcards(&self) -> usize {
        self.pieces.len() - 1
    }

    /// Whether a string matches. Taking the first match of each piece is sufficient.
    pub(in crate::filter) fn matches(&self, text: &str) -> bool {
        let (first, last, middle) = match self.pieces.as_slice() {
            [only] => return text == only,
            [first, middle @ .., last] => (first, last, middle),
            [] => return false,
        };
        let rest = text.strip_prefix(first.as_str());
        let Some(mut rest) = rest.and_then(|rest| rest.strip_suffix(last.as_str())) else {
            return false;
        };
        middle.iter().all(|piece| {
            let found = rest.split_once(piece.as_str());
            rest = found.map_or("", |(_, after)| after);
            found.is_some()
        })
    }
}
