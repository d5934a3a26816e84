//! Whether a node that introduces itself is the one that it says it is.

use raft::command::catalog::NodeRecord;
use raft::env::Caller;
use tonic::Status;

/// Refuses a node whose certificate is not for the host where it says it is. `known` is the node of
/// the same number and data folder, as the cluster has it: only its own certificate may move it.
pub(super) fn check(
    caller: &Caller,
    asker: &NodeRecord,
    known: Option<&NodeRecord>,
) -> Result<(), Status> {
    let addresses = std::iter::once(asker).chain(known).map(|node| &node.peer_address);
    for address in addresses {
        if !caller.is_at(address) {
            return Err(Status::permission_denied(format!(
                "the certificate is not for the host of {address}"
            )));
        }
    }
    Ok(())
}
