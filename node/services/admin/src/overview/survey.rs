//! What the map needs from each node. Nodes answer from memory, and open no group.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use node_autoscaling::{GroupOutline, outline_groups};
use node_core::meters::ResourcePart;
use node_core::routing::catalog::replicas;
use node_core::routing::router::NodeQuestion;
use node_core::service::Backend;
use node_lambda::LastInvocations;
use node_sqs::view::{ParsedQueue, QueueView};
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::types::{GroupId, NodeId};
use serde::{Deserialize, Serialize};
use tokio::task::consume_budget;
use tokio::time::{Instant, sleep};

use super::alarms::{AlarmOutline, outline_alarms};
use super::scope::{OverviewScope, describe};
use crate::AdminService;
use crate::queues::{QueueFacts, QueueReport, is_only_slow, report, verdicts};

/// The queues in one question. This bounds the size of an answer.
const QUEUES_AT_ONCE: usize = 200;
/// Nodes take a moment to place a new queue. They are asked again for this long.
const NEW_QUEUE_WAIT: Duration = Duration::from_millis(500);
const NEW_QUEUE_PAUSE: Duration = Duration::from_millis(50);

/// What a rate counts.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum RateKind {
    In,
    Out,
    Received,
    Failed,
    Throttled,
    /// The records for a stream's consumer with this name.
    Pushed(String),
}

fn flows(part: &ResourcePart, metric: &str) -> Vec<RateKind> {
    match (part, metric) {
        (ResourcePart::Named(_, consumer), "SubscribeToShardEvent.Records") => {
            vec![RateKind::Out, RateKind::Pushed(consumer.to_string())]
        }
        (ResourcePart::Named(..) | ResourcePart::Shard(_), _) => Vec::new(),
        (_, "NumberOfMessagesSent" | "NumberOfMessagesPublished" | "Invocations")
        | (_, "IncomingRecords" | "DataReadFromKinesisStream.Records") => vec![RateKind::In],
        (
            _,
            "NumberOfMessagesDeleted" | "NumberOfNotificationsDelivered" | "GetRecords.Records",
        )
        | (_, "DeliveryToAmazonOpenSearchService.Records")
        | (_, "DeliveryToS3.Records" | "DeliveryToHttpEndpoint.Records") => vec![RateKind::Out],
        (_, "NumberOfMessagesReceived") => vec![RateKind::Received],
        (_, "PutMedia.IncomingFragments") => vec![RateKind::In],
        (_, "GetMedia.OutgoingFragments") => vec![RateKind::Out],
        (_, "Errors") => vec![RateKind::Failed],
        (_, "Throttles" | "WriteProvisionedThroughputExceeded") => vec![RateKind::Throttled],
        _ => Vec::new(),
    }
}

/// Asks a node about everything in a scope but its queues' and topics' state.
#[derive(Serialize, Deserialize)]
pub(crate) struct SurveyScope(OverviewScope);

/// The answer of one node, or of all.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct OverviewSurvey {
    /// By ARN, or by the UUID of a mapping. The rates of one flow add up.
    pub(super) rates: BTreeMap<String, Vec<(RateKind, f64)>>,
    /// By the UUID of a mapping, or the ARN of a delivery stream.
    pub(super) errors: BTreeMap<String, String>,
    /// The greatest lag, likewise.
    #[serde(default)]
    pub(super) lags_ms: BTreeMap<String, u64>,
    /// By the function's name.
    #[serde(default)]
    pub(super) invocations: BTreeMap<String, LastInvocations>,
    /// The bytes of each video stream's largest replica, by its group.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) video_bytes: BTreeMap<u64, u64>,
    /// When its newest fragment arrived, likewise. 0 if there is none.
    #[serde(default)]
    pub(super) fragments_ms: BTreeMap<u64, u64>,
    pub(super) scaling_groups: Vec<GroupOutline>,
    /// The alarms, and whether some were left out.
    #[serde(default)]
    pub(super) alarms: (Vec<AlarmOutline>, bool),
    /// The entries that the replica of these groups and alarms had applied.
    scaling_applied: u64,
    /// The groups whose replica on this node is quarantined.
    #[serde(default)]
    quarantined: BTreeSet<u64>,
    /// The nodes that answered, each with its quarantined groups.
    #[serde(skip)]
    pub(super) nodes: BTreeMap<NodeId, BTreeSet<u64>>,
}

