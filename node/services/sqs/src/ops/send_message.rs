//! SendMessage.

use api_sqs::message::SentBy;
use api_sqs::send_message::{Input, Output};

use super::{Context, Result, find_queue, send_to_partitions, unexpected_reply};

#[warn(clippy::large_futures, reason = "each send copies these futures")]
pub(super) async fn send_message(context: &Context<'_>, input: Input) -> Result<Output> {
    let queue = find_queue(context, &input.queue).await?;
    let message = input.message.traced(context.call.trace.as_deref());
    let message = message.prepare(&queue.settings, SentBy::Single)?;
    let digests = message.digests;
    let mut added = send_to_partitions::put(context, &input.queue, &queue, vec![message]).await?;
    let added = added.pop().ok_or_else(|| unexpected_reply(&"no message"))??;
    Ok(Output::new(digests, added.id, added.sequence))
}
