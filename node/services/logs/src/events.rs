//! Pages of events. They follow the order of arrival, so paging neither misses nor repeats one.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use api_logs::*;
use api_wire::error::internal_failure;
use node_core::routing::catalog::ResourceView;
use node_shared::logs::{LogGroupView, ServiceLogEvent, events_of};
use raft::command::log_streams::ListStreams;
use raft::command::shard::StoredRecord;
use tokio::time::Instant;

use crate::group::{self, either};
use crate::scan::{self, LogScan, ScanPermit};
use crate::{Context, Result, streams};

/// AWS's limit on a page.
const PAGE_EVENTS_MAX: u32 = 10_000;
/// A page ends once its pattern has taken this long, and the next page continues.
const MATCHING_TIME_MAX: Duration = Duration::from_secs(5);

/// A record, and its wanted events with their numbers.
type Selected = (StoredRecord, Vec<(usize, ServiceLogEvent)>);

pub(crate) async fn filter_log_events(
    context: &Context<'_>,
    input: FilterLogEventsInput,
) -> Result<FilterLogEventsOutput> {
    let (names, prefix) = (&input.log_stream_names, &input.log_stream_name_prefix);
    if names.is_some() && prefix.is_some() {
        return Err(invalid("logStreamNames and logStreamNamePrefix exclude each other."));
    }
    let name = either([&input.log_group_name, &input.log_group_identifier])?;
    let group = group::find(context, name).await?;
    let prefix = prefix.as_deref().unwrap_or_default();
    // The list of deleted streams can be large, too.
    let permit = scan::permit(context).await?;
    let list = ListStreams { prefix: prefix.to_owned(), max: u32::MAX, wants_deleted: true };
    let found = streams::list(context, &group, list).await?;
    let deleted = found.streams.into_iter().map(|stream| (stream.name, stream.deleted_before));
    let deleted_before = BTreeMap::from_iter(deleted);
    let query = Query {
        from: Cursor::open(
            &group,
            input.next_token.as_deref(),
            input.start_from_head != Some(false),
        )?,
        records: &|record| {
            let stream = record.key();
            stream.starts_with(prefix)
                && names.as_ref().is_none_or(|names| names.iter().any(|name| name == stream))
                && deleted_before.get(stream).is_none_or(|end| record.index >= *end)
        },
        indexes: 0..u64::MAX,
        lead_ms: found.lead_ms,
        times: input.start_time.unwrap_or(0)..input.end_time.unwrap_or(u64::MAX).saturating_add(1),
        pattern: Arc::new(LogFilterPattern::parse(&input.filter_pattern.unwrap_or_default())?),
        limit: input.limit,
        permit,
    };
    let mut page = query.run(context, &group).await?;
    page.events.sort_by(|left, right| {
        if query.from.is_forward {
            left.timestamp.cmp(&right.timestamp)
        } else {
            right.timestamp.cmp(&left.timestamp)
        }
    });
    Ok(FilterLogEventsOutput {
        events: Some(page.events),
        searched_log_streams: Some(Vec::new()),
        next_token: (!page.is_last).then(|| page.next.token(&group)),
    })
}

pub(crate) async fn get_log_events(
    context: &Context<'_>,
    input: GetLogEventsInput,
) -> Result<GetLogEventsOutput> {
    let name = either([&input.log_group_name, &input.log_group_identifier])?;
    let (group, token) = (group::find(context, name).await?, input.next_token.as_deref());
    let list = ListStreams { prefix: input.log_stream_name.clone(), max: 1, wants_deleted: false };
    let found = streams::list(context, &group, list).await?;
    let stream = found.streams.first().filter(|stream| stream.name == input.log_stream_name);
    let stream = stream.ok_or_else(|| not_found("stream"))?;
    let query = Query {
        from: Cursor::open(&group, token, input.start_from_head == Some(true))?,
        records: &|record| record.key() == stream.name,
        indexes: stream.first..stream.end,
        lead_ms: found.lead_ms,
        times: input.start_time.unwrap_or(0)..input.end_time.unwrap_or(u64::MAX),
        pattern: Arc::default(),
        limit: input.limit,
        permit: scan::permit(context).await?,
    };
    let mut page = query.run(context, &group).await?;
    if page.is_last && page.events.is_empty() && token.is_some() {
        // Clients stop when they get their own token back.
        page.next = query.from;
    }
    if !query.from.is_forward {
        page.events.reverse();
        std::mem::swap(&mut page.next, &mut page.previous);
    }
    let events = page.events.into_iter().map(|event| OutputLogEvent {
        timestamp: event.timestamp,
        message: event.message,
        ingestion_time: event.ingestion_time,
    });
    Ok(GetLogEventsOutput {
        events: Some(events.collect()),
        next_forward_token: Some(page.next.token(&group)),
        next_backward_token: Some(page.previous.token(&group)),
    })
}

