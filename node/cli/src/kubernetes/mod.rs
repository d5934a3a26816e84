//! Kubernetes integration. A node in a pod asks the API server for its machine's zone (`zone.rs`).
//! Before it stops, it asks whether its pod is being removed permanently (`leave/mod.rs`).
//!
//! Each is one GET with the pod's service account. Nothing is watched or modified. A running node
//! needs the API server only to scale workloads.

use clap::Subcommand;
use futures::future::BoxFuture;
use raft::env::Env;

mod leave;
mod scale;
mod spare;
#[cfg(test)]
mod tests;
mod zone;

pub use zone::find as find_zone;

/// The subcommands of `kubernetes`.
#[derive(Subcommand, Debug)]
pub enum KubernetesCommand {
    /// Prepare for this pod's termination (`preStop`). If the StatefulSet was scaled down, drain
    /// and remove the node. Otherwise wait until it is safe to stop.
    Leave(leave::LeaveFlags),
}

/// Runs the subcommand.
///
/// # Errors
/// If this node should have left the cluster, and could not.
pub fn run<'a>(env: &'a Env, command: &'a KubernetesCommand) -> BoxFuture<'a, anyhow::Result<()>> {
    match command {
        KubernetesCommand::Leave(flags) => Box::pin(leave::run(env, flags)),
    }
}
