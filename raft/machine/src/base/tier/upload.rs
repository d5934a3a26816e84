//! Plans and encodes the upload of a group's oldest blocks to a bucket.
//!
//! An upload is due when enough old blocks fill an object, or when the oldest has waited too long.
//! The leader's node then takes an [`TierUpload`], and reads, encodes and sends it a few MiB at a
//! time. [`TierUpload::finish`] returns the command that replaces those blocks with the object on
//! all replicas (`objects.rs`).

use std::collections::VecDeque;
use std::io;

use bytes::{Buf, Bytes};
use prost::Message as _;
use raft_types::Millis;

use super::{
    BLOCKS_MAX, ObjectId, ObjectIndex, ObjectIndexEntry, TierObjects, TierPolicy, TieredMachine,
};
use crate::base::payload::{MessagePayload, StoredPayload};
use crate::command::tier::{TierBlocks, TierExtent, TierObject};
use crate::{FromFiles, Machine, ParkedMessages};

/// Offsets in an object have 32 bits.
const OBJECT_BYTES_MAX: u64 = 1 << 30;
/// About this many bytes of blocks are read at once.
const PIECE_BYTES: u64 = 4 << 20;

/// An object that is being written. It holds handles to its blocks, and needs no lock on the
/// machine.
#[derive(Clone)]
pub struct TierUpload {
    id: ObjectId,
    key: Option<[u8; 32]>,
    is_key_new: bool,
    unread: VecDeque<(TierExtent, MessagePayload)>,
    index: ObjectIndex,
    bytes: u64,
    bytes_max: u64,
}

/// Some blocks of an upload, which may be in files.
#[derive(Clone)]
pub struct UploadBlocks(Vec<(TierExtent, MessagePayload)>);

/// Blocks that were read and verified, for [`TierUpload::encode`].
pub struct EncodedBlocks(Vec<ObjectIndexEntry>, Vec<u8>);

impl Machine {
    /// The table of tiered objects, if this kind of machine has one.
    pub fn objects(&self) -> Option<&TierObjects> {
        self.0.tiered().map(TieredMachine::objects)
    }

    /// When the next upload is due. New blocks may bring that forward.
    pub fn upload_due_at(&self, policy: &TierPolicy) -> Option<Millis> {
        self.plan(policy).map(|(due, _)| due)
    }

    /// Returns the upload that is due at `now`. `nonce` and `new_key` must be random. `new_key` is
    /// used only if the group has no key yet.
    pub fn due_upload(
        &self,
        policy: &TierPolicy,
        now: Millis,
        nonce: u64,
        new_key: Option<[u8; 32]>,
    ) -> Option<TierUpload> {
        let is_old =
            |(block, _): &(TierExtent, MessagePayload)| policy.old_at(block.newest_ms) <= now;
        self.upload_candidates()?.next().filter(is_old)?;
        let (_, count) = self.plan(policy).filter(|(due, _)| *due <= now)?;
        let (objects, blocks) = (self.objects()?, self.upload_candidates()?.take(count));
        let sequence = objects.sequence();
        Some(TierUpload {
            id: ObjectId { sequence, nonce },
            key: objects.key().or(new_key),
            is_key_new: objects.key().is_none(),
            unread: blocks.take_while(is_old).collect(),
            index: ObjectIndex::default(),
            bytes: 0,
            bytes_max: policy.bytes_max(),
        })
    }

    /// Returns when the next object is due, and how many blocks fit into it. An object ends before
    /// a gap in the numbers.
    fn plan(&self, policy: &TierPolicy) -> Option<(Millis, usize)> {
        let mut blocks = self.upload_candidates()?.peekable();
        let latest = policy.old_at(blocks.peek()?.0.newest_ms).after(policy.wait);
        let (mut count, mut bytes) = (0, 0);
        while let Some((block, payload)) = blocks.next() {
            count += 1;
            bytes += estimated_bytes(&payload);
            let has_gap = blocks.peek().is_some_and(|(next, _)| next.first != block.end);
            if has_gap || count == BLOCKS_MAX || bytes >= policy.bytes_max() {
                return Some((latest.min(policy.old_at(block.newest_ms)), count));
            }
        }
        Some((latest, count))
    }

    pub(crate) fn upload_candidates(
        &self,
    ) -> Option<impl Iterator<Item = (TierExtent, MessagePayload)>> {
        self.0.tiered().map(TieredMachine::candidates)
    }
}

