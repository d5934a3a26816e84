//! The calls of Lambda's protocol for runners.

use std::sync::Arc;

use api_lambda::runner::{POLL_PATH, POLL_WAIT, Poll, REPORT_PATH, Report, Work};
use bytes::Bytes;
use http::{Request, Uri};
use serde::Serialize;

use crate::failover::{Failover, INLINE_BYTES_MAX};
use crate::host::Host;

const SERVICE: &str = "lambda";

/// Each coordinator has its own client, so one without a leader does not disturb the others.
pub(crate) struct Client {
    pub(crate) host: Arc<Host>,
    nodes: Failover,
}

impl Client {
    pub(crate) fn new(host: Arc<Host>) -> Client {
        let (target, key) = (host.config.target.clone(), host.config.key.clone());
        let nodes = Failover::new(target, host.endpoints.clone(), key, host.env.clone());
        Client { host, nodes }
    }

    /// The endpoint that polls use.
    pub(crate) fn endpoint(&self) -> &Uri {
        self.nodes.endpoint_for(0)
    }

    /// Polls once. A failure selects the next endpoint.
    pub(crate) async fn poll(&self, poll: &Poll) -> anyhow::Result<Work> {
        self.nodes.poll(SERVICE, &request(POLL_PATH, poll)?, POLL_WAIT * 2).await
    }

    /// Calls an operation, and retries at the other endpoints.
    pub(crate) async fn call(&self, path: &str, input: &impl Serialize) -> anyhow::Result<Bytes> {
        self.nodes.call(SERVICE, &request(path, input)?).await
    }

    /// Returns the term of the coordinator that got the report.
    pub(crate) async fn report(&self, report: Report) -> anyhow::Result<u64> {
        let request = match report.payload.len() + report.event.len() <= INLINE_BYTES_MAX {
            true => request(REPORT_PATH, &report)?,
            false => tokio::task::spawn_blocking(move || request(REPORT_PATH, &report)).await??,
        };
        Ok(serde_json::from_slice(&self.nodes.call(SERVICE, &request).await?)?)
    }
}

fn request(path: &str, input: &impl Serialize) -> anyhow::Result<Request<Bytes>> {
    let head = Request::post(path).header("content-type", "application/json");
    Ok(head.body(serde_json::to_vec(input)?.into())?)
}