pub(super) async fn survey(backend: &Backend, scope: &OverviewScope) -> OverviewSurvey {
    let mut all = OverviewSurvey::default();
    for (node, one) in backend.router.ask_all(&SurveyScope(scope.clone())).await {
        all.nodes.insert(node, one.quarantined);
        for (arn, rates) in one.rates {
            all.rates.entry(arn).or_default().extend(rates);
        }
        all.errors.extend(one.errors);
        keep_greatest(&mut all.lags_ms, one.lags_ms);
        keep_greatest(&mut all.video_bytes, one.video_bytes);
        keep_greatest(&mut all.fragments_ms, one.fragments_ms);
        for (function, own) in one.invocations {
            let last = all.invocations.entry(function).or_default();
            last.succeeded_ms = last.succeeded_ms.max(own.succeeded_ms);
            last.failed = last.failed.take().max(own.failed);
        }
        if one.scaling_applied > all.scaling_applied {
            (all.scaling_applied, all.scaling_groups) = (one.scaling_applied, one.scaling_groups);
            all.alarms = one.alarms;
        }
    }
    all
}

fn keep_greatest<K: Ord>(all: &mut BTreeMap<K, u64>, more: impl IntoIterator<Item = (K, u64)>) {
    for (key, value) in more {
        let greatest = all.entry(key).or_default();
        *greatest = value.max(*greatest);
    }
}

impl NodeQuestion for SurveyScope {
    const NAME: &'static str = "survey-scope";
    type Answerer = AdminService;
    type Answer = OverviewSurvey;

    async fn answer(self, admin: &AdminService) -> Option<OverviewSurvey> {
        let (backend, scope, mut survey) = (&admin.backend, &self.0, OverviewSurvey::default());
        survey.add_rates(backend, scope).await;
        for key in scope.keys(backend, ResourceType::EventSourceMapping).0 {
            if let Some((error, lag_ms)) = node_lambda::mapping_state(backend, &key.name) {
                survey.lags_ms.insert(key.name.clone(), lag_ms);
                survey.errors.extend(error.map(|error| (key.name, error)));
            }
        }
        for key in scope.keys(backend, ResourceType::Function).0 {
            let last = node_lambda::last_invocations(backend, &key);
            survey.invocations.extend(last.map(|last| (key.name, last)));
        }
        for key in scope.keys(backend, ResourceType::DeliveryStream).0 {
            let arn = describe(&key).map(|(_, arn)| arn);
            survey.errors.extend(arn.clone().zip(node_firehose::delivery_error(backend, &key)));
            let lag_ms = node_firehose::delivery_lag_ms(backend, &key);
            keep_greatest(&mut survey.lags_ms, arn.zip(lag_ms));
        }
        for key in scope.keys(backend, ResourceType::VideoStream).0 {
            survey.add_video(backend, &key);
        }
        let id = scope.groups_of_all(backend, ResourceType::Alarms).pop();
        // A replica with an alarm or a scaling group is never parked.
        if let Some(group) = id.and_then(|id| backend.groups.get(GroupId(id))) {
            survey.scaling_applied = *group.replica().applied().borrow();
            survey.scaling_groups = outline_groups(&group).await;
            survey.alarms = outline_alarms(&group, scope).await;
        }
        survey.quarantined = backend.groups.quarantined().iter().map(|one| one.group.0).collect();
        Some(survey)
    }
}

impl OverviewSurvey {
    /// The nodes that are missing from those groups that lack a majority. Also whether there is a
    /// group of which no replica has answered.
    pub(super) fn reach(&self, backend: &Backend, groups: &[u64]) -> (BTreeSet<NodeId>, bool) {
        let (mut lost, mut is_unknown) = (BTreeSet::new(), false);
        for id in groups {
            let nodes = match GroupId(*id) {
                GroupId::CATALOG => Some(Vec::from_iter(backend.catalog.group().members().0)),
                id => backend.catalog.read(|catalog| catalog.group(id).map(replicas)),
            };
            let Some(nodes) = nodes else { continue };
            let is_up = |node: &NodeId| match self.nodes.get(node) {
                Some(quarantined) => !quarantined.contains(id),
                None => is_only_slow(backend, *node),
            };
            let (up, down): (Vec<_>, Vec<_>) = nodes.into_iter().partition(is_up);
            is_unknown |= !up.iter().any(|node| self.nodes.contains_key(node));
            if up.len() <= down.len() {
                lost.extend(down);
            }
        }
        (lost, is_unknown)
    }

