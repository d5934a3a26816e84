//! Reads that a group's leader answers from its state, without its log.

use bytes::Bytes;
use raft::group::Group;
use raft::machine::{MachineKind, Reply};

/// The reply to a command that only reads items. None if it does more, or if this leader has no
/// lease: then the log shows whether it still leads.
pub(super) fn look(group: &Group, command: &Bytes) -> Option<Reply> {
    // First the lease, then the state: this has all that was acknowledged when the lease was held.
    if group.kind() != MachineKind::Items || !group.leads_with_lease() {
        return None;
    }
    let machine = group.replica();
    machine.read(|machine| machine.as_items()?.look(command))
}
