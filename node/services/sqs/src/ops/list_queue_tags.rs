//! ListQueueTags.

use api_sqs::list_queue_tags::{Input, Output};

use super::{Context, Result, current_queue};

pub(super) async fn list_queue_tags(context: &Context<'_>, input: Input) -> Result<Output> {
    let queue = current_queue(context, &input.queue).await?;
    Ok(Output {
        tags: queue.record.tags.clone(),
    })
}
