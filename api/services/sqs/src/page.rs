//! Pagination of name lists: page start, page size and the next token.

use api_wire::error::{ApiError, INVALID_PARAMETER_VALUE, invalid};
use api_wire::page::{self, BadToken, ListIdentity};

use super::wire;

/// A page has at most this many names, whether or not the caller says so.
const RESULTS_MAX: u32 = 1000;

/// A page request that is not yet bound to a list.
#[derive(Debug)]
pub(crate) struct PageRequest {
    /// The requested page size. A next token is returned only if this is set.
    results_max: Option<u32>,
    token: Option<String>,
}

impl PageRequest {
    /// Checks the two members that every list has.
    pub(super) fn check(
        max_results: Option<wire::WireInteger>,
        next_token: Option<String>,
    ) -> Result<PageRequest, ApiError> {
        let reason = "MaxResults must be an integer between 1 and 1000.";
        Ok(PageRequest {
            results_max: wire::in_range(max_results, 1, RESULTS_MAX)
                .map_err(|_| invalid("MaxResults", reason))?,
            token: next_token.filter(|token| !token.is_empty()),
        })
    }

    /// The page of the list that `parts` identify. Fails with `InvalidParameterValue` if the token
    /// is invalid or belongs to another list.
    pub(super) fn of(&self, parts: &[&str]) -> Result<QueueListPage, ApiError> {
        let list = ListIdentity::of(parts);
        let after = self.token.as_deref().map(|token| list.open(token));
        Ok(QueueListPage {
            list,
            results_max: self.results_max,
            after: after.transpose().map_err(reject)?,
        })
    }
}

fn reject(token: BadToken) -> ApiError {
    let message = match token {
        BadToken::Unknown => "Invalid or expired next token.",
        BadToken::WrongList => {
            "Invalid NextToken value. If you are passing in NextToken, you must not change the other \
             request parameters."
        }
    };
    ApiError::new(&INVALID_PARAMETER_VALUE, message)
}

/// An unfilled page.
#[derive(Debug)]
pub struct QueueListPage {
    list: ListIdentity,
    results_max: Option<u32>,
    after: Option<String>,
}

impl QueueListPage {
    /// The last name of the previous page. This page starts after it.
    pub fn after(&self) -> Option<&str> {
        self.after.as_deref()
    }

    /// Fills the page from names in ascending order, all after [`QueueListPage::after`]. Reads one
    /// extra name to detect further pages. Returns the queues' URLs and the next token.
    pub fn fill<'a>(
        &self,
        names: impl Iterator<Item = &'a str>,
        url: impl Fn(&str) -> String,
    ) -> (Vec<String>, Option<String>) {
        let size = self.results_max.unwrap_or(RESULTS_MAX) as usize;
        let (page, others) = page::take(names, size);
        let more = self.results_max.is_some() && others;
        let token = page.last().filter(|_| more).map(|last| self.list.token(last));
        (page.into_iter().map(url).collect(), token)
    }
}
