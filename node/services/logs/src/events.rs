//! Pages of events. They follow the order of arrival, so paging neither misses nor repeats one.

use std::ops::Range;

use api_logs::*;
use node_core::routing::catalog::View;
use node_shared::logs::{Group, events_of};

use crate::group::{self, either};
use crate::scan::Scan;
use crate::{Context, Result};

/// AWS's limits on a page, and what it counts for each event beside its message.
const PAGE_EVENTS_MAX: u32 = 10_000;
const PAGE_BYTES_MAX: usize = 1 << 20;
const EVENT_OVERHEAD: usize = 26;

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
    let query = Query {
        from: Cursor::open(
            &group,
            input.next_token.as_deref(),
            input.start_from_head != Some(false),
        )?,
        streams: &|stream| match names {
            Some(names) => names.iter().any(|name| name == stream),
            None => stream.starts_with(prefix.as_deref().unwrap_or_default()),
        },
        times: input.start_time.unwrap_or(0)..input.end_time.unwrap_or(u64::MAX).saturating_add(1),
        pattern: Pattern::parse(&input.filter_pattern.unwrap_or_default())?,
        limit: input.limit,
    };
    let mut page = query.run(context, &group).await?;
    page.events.sort_by(|left, right| match query.from.is_forward {
        true => left.timestamp.cmp(&right.timestamp),
        false => right.timestamp.cmp(&left.timestamp),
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
    let query = Query {
        from: Cursor::open(&group, token, input.start_from_head == Some(true))?,
        streams: &|stream| stream == input.log_stream_name,
        times: input.start_time.unwrap_or(0)..input.end_time.unwrap_or(u64::MAX),
        pattern: Pattern::default(),
        limit: input.limit,
    };
    let mut page = query.run(context, &group).await?;
    if page.is_last && page.events.is_empty() {
        if token.is_some() {
            // Clients stop when they get their own token back.
            page.next = query.from;
        } else if !page.has_stream && query.times.start == 0 {
            return Err(not_found("stream"));
        }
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
    streams: &'a (dyn Fn(&str) -> bool + Sync),
    times: Range<u64>,
    pattern: Pattern,
    limit: Option<u32>,
}

struct Page {
    /// In the query's direction.
    events: Vec<FilteredLogEvent>,
    next: Cursor,
    /// Leads from the page's start in the other direction.
    previous: Cursor,
    is_last: bool,
    /// Whether the scan saw a wanted stream.
    has_stream: bool,
}

impl Query<'_> {
    async fn run(&self, context: &Context<'_>, group: &View<Group>) -> Result<Page> {
        let Cursor { is_forward, at } = self.from;
        let range = if is_forward { at.0..u64::MAX } else { 0..at.0.saturating_add(1) };
        let mut scan = Scan::start(context, group.partition(0), range, self.times.start).await?;
        let mut page = Page {
            events: Vec::new(),
            next: self.from,
            previous: Cursor { is_forward: !is_forward, at: at.min((scan.unread.end, 0)) },
            is_last: false,
            has_stream: false,
        };
        let (limit, mut bytes) = (self.limit.unwrap_or(PAGE_EVENTS_MAX) as usize, 0);
        while let Some(record) = scan.next(is_forward).await? {
            if !(self.streams)(&record.partition_key) {
                continue;
            }
            page.has_stream = true;
            let mut events = Vec::from_iter(events_of(&record)?.into_iter().enumerate());
            events.retain(|(number, event)| {
                ((record.index, *number) >= at) == is_forward
                    && self.times.contains(&event.time_ms)
                    && self.pattern.matches(&event.message)
            });
            if !is_forward {
                events.reverse();
            }
            for (number, event) in events {
                bytes += event.message.len() + EVENT_OVERHEAD;
                if bytes > PAGE_BYTES_MAX || page.events.len() == limit {
                    page.next.at = (record.index, number + usize::from(!is_forward));
                    return Ok(page);
                }
                let created_ms = group.record.created_ms;
                page.events.push(FilteredLogEvent {
                    log_stream_name: Some(record.partition_key.clone()),
                    timestamp: Some(event.time_ms),
                    message: Some(event.message),
                    ingestion_time: Some(record.arrived_ms),
                    event_id: Some(format!("{created_ms}{:020}{number:05}", record.index)),
                });
            }
        }
        page.next.at = (if is_forward { scan.unread.start } else { scan.unread.end }, 0);
        page.is_last = scan.unread.is_empty();
        Ok(page)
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
    fn token(self, group: &Group) -> String {
        let direction = if self.is_forward { "f" } else { "b" };
        format!("{direction}/{}", group.pages.token(&format!("{}.{}", self.at.0, self.at.1)))
    }

    /// A token's cursor. Without a token, it is at the end from which the direction leads.
    fn open(group: &Group, token: Option<&str>, is_forward: bool) -> Result<Cursor> {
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
