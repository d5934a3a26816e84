//! Answers queries on a video stream: lists fragments, and reads one part of a fragment.
//!
//! A state machine does no I/O. So a query only chooses a block, and the caller fetches it from
//! memory, a file or a bucket. Each query reads at most one block, so the caller lists a long range
//! page by page (`pages.rs`). Listings omit fragments with expired or lost parts.

use std::io;
use std::ops::Range;

use prost::Message as _;
use raft_types::Millis;

use super::VideoMachine;
use super::pages::SealedIndexPage;
use crate::FromFiles;
use crate::base::blocks::BlockHandle;
use crate::command::video::{FragmentFilter, FragmentRow, ListFragments, VideoOp, VideoReply};
use crate::tier::RemoteRead;

/// An answer that may still need a block.
#[derive(Clone)]
enum PendingVideoReply {
    Ready(VideoReply),
    Page(BlockHandle, PageFilter),
    Part { block: BlockHandle, reserved: u64 },
}

/// The filter to apply to a page's rows, once the page has been read.
#[derive(Clone)]
struct PageFilter {
    list: ListFragments,
    /// A fragment with a part before this block has expired.
    first_block: u64,
    /// A fragment with a part in one of these ranges is lost.
    lost: Vec<Range<u64>>,
    resume: Option<u64>,
}

impl VideoMachine {
    /// Answers a `List` or a `Read`. Returns `None` for other operations.
    pub fn query(
        &self,
        op: &VideoOp,
        now: Millis,
    ) -> Option<impl FromFiles<Output = VideoReply> + use<>> {
        let found = match op {
            VideoOp::List(list) => self.list(*list, now),
            VideoOp::Read(part) => {
                let reserved = part.reserved;
                self.block(part.block).map(|block| PendingVideoReply::Part { block, reserved })
            }
            _ => return None,
        };
        Some(found.unwrap_or(PendingVideoReply::Ready(VideoReply::default())))
    }

    fn list(&self, mut list: ListFragments, now: Millis) -> Option<PendingVideoReply> {
        list.select = list.select.server_ms(self.kept_since_ms(now)..);
        let pages = self.all_pages().filter_map(|page| Some((page.block, page.bounds.as_ref()?)));
        let lost = self.objects.lost();
        let mut pages = pages.filter(|(block, bounds)| {
            bounds.overlaps(&list.select) && block.is_none_or(|block| !is_among(&lost, block))
        });
        let ((block, _), resume) = if list.is_reverse {
            (pages.next_back()?, pages.next_back().map(|(_, next)| next.positions.max))
        } else {
            (pages.next()?, pages.next().map(|(_, next)| next.positions.min))
        };
        let first_block = self.block_numbers().start;
        let listing = PageFilter { list, first_block, lost, resume };
        Some(match block {
            Some(block) => PendingVideoReply::Page(self.block(block)?, listing),
            None => PendingVideoReply::Ready(listing.of(self.open.iter().map(|(_, row)| row))),
        })
    }
}

impl PageFilter {
    fn of<'a>(&self, page: impl Iterator<Item = &'a FragmentRow>) -> VideoReply {
        let (mut header, mut wanted) = (None, Vec::new());
        for row in page {
            header = row.header.as_ref().or(header);
            if self.list.select.overlaps(&FragmentFilter::only(row))
                && row.blocks.iter().all(|block| *block >= self.first_block)
                && !row.blocks.iter().any(|block| is_among(&self.lost, *block))
            {
                wanted.push((row, header));
            }
        }
        if self.list.is_reverse {
            wanted.reverse();
        }
        wanted.truncate(usize::try_from(self.list.limit).unwrap_or(usize::MAX));
        let first = wanted.first().filter(|_| self.list.wants_header);
        let rows = wanted.iter().map(|&(row, _)| FragmentRow { header: None, ..row.clone() });
        VideoReply {
            data: first.and_then(|(_, header)| header.cloned()),
            fragments: rows.collect(),
            resume: self.resume,
            ..VideoReply::default()
        }
    }
}

/// Returns whether `number` lies in one of the ranges, which must be in ascending order.
fn is_among(ranges: &[Range<u64>], number: u64) -> bool {
    let next = ranges.partition_point(|range| range.end <= number);
    ranges.get(next).is_some_and(|range| range.start <= number)
}

impl FromFiles for PendingVideoReply {
    type Output = VideoReply;

    fn has_all_data(&self) -> bool {
        match self {
            PendingVideoReply::Ready(_) => true,
            PendingVideoReply::Page(block, _) | PendingVideoReply::Part { block, .. } => {
                block.is_in_memory()
            }
        }
    }

    fn remote(&mut self) -> Option<&mut RemoteRead> {
        match self {
            PendingVideoReply::Page(BlockHandle::Remote(remote), _)
            | PendingVideoReply::Part { block: BlockHandle::Remote(remote), .. } => Some(remote),
            _ => None,
        }
    }

    fn read(self) -> io::Result<VideoReply> {
        Ok(match self {
            PendingVideoReply::Ready(reply) => reply,
            PendingVideoReply::Page(block, listing) => {
                listing.of(SealedIndexPage::decode(block.read()?)?.rows.iter())
            }
            PendingVideoReply::Part { block, reserved } => {
                // After a recovery, the block may belong to another fragment.
                let block = block.read()?;
                let data = block.strip_prefix(&reserved.to_le_bytes());
                VideoReply { data: data.map(|data| block.slice_ref(data)), ..VideoReply::default() }
            }
        })
    }
}
