//! Pagination of the replicas in `/status?from=GROUP&limit=COUNT`.

use std::str::FromStr;

use serde::{Deserialize, Serialize};

/// A range of replicas, ordered by group id. An empty query selects all of them.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct ReplicaPage {
    /// The lowest group id.
    pub(super) from: u64,
    /// The maximum number of replicas.
    pub(super) limit: usize,
}

impl ReplicaPage {
    /// The first page. Only this page reports the number of planned moves.
    pub(super) fn first(limit: usize) -> ReplicaPage {
        ReplicaPage { from: 0, limit }
    }
}

impl FromStr for ReplicaPage {
    type Err = String;

    fn from_str(query: &str) -> Result<ReplicaPage, String> {
        let mut page = ReplicaPage::first(usize::MAX);
        for parameter in query.split('&').filter(|parameter| !parameter.is_empty()) {
            let invalid = || {
                format!(
                    "{parameter}: /status accepts only the numeric parameters `from` and `limit`\n"
                )
            };
            match parameter.split_once('=') {
                Some(("from", group)) => page.from = group.parse().map_err(|_| invalid())?,
                Some(("limit", count)) => page.limit = count.parse().map_err(|_| invalid())?,
                _ => return Err(invalid()),
            }
        }
        Ok(page)
    }
}
