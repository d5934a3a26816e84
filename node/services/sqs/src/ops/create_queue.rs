//! CreateQueue.

use api_sqs::attributes::QueueSettings;
use api_sqs::create_queue::{Input, Output};
use api_sqs::errors;
use api_sqs::queue_url::QueueRef;
use raft::command::catalog::{CatalogAnswer, CatalogOp, CreateResource};

use super::urls::Urls;
use super::{Context, Result, refusals, unexpected_reply};
use crate::view::key_of;

pub(super) async fn create_queue(context: &Context<'_>, input: Input) -> Result<Output> {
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
        ..CreateResource::default()
    };
    match context.catalog_answer(CatalogOp::CreateResource(command)).await? {
        CatalogAnswer::Refused(refusal) => {
            Err(refusals::of_attributes(&refusal, input.redrive_policy.as_deref()))
        }
        // A queue that was there is as the caller wants it in all but, perhaps, its tags.
        CatalogAnswer::Resource(record) if !input.tags.is_empty() && record.tags != input.tags => {
            Err(errors::queue_has_other_tags())
        }
        CatalogAnswer::Resource(_) => Ok(Output {
            queue_url: urls.of(&queue.account, queue.name.as_str()),
        }),
        other => Err(unexpected_reply(&other)),
    }
}

/// How many partitions a new queue has.
fn partitions(context: &Context<'_>, settings: &QueueSettings) -> u32 {
    let wanted = context.backend.partitions;
    if !settings.fifo {
        return wanted.standard;
    }
    let has_many = settings.deduplicate_by_group && settings.throughput_by_group;
    let nodes = || context.backend.catalog.read(|c| c.nodes().count() as u32);
    if has_many {
        wanted.fifo.unwrap_or_else(nodes)
    } else {
        1
    }
}
