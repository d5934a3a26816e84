//! Selects consecutive fragments by time.

use std::ops::Range;

use api_video::errors::ensure;
use api_wire::timestamp::Timestamp;

use super::no_fragments;
use crate::read::TimestampOrigin;
use crate::store::{FragmentFilter, FragmentRow, VideoStore};
use crate::{Context, Result, VideoStream};

const RANGE_MS_MAX: u64 = 24 * 3_600_000;
/// With B-frames, a few fragments can start before their predecessor without a break.
const OVERLAPPING_MAX: usize = 32;

/// An inclusive range of the times at which fragments start.
#[derive(Clone, Copy, prost::Message)]
pub(super) struct FragmentSelection {
    #[prost(bool, tag = "1")]
    pub(super) by_producer: bool,
    #[prost(uint64, tag = "2")]
    pub(super) start_ms: u64,
    #[prost(uint64, optional, tag = "3")]
    pub(super) end_ms: Option<u64>,
}

impl FragmentSelection {
    pub(super) fn new(by_producer: bool, start: Timestamp, end: Option<Timestamp>) -> Result<Self> {
        let (start_ms, end_ms) = (start.as_millis(), end.map(Timestamp::as_millis));
        ensure!(
            end_ms.is_none_or(|end_ms| start_ms < end_ms && end_ms - start_ms <= RANGE_MS_MAX),
            "EndTimestamp must be later than StartTimestamp, by at most 24 hours."
        );
        Ok(FragmentSelection { by_producer, start_ms, end_ms })
    }

    pub(super) fn check_end(&self, context: &Context<'_>, stream: &VideoStream) -> Result<()> {
        let origin =
            if self.by_producer { TimestampOrigin::Producer } else { TimestampOrigin::Server };
        origin.check_end(context, stream, self.end_ms.unwrap_or(u64::MAX))
    }

    pub(super) fn time_ms(&self, fragment: &FragmentRow) -> u64 {
        if self.by_producer { fragment.producer_ms } else { fragment.server_ms }
    }

    /// The oldest fragment in the range and its successors, up to [`FragmentSelection::end`].
    pub(super) async fn oldest(
        &self,
        store: &VideoStore,
        limit: usize,
    ) -> Result<Vec<FragmentRow>> {
        let times = self.start_ms..self.end_ms.map_or(u64::MAX, |end_ms| end_ms + 1);
        let first = store.first(self.select(times), 1).await?.pop().ok_or_else(no_fragments)?;
        let end = self.starting_at(&first).end(store, first.position, first.breaks).await?;
        let fragments =
            store.first(FragmentFilter::ALL.positions(first.position..end), limit).await?;
        (!fragments.is_empty()).then_some(fragments).ok_or_else(no_fragments)
    }

    pub(super) fn starting_at(self, first: &FragmentRow) -> FragmentSelection {
        FragmentSelection { start_ms: self.time_ms(first), ..self }
    }

    /// The first position after `first` that is past the range, or where a break has returned the
    /// producer's time to the start. So a recording that was sent twice is selected once. The
    /// result is `u64::MAX` while there is no such fragment.
    pub(super) async fn end(
        &self,
        store: &VideoStore,
        first: u64,
        first_breaks: u64,
    ) -> Result<u64> {
        let after = |times| self.select(times).positions(first + 1..);
        let mut ends = Vec::new();
        if self.by_producer {
            ends = store.first(after(0..self.start_ms + 1), OVERLAPPING_MAX).await?;
            ends.retain(|fragment| fragment.breaks != first_breaks);
        }
        if let Some(end_ms) = self.end_ms {
            ends.extend(store.first(after(end_ms + 1..u64::MAX), 1).await?);
        }
        Ok(ends.iter().map(|fragment| fragment.position).min().unwrap_or(u64::MAX))
    }

    fn select(&self, times: Range<u64>) -> FragmentFilter {
        if self.by_producer {
            FragmentFilter::ALL.producer_ms(times)
        } else {
            FragmentFilter::ALL.server_ms(times)
        }
    }
}
