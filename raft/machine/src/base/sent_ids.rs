//! The cached reply to a send or a publish, in a compact form.
//!
//! A retried call must get the same message ids as its first attempt (`idempotency.rs`). A busy
//! queue caches millions of these replies. Ids are derived from the batch's seed and time
//! (`message_id.rs`), so the cache usually stores only those inputs and derives the ids again.

use std::ops::Range;

use bytes::BufMut;
use raft_types::Millis;

use super::dedup::OriginalMessage;
use super::message_id::{MessageId, message_id};
use super::row::LoadError;
use super::window::WindowValue;
use crate::command::queue::{SentEntry, SentMessages};

/// The ids and sequences of one call's messages.
pub(crate) enum SentIds {
    /// All messages were new, which is the common case. Their ids are derived again.
    Run { count: u8, now: Millis, seed: u64, first: u64 },
    /// Some messages were duplicates, so each id is stored.
    Listed(Vec<OriginalMessage>),
}

impl SentIds {
    /// Compacts a reply. `added` has the sequences that the call added, in a batch with `now` and
    /// `seed`.
    pub(crate) fn of(sent: &SentMessages, added: Range<u64>, now: Millis, seed: u64) -> SentIds {
        match u8::try_from(added.end - added.start) {
            Ok(count) if count > 0 && usize::from(count) == sent.entries.len() => {
                SentIds::Run { count, now, seed, first: added.start }
            }
            _ => SentIds::Listed(sent.entries.iter().map(original).collect()),
        }
    }

    /// The messages, in the order of the call.
    pub(crate) fn originals(self) -> Vec<OriginalMessage> {
        match self {
            SentIds::Run { count, now, seed, first } => (first..first.saturating_add(count.into()))
                .map(|sequence| OriginalMessage { id: message_id(seed, now, sequence), sequence })
                .collect(),
            SentIds::Listed(originals) => originals,
        }
    }

    /// Rebuilds the reply for a retry.
    pub(crate) fn reply(self) -> SentMessages {
        SentMessages { entries: self.originals().iter().map(SentEntry::from).collect() }
    }
}

fn original(entry: &SentEntry) -> OriginalMessage {
    let mut id = MessageId::default();
    id.copy_from_slice(&entry.message_id);
    OriginalMessage { id, sequence: entry.sequence }
}

/// `Listed` is encoded as a zero and its items. `Run` is encoded as its fields, big-endian, and the
/// last field has no leading zeros. So the replies of one batch usually differ only in their last
/// byte, and the window stores the common prefix once.
impl WindowValue for SentIds {
    fn write(&self, bytes: &mut Vec<u8>) {
        match self {
            SentIds::Run { count, now, seed, first } => {
                bytes.push(*count);
                bytes.put_u64(now.0);
                bytes.put_u64(*seed);
                bytes.extend_from_slice(&first.to_be_bytes()[first.leading_zeros() as usize / 8..]);
            }
            SentIds::Listed(originals) => {
                bytes.push(0);
                originals.iter().for_each(|original| original.write(bytes));
            }
        }
    }

    fn read(bytes: &[u8]) -> Result<SentIds, LoadError> {
        let number = |bytes: &[u8]| bytes.iter().fold(0, |all, byte| (all << 8) | u64::from(*byte));
        match bytes {
            [0, listed @ ..] => {
                let originals = listed.chunks(OriginalMessage::BYTES).map(OriginalMessage::read);
                originals.collect::<Result<_, _>>().map(SentIds::Listed)
            }
            [count, run @ ..] if (16..=24).contains(&run.len()) => Ok(SentIds::Run {
                count: *count,
                now: Millis(number(&run[..8])),
                seed: number(&run[8..16]),
                first: number(&run[16..]),
            }),
            _ => Err(LoadError::Damaged(format!("a cached send of {} bytes", bytes.len()))),
        }
    }
}
