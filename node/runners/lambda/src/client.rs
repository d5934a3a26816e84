//! The calls of Lambda's protocol for runners.

use std::sync::Arc;

use api_lambda::runner::{
    InvocationReport, POLL_PATH, POLL_WAIT, REPORT_PATH, RunnerPoll, RunnerWork,
};
use bytes::Bytes;
use http::{Request, Uri};
use serde::Serialize;

use crate::failover::{FailoverClient, INLINE_BYTES_MAX};
use crate::host::RunnerHost;

const SERVICE: &str = "lambda";

/// Each coordinator has its own client, so one without a leader does not disturb the others.
pub(crate) struct CoordinatorClient {
    pub(crate) host: Arc<RunnerHost>,
    nodes: FailoverClient,
}

impl CoordinatorClient {
    pub(crate) fn new(host: Arc<RunnerHost>) -> CoordinatorClient {
        let (target, key) = (host.config.target.clone(), host.config.key.clone());
        let nodes = FailoverClient::new(target, host.endpoints.clone(), key, host.env.clone());
        CoordinatorClient { host, nodes }
    }

    /// The endpoint that polls use.
    pub(crate) fn endpoint(&self) -> &Uri {
        self.nodes.endpoint_for(0)
    }

    /// Polls once. A failure selects the next endpoint.
    pub(crate) async fn poll(&self, poll: &RunnerPoll) -> anyhow::Result<RunnerWork> {
        self.nodes.poll(SERVICE, &request(POLL_PATH, poll)?, POLL_WAIT * 2).await
    }

    /// Calls an operation, and retries at the other endpoints.
    pub(crate) async fn call(&self, path: &str, input: &impl Serialize) -> anyhow::Result<Bytes> {
        self.nodes.call(SERVICE, &request(path, input)?).await
    }

    /// Returns the term of the coordinator that got the report.
    pub(crate) async fn report(&self, report: InvocationReport) -> anyhow::Result<u64> {
        let request = if report.payload.len() + report.event.len() <= INLINE_BYTES_MAX {
            request(REPORT_PATH, &report)?
        } else {
            tokio::task::spawn_blocking(move || request(REPORT_PATH, &report)).await??
        };
        Ok(serde_json::from_slice(&self.nodes.call(SERVICE, &request).await?)?)
    }
}

fn request(path: &str, input: &impl Serialize) -> anyhow::Result<Request<Bytes>> {
    let head = Request::post(path).header("content-type", "application/json");
    Ok(head.body(serde_json::to_vec(input)?.into())?)
}
