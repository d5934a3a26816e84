//! This node as a member of its cluster: how it comes to belong to one, who votes in the catalog,
//! what it answers to other nodes, and how it leaves.

pub mod bootstrap;
pub mod founding;
mod greeted;
pub mod greeting;
pub mod identity;
pub mod levels;
pub mod membership;
pub(crate) mod notices;
pub(crate) mod peer_handler;
pub mod quorum;
pub(crate) mod readiness;
pub(crate) mod recorder;
mod registration;
pub(crate) mod shutdown;
pub mod states;
pub(crate) mod strangers;
pub mod waits;
