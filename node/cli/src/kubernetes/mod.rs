//! What a node does because it runs in a Kubernetes pod, and only there: it asks the API server in
//! which zone its machine is (`zone.rs`), and, before it stops, whether its pod is to be gone for
//! good (`leave.rs`).
//!
//! Each is one GET with the pod's service account. Nothing is watched, nothing is changed there,
//! and no part of a running node depends on an API server that answers.

use clap::Subcommand;
use futures::future::BoxFuture;
use raft::env::Env;

mod api;
mod leave;
mod scale;
mod spare;
mod zone;

pub use zone::find as find_zone;

/// The subcommands of `kubernetes`.
#[derive(Subcommand, Debug)]
pub enum Command {
    /// Prepare for this pod's termination (`preStop`). If the StatefulSet was scaled down, drain
    /// and remove the node. Otherwise wait until it is safe to stop.
    Leave(leave::Flags),
}

/// Does it.
///
/// # Errors
/// If this node should have left the cluster, and could not.
pub fn run<'a>(env: &'a Env, command: &'a Command) -> BoxFuture<'a, anyhow::Result<()>> {
    match command {
        Command::Leave(flags) => Box::pin(leave::run(env, flags)),
    }
}