    async fn add_rates(&mut self, backend: &Backend, scope: &OverviewScope) {
        let rates =
            backend.meters.rates(|key| key.account == scope.account && key.region == scope.region);
        for (key, rates) in rates {
            let (mut found, arn) = (Vec::new(), || describe(&key).map(|(_, arn)| arn));
            for ((part, metric), rate) in rates.iter().filter(|(_, rate)| rate.sum > 0.0) {
                found.extend(flows(part, metric).into_iter().map(|flow| (flow, rate.sum)));
                if *metric == "KinesisMillisBehindLatest" {
                    self.lags_ms.extend(arn().map(|arn| (arn, (rate.sum / rate.count) as u64)));
                }
            }
            if !found.is_empty() {
                self.rates.extend(arn().map(|arn| (arn, found)));
            }
            consume_budget().await;
        }
        let mappings = node_lambda::mapping_rates(backend, &scope.account, &scope.region);
        self.rates
            .extend(mappings.into_iter().map(|(uuid, rate)| (uuid, vec![(RateKind::In, rate)])));
    }

    /// Adds this node's replica of a video stream, if it has one.
    fn add_video(&mut self, backend: &Backend, key: &ResourceKey) -> Option<()> {
        let id = backend.catalog.read(|c| c.resource(key)?.partitions.first().copied())?;
        let (bytes, last_ms) = match backend.groups.get(GroupId(id)) {
            Some(group) => group.replica().read(|machine| {
                let last = machine.as_video().and_then(|video| video.last());
                (machine.message_bytes(), last.map_or(0, |fragment| fragment.server_ms))
            }),
            None => {
                let parked = backend.groups.parked_messages(GroupId(id))?;
                (parked.bytes, parked.newest_sent_ms)
            }
        };
        self.video_bytes.insert(id, bytes);
        self.fragments_ms.insert(id, last_ms);
        Some(())
    }
}

/// Asks a node about queues, by the groups of their first partitions.
#[derive(Serialize, Deserialize)]
pub(crate) struct ReportQueues(Vec<u64>);

impl NodeQuestion for ReportQueues {
    const NAME: &'static str = "report-queues";
    type Answerer = AdminService;
    type Answer = Vec<Option<QueueReport>>;

    async fn answer(self, admin: &AdminService) -> Option<Self::Answer> {
        let (catalog, mut reports) = (&admin.backend.catalog, Vec::new());
        for group in self.0 {
            let key = catalog.read(|c| c.group(GroupId(group))?.resource.clone());
            let queue = key.and_then(|key| catalog.local_resource::<ParsedQueue>(&key));
            reports.push(queue.map(|queue| report(&admin.backend, &queue)));
        }
        Some(reports)
    }
}

/// The facts of each queue, in their order.
pub(super) async fn facts(backend: &Backend, queues: &[Arc<QueueView>]) -> Vec<QueueFacts> {
    let pages = queues.chunks(QUEUES_AT_ONCE).map(|page| facts_of_page(backend, page));
    join_all(pages).await.into_iter().flatten().collect()
}

async fn facts_of_page(backend: &Backend, queues: &[Arc<QueueView>]) -> Vec<QueueFacts> {
    let (begun, mut all) = (Instant::now(), vec![QueueFacts::default(); queues.len()]);
    let mut unknown = Vec::from_iter(0..queues.len());
    loop {
        let groups = unknown.iter().map(|at| queues[*at].partition(0).group.0).collect();
        let answers = backend.router.ask_all(&ReportQueues(groups)).await;
        for (requests, at) in unknown.iter().enumerate() {
            let reports = answers
                .iter()
                .filter_map(|(node, all)| Some((*node, all.get(requests)?.as_ref()?)));
            all[*at] = QueueFacts::gather(backend, &queues[*at], &Vec::from_iter(reports));
        }
        unknown.retain(|at| all[*at].counts.is_none() && verdicts(&all[*at])[0].code == "Unknown");
        if unknown.is_empty() || begun.elapsed() >= NEW_QUEUE_WAIT {
            return all;
        }
        sleep(NEW_QUEUE_PAUSE).await;
    }
}
