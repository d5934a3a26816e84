//! What only one of the targets can do. The other one says why it cannot.

use sim_tests::rng::Rng;

use super::{ChaosTarget, LinkImpairment, unsupported};

/// Errors are those of the target; what it cannot do at all is an
/// [`UnsupportedFault`](super::UnsupportedFault).
#[allow(clippy::missing_errors_doc)] // said above for all
impl ChaosTarget {
    /// Stops a process without ending it.
    pub async fn freeze(&self, node: u64) -> anyhow::Result<()> {
        match self {
            ChaosTarget::Local(local) => local.freeze(node),
            ChaosTarget::Kubernetes(_) => {
                unsupported("kubectl cannot stop a process without ending it")
            }
        }
    }

    /// Lets it go on.
    pub async fn thaw(&self, node: u64) -> anyhow::Result<()> {
        match self {
            ChaosTarget::Local(local) => local.thaw(node),
            ChaosTarget::Kubernetes(_) => unsupported("kubectl cannot let a process go on"),
        }
    }

    /// Makes a node's link worse.
    pub async fn shape(&self, node: u64, shape: LinkImpairment) -> anyhow::Result<()> {
        match self {
            ChaosTarget::Local(local) => local.net.shape(node, shape),
            ChaosTarget::Kubernetes(_) => unsupported("kubectl cannot change a pod's link"),
        }
    }

    /// Makes it good again.
    pub async fn unshape(&self, node: u64) -> anyhow::Result<()> {
        match self {
            ChaosTarget::Local(local) => local.net.unshape(node),
            ChaosTarget::Kubernetes(_) => unsupported("kubectl cannot change a pod's link"),
        }
    }

    /// The node whose disk can be filled.
    pub fn small_disk(&self) -> anyhow::Result<u64> {
        match self {
            ChaosTarget::Local(local) => local.small_disk(),
            ChaosTarget::Kubernetes(_) => {
                unsupported("the image has nothing that could fill a volume")
            }
        }
    }

    /// Fills it.
    pub async fn fill_disk(&self, node: u64) -> anyhow::Result<()> {
        match self {
            ChaosTarget::Local(local) => local.fill_disk(node),
            ChaosTarget::Kubernetes(_) => {
                unsupported("the image has nothing that could fill a volume")
            }
        }
    }

    /// Makes room again.
    pub async fn free_disk(&self, node: u64) -> anyhow::Result<()> {
        match self {
            ChaosTarget::Local(local) => local.free_disk(node),
            ChaosTarget::Kubernetes(_) => {
                unsupported("the image has nothing that could fill a volume")
            }
        }
    }

    /// Ends these nodes at once and takes their data.
    pub async fn wipe(&self, nodes: &[u64]) -> anyhow::Result<()> {
        match self {
            ChaosTarget::Local(local) => local.wipe(nodes).await,
            ChaosTarget::Kubernetes(_) => unsupported("data of a release is not touched"),
        }
    }

    /// Ends a node at once and spoils one of its files. Returns what was done to it.
    pub async fn corrupt(&self, node: u64, rng: &mut Rng) -> anyhow::Result<String> {
        match self {
            ChaosTarget::Local(local) => local.corrupt(node, rng).await,
            ChaosTarget::Kubernetes(_) => unsupported("data of a release is not touched"),
        }
    }

    /// Gives a node whose disk is spoilt an empty one and a new number, and takes its old number
    /// out of the cluster. Returns the last words of the node with the old one.
    pub async fn replace_disk(&self, node: u64) -> anyhow::Result<String> {
        match self {
            ChaosTarget::Local(local) => local.replace_disk(node).await,
            ChaosTarget::Kubernetes(_) => unsupported("data of a release is not touched"),
        }
    }

    /// How many receives wait at a node for messages, if it says anything soon.
    pub async fn waiting_receives(&self, node: u64) -> Option<u64> {
        match self {
            ChaosTarget::Local(local) => local.waiting_receives(node).await,
            ChaosTarget::Kubernetes(_) => None,
        }
    }

    /// Whether a node can go on without a majority.
    pub async fn can_recover(&self) -> anyhow::Result<()> {
        match self {
            ChaosTarget::Local(local) => local.can_recover().await,
            ChaosTarget::Kubernetes(_) => unsupported("data of a release is not touched"),
        }
    }

    /// Has a node that is stopped go on with the catalog alone.
    pub async fn recover_catalog(&self, node: u64) -> anyhow::Result<()> {
        match self {
            ChaosTarget::Local(local) => local.recover_catalog(node).await,
            ChaosTarget::Kubernetes(_) => unsupported("data of a release is not touched"),
        }
    }

    /// Has all queues without a majority go on with what this node has of them.
    pub async fn recover_groups(&self, node: u64) -> anyhow::Result<()> {
        match self {
            ChaosTarget::Local(local) => local.recover_groups(node).await,
            ChaosTarget::Kubernetes(_) => unsupported("data of a release is not touched"),
        }
    }

    /// From now on, it counts as a failure if the node ends by itself.
    pub fn expect_healthy(&self, node: u64) -> anyhow::Result<()> {
        match self {
            ChaosTarget::Local(local) => local.expect_healthy(node),
            ChaosTarget::Kubernetes(_) => Ok(()),
        }
    }

    /// The machine under a node.
    pub async fn machine(&self, node: u64) -> anyhow::Result<String> {
        match self {
            ChaosTarget::Local(_) => unsupported("all nodes are on one machine"),
            ChaosTarget::Kubernetes(kubernetes) => kubernetes.machine(node).await,
        }
    }

    /// Drains a machine.
    pub async fn drain_machine(&self, machine: &str) -> anyhow::Result<()> {
        match self {
            ChaosTarget::Local(_) => unsupported("all nodes are on one machine"),
            ChaosTarget::Kubernetes(kubernetes) => kubernetes.drain_machine(machine).await,
        }
    }

    /// Lets pods run on it again.
    pub async fn uncordon_machine(&self, machine: &str) -> anyhow::Result<()> {
        match self {
            ChaosTarget::Local(_) => unsupported("all nodes are on one machine"),
            ChaosTarget::Kubernetes(kubernetes) => kubernetes.uncordon_machine(machine).await,
        }
    }
}