impl ParkedMessages {
    /// When the parked group must reopen for an upload.
    pub fn upload_due_at(&self, policy: &TierPolicy) -> Option<Millis> {
        (self.untiered_ms > 0).then(|| policy.old_at(self.untiered_ms).after(policy.wait))
    }
}

impl TierPolicy {
    fn old_at(&self, time_ms: u64) -> Millis {
        Millis(time_ms).after(self.local)
    }

    fn bytes_max(&self) -> u64 {
        self.object_bytes.clamp(1, OBJECT_BYTES_MAX)
    }
}

/// A block in a run counts as the run's average.
fn estimated_bytes(payload: &MessagePayload) -> u64 {
    if let MessagePayload::OnDisk(stored) = payload
        && let Some(run) = stored.run()
    {
        return run.bytes / (run.numbers.end - run.numbers.start);
    }
    payload.approximate_bytes()
}

impl TierUpload {
    /// The object's name.
    pub fn id(&self) -> ObjectId {
        self.id
    }

    /// The key with which the caller must encrypt the object.
    pub fn key(&self) -> Option<[u8; 32]> {
        self.key
    }

    /// The next blocks to read and encode.
    pub fn next_blocks(&mut self) -> Option<UploadBlocks> {
        let room = self.bytes_max.saturating_sub(self.bytes).min(PIECE_BYTES);
        let (mut blocks, mut bytes) = (Vec::new(), 0);
        while bytes < room
            && let Some((block, payload)) = self.unread.pop_front()
        {
            bytes += payload.approximate_bytes();
            blocks.push((block, payload));
        }
        (!blocks.is_empty()).then_some(UploadBlocks(blocks))
    }

    /// Returns the object's next bytes.
    ///
    /// # Panics
    /// If blocks were left out.
    pub fn encode(&mut self, EncodedBlocks(entries, bytes): EncodedBlocks) -> Vec<u8> {
        if let Some((last, next)) = self.index.entries.last().zip(entries.first()) {
            assert_eq!(last.extent.end, next.extent.first, "an object has no gap");
        }
        self.index.entries.extend(entries);
        self.bytes += bytes.len() as u64;
        bytes
    }

    /// Returns the object's last bytes, and the command to propose once the bucket has all of it.
    pub fn finish(self) -> (Vec<u8>, Bytes) {
        let index = self.index.encode_to_vec();
        let blocks = self.index.entries.iter().map(|entry| entry.extent);
        let object = TierObject {
            sequence: self.id.sequence,
            nonce: self.id.nonce,
            extent: blocks.reduce(TierExtent::with).unwrap_or_default(),
            index_at: u32::try_from(self.bytes).expect("an object is far smaller than 4 GiB"),
            index_bytes: index.len() as u32,
            index_checksum: crc32c::crc32c(&index),
            is_encrypted: self.key.is_some(),
            is_lost: false,
        };
        let key = self.key.filter(|_| self.is_key_new).map_or(Vec::new(), Vec::from);
        (index, TierBlocks { object, key }.into_command())
    }
}

impl FromFiles for UploadBlocks {
    type Output = EncodedBlocks;

    /// Always false, because encoding is too slow for a runtime thread.
    fn has_all_data(&self) -> bool {
        false
    }

    fn read(self) -> io::Result<EncodedBlocks> {
        let payloads = || self.0.iter().map(|(_, payload)| payload);
        let stored = payloads().map(|payload| match payload {
            MessagePayload::OnDisk(stored) if stored.run().is_none() => Some(stored.clone()),
            _ => None,
        });
        let packed = match stored.collect::<Option<Vec<StoredPayload>>>() {
            Some(stored) => StoredPayload::read_all(&stored)?,
            None => payloads().map(MessagePayload::fetch).collect::<io::Result<_>>()?,
        };
        let mut bytes = Vec::with_capacity(payloads().map(estimated_bytes).sum::<u64>() as usize);
        let entries = self.0.iter().zip(packed).map(|(&(extent, _), packed)| {
            let at = bytes.len();
            packed.write_record(&mut bytes);
            ObjectIndexEntry {
                extent,
                bytes: (bytes.len() - at) as u32,
                checksum: (&bytes[at..]).get_u32_le(),
            }
        });
        Ok(EncodedBlocks(entries.collect(), bytes))
    }
}
