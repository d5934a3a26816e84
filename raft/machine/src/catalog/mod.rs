//! The catalog: which nodes, resources and groups exist, and where each group is to live.
//!
//! There is one catalog in a cluster, and every node holds a replica, so that looking up a queue is
//! a local read. The catalog decides placement and records it; carrying it out (starting replicas,
//! moving them) is the node's business.
//!
//! It has two parts. [`cluster`] has nodes and groups, and knows resources by their keys only.
//! [`resources`] has what all types of resources have in common: attributes, tags, groups. A further
//! type is a line in [`ResourceType`](crate::command::catalog::ResourceType), and its rules, if it
//! has any of its own, are a folder beside [`queues`].

use crate::base::clock::Clock;
use crate::base::idempotency;
use crate::base::window::Window;
use crate::command::catalog::{CatalogAnswer, CatalogRefusal, RefusalReason};

mod changes;
mod cluster;
mod deliveries;
mod look;
mod machine;
mod perform;
mod queues;
mod remembered;
mod resources;
mod rows;
mod signers;

pub use queues::arn;
pub use resources::GROWTH_SPAN;

use cluster::Cluster;
use remembered::Remembered;
use resources::Resources;
use rows::MetaRecord;

/// The state of the catalog.
pub struct Catalog {
    clock: Clock,
    cluster: Cluster,
    resources: Resources,
    invocations: Window<Remembered>,
    /// The meta row of the last cut.
    saved_meta: Option<MetaRecord>,
}

/// What a command of the catalog comes to.
type Answer = Result<CatalogAnswer, CatalogRefusal>;

impl Catalog {
    /// An empty catalog.
    pub(crate) fn new() -> Catalog {
        Catalog {
            clock: Clock::default(),
            cluster: Cluster::new(),
            resources: Resources::default(),
            invocations: Window::new(idempotency::CATALOG),
            saved_meta: None,
        }
    }
}

fn refusal(reason: RefusalReason, subject: impl Into<String>) -> CatalogRefusal {
    CatalogRefusal {
        reason: reason.into(),
        subject: subject.into(),
        exceeded: None,
    }
}
