//! `millrace kubernetes leave`: a pod's `preStop` hook.
//!
//! Only the StatefulSet says whether a pod that ends will come back: after a scale-down,
//! `spec.replicas` leaves no place for it. Then this node empties itself and leaves the cluster
//! while it still runs. No hook of Helm could do that: `kubectl scale` and autoscalers run none. A
//! node of whose future nothing can be learnt stays a member: its volume stays, and it may come
//! back. One that will come back stops once every group has a majority without it.

use std::time::Duration;

use anyhow::Context;
use clap::Args;
use node_cluster::admin::status;
use raft::env::Env;

use super::api::ApiServer;
use super::scale::{PodOutcome, StatefulSet, split_pod_name};
use super::spare;
use crate::cluster;
use crate::operator_tls::OperatorTls;

/// Flags of `kubernetes leave`.
#[derive(Args, Debug)]
pub struct Flags {
    /// The pod's certificate, which must also have the operator role.
    #[command(flatten)]
    pub proof: OperatorTls,
    /// This pod's name, which ends with its ordinal in the StatefulSet.
    #[arg(long, env = "MILLRACE_POD_NAME")]
    pub pod: String,
    /// `host:port` of this node's admin listener.
    #[arg(long, env = "MILLRACE_ADMIN", default_value = "127.0.0.1:4568")]
    pub admin: String,
    /// `host:port` of this node's peer listener.
    #[arg(long, env = "MILLRACE_SERVER", default_value = "127.0.0.1:4567")]
    pub server: String,
    /// Drain and remove the node if its StatefulSet was scaled down.
    #[arg(long, env = "MILLRACE_DRAIN_ON_SCALE_DOWN")]
    pub drain_on_scale_down: bool,
    /// Seconds that a restarting node waits for every group to have a majority without it.
    #[arg(long, env = "MILLRACE_STOP_PATIENCE_SECONDS", default_value_t = 60)]
    pub patience_seconds: u64,
    /// Seconds to keep serving afterwards, while services and ingresses stop routing clients to the
    /// pod.
    #[arg(long, env = "MILLRACE_LINGER_SECONDS", default_value_t = 5)]
    pub linger_seconds: u64,
}

/// Leaves the cluster if the pod is to be gone for good, or waits until the others can do without
/// it; then lingers.
///
/// # Errors
/// If the node should have left the cluster, and could not.
pub(super) async fn run(env: &Env, flags: &Flags) -> anyhow::Result<()> {
    // Without its certificate the node cannot leave, but clients have time to go elsewhere.
    let env = &flags.proof.bring(env).unwrap_or_else(|error| {
        tracing::error!(error = format!("{error:#}"), "cannot load the certificate");
        env.clone()
    });
    let left = match fate(env, &flags.pod).await {
        PodOutcome::Dismissed if flags.drain_on_scale_down => depart(env, flags).await,
        PodOutcome::EndsWithAll => Ok(()),
        PodOutcome::Dismissed | PodOutcome::Returns => {
            spare::wait(env, &flags.admin, Duration::from_secs(flags.patience_seconds)).await;
            Ok(())
        }
    };
    tokio::time::sleep(Duration::from_secs(flags.linger_seconds)).await;
    left
}

async fn fate(env: &Env, pod: &str) -> PodOutcome {
    let asked = async { ask(&ApiServer::of_this_pod(env)?, pod).await };
    asked.await.unwrap_or_else(|error| {
        let error = format!("{error:#}");
        tracing::warn!(error, "cannot read the StatefulSet; this node remains a member");
        PodOutcome::Returns
    })
}

/// What this pod's StatefulSet has in store for it.
async fn ask(api: &ApiServer, pod: &str) -> anyhow::Result<PodOutcome> {
    let (name, ordinal) =
        split_pod_name(pod).with_context(|| format!("{pod} is not a StatefulSet pod"))?;
    let namespace = api.namespace()?;
    let path = format!("/apis/apps/v1/namespaces/{namespace}/statefulsets/{name}");
    let set: Option<StatefulSet> = api.get(&path).await?;
    Ok(set.map_or(PodOutcome::EndsWithAll, |set| set.fate_of(ordinal)))
}

/// Empties this node and takes it out of its cluster. Its number is the one that it has there,
/// which need not be the pod's.
async fn depart(env: &Env, flags: &Flags) -> anyhow::Result<()> {
    let me = status::ask(env, &flags.admin)
        .await
        .context("this node does not respond")?;
    if me.cluster.is_empty() {
        tracing::info!("this node has not joined a cluster");
        return Ok(());
    }
    tracing::info!(
        node = me.node,
        "the StatefulSet was scaled down: leaving the cluster"
    );
    cluster::command::leave(env, &flags.server, me.node).await
}

#[cfg(test)]
mod tests;
