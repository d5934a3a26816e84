//! FIFO deduplication for queues and topics.
//!
//! SQS and SNS accept a message only once for each deduplication id within five minutes. A repeat
//! gets the id and sequence of the original message, even if that was deleted. This module maps a
//! digest of each id to that original, in a window (`window/`).
//!
//! Only time bounds the window, because evicting an id early would break the guarantee. An entry
//! costs about 50 bytes, whatever the id's length.

use bytes::{Buf, BufMut, Bytes};
use raft_types::Millis;
use sha2::{Digest, Sha256};

use super::message_id::MessageId;
use super::row::LoadError;
use crate::base::window::{ExpiringWindow, LookupKey, WindowLimits, WindowValue};
use crate::command::queue::SentEntry;
use crate::tables;

/// SQS's deduplication interval.
const INTERVAL: Millis = Millis(5 * 60 * 1000);

/// How long the ids are remembered.
pub(crate) const LIMITS: WindowLimits = WindowLimits::of_time(INTERVAL, tables::DEDUPLICATION);

/// The deduplication ids of the last five minutes.
pub(crate) type Deduplication = ExpiringWindow<OriginalMessage>;

/// The first message that was sent with a deduplication id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct OriginalMessage {
    pub(crate) id: MessageId,
    pub(crate) sequence: u64,
}

impl OriginalMessage {
    /// The encoded size.
    pub(crate) const BYTES: usize = size_of::<MessageId>() + size_of::<u64>();
}

impl From<&OriginalMessage> for SentEntry {
    fn from(original: &OriginalMessage) -> SentEntry {
        SentEntry {
            message_id: Bytes::copy_from_slice(&original.id),
            sequence: original.sequence,
            is_duplicate: false,
        }
    }
}

impl Deduplication {
    pub(crate) fn empty() -> Deduplication {
        ExpiringWindow::new(LIMITS)
    }

    /// Looks an id up under the deduplication scope that applied before the last change. `within`
    /// is the message group, if that was the scope. AWS still treats such an id as a duplicate.
    pub(crate) fn of_former_scope(
        &self,
        deduplication_id: &str,
        within: Option<&str>,
    ) -> Option<OriginalMessage> {
        self.get(&key(deduplication_id, within))
    }
}

/// The key of a deduplication id, within a group or the whole queue. A digest keeps entries small,
/// and clients cannot force collisions.
pub(crate) fn key(deduplication_id: &str, within: Option<&str>) -> LookupKey {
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

/// The key of a partition's claim on a deduplication id. It differs from all keys of messages.
pub(crate) fn claim_key(deduplication_id: &str) -> LookupKey {
    finish(Sha256::new_with_prefix([2]), deduplication_id)
}

fn finish(mut digest: Sha256, deduplication_id: &str) -> LookupKey {
    digest.update(deduplication_id);
    let digest: [u8; 32] = digest.finalize().into();
    let mut key = LookupKey::default();
    key.copy_from_slice(&digest[..size_of::<LookupKey>()]);
    key
}

/// The encoding is the big-endian sequence, then the id.
impl WindowValue for OriginalMessage {
    fn write(&self, bytes: &mut Vec<u8>) {
        bytes.put_u64(self.sequence);
        bytes.put_slice(&self.id);
    }

    fn read(mut bytes: &[u8]) -> Result<OriginalMessage, LoadError> {
        if bytes.len() != OriginalMessage::BYTES {
            return Err(LoadError::Damaged(format!("a message's id of {} bytes", bytes.len())));
        }
        let (sequence, mut id) = (bytes.get_u64(), MessageId::default());
        id.copy_from_slice(bytes);
        Ok(OriginalMessage { id, sequence })
    }
}
