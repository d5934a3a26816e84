//! Finds one kind of data in a string.

use std::ops::Range;

use regex::bytes::{Regex, RegexBuilder};

use super::deidentify::continues;
use super::keywords::Keywords;
use super::metered::{Metered, SearchResult};

/// The size of a thread's regex cache.
pub(super) const CACHE_BYTES_MAX: usize = 256 << 10;
/// The maximum number of matches in one string. Each takes memory until the string is rewritten.
pub(super) const MATCHES_MAX: usize = 1 << 16;

/// Finds one kind of data in a string.
#[derive(Debug)]
pub(super) struct Finder {
    /// The name shown in findings.
    pub(super) name: String,
    /// The relative cost per byte.
    pub(super) cost: usize,
    /// It is found if any of these is.
    pub(super) forms: Vec<Form>,
}

/// A form in which data is written.
#[derive(Debug)]
pub(super) struct Form {
    pub(super) pattern: Pattern,
    /// Whether the pattern includes the delimiters around a value.
    pub(super) has_edges: bool,
    /// Whether a value may start inside a rejected candidate.
    pub(super) restarts: bool,
    /// Checksums and the like.
    pub(super) check: fn(&[u8]) -> bool,
    /// Keywords that must appear nearby, if any.
    pub(super) keywords: Option<Keywords>,
}

/// The regular expression of a form.
#[derive(Debug)]
pub(super) enum Pattern {
    /// One of ours. Finding all of its matches takes linear time.
    Managed(Regex),
    /// A user's.
    Custom(Metered),
}

/// The locations of one kind of data in a string.
#[derive(Debug, Default)]
pub(super) struct Matches {
    pub(super) ranges: Vec<Range<usize>>,
    /// Whether the search stopped at its budget, so that the text may have more.
    pub(super) is_partial: bool,
}

/// Compiles an expression for ASCII: its classes are those of AWS, and small.
pub(super) fn compile(
    pattern: &str,
    ignores_case: bool,
    bytes_max: usize,
) -> Result<Regex, regex::Error> {
    let mut builder = RegexBuilder::new(pattern);
    builder.unicode(false).case_insensitive(ignores_case);
    builder.size_limit(bytes_max).dfa_size_limit(CACHE_BYTES_MAX);
    builder.build()
}

impl Finder {
    /// Finds this kind of data in a string.
    pub(super) fn find(&self, text: &[u8]) -> Matches {
        let mut found = Matches::default();
        for form in &self.forms {
            match &form.pattern {
                Pattern::Managed(regex) => {
                    let search = |at| regex.find_at(text, at);
                    let next = |at| {
                        search(at)
                            .map_or(SearchResult::End, |next| SearchResult::Match(next.range()))
                    };
                    form.find(text, next, &mut found);
                }
                Pattern::Custom(regex) => form.find(text, regex.searcher(text), &mut found),
            }
        }
        if self.forms.len() > 1 {
            found.ranges.sort_by_key(|range| (range.start, range.end));
            // Two forms may be of the same number: the longer one counts.
            found.ranges.dedup_by(|next, last| {
                let overlaps = next.start < last.end;
                if overlaps {
                    last.end = last.end.max(next.end);
                }
                overlaps
            });
        }
        found
    }
}

impl Form {
    /// Adds this form's values to `found`. `search` finds the next match from an offset on.
    fn find(
        &self,
        text: &[u8],
        mut search: impl FnMut(usize) -> SearchResult,
        found: &mut Matches,
    ) {
        let (mut keywords, mut at) = (None, 0);
        while at <= text.len() {
            let next = match search(at) {
                SearchResult::End => return,
                SearchResult::Match(next) if found.ranges.len() < MATCHES_MAX => next,
                SearchResult::Match(_) | SearchResult::TooCostly => {
                    found.is_partial = true;
                    return;
                }
            };
            let value = self.value(text, next.clone());
            let is_it = !value.is_empty() && (self.check)(&text[value.clone()]);
            // Keywords are searched at most once, and only if there are candidate values.
            let is_near = |keywords: &Keywords, places: &mut Option<Vec<_>>| {
                let places = places.get_or_insert_with(|| keywords.find(text));
                Keywords::any_near(places, &value)
            };
            let wanted = self.keywords.as_ref();
            if is_it && wanted.is_none_or(|wanted| is_near(wanted, &mut keywords)) {
                at = value.end;
                found.ranges.push(value);
            } else {
                let after = if self.restarts { next.start } else { next.end };
                at = after.max(next.start + 1);
            }
        }
    }

    /// The value within a match: whole characters, without its edges. An escape of JSON before it,
    /// such as `\n`, does not belong to it.
    fn value(&self, text: &[u8], found: Range<usize>) -> Range<usize> {
        let Range { mut start, mut end } = found;
        if start == end {
            return found;
        }
        let is_escaped = start > 0 && text[start - 1] == b'\\';
        start += match text.get(start) {
            Some(b'n' | b'r' | b't') if is_escaped => 1,
            Some(b'_' | b'(') if self.has_edges => 1,
            Some(b'\\') if self.has_edges => 2,
            _ => 0,
        };
        end -= usize::from(self.has_edges && end > start && text[end - 1] == b'_');
        while start > 0 && text.get(start).is_some_and(|byte| continues(*byte)) {
            start -= 1;
        }
        while text.get(end).is_some_and(|byte| continues(*byte)) {
            end += 1;
        }
        start..end
    }
}
