//! The client for a node's admin service.

use std::time::Duration;

use anyhow::{Context, bail};
use node_cluster::admin::pb;
use node_cluster::admin::pb::admin_client::AdminClient as Stub;
use node_cluster::cluster::handshake_client;
use node_core::config::errors::host_and_port;
use raft::env::Env;
use tonic::transport::Channel;

/// The polling interval for long-running operations.
pub(super) const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// The timeout for one request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
/// A cluster's status has about 150 bytes for each group. tonic's own limit is 4 MiB.
const STATUS_BYTES_MAX: usize = 256 << 20;

/// A connection to a node that answers for its cluster.
pub(super) struct AdminClient(pub(super) Stub<Channel>);

impl AdminClient {
    pub(super) async fn connect(env: &Env, server: &str) -> anyhow::Result<AdminClient> {
        check_address(server)?;
        let channel = raft::peers::connect(env.net.clone(), server).await;
        let channel = channel.map_err(|error| {
            anyhow::anyhow!(
                "cannot reach a node at {server}: {}; --server selects another node",
                handshake_client::root_cause(&error)
            )
        })?;
        let client = Stub::new(channel).max_decoding_message_size(STATUS_BYTES_MAX);
        Ok(AdminClient(client))
    }

    pub(super) async fn remove(&mut self, node: u64) -> anyhow::Result<()> {
        let request = pb::RemoveRequest { node };
        self.0.remove(request).await.map(drop).map_err(operator_error)
    }

    pub(super) async fn status(&mut self) -> anyhow::Result<pb::ClusterStatus> {
        let response =
            tokio::time::timeout(REQUEST_TIMEOUT, self.0.status(pb::StatusRequest {})).await;
        let answer = response.context("request timed out")?;
        Ok(answer.map_err(operator_error)?.into_inner())
    }

    pub(super) async fn drain(&mut self, node: u64, drain: bool) -> anyhow::Result<()> {
        let request = pb::DrainRequest { node, drain };
        self.0.drain(request).await.map(drop).map_err(operator_error)
    }

    pub(super) async fn unsafe_recover(
        &mut self,
        request: pb::UnsafeRecoverRequest,
    ) -> anyhow::Result<()> {
        self.0.unsafe_recover(request).await.map(drop).map_err(operator_error)
    }
}

/// Checks the form of `--server`.
pub(super) fn check_address(server: &str) -> anyhow::Result<()> {
    match host_and_port(server) {
        Ok(_) => Ok(()),
        Err(reason) => bail!("--server {server:?} {reason}"),
    }
}

/// Converts a gRPC error status into an error for the operator.
pub(super) fn operator_error(status: tonic::Status) -> anyhow::Error {
    anyhow::anyhow!(handshake_client::rejected(&status))
}
