//! Creates, deletes, purges and lists queues, and builds their URLs.

use api_sqs::attributes::QueueSettings;
use api_sqs::queue_url::{QueueRef, queue_url};
use api_sqs::{
    CreateQueue, CreateQueueOutput, DeleteQueueInput, EmptyOutput, GetQueueUrl, GetQueueUrlOutput,
    ListDeadLetterSourceQueues, ListDeadLetterSourceQueuesOutput, ListQueues, ListQueuesOutput,
    OnQueue, PurgeQueueInput, errors,
};
use api_wire::endpoint::EndpointUrl;
use api_wire::types::{AccountId, Region};
use http::header::USER_AGENT;
use node_core::routing::catalog::Partition;
use raft::command::catalog::{CatalogAnswer, CatalogOp, CreateResource, ResourceKey, ResourceType};
use raft::command::queue::{PurgeMessages, QueueAnswer, QueueOp, QueueOutcome};

use super::{
    Context, Result, call_catalog, call_partition, current_queue, rejections, unexpected_reply,
};
use crate::view::key_of;

/// Terraform's provider rejects a queue URL whose path is more than `/<account>/<queue>`. It signs
/// each request for its region, so its URLs need no region.
const TERRAFORM: &str = "terraform-provider-aws/";

pub(super) async fn create_queue(
    context: &Context<'_>,
    input: CreateQueue,
) -> Result<CreateQueueOutput> {
    let urls = Urls::new(context, &context.call.caller.region)?;
    let queue = QueueRef::of(&context.call.caller, input.name);
    let partitions = partitions(context, &QueueSettings::of(&input.attributes.complete));
    let command = CreateResource {
        key: Some(key_of(&queue)),
        given: input.attributes.given,
        complete: input.attributes.complete,
        tags: input.tags.clone(),
        partitions,
        replicas: context.backend.partitions.replicas,
        skips_cooldown: context.service.config.skips_cooldowns,
        ..CreateResource::default()
    };
    if command.skips_cooldown {
        until_closed(context, &key_of(&queue)).await?;
    }
    match context.catalog_answer(CatalogOp::CreateResource(command)).await? {
        CatalogAnswer::Rejected(rejection) => {
            Err(rejections::of_attributes(&rejection, input.redrive_policy.as_deref()))
        }
        // An existing queue has matching attributes at this point, but its tags may differ.
        CatalogAnswer::Resource(record) if !input.tags.is_empty() && record.tags != input.tags => {
            Err(errors::queue_has_other_tags())
        }
        CatalogAnswer::Resource(_) => {
            Ok(CreateQueueOutput { queue_url: urls.of(&queue.account, queue.name.as_str()) })
        }
        other => Err(unexpected_reply(&other)),
    }
}

/// Waits until the replicas of a deleted queue with this name can no longer act.
async fn until_closed(context: &Context<'_>, key: &ResourceKey) -> Result<()> {
    let until = tokio::time::Instant::now() + context.backend.limits.timeout;
    context.catch_up().await?;
    let is_closed = context.backend.catalog.wait_until(until, |c| !c.is_closing(key)).await;
    is_closed.then_some(()).ok_or_else(api_wire::error::service_unavailable)
}

/// The number of partitions for a new queue.
fn partitions(context: &Context<'_>, settings: &QueueSettings) -> u32 {
    let wanted = context.backend.partitions;
    if !settings.fifo {
        return wanted.standard;
    }
    let has_many = settings.deduplicate_by_group && settings.throughput_by_group;
    let nodes = || context.backend.catalog.read(|c| c.nodes().count() as u32);
    if has_many { wanted.fifo.unwrap_or_else(nodes) } else { 1 }
}

pub(super) async fn delete_queue(
    context: &Context<'_>,
    input: OnQueue<DeleteQueueInput>,
) -> Result<EmptyOutput> {
    let key = key_of(&input.queue);
    call_catalog(context, CatalogOp::DeleteResource(key)).await?;
    Ok(EmptyOutput {})
}

