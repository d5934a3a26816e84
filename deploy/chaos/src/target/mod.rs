//! Where the cluster runs, and what can be done to it there: processes of this machine, or a
//! release on Kubernetes.

use sim_tests::rng::Rng;
use std::fmt;

mod capabilities;
pub mod kubernetes;
pub mod local;
mod status;

use kubernetes::KubernetesTarget;
use local::LocalTarget;
pub use status::{ObservedMember, ObservedReplica, ObservedStatus};

/// Stands for the clients where nodes have numbers: nodes begin at 1.
pub const CLIENTS: u64 = 0;

/// Where the cluster runs.
pub enum ChaosTarget {
    /// Processes in network namespaces of this machine.
    Local(Box<LocalTarget>),
    /// Pods.
    Kubernetes(KubernetesTarget),
}

/// What a target cannot do, and why. A fault that needs it is left out.
#[derive(Debug)]
pub struct UnsupportedFault(pub String);

impl std::error::Error for UnsupportedFault {}

impl fmt::Display for UnsupportedFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// A fault cannot be made here.
pub(crate) fn unsupported<T>(reason: impl Into<String>) -> anyhow::Result<T> {
    Err(UnsupportedFault(reason.into()).into())
}

/// What can be wrong with a link.
#[derive(Clone, Copy, Debug)]
pub enum LinkImpairment {
    /// So many of a thousand packets get lost.
    Loss {
        /// Of a thousand.
        permille: u64,
    },
    /// Packets take so much longer.
    Delay {
        /// Milliseconds.
        ms: u64,
    },
    /// It carries no more than this.
    Rate {
        /// Kilobits a second.
        kbit: u64,
    },
}

/// Does the same on either target.
macro_rules! either {
    ($self:ident, $target:ident => $does:expr) => {
        match $self {
            ChaosTarget::Local($target) => $does,
            ChaosTarget::Kubernetes($target) => $does,
        }
    };
}

/// Errors are those of the target; what it cannot do at all is an [`UnsupportedFault`].
#[allow(clippy::missing_errors_doc)] // said above for all
impl ChaosTarget {
    /// The nodes that belong to the cluster.
    pub fn members(&self) -> Vec<u64> {
        either!(self, target => target.members())
    }

    /// What a node says, if it says anything soon.
    pub async fn status(&self, node: u64) -> Option<ObservedStatus> {
        either!(self, target => target.status(node).await)
    }

    /// Returns once a node is ready for clients.
    pub async fn await_ready(&self, node: u64) {
        either!(self, target => target.await_ready(node).await);
    }

    /// Ends a node at once.
    pub async fn kill(&self, node: u64) -> anyhow::Result<()> {
        either!(self, target => target.kill(node).await)
    }

    /// Starts a node that was killed, unless that happens by itself.
    pub async fn start(&self, node: u64) -> anyhow::Result<()> {
        either!(self, target => target.start(node).await)
    }

    /// Asks a node to end, and starts it again.
    pub async fn restart(&self, node: u64) -> anyhow::Result<()> {
        either!(self, target => target.restart(node).await)
    }

    /// Says to what an upgrade leads, before it is begun.
    pub fn begin_upgrade(&self) -> anyhow::Result<String> {
        either!(self, target => target.begin_upgrade())
    }

    /// Upgrades these nodes, one after the other.
    pub async fn upgrade(&self, nodes: &[u64]) -> anyhow::Result<()> {
        either!(self, target => target.upgrade(nodes).await)
    }

    /// Starts a further node, and says which.
    pub async fn join(&self) -> anyhow::Result<u64> {
        either!(self, target => target.join().await)
    }

    /// Whether nodes can leave the cluster at all.
    pub async fn can_leave(&self) -> anyhow::Result<()> {
        either!(self, target => target.can_leave().await)
    }

    /// The node that shall leave, if this one has just joined.
    pub fn node_to_remove(&self, rng: &mut Rng, joined: Option<u64>) -> u64 {
        either!(self, target => target.node_to_remove(rng, joined))
    }

    /// Drains a node, takes it out of the cluster and ends it.
    pub async fn leave(&self, node: u64) -> anyhow::Result<()> {
        either!(self, target => target.leave(node).await)
    }

    /// Nothing passes from one node to another any more, or from or to [`CLIENTS`].
    pub async fn cut(&self, from: u64, to: u64) -> anyhow::Result<()> {
        either!(self, target => target.cut(from, to).await)
    }

    /// Everything passes again.
    pub async fn heal(&self, from: u64, to: u64) -> anyhow::Result<()> {
        either!(self, target => target.heal(from, to).await)
    }
}
