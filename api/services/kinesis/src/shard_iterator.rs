//! Shard iterators: read positions in a shard. The client's string holds all state, so the server
//! stores nothing.

use api_wire::error::ApiError;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use sha2::{Digest, Sha256};

use super::errors;
use super::stream_ref::StreamRef;

/// The layout of iterators: this number, the shard, four numbers, the stream's ARN, a checksum.
const VERSION: u8 = 1;
/// The checksum's prefix. It is not a secret: a caller who may read a stream may read all of it.
const SALT: &[u8] = b"millrace shard iterator";
const CHECKSUM_BYTES: usize = 8;
/// The lifetime of an iterator.
const AGE_MS_MAX: u64 = 300_000;

/// A position in a shard, and the time at which it was issued.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShardIterator {
    /// The stream.
    pub stream: StreamRef,
    /// The stream's creation time, in milliseconds since 1970. Another stream may have its name by
    /// now.
    pub stream_created_ms: u64,
    /// The number of the shard.
    pub shard: u32,
    /// The index of the first record.
    pub from: u64,
    /// Records that arrived before this time are skipped. In milliseconds since 1970.
    pub since_ms: u64,
    /// The issue time, in milliseconds since 1970.
    pub issued_ms: u64,
}

impl ShardIterator {
    /// The string that clients get.
    pub fn encode(&self) -> String {
        let mut bytes = vec![VERSION];
        bytes.extend(self.shard.to_be_bytes());
        for number in [self.stream_created_ms, self.from, self.since_ms, self.issued_ms] {
            bytes.extend(number.to_be_bytes());
        }
        bytes.extend(self.stream.to_string().as_bytes());
        bytes.extend(checksum(&bytes));
        URL_SAFE_NO_PAD.encode(bytes)
    }

    /// Parses a client's iterator. Some clients send it in quotes, as a command line printed it.
    ///
    /// # Errors
    /// `InvalidArgumentException` if Millrace did not issue it.
    pub fn read(text: &str) -> Result<ShardIterator, ApiError> {
        decode(text.trim_matches('"')).ok_or_else(errors::invalid_iterator)
    }

    /// Rejects an iterator that was issued more than five minutes ago.
    ///
    /// # Errors
    /// `ExpiredIteratorException`.
    pub fn check_age(&self, now_ms: u64) -> Result<(), ApiError> {
        if now_ms.saturating_sub(self.issued_ms) <= AGE_MS_MAX {
            return Ok(());
        }
        Err(errors::expired_iterator(self.issued_ms, now_ms, AGE_MS_MAX))
    }
}

fn decode(text: &str) -> Option<ShardIterator> {
    let bytes = URL_SAFE_NO_PAD.decode(text).ok()?;
    let (content, found) = bytes.split_last_chunk::<CHECKSUM_BYTES>()?;
    let (version, rest) = content.split_first()?;
    if checksum(content) != *found || *version != VERSION {
        return None;
    }
    let (shard, mut rest) = rest.split_first_chunk::<4>()?;
    let mut number = || {
        let (number, behind) = rest.split_first_chunk::<8>()?;
        rest = behind;
        Some(u64::from_be_bytes(*number))
    };
    Some(ShardIterator {
        shard: u32::from_be_bytes(*shard),
        stream_created_ms: number()?,
        from: number()?,
        since_ms: number()?,
        issued_ms: number()?,
        stream: StreamRef::read(std::str::from_utf8(rest).ok()?)?,
    })
}

fn checksum(content: &[u8]) -> [u8; CHECKSUM_BYTES] {
    let digest: [u8; 32] = Sha256::new().chain_update(SALT).chain_update(content).finalize().into();
    std::array::from_fn(|byte| digest[byte])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::example::stream;

    fn iterator() -> ShardIterator {
        ShardIterator {
            stream: stream(&"s".repeat(128)),
            stream_created_ms: 1_700_000_000_001,
            shard: 7,
            from: u64::MAX,
            since_ms: 3,
            issued_ms: 1_421_889_722_000,
        }
    }

    #[test]
    fn an_iterator_is_read_as_it_was_written() {
        let text = iterator().encode();
        assert!(text.len() <= 512, "AWS allows no longer ones");
        assert_eq!(ShardIterator::read(&text), Ok(iterator()));
        assert_eq!(ShardIterator::read(&format!("\"{text}\"")), Ok(iterator()));
    }

    #[test]
    fn every_changed_character_is_noticed() {
        let text = iterator().encode();
        for at in 0..text.len() {
            let mut changed = text.clone().into_bytes();
            changed[at] = if changed[at] == b'A' { b'B' } else { b'A' };
            let changed = String::from_utf8(changed).unwrap();
            assert_eq!(ShardIterator::read(&changed), Err(errors::invalid_iterator()));
        }
        for text in ["", "AAAA", &text[1..], &format!("{text}A")] {
            assert_eq!(ShardIterator::read(text), Err(errors::invalid_iterator()));
        }
    }

    #[test]
    fn an_iterator_is_good_for_five_minutes() {
        let iterator = iterator();
        for now_ms in [0, iterator.issued_ms, iterator.issued_ms + 300_000] {
            assert_eq!(iterator.check_age(now_ms), Ok(()));
        }
        let error = iterator.check_age(iterator.issued_ms + 301_000).unwrap_err();
        assert!(error.is(&errors::EXPIRED_ITERATOR));
        assert_eq!(
            error.message(),
            "Iterator expired. The iterator was created at time Thu Jan 22 01:22:02 UTC 2015 while \
             right now it is Thu Jan 22 01:27:03 UTC 2015 which is further in the future than the \
             tolerated delay of 300000 milliseconds."
        );
    }
}
