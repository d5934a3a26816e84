//! Pages of lists of names: where a page begins, how long it is, and the token for the next one.

use api_wire::error::{ApiError, INVALID_PARAMETER_VALUE, invalid};
use api_wire::page::{self, BadToken, List};

use super::wire;

/// A page has at most this many names, whether or not the caller says so.
const RESULTS_MAX: u32 = 1000;

/// The page that a request asks for, before it is known of which list.
#[derive(Debug)]
pub(crate) struct PageRequest {
    /// How many names the caller asked for; only then is there a token for more.
    results_max: Option<u32>,
    token: Option<String>,
}

impl PageRequest {
    /// Checks the two members that every list has.
    pub(super) fn check(
        max_results: Option<wire::Integer>,
        next_token: Option<String>,
    ) -> Result<PageRequest, ApiError> {
        let reason = "MaxResults must be an integer between 1 and 1000.";
        Ok(PageRequest {
            results_max: wire::in_range(max_results, 1, RESULTS_MAX)
                .map_err(|_| invalid("MaxResults", reason))?,
            token: next_token.filter(|token| !token.is_empty()),
        })
    }

    /// The page of a list, which `parts` name in full. Fails with `InvalidParameterValue` if the
    /// token is none, or another list's.
    pub(super) fn of(&self, parts: &[&str]) -> Result<Page, ApiError> {
        let list = List::of(parts);
        let after = self.token.as_deref().map(|token| list.open(token));
        Ok(Page {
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

/// A page yet to be filled.
#[derive(Debug)]
pub struct Page {
    list: List,
    results_max: Option<u32>,
    after: Option<String>,
}

impl Page {
    /// The last name of the page before: only names behind it are of interest.
    pub fn after(&self) -> Option<&str> {
        self.after.as_deref()
    }

    /// Fills the page from the list's names, which are in ascending order and all behind
    /// [`Page::after`]. Reads no more than the page has, and one to know whether there are others.
    /// Gives the names and the token for the next page.
    pub(super) fn fill<'a>(
        &self,
        names: impl Iterator<Item = &'a str>,
    ) -> (Vec<&'a str>, Option<String>) {
        let size = self.results_max.unwrap_or(RESULTS_MAX) as usize;
        let (page, others) = page::take(names, size);
        let more = self.results_max.is_some() && others;
        let token = page.last().filter(|_| more).map(|last| self.list.token(last));
        (page, token)
    }
}
