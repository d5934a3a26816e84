//! Filters for listing the shards of a stream.

use std::fmt;

use api_wire::error::ApiError;
use api_wire::timestamp::Timestamp;
use api_wire::validation::Enumeration;

use super::errors;
use super::generated::{ShardFilterInput, ShardFilterType};
use super::shard_id::ShardId;
use super::stream_ref::StreamRef;

/// A filter of shards.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShardFilter {
    /// Those with greater numbers.
    AfterShardId(ShardId),
    /// Those that were open when the oldest retained records were put.
    AtTrimHorizon,
    /// All that may have records.
    FromTrimHorizon,
    /// Those that are open.
    AtLatest,
    /// Those that were open then.
    AtTimestamp(Timestamp),
    /// Those that were open then, or later.
    FromTimestamp(Timestamp),
}

/// The period in which a shard took records, in milliseconds since 1970.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpenPeriod {
    /// The time at which it opened.
    pub opened_ms: u64,
    /// The time at which it closed, if it has.
    pub closed_ms: Option<u64>,
}

impl ShardFilter {
    /// Whether a shard is listed. `horizon_ms` is how old records can be: as old as the stream, or
    /// as its retention period allows.
    pub fn has(&self, shard: ShardId, opening: OpenPeriod, horizon_ms: u64) -> bool {
        let is_until = |ms| opening.closed_ms.is_none_or(|closed_ms| closed_ms > ms);
        let is_at = |ms| opening.opened_ms <= ms && is_until(ms);
        match self {
            ShardFilter::AfterShardId(other) => shard > *other,
            ShardFilter::AtTrimHorizon => is_at(horizon_ms),
            ShardFilter::FromTrimHorizon => is_until(horizon_ms),
            ShardFilter::AtLatest => opening.closed_ms.is_none(),
            ShardFilter::AtTimestamp(time) => is_at(time.as_millis().max(horizon_ms)),
            ShardFilter::FromTimestamp(time) => is_until(time.as_millis().max(horizon_ms)),
        }
    }

    /// The filter of a request for the shards of `stream`.
    pub(super) fn parse(given: ShardFilterInput, stream: &StreamRef) -> Result<Self, ApiError> {
        let shard = given.shard_id.map(|id| stream.shard(&id)).transpose()?;
        let filter = ShardFilter::of(given.r#type, shard, given.timestamp);
        filter.ok_or_else(|| errors::incomplete_shard_filter(given.r#type))
    }

    fn of(kind: ShardFilterType, shard: Option<ShardId>, time: Option<Timestamp>) -> Option<Self> {
        Some(match kind {
            ShardFilterType::AfterShardId => ShardFilter::AfterShardId(shard?),
            ShardFilterType::AtTrimHorizon => ShardFilter::AtTrimHorizon,
            ShardFilterType::FromTrimHorizon => ShardFilter::FromTrimHorizon,
            ShardFilterType::AtLatest => ShardFilter::AtLatest,
            ShardFilterType::AtTimestamp => ShardFilter::AtTimestamp(time?),
            ShardFilterType::FromTimestamp => ShardFilter::FromTimestamp(time?),
        })
    }

    /// The reverse of `Display`.
    pub(super) fn read(text: &str) -> Option<ShardFilter> {
        let (kind, value) = text.split_once('=')?;
        let time = value.parse().ok().and_then(Timestamp::from_millis);
        ShardFilter::of(ShardFilterType::parse(kind)?, ShardId::read(value), time)
    }
}

/// The encoding of a filter in pagination tokens.
impl fmt::Display for ShardFilter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (kind, value) = match self {
            ShardFilter::AfterShardId(shard) => (ShardFilterType::AfterShardId, u64::from(shard.0)),
            ShardFilter::AtTrimHorizon => (ShardFilterType::AtTrimHorizon, 0),
            ShardFilter::FromTrimHorizon => (ShardFilterType::FromTrimHorizon, 0),
            ShardFilter::AtLatest => (ShardFilterType::AtLatest, 0),
            ShardFilter::AtTimestamp(time) => (ShardFilterType::AtTimestamp, time.as_millis()),
            ShardFilter::FromTimestamp(time) => (ShardFilterType::FromTimestamp, time.as_millis()),
        };
        write!(f, "{kind}={value}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn filters_look_at_the_life_of_a_shard() {
        let at = |ms| ShardFilter::AtTimestamp(Timestamp::from_millis(ms).unwrap());
        let from = |ms| ShardFilter::FromTimestamp(Timestamp::from_millis(ms).unwrap());
        let shard = |opened_ms, closed_ms| OpenPeriod { opened_ms, closed_ms };
        // Gone with its records, closed since, and open.
        let shards = [shard(0, Some(90)), shard(50, Some(200)), shard(200, None)];
        for (filter, listed) in [
            (ShardFilter::AfterShardId(ShardId(0)), [false, true, true]),
            (ShardFilter::AtTrimHorizon, [false, true, false]),
            (ShardFilter::FromTrimHorizon, [false, true, true]),
            (ShardFilter::AtLatest, [false, false, true]),
            (at(0), [false, true, false]),
            (at(199), [false, true, false]),
            (at(200), [false, false, true]),
            (from(150), [false, true, true]),
            (from(200), [false, false, true]),
        ] {
            let numbered = (0..).map(ShardId).zip(shards);
            let found: Vec<bool> = numbered.map(|(id, shard)| filter.has(id, shard, 100)).collect();
            assert_eq!(found, listed, "{filter}");
            assert_eq!(ShardFilter::read(&filter.to_string()), Some(filter));
        }
    }
}