struct Query<'a> {
    from: Cursor,
    records: &'a (dyn Fn(&StoredRecord) -> bool + Sync),
    /// No wanted record is outside these.
    indexes: Range<u64>,
    /// An event may have arrived this long before its time.
    lead_ms: u64,
    times: Range<u64>,
    pattern: Arc<LogFilterPattern>,
    limit: Option<u32>,
    permit: ScanPermit,
}

struct Page {
    /// In the query's direction.
    events: Vec<FilteredLogEvent>,
    next: Cursor,
    /// Leads from the page's start in the other direction.
    previous: Cursor,
    is_last: bool,
}

impl Query<'_> {
    async fn run(&self, context: &Context<'_>, group: &ResourceView<LogGroupView>) -> Result<Page> {
        let Cursor { is_forward, at } = self.from;
        let range = if is_forward { at.0..u64::MAX } else { 0..at.0.saturating_add(1) };
        let range = range.start.max(self.indexes.start)..range.end.min(self.indexes.end);
        let since_ms = self.times.start.saturating_sub(self.lead_ms);
        let mut scan = LogScan::start(context, group.partition(0), range, since_ms).await?;
        let mut page = Page {
            events: Vec::new(),
            next: self.from,
            previous: Cursor { is_forward: !is_forward, at: at.min((scan.unread.end, 0)) },
            is_last: false,
        };
        let (limit, mut bytes) = (self.limit.unwrap_or(PAGE_EVENTS_MAX) as usize, 0);
        let mut spent = Duration::ZERO;
        while spent < MATCHING_TIME_MAX
            && let Some(mut records) = scan.next(is_forward).await?
        {
            records.retain(self.records);
            let began = Instant::now();
            let selected = self.select(records).await?;
            spent += began.elapsed();
            for (record, events) in selected {
                for (number, event) in events {
                    bytes += event.message.len() + EVENT_OVERHEAD_BYTES;
                    if bytes > BATCH_BYTES_MAX || page.events.len() == limit {
                        page.next.at = (record.index, number + usize::from(!is_forward));
                        return Ok(page);
                    }
                    let created_ms = group.record.created_ms;
                    page.events.push(FilteredLogEvent {
                        log_stream_name: Some(record.key().to_owned()),
                        timestamp: Some(event.time_ms),
                        message: Some(event.message),
                        ingestion_time: Some(record.arrived_ms),
                        event_id: Some(format!("{created_ms}{:020}{number:05}", record.index)),
                    });
                }
            }
        }
        page.next.at = (if is_forward { scan.unread.start } else { scan.unread.end }, 0);
        page.is_last = scan.unread.is_empty();
        Ok(page)
    }

    /// Finds the wanted events outside the runtime's threads, because a pattern can take seconds.
    async fn select(&self, records: Vec<StoredRecord>) -> Result<Vec<Selected>> {
        let Cursor { is_forward, at } = self.from;
        let (times, pattern) = (self.times.clone(), self.pattern.clone());
        let of_record = move |record: StoredRecord| -> Result<Selected> {
            let mut events = Vec::from_iter(events_of(&record)?.into_iter().enumerate());
            events.retain(|(number, event)| {
                ((record.index, *number) >= at) == is_forward
                    && times.contains(&event.time_ms)
                    && pattern.matches(&event.message)
            });
            if !is_forward {
                events.reverse();
            }
            Ok((record, events))
        };
        let permit = self.permit.clone();
        let selected = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            records.into_iter().map(of_record).collect::<Result<Vec<_>>>()
        });
        selected.await.map_err(|_| internal_failure())?
    }
}

/// A position between two events, and a direction.
#[derive(Clone, Copy)]
struct Cursor {
    is_forward: bool,
    /// The later event: its record's index, and its number in that record.
    at: (u64, usize),
}

impl Cursor {
    fn token(self, group: &LogGroupView) -> String {
        let direction = if self.is_forward { "f" } else { "b" };
        format!("{direction}/{}", group.pages.token(&format!("{}.{}", self.at.0, self.at.1)))
    }

    /// A token's cursor. Without a token, it is at the end from which the direction leads.
    fn open(group: &LogGroupView, token: Option<&str>, is_forward: bool) -> Result<Cursor> {
        let Some(token) = token else {
            let at = (if is_forward { 0 } else { u64::MAX }, 0);
            return Ok(Cursor { is_forward, at });
        };
        let parse = || {
            let position = token.strip_prefix("f/").or(token.strip_prefix("b/"))?;
            let position = group.pages.open(position).ok()?;
            let (index, number) = position.split_once('.')?;
            Some((index.parse().ok()?, number.parse().ok()?))
        };
        Ok(Cursor { is_forward: token.starts_with('f'), at: parse().ok_or_else(invalid_token)? })
    }
}
