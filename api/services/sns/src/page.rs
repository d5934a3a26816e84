//! Pagination. Only a few lists let the caller choose the page size.

use std::fmt::Display;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::{WireInteger, in_range};
use api_wire::page::{self, ListIdentity};
use api_wire::sigv4::Caller;
use api_wire::validation::{FromRequest, ValidatedRequest};

use super::errors::{constraint, invalid};

/// The default page size.
pub const PAGE_LENGTH: usize = 100;

/// The input of an operation that lists items of the caller's account and region.
#[derive(Debug)]
pub struct AccountListing<R: AccountListRequest> {
    pub page: SnsPage<R::Key>,
}

/// A request that becomes an [`AccountListing`].
pub trait AccountListRequest: ValidatedRequest {
    /// The list is sorted by this key.
    type Key;

    /// Checks the request's token and page size.
    fn page(self, caller: &Caller) -> Result<SnsPage<Self::Key>, ApiError>;
}

impl<R: AccountListRequest> FromRequest for AccountListing<R> {
    type Request = R;

    fn parse(request: R, caller: &Caller) -> Result<Self, ApiError> {
        Ok(AccountListing { page: request.page(caller)? })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// An unfilled page, of a list that is sorted by `K`.
#[derive(Debug)]
pub struct SnsPage<K> {
    list: ListIdentity,
    after: Option<K>,
    length: usize,
}

impl<K: Display> SnsPage<K> {
    /// The page of the list that `parts` identify. `read` is the inverse of `Display`.
    ///
    /// # Errors
    /// `InvalidParameter` if the token is made up or belongs to another list.
    pub(super) fn check(
        token: Option<String>,
        parts: &[&str],
        read: impl Fn(&str) -> Option<K>,
    ) -> Result<SnsPage<K>, ApiError> {
        let list = ListIdentity::of(parts);
        let open = |token: String| {
            let last = list.open(&token).ok();
            last.and_then(|last| read(&last)).ok_or_else(|| invalid("NextToken"))
        };
        let token = token.filter(|token| !token.is_empty());
        Ok(SnsPage { list, after: token.map(open).transpose()?, length: PAGE_LENGTH })
    }

    /// Like [`SnsPage::check`], for an operation's list of the caller's account and region.
    pub(super) fn of_account(
        operation: &str,
        token: Option<String>,
        caller: &Caller,
        read: impl Fn(&str) -> Option<K>,
    ) -> Result<SnsPage<K>, ApiError> {
        SnsPage::check(token, &[operation, caller.region.as_str(), caller.account.as_str()], read)
    }

    /// Sets the page size from `MaxResults`, which may be up to `length_max`.
    pub(super) fn of_length(
        self,
        max_results: Option<WireInteger>,
        length_max: u32,
    ) -> Result<SnsPage<K>, ApiError> {
        let length = in_range(max_results, 1, length_max).map_err(|number| {
            let bound = match number {
                ..1 => "have value greater than or equal to 1".to_owned(),
                _ => format!("have value less than or equal to {length_max}"),
            };
            constraint(&number.to_string(), "maxResults", bound)
        })?;
        Ok(SnsPage { length: length.unwrap_or(length_max) as usize, ..self })
    }

    /// The last item of the previous page. This page starts after it.
    pub fn after(&self) -> Option<&K> {
        self.after.as_ref()
    }

    /// Fills the page from items in ascending order, all after [`SnsPage::after`]. Reads at most
    /// one extra item. Returns the items and the next token.
    pub(super) fn fill<T>(
        &self,
        items: impl Iterator<Item = T>,
        key: impl Fn(&T) -> K,
    ) -> (Vec<T>, Option<String>) {
        let (page, others) = page::take(items, self.length);
        let last = page.last().filter(|_| others);
        let token = last.map(|last| self.list.token(&key(last).to_string()));
        (page, token)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pages_follow_one_another() {
        let page = |token, list| SnsPage::check(token, &[list], |text| text.parse::<u32>().ok());
        let first = page(None, "a").unwrap();
        let (items, token) = first.fill(1..=150, |item| *item);
        assert_eq!((items.len(), first.after()), (100, None));
        let second = page(token.clone(), "a").unwrap();
        assert_eq!(second.after(), Some(&100));
        assert_eq!(second.fill(101..=150, |item| *item).1, None);
        for (token, list) in [(token, "b"), (Some("not-a-real-token==".to_owned()), "a")] {
            assert_eq!(page(token, list).unwrap_err(), invalid("NextToken"));
        }
    }

    #[test]
    fn some_pages_have_the_length_that_callers_want() {
        let page = |length: i64| {
            let page = SnsPage::check(None, &["a"], |text| text.parse::<u32>().ok()).unwrap();
            let length = serde_json::from_value(length.into()).unwrap();
            page.of_length(length, 30).map(|page| page.fill(1..=50, |item| *item))
        };
        let (items, token) = page(2).unwrap();
        assert_eq!((items.as_slice(), token.is_some()), (&[1, 2][..], true));
        for (length, bound) in [(0, "greater than or equal to 1"), (31, "less than or equal to 30")]
        {
            let message = format!(
                "1 validation error detected: Value '{length}' at 'maxResults' failed to satisfy \
                 constraint: Member must have value {bound}"
            );
            assert_eq!(page(length).unwrap_err().message(), message);
        }
    }
}
