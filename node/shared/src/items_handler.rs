//! Answers reads of items at their group's leader, from the replica's state.
//!
//! A read needs no log entry while the leader holds a lease. Without one, the read is proposed like
//! a write, and its commit proves that this node still leads.

use std::sync::Arc;

use bytes::Bytes;
use node_core::routing::kinds::{Execution, KindHandler, answered};
use raft::group::Group;

/// Executes the reads of groups of items.
pub struct ItemsHandler;

impl KindHandler for ItemsHandler {
    fn intercept(&self, group: &Arc<Group>, command: &Bytes) -> Option<Execution> {
        // The lease is checked first, so the state has everything that was acknowledged under it.
        if !group.leads_with_lease() {
            return None;
        }
        group.replica().read(|machine| machine.as_items()?.query(command)).map(answered)
    }
}
