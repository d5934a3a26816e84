//! Delivers what is published to topics.
//!
//! The leader of a topic does so in rounds ([`rounds`]): it reads the next messages of the log,
//! finds out who gets which ([`audience`]) and in which form ([`protect`]), and has each queue take
//! them in ([`deliver`]). Then the topic notes how far all subscribers are. One that does not
//! answer soon is left behind, and catches up by itself ([`catch_up`]), so that it costs the others
//! nothing.
//!
//! Nothing here has to be remembered. Whoever leads next begins with what is not noted as done, and
//! queues know which messages they have.

use std::sync::Arc;
use std::time::Duration;

use api_wire::endpoint::Endpoint;
use node_core::routing::internal_client::InternalClient;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::topic::LogMessage;
use raft::types::GroupId;

use crate::metrics::Topics;
use crate::signing::Signing;

mod audience;
mod catch_up;
mod deliver;
mod log;
mod message;
mod post;
mod protect;
mod rounds;
mod sign;
mod spread;

use audience::Audiences;
pub(crate) use catch_up::CatchUps;
pub(in crate::workers) use message::attributes_of;
pub(crate) use rounds::Rounds;

/// Messages that are read at a time, and their bytes.
const MESSAGES_MAX: usize = 1_000;
const BYTES_MAX: usize = 4 << 20;

/// What delivering needs to know and to reach.
pub(crate) struct Delivery {
    internal: InternalClient,
    groups: Arc<Groups>,
    /// How long a queue may take to be found.
    timeout: Duration,
    /// Where links in messages lead.
    endpoint: Endpoint,
    signing: Arc<Signing>,
    audiences: Audiences,
    totals: Arc<Topics>,
}

impl Delivery {
    pub(crate) fn new(
        internal: InternalClient,
        groups: Arc<Groups>,
        timeout: Duration,
        endpoint: Endpoint,
        totals: Arc<Topics>,
        signing: Arc<Signing>,
    ) -> Delivery {
        Delivery {
            internal,
            groups,
            timeout,
            endpoint,
            signing,
            audiences: Audiences::default(),
            totals,
        }
    }

    fn led(&self, id: GroupId) -> Option<Arc<Group>> {
        self.groups.get(id).filter(|group| group.leadership().leads)
    }
}

/// What messages count against a worker's budget.
fn bytes_of(messages: &[LogMessage]) -> usize {
    let sizes = messages
        .iter()
        .map(|message| message.body.len() + message.fields.len());
    sizes.sum()
}
