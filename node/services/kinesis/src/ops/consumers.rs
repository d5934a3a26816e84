//! Consumers with enhanced fan-out.

use std::time::Duration;

use api_kinesis::{
    CommitmentStatus, Consumer, ConsumerId, ConsumerRef, ConsumerStatus,
    DeregisterStreamConsumerInput, DescribeStreamConsumerInput, DescribeStreamConsumerOutput,
    EmptyOutput, ListStreamConsumers, ListStreamConsumersOutput, OnConsumer, OnStream,
    RegisterStreamConsumerInput, RegisterStreamConsumerOutput, StreamMode, StreamRef, errors,
};
use node_streams::{StreamView, StreamViewExt};
use raft::command::catalog::ConsumerRecord;

use super::change::{StreamChange, change_stream};
use super::{Result, account, current_stream};
use crate::ops::Context;

/// Maximum consumers per stream.
const CONSUMERS_MAX: usize = 20;
/// The limit for an on-demand stream whose account has a commitment ("On-demand Advantage").
const ADVANTAGE_CONSUMERS_MAX: usize = 50;

pub(super) async fn register_stream_consumer(
    context: &Context<'_>,
    input: OnStream<RegisterStreamConsumerInput>,
) -> Result<RegisterStreamConsumerOutput> {
    let OnStream { stream, request } = input;
    let (name, tags) = (request.consumer_name, request.tags.unwrap_or_default());
    let commitment = account::commitment(context).await?.status;
    let work_out = |view: &StreamView, now: raft::types::Millis| {
        let mut content = view.content().clone();
        let place = content.consumers.binary_search_by(|consumer| consumer.name.cmp(&name));
        let Err(place) = place else {
            return Err(errors::consumer_exists(&name, &stream));
        };
        let max = match (view.settings.mode, commitment) {
            (StreamMode::OnDemand, CommitmentStatus::Enabled) => ADVANTAGE_CONSUMERS_MAX,
            _ => CONSUMERS_MAX,
        };
        if content.consumers.len() >= max {
            return Err(errors::too_many_consumers(&stream, max));
        }
        let consumer = ConsumerRecord {
            name: name.clone(),
            created_ms: now.0,
            tags: tags.clone(),
            policy: String::new(),
        };
        content.consumers.insert(place, consumer);
        Ok(StreamChange { content: Some(content), settings: None })
    };
    let view = change_stream(context, &stream, work_out).await?;
    let named = ConsumerId::Name { stream: stream.clone(), name: name.clone() };
    let consumer = find(&view, &named)?;
    Ok(RegisterStreamConsumerOutput { consumer: Consumer::new(consumer, ConsumerStatus::Active) })
}

pub(super) async fn deregister_stream_consumer(
    context: &Context<'_>,
    input: OnConsumer<DeregisterStreamConsumerInput>,
) -> Result<EmptyOutput> {
    let id = input.consumer.id;
    let view = current_stream(context, id.stream()).await?;
    wait_for_unique_arns(context, &view).await;
    let work_out = |view: &StreamView, _| {
        let consumer = find(view, &id)?;
        let mut content = view.content().clone();
        content.consumers.retain(|other| other.name != consumer.name);
        Ok(StreamChange { content: Some(content), settings: None })
    };
    change_stream(context, id.stream(), work_out).await.map(|_| EmptyOutput {})
}

/// Waits out the second in which the stream's newest consumer was registered. Only that timestamp
/// distinguishes its ARN from that of a later consumer with the same name.
pub(super) async fn wait_for_unique_arns(context: &Context<'_>, view: &StreamView) {
    let consumers = view.content().consumers.iter();
    let next_second = consumers.map(|consumer| (consumer.created_ms / 1000 + 1) * 1000);
    let left_ms = next_second.max().unwrap_or(0).saturating_sub(context.backend.catalog.time().0);
    if left_ms > 0 {
        tokio::time::sleep(Duration::from_millis(left_ms.min(1000))).await;
    }
}

pub(super) async fn describe_stream_consumer(
    context: &Context<'_>,
    input: OnConsumer<DescribeStreamConsumerInput>,
) -> Result<DescribeStreamConsumerOutput> {
    let id = input.consumer.id;
    let view = current_stream(context, id.stream()).await?;
    let consumer = find(&view, &id)?;
    Ok(DescribeStreamConsumerOutput::new(consumer, ConsumerStatus::Active))
}

pub(super) async fn list_stream_consumers(
    context: &Context<'_>,
    input: ListStreamConsumers,
) -> Result<ListStreamConsumersOutput> {
    let view = current_stream(context, &input.stream).await?;
    input.check_created(view.record.created_ms)?;
    let after = input.page.after();
    let consumers = view.content().consumers.iter();
    let consumers = consumers.filter(|consumer| after.is_none_or(|after| consumer.name > *after));
    let consumers = consumers
        .map(|consumer| Consumer::new(reference(&input.stream, consumer), ConsumerStatus::Active));
    let now = context.backend.catalog.time();
    ListStreamConsumersOutput::new(&input.page, consumers, now.0)
}

/// Finds the consumer that a request names.
pub(super) fn find(view: &StreamView, id: &ConsumerId) -> Result<ConsumerRef> {
    let consumers = view.content().consumers.iter();
    let mut consumers = consumers.map(|consumer| reference(id.stream(), consumer));
    let found = consumers.find(|consumer| id.is(consumer));
    found.ok_or_else(|| id.not_found())
}

fn reference(stream: &StreamRef, consumer: &ConsumerRecord) -> ConsumerRef {
    ConsumerRef {
        stream: stream.clone(),
        name: consumer.name.clone(),
        created_seconds: consumer.created_ms / 1000,
    }
}
