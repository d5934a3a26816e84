//! Who may ask for what. Operators may ask for everything; nodes ask each other for what they pass
//! on. See `deploy/certificates.md`.

use raft::peers::server::caller_of;
use tonic::{Request, Status};

/// # Errors
/// If an operator's certificate is missing.
pub(super) fn operator<T>(request: &Request<T>) -> Result<(), Status> {
    operator_or_node(request, false)
}

/// `for_nodes` says whether this is something that nodes ask each other for.
///
/// # Errors
/// If the caller may not ask for it.
pub(super) fn operator_or_node<T>(request: &Request<T>, for_nodes: bool) -> Result<(), Status> {
    let caller = caller_of(request);
    if caller.is_operator() || for_nodes && caller.is_node() {
        return Ok(());
    }
    Err(Status::permission_denied(
        "this requires the certificate of an operator",
    ))
}
