//! Searches with a user's regular expression, within a budget of work.
//!
//! One search takes linear time, but finding all matches may not. `[a-z]*X|a` reads to the end of
//! `aaa…` before each match of one letter. So the bytes that searches read are counted.

use std::ops::Range;
use std::sync::Arc;

use regex_automata::Input;
use regex_automata::hybrid::dfa::DFA;
use regex_automata::hybrid::regex::{Cache, Regex};
use regex_automata::nfa::thompson;
use regex_automata::util::pool::Pool;
use regex_automata::util::syntax;

use super::finder::CACHE_BYTES_MAX;

/// The number of times that searches may read each byte of a string, on average.
const READS_MAX: usize = 64;
/// The automaton's cache may be rebuilt once for this many bytes of text. One pass of the most
/// complex expression needs less.
const BYTES_PER_REBUILD: usize = 256;

type NewCache = Box<dyn Fn() -> Cache + Send + Sync>;

/// A user's expression.
#[derive(Debug)]
pub(super) struct Metered {
    regex: Arc<Regex>,
    caches: Pool<Cache, NewCache>,
}

impl Metered {
    /// Compiles an expression for ASCII, as [`compile`](super::finder::compile) does.
    pub(super) fn new(pattern: &str) -> Option<Metered> {
        let cache = DFA::config().cache_capacity(CACHE_BYTES_MAX);
        let regex = Regex::builder()
            .syntax(syntax::Config::new().unicode(false).utf8(false))
            .thompson(thompson::Config::new().utf8(false))
            .dfa(cache.skip_cache_capacity_check(true))
            .build(pattern);
        let regex = Arc::new(regex.ok()?);
        let shared = regex.clone();
        let caches = Pool::new(Box::new(move || shared.create_cache()) as NewCache);
        Some(Metered { regex, caches })
    }

    /// A function that finds the next match in `text` from an offset on. All of its calls share one
    /// budget.
    pub(super) fn searcher<'a>(&'a self, text: &'a [u8]) -> impl FnMut(usize) -> SearchResult + 'a {
        let mut cache = self.caches.get();
        // The cache may be nearly full from earlier strings.
        let rebuilds_max = rebuilds(&cache) + 2 + text.len() / BYTES_PER_REBUILD;
        let mut read = 0;
        move |at| {
            if read > READS_MAX * text.len() || rebuilds(&cache) > rebuilds_max {
                return SearchResult::TooCostly;
            }
            let before = cache.as_parts().0.search_total_len();
            let found = self.regex.try_search(&mut cache, &Input::new(text).range(at..));
            // A rebuild resets this counter. Rebuilds have their own limit.
            read += cache.as_parts().0.search_total_len().saturating_sub(before);
            match found {
                Ok(found) => {
                    found.map_or(SearchResult::End, |found| SearchResult::Match(found.range()))
                }
                Err(_) => SearchResult::TooCostly,
            }
        }
    }
}

/// The outcome of one search.
pub(super) enum SearchResult {
    Match(Range<usize>),
    End,
    /// The budget is spent, and the rest of the text was not searched.
    TooCostly,
}

fn rebuilds(cache: &Cache) -> usize {
    let (forward, reverse) = cache.as_parts();
    forward.clear_count() + reverse.clear_count()
}
