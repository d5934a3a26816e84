//! GetDeliveryStatus, our own operation: the backlog, the next flush and the last error.

use std::time::Duration;

use api_firehose::{GetDeliveryStatusInput, GetDeliveryStatusOutput};
use api_wire::error::{ApiError, service_unavailable};
use api_wire::timestamp::Timestamp;
use futures::future::join_all;
use raft::command::buffer::BufferProgress;
use raft::command::shard::ReadRecords;

use crate::Context;
use crate::put::find_stream;

/// A record that also waits for its backup counts twice.
pub(crate) async fn get_delivery_status(
    context: &Context<'_>,
    input: GetDeliveryStatusInput,
) -> Result<GetDeliveryStatusOutput, ApiError> {
    let stream = find_stream(context, &input.delivery_stream_name).await?;
    let (internal, partitions) = (context.backend.internal(), &stream.view.partitions);
    let read = |partition| internal.records(partition, ReadRecords::default(), Duration::ZERO);
    let mut buffers: Vec<BufferProgress> = Vec::new();
    for reply in join_all(partitions.iter().map(read)).await {
        let Ok(Ok(reply)) = reply else {
            return Err(service_unavailable());
        };
        buffers.extend(reply.buffer.map(|buffer| *buffer));
    }
    let pending = || buffers.iter().flat_map(BufferProgress::pending);
    let due =
        pending().map(|(stage, cursor)| stream.due_ms(&context.service.config, stage, cursor));
    let now_ms = context.backend.env.clock.now().0;
    let failures = buffers.iter().filter_map(|buffer| buffer.failure.as_ref());
    let last_error = failures.max_by_key(|failure| failure.at_ms).map(|failure| {
        let seconds = now_ms.saturating_sub(failure.at_ms) / 1_000;
        format!("{} ({seconds} s ago)", failure.message)
    });
    Ok(GetDeliveryStatusOutput {
        partitions: partitions.len() as u64,
        backlog_records: pending().map(|(_, cursor)| cursor.records).sum(),
        backlog_bytes: pending().map(|(_, cursor)| cursor.bytes).sum(),
        next_flush: due.min().and_then(|due_ms| Timestamp::from_millis(due_ms.max(now_ms))),
        last_error,
    })
}
