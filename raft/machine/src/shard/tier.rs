//! Lets a shard move its oldest sealed blocks to a bucket, to free local disk.
//!
//! The leader uploads consecutive blocks as one *object*, and proposes `TierBlocks` (`base/tier`).
//! Each replica then drops those blocks. A shard's extents are ranges of record indexes. This file
//! also has the queries that span both objects and local blocks.

use raft_types::Millis;

use super::Shard;
use super::records::BlockSummary;
use crate::base::payload::MessagePayload;
use crate::command::tier::{TierBlocks, TierExtent};
use crate::tier::{TierObjects, TieredMachine};

impl TieredMachine for Shard {
    fn objects(&self) -> &TierObjects {
        &self.objects
    }

    /// Returns the blocks that may move. A shard stays local if it has a size limit, like some log
    /// groups, or no retention, like one that stores code. A buffer may always move.
    fn candidates(&self) -> Box<dyn Iterator<Item = (TierExtent, MessagePayload)> + '_> {
        let is_stream = self.settings.retention_ms > 0 && self.settings.bytes_max == 0;
        let blocks = self.blocks.from(0).take_while(move |_| is_stream || self.buffer.is_some());
        Box::new(blocks.map(|block| (block.summary.extent(), block.payload.clone())))
    }
}

impl Shard {
    pub(super) fn tier(&mut self, tier: TierBlocks) {
        let local = self.blocks.from(0).map(|block| block.summary.extent());
        for _ in 0..self.objects.commit(tier, local) {
            self.blocks.pop();
        }
    }

    /// Returns the summaries of the objects and sealed blocks from this index and time on.
    pub(super) fn sealed(&self, from: u64, since: Millis) -> impl Iterator<Item = BlockSummary> {
        let objects = self.objects.find(from, since.0).map(BlockSummary::of_object);
        let blocks = self.blocks.from(self.blocks.find(from, since));
        objects.chain(blocks.map(|block| block.summary))
    }

    /// Returns the range of the object or block that expires next.
    pub(super) fn oldest(&self) -> Option<TierExtent> {
        let open = Some(self.open.summary()).filter(|open| open.count > 0);
        let local = self.blocks.front().or(open);
        self.objects.front().or(local.map(BlockSummary::extent))
    }
}
