//! Lets a video stream move its oldest blocks to a bucket, to free local disk.
//!
//! The leader uploads consecutive blocks as one *object*, and proposes `TierBlocks` (`base/tier`).
//! Each replica then drops those blocks. They may be parts of fragments or sealed pages of the
//! index. A block is as old as its page. The pages' summaries stay in memory, and decide what
//! expires.

use std::ops::Range;

use super::VideoMachine;
use crate::base::blocks::BlockHandle;
use crate::base::payload::MessagePayload;
use crate::command::tier::{TierBlocks, TierExtent};
use crate::tier::{TierObjects, TierReadLimits, TieredMachine};

impl TieredMachine for VideoMachine {
    fn objects(&self) -> &TierObjects {
        &self.objects
    }

    /// A stream with a size limit is only a short buffer, and stays local.
    fn candidates(&self) -> Box<dyn Iterator<Item = (TierExtent, MessagePayload)> + '_> {
        let numbers = self.blocks.numbers();
        let pages = self.all_pages().rev().take_while(|_| self.meta.settings.bytes_max == 0);
        let pages = pages.take_while(|page| page.block.is_none_or(|last| last >= numbers.start));
        let mut pages: Vec<_> = pages.collect();
        Box::new(numbers.map_while(move |number| {
            pages.pop_if(|page| page.block.is_some_and(|last| last < number));
            let extent = TierExtent::of_one(number, pages.last()?.newest_ms);
            Some((extent, self.blocks.get(number)?))
        }))
    }
}

impl VideoMachine {
    pub(super) fn tier(&mut self, tier: TierBlocks) {
        let local = self.blocks.numbers().map(|number| TierExtent::of_one(number, 0));
        let count = self.objects.commit(tier, local) as u64;
        self.blocks.drop_before(self.blocks.numbers().start + count);
    }

    /// Returns the numbers of all blocks, local or in a bucket.
    pub(super) fn block_numbers(&self) -> Range<u64> {
        let local = self.blocks.numbers();
        self.objects.front().map_or(local.start, |object| object.first)..local.end
    }

    /// Finds a block, unless it has expired or is lost.
    pub(super) fn block(&self, number: u64) -> Option<BlockHandle> {
        let limits = TierReadLimits {
            from: Some(number).filter(|number| self.block_numbers().contains(number))?,
            ..TierReadLimits::default()
        };
        let local = self.blocks.get(number).map(BlockHandle::Local);
        let remote = || self.objects.read(limits).filter(|read| read.object_first() <= number);
        local.or_else(|| remote().map(BlockHandle::Remote))
    }
}
