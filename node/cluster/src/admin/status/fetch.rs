//! Reads a status from a node's admin listener, for commands.

use std::time::Duration;

use anyhow::{Context, ensure};
use bytes::Bytes;
use http::Request;
use node_core::http_client::{HttpConnection, read_body};
use raft::env::Env;
use serde::de::DeserializeOwned;

use super::{NodeStatus, TIMED_OUT};
use crate::admin::pb;
use crate::admin::port::CERTIFICATE_NEEDED;
use crate::cluster::handshake_client::root_cause;

const NODE_TIMEOUT: Duration = Duration::from_secs(2);
const CLUSTER_TIMEOUT: Duration = Duration::from_secs(30);
/// A cluster's status has about 1 KiB of JSON for each group.
const STATUS_BYTES_MAX: usize = 1 << 30;
const WRONG_PORT: &str =
    "that address is not a Millrace admin listener (--admin-listen, port 4568)";

/// Fetches one node's status, without its replicas.
///
/// # Errors
/// If the node does not respond.
pub async fn fetch_node(env: &Env, address: &str) -> anyhow::Result<NodeStatus> {
    fetch(env, address, "/status?limit=0", NODE_TIMEOUT).await
}

/// Fetches the status of the node's cluster.
///
/// # Errors
/// If the node does not respond.
pub async fn fetch_cluster(env: &Env, address: &str) -> anyhow::Result<pb::ClusterStatus> {
    fetch(env, address, "/status/cluster", CLUSTER_TIMEOUT).await
}

async fn fetch<T: DeserializeOwned>(
    env: &Env,
    address: &str,
    path: &str,
    timeout: Duration,
) -> anyhow::Result<T> {
    let fetching = async {
        let stream = env.net.connect_node(address).await;
        let stream = stream.map_err(|error| anyhow::anyhow!(root_cause(&error)))?;
        let request = Request::get(path).header("host", address).body(Bytes::new())?;
        let mut connection = HttpConnection::open(stream).await?;
        let response = connection.send(request).await;
        let body = response.ok().context(WRONG_PORT)?.into_body();
        let body = read_body(body, STATUS_BYTES_MAX).await?;
        ensure!(
            body != CERTIFICATE_NEEDED,
            "this node needs a certificate with the role view: pass its directory with --tls-dir"
        );
        ensure!(body != TIMED_OUT, TIMED_OUT);
        serde_json::from_slice(&body).ok().context(WRONG_PORT)
    };
    tokio::time::timeout(timeout, fetching).await.context(TIMED_OUT)?
}
