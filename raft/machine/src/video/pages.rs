//! Divides a video stream's index into pages, so that a long stream needs little memory.
//!
//! The index has one *row* for each fragment. Only the open page's rows are in memory. A full page
//! is sealed into a block, after the parts that arrived while it was open, and leaves only a
//! summary. Pages are also the unit of expiry: an expired fragment is hidden at once, and dropped
//! with its page.

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use super::VideoMachine;
use crate::command::shard::ConfigureShard;
use crate::command::video::{FragmentFilter, FragmentRow};

/// A page is full at this many rows, because a query decodes all of them.
const ROWS_MAX: usize = 256;
/// A page is also full at this size, which only large headers reach.
const PAGE_BYTES_MAX: u64 = 512 << 10;
/// A page spans at most this fraction of the retention or size limit, so that expired data takes
/// little space.
const SHARES: u64 = 16;
/// The most pages that one batch drops.
const EXPIRED_MAX: usize = 16;

/// The summary of a page, which stays in memory.
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct IndexPageSummary {
    /// The smallest selection that includes all rows of the page. It is absent if there are none.
    #[prost(message, optional, tag = "1")]
    pub(super) bounds: Option<FragmentFilter>,
    /// The block that holds the rows, once the page is sealed.
    #[prost(uint64, optional, tag = "2")]
    pub(super) block: Option<u64>,
    /// When the page's first part arrived.
    #[prost(uint64, tag = "3")]
    oldest_ms: u64,
    /// When the page's last part arrived.
    #[prost(uint64, tag = "4")]
    pub(super) newest_ms: u64,
    /// The total size of the page's parts.
    #[prost(uint64, tag = "5")]
    bytes: u64,
}

/// The content of a sealed page's block.
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct SealedIndexPage {
    #[prost(message, repeated, tag = "1")]
    pub(super) rows: Vec<FragmentRow>,
}

impl VideoMachine {
    /// Stores a part, prefixed with its fragment's reserved number, and returns its block.
    pub(super) fn push_part(&mut self, reserved: u64, data: &[u8]) -> u64 {
        if self.meta.page.as_ref().is_some_and(|page| self.is_full(page)) {
            self.seal();
        }
        let oldest_ms = self.meta.now_ms;
        let page = self
            .meta
            .page
            .get_or_insert(IndexPageSummary { oldest_ms, ..IndexPageSummary::default() });
        page.newest_ms = self.meta.now_ms;
        page.bytes = page.bytes.saturating_add(data.len() as u64);
        self.meta.bytes += data.len() as u64;
        self.blocks.push(&[&reserved.to_le_bytes(), data])
    }

    /// Adds a fragment to the open page. Its header is stored only if it differs from the previous
    /// one in the page.
    pub(super) fn push_row(&mut self, mut row: FragmentRow, header: &[u8]) {
        let previous = self.open.iter().rev().find_map(|(_, row)| row.header.as_deref());
        row.header = (previous != Some(header)).then(|| Bytes::copy_from_slice(header));
        let (page, own) = (self.meta.page.get_or_insert_default(), FragmentFilter::only(&row));
        page.bounds = Some(page.bounds.unwrap_or(own).with(&own));
        self.meta.open_bytes += row.encoded_len() as u64;
        self.open.push(row);
    }

    /// Returns the summaries of all pages, oldest first.
    pub(super) fn all_pages(&self) -> impl DoubleEndedIterator<Item = &IndexPageSummary> {
        self.pages.iter().map(|(_, page)| page).chain(&self.meta.page)
    }

    /// Returns the time range of the pages that the blocks `first..end` belong to.
    pub fn times_of_blocks(&self, first: u64, end: u64) -> Option<(Millis, Millis)> {
        let page_of = |number: u64| {
            self.all_pages().find(|page| page.block.is_none_or(|last| last >= number))
        };
        Some((Millis(page_of(first)?.oldest_ms), Millis(page_of(end.checked_sub(1)?)?.newest_ms)))
    }

    fn is_full(&self, page: &IndexPageSummary) -> bool {
        let has_share = |used: u64, limit: u64| limit > 0 && used >= limit / SHARES;
        let settings = &self.meta.settings;
        self.open.iter().len() >= ROWS_MAX
            || self.meta.open_bytes >= PAGE_BYTES_MAX
            || has_share(self.meta.now_ms.saturating_sub(page.oldest_ms), settings.retention_ms)
            || has_share(page.bytes, settings.bytes_max)
    }

    fn seal(&mut self) {
        let mut page = self.meta.page.take().unwrap_or_default();
        let rows = std::iter::from_fn(|| self.open.pop()).collect();
        page.block = Some(self.blocks.push(&[&SealedIndexPage { rows }.encode_to_vec()]));
        self.pages.push(page);
        self.meta.open_bytes = 0;
    }

    /// Adopts newer settings. A longer retention does not revive expired fragments.
    pub(super) fn configure(&mut self, mut settings: ConfigureShard) {
        if settings.version > self.meta.settings.version {
            let since_ms = settings.kept_since_ms.min(self.meta.now_ms);
            settings.kept_since_ms = since_ms.max(self.meta.settings.kept_since_ms);
            self.meta.settings = settings;
        }
    }

    /// Advances the expiry cutoff, and drops a bounded number of expired pages.
    pub(super) fn expire(&mut self) {
        let now = Millis(self.meta.now_ms);
        self.meta.settings.kept_since_ms = self.kept_since_ms(now);
        for _ in 0..EXPIRED_MAX {
            if !self.has_expired(now) {
                return;
            }
            if self.pages.first().is_none() {
                self.seal();
            }
            let page = self.pages.pop().unwrap_or_default();
            self.meta.bytes = self.meta.bytes.saturating_sub(page.bytes);
            let first = page.block.map_or(0, |block| block + 1);
            self.objects.drop_before(first);
            self.blocks.drop_before(first);
        }
    }

    /// Returns whether the next command would drop a page.
    pub fn has_expired(&self, now: Millis) -> bool {
        self.all_pages().next().is_some_and(|oldest| {
            oldest.newest_ms < self.kept_since_ms(now)
                || (1..self.meta.bytes).contains(&self.meta.settings.bytes_max)
        })
    }

    /// Returns the oldest visible server time. A stream without settings keeps everything.
    pub(super) fn kept_since_ms(&self, now: Millis) -> u64 {
        let since_ms = match self.meta.settings.retention_ms {
            0 => 0,
            retention_ms => now.0.saturating_sub(retention_ms - 1),
        };
        since_ms.max(self.meta.settings.kept_since_ms)
    }
}
