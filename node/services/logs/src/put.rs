//! Takes the events of clients.

use api_logs::*;
use api_wire::error::service_unavailable;
use node_shared::logs::{self, AUTOMATIC, LogGroupView, ServiceLogEvent, StreamWrite};

use crate::group::{self, key_of};
use crate::{Context, Result};

pub(crate) async fn put_log_events(
    context: &Context<'_>,
    input: PutLogEventsInput,
) -> Result<PutLogEventsOutput> {
    let key = key_of(context, &input.log_group_name)?;
    let group = context.resource::<LogGroupView>(&key).await?.ok_or_else(|| not_found("group"))?;
    let now = context.backend.env.clock.stamp().ok_or_else(service_unavailable)?;
    let days = group::retention_days(&group.record.attributes, context.service.config);
    let (accepted, rejected_log_events_info) = input.accepted(now.0, days)?;
    if group.record.attributes.contains_key(AUTOMATIC) {
        // The limit on size would drop events that this call acknowledges.
        group::set_retention(context, &key, &|shown| shown).await?;
    }
    let events = input.log_events.into_iter().take(accepted.end).skip(accepted.start);
    let events =
        events.map(|event| ServiceLogEvent { time_ms: event.timestamp, message: event.message });
    let events = Vec::from_iter(events);
    let write = StreamWrite {
        group: &group,
        stream: &input.log_stream_name,
        id: context.invocation.clone(),
        events: &events,
        time_ms_max: u64::MAX,
        throttled: context.call.framing.throttled(),
    };
    let index = logs::store(context.backend, &write).await?.ok_or_else(|| not_found("stream"))?;
    // Older clients pass the token to their next call, which ignores it.
    let next_sequence_token = Some(format!("{index:056}"));
    Ok(PutLogEventsOutput { next_sequence_token, rejected_log_events_info })
}
