//! Routes a command to its group's leader, on this node or another, and returns the reply.
//!
//! A client may call any node, but only the leader of a Raft group can execute its commands.
//! `catalog` finds a resource's groups. `router` finds a group's leader, forwards the command and
//! retries it. `local` executes it at the leader, with help from the handler of the group's kind
//! (`kinds`). Workers send their commands through `internal_client`.

pub mod catalog;
pub(crate) mod expire;
pub mod internal_client;
pub mod kinds;
pub mod local;
pub mod long_polls;
mod parked_receive;
pub mod queue;
pub mod router;
pub mod tier_location;
