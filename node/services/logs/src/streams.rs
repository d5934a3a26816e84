//! Lists log streams. A stream has no state of its own: it exists while it has events.

use std::collections::BTreeMap;

use api_logs::*;
use api_wire::page;
use node_shared::logs::{self, events_of};

use crate::group::{self, either};
use crate::scan::Scan;
use crate::{Context, Result};

/// Only this many streams are listed, those with the newest events.
const STREAMS_MAX: usize = 10_000;

pub(crate) async fn describe_log_streams(
    context: &Context<'_>,
    input: DescribeLogStreamsInput,
) -> Result<DescribeLogStreamsOutput> {
    let is_by_time = input.order_by == Some(OrderBy::LastEventTime);
    let prefix = input.log_stream_name_prefix.unwrap_or_default();
    if is_by_time && !prefix.is_empty() {
        return Err(invalid("Cannot order by LastEventTime with a logStreamNamePrefix."));
    }
    let name = either([&input.log_group_name, &input.log_group_identifier])?;
    let group = group::find(context, name).await?;
    let after = input.next_token.map(|token| group.pages.open(&token));
    let after = after.transpose().map_err(|_| invalid_token())?;
    let scan = Scan::start(context, group.partition(0), 0..u64::MAX, 0).await?;
    let mut sorted = Vec::new();
    for (name, mut stream) in summarize(scan, &prefix).await? {
        let time = stream.last_event_timestamp.filter(|_| is_by_time).unwrap_or(0);
        let rank = format!("{time:020}{name}");
        stream.log_stream_name = Some(name);
        sorted.push((rank, stream));
    }
    let order = |left: &String, right: &String| match input.descending {
        Some(true) => right.cmp(left),
        _ => left.cmp(right),
    };
    sorted.retain(|(rank, _)| after.as_ref().is_none_or(|after| order(after, rank).is_lt()));
    sorted.sort_by(|(left, _), (right, _)| order(left, right));
    let limit = input.limit.unwrap_or(DESCRIBED_MAX) as usize;
    let (streams, has_more) = page::take(sorted.into_iter(), limit);
    let next_token = streams.last().filter(|_| has_more).map(|(rank, _)| group.pages.token(rank));
    let streams = streams.into_iter().map(|(_, stream)| LogStream {
        arn: Some(logs::arn(&group.key, stream.log_stream_name.as_deref())),
        // AWS has deprecated this member, and always reports 0.
        stored_bytes: Some(0),
        ..stream
    });
    Ok(DescribeLogStreamsOutput { log_streams: Some(streams.collect()), next_token })
}

/// The times of each stream, by name.
async fn summarize(mut scan: Scan<'_>, prefix: &str) -> Result<BTreeMap<String, LogStream>> {
    let mut streams = BTreeMap::<String, LogStream>::new();
    while streams.len() < STREAMS_MAX
        && let Some(record) = scan.next(false).await?
    {
        if !record.partition_key.starts_with(prefix) {
            continue;
        }
        let events = events_of(&record)?;
        let times = || events.iter().map(|event| event.time_ms);
        let stream = streams.entry(record.partition_key).or_default();
        stream.first_event_timestamp = times().chain(stream.first_event_timestamp).min();
        stream.last_event_timestamp = times().chain(stream.last_event_timestamp).max();
        stream.creation_time = Some(record.arrived_ms);
        stream.last_ingestion_time.get_or_insert(record.arrived_ms);
    }
    Ok(streams)
}
