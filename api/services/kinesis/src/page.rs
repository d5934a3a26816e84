//! Pagination and its tokens. A token is valid for five minutes.

use std::fmt::Display;

use api_wire::error::ApiError;
use api_wire::page::{self, ListIdentity};

use super::errors;

const TOKEN_AGE_MS_MAX: u64 = 300_000;

/// The contents of a token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct KinesisPageToken {
    issued_ms: u64,
    /// The position at which the list continues.
    pub(super) position: String,
}

impl KinesisPageToken {
    /// Reads a token of that list.
    pub(super) fn open(list: ListIdentity, token: &str) -> Result<KinesisPageToken, ApiError> {
        let content = list.open(token).ok();
        let read = |content: String| {
            let (issued, position) = content.split_once(' ')?;
            Some(KinesisPageToken {
                issued_ms: issued.parse().ok()?,
                position: position.to_owned(),
            })
        };
        content.and_then(read).ok_or_else(errors::invalid_next_token)
    }

    /// Encodes a new token for that list.
    pub(super) fn seal(list: ListIdentity, position: impl Display, now_ms: u64) -> String {
        list.token(&format!("{now_ms} {position}"))
    }

    /// Rejects a token that is too old.
    pub(super) fn check_age(&self, now_ms: u64) -> Result<(), ApiError> {
        if now_ms.saturating_sub(self.issued_ms) <= TOKEN_AGE_MS_MAX {
            return Ok(());
        }
        Err(errors::expired_next_token(TOKEN_AGE_MS_MAX))
    }
}

/// An unfilled page, of a list that is sorted by `K`.
#[derive(Debug)]
pub struct KinesisPage<K> {
    list: ListIdentity,
    token: Option<KinesisPageToken>,
    after: Option<K>,
    length: usize,
}

impl<K: Display> KinesisPage<K> {
    /// The page of the list that `parts` identify. `read` is the inverse of `Display`.
    pub(super) fn check(
        token: Option<&str>,
        parts: &[&str],
        length: u32,
        read: impl Fn(&str) -> Option<K>,
    ) -> Result<KinesisPage<K>, ApiError> {
        let list = ListIdentity::of(parts);
        let token = token.map(|token| KinesisPageToken::open(list, token)).transpose()?;
        let after = token.as_ref().map(|token| {
            let after = read(&token.position);
            after.ok_or_else(errors::invalid_next_token)
        });
        Ok(KinesisPage { list, after: after.transpose()?, token, length: length as usize })
    }

    /// The page that begins after `start`, if there is no token.
    pub(super) fn or_after(self, start: Option<K>) -> KinesisPage<K> {
        let after = self.after.or(start);
        KinesisPage { after, ..self }
    }

    /// The page starts after this item.
    pub fn after(&self) -> Option<&K> {
        self.after.as_ref()
    }

    /// Fills the page from items in ascending order, all after [`KinesisPage::after`]. Reads at
    /// most one extra item. Returns the items and the next token.
    ///
    /// # Errors
    /// `ExpiredNextTokenException`.
    pub(super) fn fill<T>(
        &self,
        items: impl Iterator<Item = T>,
        key: impl Fn(&T) -> K,
        now_ms: u64,
    ) -> Result<(Vec<T>, Option<String>), ApiError> {
        if let Some(token) = &self.token {
            token.check_age(now_ms)?;
        }
        let (page, others) = page::take(items, self.length);
        let last = page.last().filter(|_| others);
        let token = last.map(|last| KinesisPageToken::seal(self.list, key(last), now_ms));
        Ok((page, token))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW_MS: u64 = 1_700_000_000_000;

    fn page(token: Option<&str>, list: &str) -> Result<KinesisPage<u32>, ApiError> {
        KinesisPage::check(token, &[list], 100, |text| text.parse().ok())
    }

    #[test]
    fn pages_follow_one_another() {
        let first = page(None, "a").unwrap().or_after(Some(50));
        assert_eq!(first.after(), Some(&50));
        let (items, token) = first.fill(51..=200, |item| *item, NOW_MS).unwrap();
        assert_eq!(items.len(), 100);
        let second = page(token.as_deref(), "a").unwrap().or_after(Some(7));
        assert_eq!(second.after(), Some(&150));
        let (_, end) = second.fill(151..=200, |item| *item, NOW_MS).unwrap();
        assert_eq!(end, None);
        for (token, list) in [(token.as_deref(), "b"), (Some("made up"), "a")] {
            assert_eq!(page(token, list).unwrap_err(), errors::invalid_next_token());
        }
    }

    #[test]
    fn a_token_is_good_for_five_minutes() {
        let first = page(None, "a").unwrap();
        let (_, token) = first.fill(0.., |item| *item, NOW_MS).unwrap();
        let second = page(token.as_deref(), "a").unwrap();
        let fill = |now_ms| second.fill(0..1, |item| *item, now_ms).map(|_| ());
        assert_eq!(fill(NOW_MS + 300_000), Ok(()));
        let error = fill(NOW_MS + 300_001).unwrap_err();
        assert!(error.is(&errors::EXPIRED_NEXT_TOKEN));
    }
}
