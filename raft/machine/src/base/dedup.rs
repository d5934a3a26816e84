//! FIFO deduplication: maps each id of the last five minutes to its message, even a deleted one.
//!
//! Only time bounds the window, because forgetting an id early would break SQS's guarantee. An
//! entry costs about 100 bytes, whatever the id's length.

use bytes::{Buf, BufMut, Bytes};
use raft_types::Millis;
use sha2::{Digest, Sha256};

use super::message_id::MessageId;
use super::row::LoadError;
use crate::base::idempotency;
use crate::base::window::{Key, Limits, Remember, Window};
use crate::command::queue::SentEntry;
use crate::tables;

/// SQS's deduplication interval.
const INTERVAL: Millis = Millis(5 * 60 * 1000);

/// How long the ids are remembered, and how many are forgotten at a time.
pub(crate) const LIMITS: Limits = Limits {
    at_once: idempotency::FORGOTTEN_AT_ONCE,
    ..Limits::of_time(INTERVAL, tables::DEDUPLICATION)
};

/// The deduplication ids of the last five minutes.
pub(crate) type Deduplication = Window<Original>;

/// The message that a deduplication id stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Original {
    pub(crate) id: MessageId,
    pub(crate) sequence: u64,
}

impl Original {
    /// The encoded size.
    pub(crate) const BYTES: usize = size_of::<MessageId>() + size_of::<u64>();
}

impl From<&Original> for SentEntry {
    fn from(original: &Original) -> SentEntry {
        SentEntry {
            message_id: Bytes::copy_from_slice(&original.id),
            sequence: original.sequence,
            is_duplicate: false,
        }
    }
}

impl Deduplication {
    /// An empty window.
    pub(crate) fn empty() -> Deduplication {
        Window::new(LIMITS)
    }

    /// The message that an id stood for before the scope of deduplication changed. `within` is the
    /// group if that was the scope. On AWS such an id still is a duplicate.
    pub(crate) fn of_former_scope(
        &self,

        deduplication_id: &str,
        within: Option<&str>,
        now: Millis,
    ) -> Option<&Original> {
        self.get_at(&key(deduplication_id, within), now)
    }
}

/// The key of a deduplication id, within a group or the whole queue. A digest keeps entries small,
/// and clients cannot force collisions.
pub(crate) fn key(deduplication_id: &str, within: Option<&str>) -> Key {
    let mut digest = Sha256::new();
    match within {
        None => digest.update([0]),
        Some(group) => {
            digest.update([1]);
            digest.update((group.len() as u64).to_be_bytes());
            digest.update(group);
        }
    }
    finish(digest, deduplication_id)
}

/// The key of a claim on a deduplication id. It differs from all keys of messages.
pub(crate) fn claim_key(deduplication_id: &str) -> Key {
    finish(Sha256::new_with_prefix([2]), deduplication_id)
}

fn finish(mut digest: Sha256, deduplication_id: &str) -> Key {
    digest.update(deduplication_id);
    let digest: [u8; 32] = digest.finalize().into();
    let mut key = Key::default();
    key.copy_from_slice(&digest[..size_of::<Key>()]);
    key
}

/// The encoding is the id, then the big-endian sequence.
impl Remember for Original {
    fn to_bytes(&self) -> Bytes {
        let mut bytes = Vec::with_capacity(Original::BYTES);
        bytes.put_slice(&self.id);
        bytes.put_u64(self.sequence);
        bytes.into()
    }

    fn heap_bytes(&self) -> u64 {
        0
    }

    fn from_bytes(bytes: &Bytes) -> Result<Original, LoadError> {
        let mut rest = bytes.clone();
        if rest.len() != Original::BYTES {
            return Err(LoadError::Damaged(format!("a deduplication row of {} bytes", rest.len())));
        }
        let mut id = MessageId::default();
        rest.copy_to_slice(&mut id);
        Ok(Original { id, sequence: rest.get_u64() })
    }
}