pub(super) async fn purge_queue(
    context: &Context<'_>,
    input: OnQueue<PurgeQueueInput>,
) -> Result<EmptyOutput> {
    let queue = current_queue(context, &input.queue).await?;
    // The first partition decides whether the purge is allowed. A retry gets the same decision and
    // continues with the other partitions.
    for (number, partition) in queue.partitions.iter().enumerate() {
        let forced = number > 0 || context.service.config.skips_cooldowns;
        if purge_partition(context, partition, forced).await? == QueueOutcome::PurgeInProgress {
            return Err(errors::purge_queue_in_progress(input.queue.name.as_str()));
        }
    }
    Ok(EmptyOutput {})
}

async fn purge_partition(
    context: &Context<'_>,
    partition: &Partition,
    forced: bool,
) -> Result<QueueOutcome> {
    let op = QueueOp::Purge(PurgeMessages { forced });
    let answer = call_partition(context, partition, op, None).await?;
    let outcome = match &answer {
        QueueAnswer::Outcomes(outcomes) => outcomes.outcomes.first().copied(),
        QueueAnswer::Rejected(outcome) => Some(*outcome),
        _ => None,
    };
    match outcome.map(QueueOutcome::try_from) {
        Some(Ok(outcome @ (QueueOutcome::Done | QueueOutcome::PurgeInProgress))) => Ok(outcome),
        _ => Err(unexpected_reply(&answer)),
    }
}

pub(super) async fn get_queue_url(
    context: &Context<'_>,
    input: GetQueueUrl,
) -> Result<GetQueueUrlOutput> {
    let mut queue = QueueRef::of(&context.call.caller, input.name);
    queue.account = input.owner.unwrap_or(queue.account);
    current_queue(context, &queue).await?;
    Ok(GetQueueUrlOutput {
        queue_url: Urls::new(context, &queue.region)?.of(&queue.account, queue.name.as_str()),
    })
}

pub(super) async fn list_queues(
    context: &Context<'_>,
    input: ListQueues,
) -> Result<ListQueuesOutput> {
    let caller = &context.call.caller;
    let urls = Urls::new(context, &caller.region)?;
    let page = input.page(caller)?;
    // The list must include a queue that was just created through another node.
    context.catch_up().await?;
    let first = context.own_key(ResourceType::Queue, &input.prefix);
    Ok(context.backend.catalog.read(|catalog| {
        let queues = catalog.resources(&first, page.after());
        let names = queues.filter_map(|queue| Some(queue.key.as_ref()?.name.as_str()));
        let (queue_urls, next_token) = page.fill(names, |name| urls.of(&caller.account, name));
        ListQueuesOutput { queue_urls, next_token }
    }))
}

pub(super) async fn list_dead_letter_source_queues(
    context: &Context<'_>,
    input: ListDeadLetterSourceQueues,
) -> Result<ListDeadLetterSourceQueuesOutput> {
    let (page, urls) = (input.page()?, Urls::new(context, &input.queue.region)?);
    current_queue(context, &input.queue).await?;
    let (target, queue) = (key_of(&input.queue), &input.queue);
    Ok(context.backend.catalog.read(|catalog| {
        let sources = catalog.dead_letter_sources(&target, page.after());
        let (queue_urls, next_token) = page.fill(sources, |name| urls.of(&queue.account, name));
        ListDeadLetterSourceQueuesOutput { queue_urls, next_token }
    }))
}

/// Builds the URLs of queues in one region.
struct Urls {
    endpoint: EndpointUrl,
    /// The region in the URLs. The default region is omitted.
    region: Region,
}

impl Urls {
    /// Fails if the service's endpoint cannot be determined from the request.
    pub(super) fn new(context: &Context<'_>, region: &Region) -> Result<Urls> {
        let agent = context.head.headers.get(USER_AGENT);
        let agent = agent.and_then(|agent| agent.to_str().ok());
        Ok(Urls {
            endpoint: context.endpoint()?,
            region: if agent.is_some_and(|agent| agent.contains(TERRAFORM)) {
                Region::default_region()
            } else {
                region.clone()
            },
        })
    }

    pub(super) fn of(&self, account: &AccountId, name: &str) -> String {
        queue_url(&self.endpoint, &self.region, account, name)
    }
}
