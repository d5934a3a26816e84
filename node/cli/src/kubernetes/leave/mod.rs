//! `millrace kubernetes leave`: a pod's `preStop` hook.
//!
//! Only the StatefulSet shows whether a terminating pod will return: after a scale-down,
//! `spec.replicas` excludes it. In that case the node drains and leaves the cluster while it is
//! still running. A Helm hook could not do this, because `kubectl scale` and autoscalers run none.
//! If the pod's future is unknown, the node stays a member, because its volume remains and it may
//! return. A node that will return stops once every group has a majority without it.

use std::time::Duration;

use anyhow::Context;
use clap::Args;
use node_cluster::admin::status;
use node_core::http_client::KubernetesApi;
use raft::env::Env;

use super::scale::{PodOutcome, StatefulSet, split_pod_name};
use super::spare;
use crate::cluster;
use crate::operator_tls::OperatorTls;

/// Flags of `kubernetes leave`.
#[derive(Args, Debug)]
pub struct LeaveFlags {
    /// The pod's certificate, which must also have the role operate.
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
    #[arg(long, env = "MILLRACE_STOP_TIMEOUT_SECONDS", default_value_t = 60)]
    pub timeout_seconds: u64,
    /// Seconds to keep serving afterwards, while services and ingresses stop routing clients to the
    /// pod.
    #[arg(long, env = "MILLRACE_LINGER_SECONDS", default_value_t = 5)]
    pub linger_seconds: u64,
}

/// Leaves the cluster if the pod is being removed permanently. Otherwise waits until the other
/// nodes can do without it. Then lingers.
///
/// # Errors
/// If the node should have left the cluster, and could not.
pub(super) async fn run(env: &Env, flags: &LeaveFlags) -> anyhow::Result<()> {
    // Without its certificate the node cannot leave, but clients still get time to move elsewhere.
    let env = &flags.proof.with_certificate(env).unwrap_or_else(|error| {
        tracing::error!(error = format!("{error:#}"), "cannot load the certificate");
        env.clone()
    });
    let left = match pod_outcome(env, &flags.pod).await {
        PodOutcome::ScaledAway if flags.drain_on_scale_down => leave_cluster(env, flags).await,
        PodOutcome::StopsWithAll => Ok(()),
        PodOutcome::ScaledAway | PodOutcome::Restarts => {
            spare::wait(env, &flags.admin, Duration::from_secs(flags.timeout_seconds)).await;
            Ok(())
        }
    };
    tokio::time::sleep(Duration::from_secs(flags.linger_seconds)).await;
    left
}

async fn pod_outcome(env: &Env, pod: &str) -> PodOutcome {
    let lookup = async { query_outcome(&KubernetesApi::of_this_pod(env)?, pod).await };
    lookup.await.unwrap_or_else(|error| {
        let error = format!("{error:#}");
        tracing::warn!(error, "cannot read the StatefulSet; this node remains a member");
        PodOutcome::Restarts
    })
}

/// Looks up this pod's outcome in its StatefulSet.
async fn query_outcome(api: &KubernetesApi, pod: &str) -> anyhow::Result<PodOutcome> {
    let (name, ordinal) =
        split_pod_name(pod).with_context(|| format!("{pod} is not a StatefulSet pod"))?;
    let namespace = api.namespace()?;
    let path = format!("/apis/apps/v1/namespaces/{namespace}/statefulsets/{name}");
    let set: Option<StatefulSet> = api.get(&path).await?;
    Ok(set.map_or(PodOutcome::StopsWithAll, |set| set.outcome_of(ordinal)))
}

/// Drains this node and removes it from its cluster. Its node id may differ from the pod's ordinal.
async fn leave_cluster(env: &Env, flags: &LeaveFlags) -> anyhow::Result<()> {
    let own_status =
        status::fetch_node(env, &flags.admin).await.context("this node does not respond")?;
    if own_status.cluster.is_empty() {
        tracing::info!("this node has not joined a cluster");
        return Ok(());
    }
    tracing::info!(node = own_status.node, "the StatefulSet was scaled down: leaving the cluster");
    cluster::command::leave(env, &flags.server, own_status.node).await
}

#[cfg(test)]
mod tests;
