//! ListQueues.

use api_sqs::list_queues::{Input, Output};
use raft::command::catalog::ResourceKey;

use super::urls::Urls;
use super::{Context, Result};

pub(super) async fn list_queues(context: &Context<'_>, input: Input) -> Result<Output> {
    let caller = &context.call.caller;
    let urls = Urls::new(context, &caller.region)?;
    let page = input.page(caller)?;
    // Whoever has just created a queue through another node wants to see it here.
    context.catch_up().await?;
    let first = ResourceKey {
        account: caller.account.to_string(),
        region: caller.region.to_string(),
        name: input.prefix.clone(),
        ..ResourceKey::default()
    };
    Ok(context.backend.catalog.read(|catalog| {
        let queues = catalog.resources(&first, page.after());
        let names = queues.filter_map(|queue| Some(queue.key.as_ref()?.name.as_str()));
        let url = |name: &str| urls.of(&caller.account, name);
        Output::new(&page, names, url)
    }))
}
