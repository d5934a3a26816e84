//! Sends messages to endpoints that are no queues: HTTP servers, functions, people, and apps on
//! devices.
//!
//! A topic's deliveries are a queue that no client sees: a resource of their own, whose partition
//! is a queue's machine. Topics put messages there as they do for queues that have subscribed
//! (`workers/topics/post.rs`). Platform applications and an account's text messages have such
//! queues, too, for what is published to a single endpoint. So the state of each delivery is agreed
//! and on disk: what waits, how often it was tried, and when it is tried again.
//!
//! The leader of such a partition receives messages, sends them, and deletes what has arrived
//! ([`serve`]). After a failure a message is invisible until the subscription's policy has it tried
//! again; when that gives up, it becomes a dead letter. A message may arrive more than once: a new
//! leader sends again what the last one was sending ([`takeover`]).
//!
//! Each subscription is a message group, and has a lane (`workers::frame::lanes`). A slow or
//! throttled endpoint occupies no more than that, and keeps nobody else waiting.

use std::sync::Arc;
use std::time::Duration;

use api_wire::endpoint::Endpoint;
use node_core::routing::internal_client::InternalClient;
use node_core::workers::frame::{Need, Turn, Worker};
use raft::command::catalog::ResourceKey;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::Wake;
use raft::types::GroupId;

use crate::config;
use crate::metrics::{Deliveries, Topics};
use crate::signing::Signing;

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

use gateways::Gateways;
pub(crate) use gateways::functions::invoke_url;
use state::EndpointStates;
use takeover::Takeovers;
use target::Targets;

/// The pause before a group is looked at again whose leader does not know the time yet, or cannot
/// get a command done.
const LEADER_PAUSE: Duration = Duration::from_secs(1);

/// What it needs to know and to reach.
pub(crate) struct Endpoints {
    internal: InternalClient,
    groups: Arc<Groups>,
    signing: Arc<Signing>,
    metrics: Arc<Deliveries>,
    topics: Arc<Topics>,
    /// Where links in messages lead.
    endpoint: Endpoint,
    /// How long a queue may take to be found.
    timeout: Duration,
    gateways: Gateways,
    targets: Targets,
    memories: EndpointStates,
    takeovers: Takeovers,
}

/// What makes a worker.
pub(crate) struct Parts {
    /// Gives its commands.
    pub internal: InternalClient,
    /// Knows what this node leads.
    pub groups: Arc<Groups>,
    /// Signs what it sends.
    pub signing: Arc<Signing>,
    /// Counts what becomes of it.
    pub metrics: Arc<Deliveries>,
    /// Counts the same for each topic.
    pub topics: Arc<Topics>,
    /// Where links in messages lead.
    pub endpoint: Endpoint,
    /// How long a queue may take to be found.
    pub timeout: Duration,
    /// How it connects.
    pub net: Arc<dyn raft::env::Net>,
    /// Whether subscribers may have private addresses.
    pub allows_private: bool,
    /// Services through which it reaches people, apps and functions.
    pub gateways: config::Gateways,
}

impl Endpoints {
    pub(crate) fn new(parts: Parts) -> Endpoints {
        let gateways = Gateways::new(
            parts.gateways,
            parts.internal.clone(),
            parts.groups.clone(),
            parts.net,
            parts.allows_private,
        );
        Endpoints {
            internal: parts.internal,
            groups: parts.groups,
            signing: parts.signing,
            metrics: parts.metrics,
            topics: parts.topics,
            endpoint: parts.endpoint,
            timeout: parts.timeout,
            gateways,
            targets: Targets::default(),
            memories: EndpointStates::default(),
            takeovers: Takeovers::default(),
        }
    }

    /// The resource whose deliveries a group has.
    fn sender(&self, group: GroupId) -> Option<ResourceKey> {
        self.internal.catalog.read(|c| {
            let key = c.group(group)?.resource.as_ref()?;
            Some(key.with_type(key.resource_type().sender()?))
        })
    }
}

impl Worker for Endpoints {
    const NAME: &'static str = "endpoints";
    /// A turn lasts while calls are under way, so only the budget limits turns.
    const TURNS_MAX: usize = usize::MAX;
    const BYTES_MAX: usize = 256 << 20;

    fn hears(wake: Wake) -> bool {
        matches!(wake, Wake::NewLeader | Wake::Arrived)
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.groups
    }

    fn look(&self, group: &Group) -> Need {
        if self.sender(group.id()).is_none() {
            return Need::Nothing;
        }
        if !group.leads_with_lease() || !group.knows_time() {
            return Need::Look(LEADER_PAUSE);
        }
        if self.takeovers.is_due(group) {
            return Need::Turn;
        }
        let need = commands::read(group, |queue, now| {
            if queue.has_visible(now) {
                return Need::Turn;
            }
            queue.next_change(now).map_or(Need::Nothing, |next| {
                Need::Look(Duration::from_millis(next.0.saturating_sub(now.0).max(1)))
            })
        });
        need.unwrap_or(Need::Nothing)
    }

    async fn work(&self, turn: &Turn) -> Option<Duration> {
        let sender = self.sender(turn.group)?;
        let group = self.groups.get(turn.group)?;
        if !self.takeovers.take_over(&group, &self.groups).await {
            return Some(LEADER_PAUSE);
        }
        Some(self.serve(turn, &sender).await)
    }
}
