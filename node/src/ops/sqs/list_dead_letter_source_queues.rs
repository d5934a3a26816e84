//! ListDeadLetterSourceQueues.

use api::sqs::list_dead_letter_source_queues::{Input, Output};

use super::urls::Urls;
use super::{Context, Result};

pub(super) async fn list(context: &Context<'_>, input: Input) -> Result<Output> {
    let (page, urls) = (input.page()?, Urls::new(context, &input.queue.region)?);
    context.queue_now(&input.queue).await?;
    let (target, queue) = (context.key(&input.queue), &input.queue);
    Ok(context.backend.catalog.read(|catalog| {
        let sources = catalog.dead_letter_sources(&target, page.after());
        let url = |name: &str| urls.of(&queue.account, name);
        Output::new(&page, sources, url)
    }))
}
