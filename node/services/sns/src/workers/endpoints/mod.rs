//! Sends messages to endpoints other than queues: HTTP servers, functions, email, SMS and mobile
//! apps.
//!
//! A topic's deliveries wait in a hidden queue, a separate resource backed by a queue machine.
//! Topics write to it as they do to subscribed queues (`workers/topics/post.rs`). Platform
//! applications and SMS have such queues too, for messages published directly to one endpoint.
//! Delivery state is therefore replicated and durable: pending messages, attempt counts and retry
//! times.
//!
//! The partition's leader receives messages, sends them, and deletes the delivered ones
//! ([`serve`]). A failed message stays invisible until the subscription's policy retries it. After
//! the last retry it becomes a dead letter. A message may arrive more than once, because a new
//! leader resends whatever was in flight ([`takeover`]).
//!
//! Each subscription is a message group and has a lane (`workers::frame::lanes`). A slow or
//! throttled endpoint fills only its own lane and does not delay others.

use std::sync::Arc;
use std::time::Duration;

use api_wire::endpoint::EndpointUrl;
use node_core::access::AccessControl;
use node_core::routing::internal_client::InternalClient;
use node_core::sealing::Sealer;
use node_core::service::Backend;
use node_core::workers::frame::{WorkNeed, Worker, WorkerTurn};
use raft::command::catalog::ResourceKey;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::WorkerWake;
use raft::types::GroupId;

use crate::config;
use crate::metrics::{EndpointMetrics, TopicMetrics};
use crate::signing::ClusterSigner;
use crate::workers::status_log::StatusLines;

mod attempt;
mod commands;
mod dead_letters;
mod gateways;
mod notice;
mod outbound;
mod recipient;
mod report;
mod retries;
mod serve;
mod state;
mod takeover;
mod target;

use gateways::GatewayClients;
use state::EndpointStates;
use takeover::TakenOverGroups;
use target::DeliveryTargetCache;

/// Delay before rechecking a group whose leader does not know the time yet or cannot commit a
/// command.
const LEADER_PAUSE: Duration = Duration::from_secs(1);

/// The worker that delivers to endpoints.
pub(crate) struct EndpointWorker {
    access: Arc<AccessControl>,
    internal: InternalClient,
    groups: Arc<Groups>,
    signing: Arc<ClusterSigner>,
    sealer: Arc<Sealer>,
    metrics: Arc<EndpointMetrics>,
    topics: Arc<TopicMetrics>,
    status_lines: Arc<StatusLines>,
    /// The base URL of links in messages.
    endpoint: EndpointUrl,
    /// Timeout for looking up a queue.
    timeout: Duration,
    gateways: GatewayClients,
    targets: DeliveryTargetCache,
    endpoint_states: EndpointStates,
    takeovers: TakenOverGroups,
}

/// The worker's dependencies.
pub(crate) struct EndpointWorkerParts {
    /// Checks the policies of dead-letter queues.
    pub access: Arc<AccessControl>,
    /// Sends the worker's commands.
    pub internal: InternalClient,
    /// The Raft groups on this node.
    pub groups: Arc<Groups>,
    /// Signs outgoing messages.
    pub signing: Arc<ClusterSigner>,
    /// Decrypts messages, and encrypts dead letters.
    pub sealer: Arc<Sealer>,
    /// Counts delivery outcomes.
    pub metrics: Arc<EndpointMetrics>,
    /// Counts delivery outcomes per topic.
    pub topics: Arc<TopicMetrics>,
    /// Takes the lines of delivery status logs.
    pub status_lines: Arc<StatusLines>,
    /// The base URL of links in messages.
    pub endpoint: EndpointUrl,
    /// Timeout for looking up a queue.
    pub timeout: Duration,
    /// The gateways' access to the cluster and the network.
    pub backend: Backend,
    /// Whether subscribers may have private addresses.
    pub allows_private: bool,
    /// External gateways: email, SMS, push and Lambda.
    pub gateways: config::GatewayConfig,
}

impl EndpointWorker {
    pub(crate) fn new(parts: EndpointWorkerParts) -> EndpointWorker {
        let gateways = GatewayClients::new(parts.gateways, parts.backend, parts.allows_private);
        EndpointWorker {
            access: parts.access,
            internal: parts.internal,
            groups: parts.groups,
            signing: parts.signing,
            sealer: parts.sealer,
            metrics: parts.metrics,
            topics: parts.topics,
            status_lines: parts.status_lines,
            endpoint: parts.endpoint,
            timeout: parts.timeout,
            gateways,
            targets: DeliveryTargetCache::default(),
            endpoint_states: EndpointStates::default(),
            takeovers: TakenOverGroups::default(),
        }
    }

    /// The resource that owns a group's delivery queue.
    fn sender(&self, group: GroupId) -> Option<ResourceKey> {
        self.internal.catalog.read(|c| {
            let key = c.group(group)?.resource.as_ref()?;
            Some(key.with_type(key.resource_type().sender()?))
        })
    }
}

impl Worker for EndpointWorker {
    const NAME: &'static str = "endpoints";
    /// A turn lasts while calls are under way, so only the budget limits turns.
    const TURNS_MAX: usize = usize::MAX;
    const BYTES_MAX: usize = 256 << 20;

    fn wakes_on(wake: WorkerWake) -> bool {
        matches!(wake, WorkerWake::NewLeader | WorkerWake::Arrived)
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        if self.sender(group.id()).is_none() {
            return WorkNeed::Nothing;
        }
        if !group.leads_with_lease() || !group.knows_time() {
            return WorkNeed::CheckAfter(LEADER_PAUSE);
        }
        if self.takeovers.is_due(group) {
            return WorkNeed::Turn;
        }
        let need = commands::read(group, |queue, now| {
            if queue.has_visible(now) {
                return WorkNeed::Turn;
            }
            queue.next_change(now).map_or(WorkNeed::Nothing, |next| {
                WorkNeed::CheckAfter(Duration::from_millis(next.0.saturating_sub(now.0).max(1)))
            })
        });
        need.unwrap_or(WorkNeed::Nothing)
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        let sender = self.sender(turn.group)?;
        let group = self.groups.get(turn.group)?;
        if !self.takeovers.take_over(&group, &self.groups).await {
            return Some(LEADER_PAUSE);
        }
        Some(self.serve(turn, &sender).await)
    }
}
