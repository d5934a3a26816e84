//! What nodes say on their admin listeners.

use std::time::Duration;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use super::{LocalTarget, net};
use crate::target::ObservedStatus;

/// Who does not answer so soon does not answer.
const TIMEOUT: Duration = Duration::from_secs(1);
/// Longest answer.
const RESPONSE_BYTES_MAX: u64 = 16 << 20;
/// Between two looks whether a node is ready.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

impl LocalTarget {
    pub(in crate::target) async fn status(&self, node: u64) -> Option<ObservedStatus> {
        serde_json::from_str(&get(&net::address(node), "/status").await?).ok()
    }

    pub(in crate::target) async fn waiting_receives(&self, node: u64) -> Option<u64> {
        let metrics = get(&net::address(node), "/metrics").await?;
        let mut lines = metrics.lines();
        lines.find_map(|line| line.strip_prefix("millrace_polls_waiting ")?.parse().ok())
    }

    pub(in crate::target) async fn await_ready(&self, node: u64) {
        while get(&net::address(node), "/health/ready").await.is_none() {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    /// The number that a node has in the cluster: another one than its address if its disk was
    /// replaced.
    pub(super) async fn number(&self, node: u64) -> u64 {
        self.status(node).await.map_or(node, |status| status.node)
    }
}

/// The body of an answer with status 200, or nothing.
async fn get(host: &str, path: &str) -> Option<String> {
    tokio::time::timeout(TIMEOUT, exchange(host, path)).await.ok()?.ok()?
}

async fn exchange(host: &str, path: &str) -> std::io::Result<Option<String>> {
    let mut stream = TcpStream::connect((host, 4568)).await?;
    let request = format!("GET {path} HTTP/1.0\r\nHost: {host}\r\nConnection: close\r\n\r\n");
    stream.write_all(request.as_bytes()).await?;
    let mut answer = String::new();
    stream.take(RESPONSE_BYTES_MAX).read_to_string(&mut answer).await?;
    let is_ok = answer.split(' ').nth(1) == Some("200");
    let body = answer.split_once("\r\n\r\n").map(|(_, body)| body.to_owned());
    Ok(body.filter(|_| is_ok))
}
