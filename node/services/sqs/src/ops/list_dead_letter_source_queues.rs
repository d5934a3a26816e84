//! ListDeadLetterSourceQueues.

use api_sqs::list_dead_letter_source_queues::{Input, Output};

use super::urls::Urls;
use super::{Context, Result, current_queue};
use crate::view::key_of;

pub(super) async fn list_dead_letter_source_queues(
    context: &Context<'_>,
    input: Input,
) -> Result<Output> {
    let (page, urls) = (input.page()?, Urls::new(context, &input.queue.region)?);
    current_queue(context, &input.queue).await?;
    let (target, queue) = (key_of(&input.queue), &input.queue);
    Ok(context.backend.catalog.read(|catalog| {
        let sources = catalog.dead_letter_sources(&target, page.after());
        let url = |name: &str| urls.of(&queue.account, name);
        Output::new(&page, sources, url)
    }))
}
