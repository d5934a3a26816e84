//! Pagination tokens.
//!
//! A token is opaque to clients. It holds the last name of its page instead of a position, so
//! concurrent creations and deletions do not shift pages. A token is valid for one list only. The
//! checksum detects made-up tokens. It is not a security measure: a caller who may list names may
//! start at any name.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

/// The token format's version. A token holds the version, the list's checksum, the name, and a
/// checksum of all three.
const VERSION: u8 = 1;

/// A list, identified by a checksum of its full name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ListIdentity(u32);

/// The reason why a token is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BadToken {
    /// No list issued it.
    Unknown,
    /// It belongs to another list.
    WrongList,
}

impl ListIdentity {
    /// The list identified by these parts.
    pub fn of(parts: &[&str]) -> ListIdentity {
        ListIdentity(crc32c::crc32c(parts.join("\0").as_bytes()))
    }

    /// The token for the page that follows `name`.
    pub fn token(self, name: &str) -> String {
        let mut bytes = vec![VERSION];
        bytes.extend(self.0.to_be_bytes());
        bytes.extend(name.as_bytes());
        bytes.extend(crc32c::crc32c(&bytes).to_be_bytes());
        URL_SAFE_NO_PAD.encode(bytes)
    }

    /// The name in a token of this list.
    pub fn open(self, token: &str) -> Result<String, BadToken> {
        let (list, name) = decode(token).ok_or(BadToken::Unknown)?;
        if list == self { Ok(name) } else { Err(BadToken::WrongList) }
    }
}

fn decode(token: &str) -> Option<(ListIdentity, String)> {
    let bytes = URL_SAFE_NO_PAD.decode(token).ok()?;
    let (content, checksum) = bytes.split_last_chunk::<4>()?;
    let (version, rest) = content.split_first()?;
    let (list, name) = rest.split_first_chunk::<4>()?;
    let whole = crc32c::crc32c(content) == u32::from_be_bytes(*checksum);
    let name = String::from_utf8(name.to_vec()).ok()?;
    (*version == VERSION && whole).then_some((ListIdentity(u32::from_be_bytes(*list)), name))
}

/// Returns at most `size` items, and whether more remain. Reads one extra item.
pub fn take<T>(items: impl Iterator<Item = T>, size: usize) -> (Vec<T>, bool) {
    let mut rest = items.peekable();
    let page = rest.by_ref().take(size).collect();
    (page, rest.peek().is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_is_good_for_its_own_list() {
        let (topics, others) = (ListIdentity::of(&["topics", "a"]), ListIdentity::of(&["topicsa"]));
        let token = topics.token("news");
        assert_eq!(topics.open(&token).as_deref(), Ok("news"));
        assert_eq!(others.open(&token), Err(BadToken::WrongList));
        for made_up in ["", "news", &token[1..], &format!("{token}AA")] {
            assert_eq!(topics.open(made_up), Err(BadToken::Unknown), "{made_up}");
        }
    }

    #[test]
    fn a_page_knows_whether_there_is_another() {
        assert_eq!(take(0..3, 2), (vec![0, 1], true));
        assert_eq!(take(0..2, 2), (vec![0, 1], false));
        assert_eq!(take(0..0, 2), (vec![], false));
    }
}
