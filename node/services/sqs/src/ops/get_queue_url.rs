//! GetQueueUrl.

use api_sqs::get_queue_url::{Input, Output};
use api_sqs::queue_url::QueueRef;

use super::urls::Urls;
use super::{Context, Result, current_queue};

pub(super) async fn get_queue_url(context: &Context<'_>, input: Input) -> Result<Output> {
    let mut queue = QueueRef::of(&context.call.caller, input.name);
    queue.account = input.owner.unwrap_or(queue.account);
    current_queue(context, &queue).await?;
    Ok(Output {
        queue_url: Urls::new(context, &queue.region)?.of(&queue.account, queue.name.as_str()),
    })
}
