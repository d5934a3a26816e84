//! Selects consecutive fragments by time.

use std::ops::Range;

use api_video::errors::ensure;
use api_wire::timestamp::Timestamp;

use super::no_fragments;
use crate::Result;
use crate::store::{Fragment, Select, Store};

const RANGE_MS_MAX: u64 = 24 * 3_600_000;

/// An inclusive range of the times at which fragments start.
#[derive(Clone, Copy, prost::Message)]
pub(super) struct Selection {
    #[prost(bool, tag = "1")]
    pub(super) by_producer: bool,
    #[prost(uint64, tag = "2")]
    pub(super) start_ms: u64,
    #[prost(uint64, optional, tag = "3")]
    pub(super) end_ms: Option<u64>,
}

impl Selection {
    pub(super) fn new(by_producer: bool, start: Timestamp, end: Option<Timestamp>) -> Result<Self> {
        let (start_ms, end_ms) = (start.as_millis(), end.map(Timestamp::as_millis));
        ensure!(
            end_ms.is_none_or(|end_ms| start_ms < end_ms && end_ms - start_ms <= RANGE_MS_MAX),
            "EndTimestamp must be later than StartTimestamp, by at most 24 hours."
        );
        Ok(Selection {
            by_producer,
            start_ms,
            end_ms,
        })
    }

    pub(super) fn time_ms(&self, fragment: &Fragment) -> u64 {
        if self.by_producer {
            fragment.producer_ms
        } else {
            fragment.server_ms
        }
    }

    /// The oldest fragment in the range and its successors, up to [`Selection::end`].
    pub(super) async fn oldest(&self, store: &Store, limit: usize) -> Result<Vec<Fragment>> {
        let times = self.start_ms..self.end_ms.map_or(u64::MAX, |end_ms| end_ms + 1);
        let mut fragments = store.first(self.select(times), limit).await?;
        let first = fragments.first().ok_or_else(no_fragments)?;
        if let Some(end) = self.end(store, first.position, self.time_ms(first)).await? {
            fragments.retain(|fragment| fragment.position < end);
        }
        Ok(fragments)
    }

    /// The first position after `first` that is past the range, or where the producer's time has
    /// returned to `first_ms`. So a recording that was sent twice is selected once.
    pub(super) async fn end(
        &self,
        store: &Store,
        first: u64,
        first_ms: u64,
    ) -> Result<Option<u64>> {
        let later = self.end_ms.map(|end_ms| end_ms + 1..u64::MAX);
        let earlier = self.by_producer.then_some(0..first_ms.saturating_add(1));
        let mut found = Vec::new();
        for times in later.into_iter().chain(earlier) {
            found.extend(store.first(self.select(times).positions(first + 1..), 1).await?);
        }
        Ok(found.iter().map(|fragment| fragment.position).min())
    }

    fn select(&self, times: Range<u64>) -> Select {
        match self.by_producer {
            true => Select::ALL.producer_ms(times),
            false => Select::ALL.server_ms(times),
        }
    }
}
