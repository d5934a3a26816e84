//! DiagnoseQueue. It asks every node and needs no leader, so it answers without a majority.

use std::collections::BTreeSet;

use api_admin::{Diagnosis, HeldGroup, OnResource, QueueConsumer, QueuePartition};
use api_wire::error::ApiError;
use node_core::routing::router::NodeQuestion;
use node_sqs::Sqs;
use node_sqs::view::ParsedQueue;
use raft::types::GroupId;
use serde::{Deserialize, Serialize};

use super::facts::{QueueFacts, best_replica};
use super::function_errors::gets_failed_events;
use super::report::{QueueReport, ReportedRole, ago_ms, locks, report};
use super::verdicts::{held_groups, verdicts};
use crate::handle::MessageHandle;
use crate::{AdminService, Context, resources};

/// The most held groups, and the most consumers, in a diagnosis.
const LISTED_MAX: usize = 20;

pub(crate) async fn diagnose_queue(
    context: &Context<'_>,
    input: OnResource,
) -> Result<Diagnosis, ApiError> {
    let queue = resources::queue(context, &input.arn).await?;
    let answers = context.backend.router.ask_all(&AskReport(input.arn)).await;
    let reports: Vec<_> = answers.iter().map(|(node, (report, _))| (*node, report)).collect();
    let mut facts = QueueFacts::gather(context.backend, &queue, &reports);
    facts.is_dead_letter_queue |= gets_failed_events(context.backend, &queue);
    facts.is_dead_letter_queue_missing = queue.redrive.as_ref().is_some_and(|(_, target)| {
        context.backend.catalog.read(|catalog| catalog.resource(target).is_none())
    });
    let held = held_groups(&facts).take(LISTED_MAX).map(|lock| HeldGroup {
        group: lock.group.clone(),
        message_id: lock.message_id.clone(),
        handle: MessageHandle::new(&queue, GroupId(lock.partition), lock.sequence).to_string(),
        receive_count: lock.receive_count.into(),
        visible_time: lock.until_ms,
        waiting: lock.waiting,
    });
    let partitions = queue.partitions.iter().map(|partition| {
        let best = best_replica(partition, &reports);
        let node_with = |role| Some(best.filter(|(_, replica)| replica.role == role)?.0.0);
        QueuePartition {
            group: partition.group.to_string(),
            replicas: partition.replicas.iter().map(|node| node.0).collect(),
            leader: node_with(ReportedRole::Leader),
            parked: node_with(ReportedRole::Parked).is_some(),
        }
    });
    let consumers = answers.values().flat_map(|(_, consumers)| consumers);
    Ok(Diagnosis {
        time: facts.now_ms,
        verdicts: verdicts(&facts),
        visible: facts.counts.map(|counts| counts.visible),
        in_flight: facts.counts.map(|counts| counts.in_flight),
        delayed: facts.counts.map(|counts| counts.delayed),
        oldest_time: facts.counts.and_then(|counts| counts.oldest_ms),
        held_groups: held.collect(),
        consumers: latest(consumers.collect(), facts.now_ms),
        partitions: partitions.collect(),
    })
}

/// The milliseconds since a consumer's last receive, its principal and its address.
type Consumer = (u64, String, Option<String>);

/// The latest consumers, each once, although several nodes may have seen it.
fn latest(all: BTreeSet<&Consumer>, now_ms: u64) -> Vec<QueueConsumer> {
    let mut seen = BTreeSet::new();
    let distinct = all.into_iter().filter(|&(_, who, address)| seen.insert((who, address)));
    let listed = distinct.map(|(ago_ms, principal, address)| QueueConsumer {
        principal: principal.clone(),
        address: address.clone(),
        last_time: now_ms.saturating_sub(*ago_ms),
    });
    listed.take(LISTED_MAX).collect()
}

/// Asks for a thorough report on the queue with this ARN, and for its consumers.
#[derive(Serialize, Deserialize)]
pub(crate) struct AskReport(String);

impl NodeQuestion for AskReport {
    const NAME: &'static str = "queue-report";
    type Answerer = AdminService;
    type Answer = (QueueReport, Vec<Consumer>);

    async fn answer(self, admin: &AdminService) -> Option<Self::Answer> {
        let (backend, key) = (&admin.backend, resources::key_of(&self.0)?);
        let queue = backend.catalog.resource::<ParsedQueue>(&key, backend.limits.timeout);
        let queue = queue.await.ok()??;
        let mut report = report(backend, &queue);
        for (id, replica) in &mut report.replicas {
            if let Some(group) = backend.groups.get(GroupId(*id)) {
                replica.locks = locks(group.id(), group.group_locks(LISTED_MAX).await);
            }
        }
        let activity = backend.with_service(|sqs: &Sqs| sqs.consumers.of(&queue))?;
        let consumers = activity.consumers.into_iter().map(|(principal, address, at)| {
            let address = address.map(|address| address.to_string());
            (ago_ms(at), principal.arn().to_owned(), address)
        });
        Some((report, consumers.collect()))
    }
}
