//! Which replicas one answer of `/status` lists: `/status?from=GROUP&limit=COUNT`.

use std::str::FromStr;

/// Replicas in the order of their groups. Without a query, all of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Page {
    /// The least group.
    pub(super) from: u64,
    /// How many at most.
    pub(super) limit: usize,
}

impl Page {
    /// The first page. Only it says how many moves are planned.
    pub(super) fn first(limit: usize) -> Page {
        Page { from: 0, limit }
    }

    /// Its path, with the query.
    pub(super) fn path(self) -> String {
        format!("/status?from={}&limit={}", self.from, self.limit)
    }
}

impl FromStr for Page {
    type Err = String;

    fn from_str(query: &str) -> Result<Page, String> {
        let mut page = Page::first(usize::MAX);
        for parameter in query.split('&').filter(|parameter| !parameter.is_empty()) {
            let wrong = || {
                format!(
                    "{parameter}: /status accepts only the numeric parameters `from` and `limit`\n"
                )
            };
            match parameter.split_once('=') {
                Some(("from", group)) => page.from = group.parse().map_err(|_| wrong())?,
                Some(("limit", count)) => page.limit = count.parse().map_err(|_| wrong())?,
                _ => return Err(wrong()),
            }
        }
        Ok(page)
    }
}
