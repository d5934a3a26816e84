//! What makes a transaction take effect once: its `ClientRequestToken`, or else the call's
//! idempotency key. The transaction's home table remembers it with the write that decides it.

use std::fmt::{self, Write as _};

use api_dynamodb::transact_write_items::Input;
use bytes::Bytes;
use ring::digest::{self, SHA256};

use super::Context;

/// Identifies a transaction over all its attempts.
pub(super) struct Token {
    /// The key in the table's window of remembered writes, 16 bytes.
    pub(super) invocation: Bytes,
    /// A digest of the parsed writes, so the order of members in the request does not matter.
    pub(super) parameters: u64,
    /// What items note as their last writer. It depends on both of the above.
    pub(super) writer: Bytes,
}

impl Token {
    pub(super) fn of(context: &Context<'_>, input: &Input) -> Token {
        let invocation = match &input.token {
            Some(token) => digest_of(format_args!("{token}")),
            None => context.invocation.clone(),
        };
        let writer = digest_of(format_args!("{invocation:?} {:?}", input.writes));
        Token {
            invocation,
            parameters: writer.first_chunk().copied().map_or(0, u64::from_le_bytes),
            writer,
        }
    }
}

/// 16 bytes of SHA-256. A checksum is too short: two tokens that collide would lose a transaction.
fn digest_of(text: fmt::Arguments<'_>) -> Bytes {
    let mut hasher = Hasher(digest::Context::new(&SHA256));
    hasher.write_fmt(text).expect("a hasher takes any string");
    Bytes::copy_from_slice(&hasher.0.finish().as_ref()[..16])
}

struct Hasher(digest::Context);

impl fmt::Write for Hasher {
    fn write_str(&mut self, part: &str) -> fmt::Result {
        self.0.update(part.as_bytes());
        Ok(())
    }
}
