//! Delivers messages published to topics.
//!
//! A topic's leader works in rounds ([`rounds`]). It reads the next messages from the log and
//! determines their recipients ([`audience`]). It sends them to each queue
//! ([`deliver`]), and the topic then records the progress. A slow subscriber is left behind and
//! catches up separately ([`catch_up`]), so it does not delay the others.
//!
//! The worker keeps no state of its own. A new leader resumes from the recorded progress, and
//! queues detect duplicates.

use std::sync::Arc;
use std::time::Duration;

use api_wire::endpoint::EndpointUrl;
use node_core::access::AccessControl;
use node_core::routing::internal_client::InternalClient;
use node_core::sealing::Sealer;
use node_core::service::Backend;
use node_core::service::destinations::Destinations;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::topic::TopicMessage;
use raft::types::GroupId;

use crate::metrics::TopicMetrics;
use crate::signing::ClusterSigner;
use crate::workers::status_log::StatusLines;

mod audience;
mod catch_up;
mod deliver;
mod log;
mod message;
mod open;
mod post;
mod rounds;
mod sign;
mod spread;
mod streams;

use audience::AudienceCache;
pub(crate) use catch_up::CatchUpWorker;
pub(crate) use message::attributes_of;
pub(crate) use rounds::DeliveryRoundWorker;

/// Maximum messages and bytes per read.
const MESSAGES_MAX: usize = 1_000;
const BYTES_MAX: usize = 4 << 20;

/// State shared by the topic delivery workers.
pub(crate) struct TopicDelivery {
    access: Arc<AccessControl>,
    internal: InternalClient,
    destinations: Destinations,
    groups: Arc<Groups>,
    /// Timeout for looking up a queue.
    timeout: Duration,
    /// The base URL of links in messages.
    endpoint: EndpointUrl,
    signing: Arc<ClusterSigner>,
    sealer: Arc<Sealer>,
    audiences: AudienceCache,
    totals: Arc<TopicMetrics>,
    status_lines: Arc<StatusLines>,
}

impl TopicDelivery {
    pub(crate) fn new(
        backend: &Backend,
        totals: Arc<TopicMetrics>,
        signing: Arc<ClusterSigner>,
        status_lines: Arc<StatusLines>,
    ) -> TopicDelivery {
        TopicDelivery {
            access: backend.access.clone(),
            internal: backend.internal(),
            destinations: backend.destinations.clone(),
            groups: backend.groups.clone(),
            timeout: backend.limits.timeout,
            endpoint: backend.addresses.own(),
            signing,
            sealer: backend.sealer.clone(),
            audiences: AudienceCache::default(),
            totals,
            status_lines,
        }
    }

    fn led_group(&self, id: GroupId) -> Option<Arc<Group>> {
        self.groups.get(id).filter(|group| group.leadership().leads)
    }
}

/// The bytes that messages count against a worker's budget.
fn bytes_of(messages: &[TopicMessage]) -> usize {
    let sizes = messages.iter().map(|message| message.body.len() + message.fields.len());
    sizes.sum()
}
