//! SendMessageBatch.

use api_sqs::batch::{Entry, Failed};
use api_sqs::send_message_batch::{Input, Output, Sent};

use super::{Context, Result, find_queue, send_to_partitions};

pub(super) async fn send_message_batch(context: &Context<'_>, input: Input) -> Result<Output> {
    let queue = find_queue(context, &input.queue).await?;
    let name = input.queue.clone();
    let mut output = Output::default();
    let count = input.entries.len();
    output.successful.reserve(count);
    let (mut taken, mut messages) = (Vec::with_capacity(count), Vec::with_capacity(count));
    for Entry { id, content } in input.prepare(&queue.settings, context.call.trace.as_deref())? {
        match content {
            Ok(message) => {
                taken.push((id, message.digests));
                messages.push(message);
            }
            Err(error) => output.failed.push(Failed::new(id, &error)),
        }
    }
    if messages.is_empty() {
        return Ok(output);
    }
    let added = send_to_partitions::put(context, &name, &queue, messages).await?;
    for ((id, digests), added) in taken.into_iter().zip(added) {
        match added {
            Ok(added) => output
                .successful
                .push(Sent::new(id, digests, added.id, added.sequence)),
            Err(error) => output.failed.push(Failed::new(id, &error)),
        }
    }
    Ok(output)
}
