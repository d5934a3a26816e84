//! Calls to the cluster, with failover among its endpoints.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use anyhow::Context;
use api_lambda::runner::{POLL_PATH, POLL_WAIT, Poll, REPORT_PATH, Report, Work};
use bytes::Bytes;
use http::{Request, Uri};
use node_cli::client::{Connection, ServiceError};
use parking_lot::Mutex;
use raft::env::Backoff;
use serde::Serialize;
use tokio::time::{sleep, timeout};

use crate::host::Host;

pub(crate) const CALL_TIMEOUT: Duration = Duration::from_secs(12);
pub(crate) const RETRIES: Backoff = Backoff::new(Duration::from_millis(20), Duration::from_secs(1));
const ATTEMPTS_MAX: u32 = 8;
/// Encoding a larger result on the runtime's thread would delay polls, and the nodes of `dev`.
const INLINE_BYTES_MAX: usize = 256 << 10;
const IDLE_CONNECTIONS_MAX: usize = 32;

/// Each coordinator has its own client, so one without a leader does not disturb the others.
pub(crate) struct Client {
    pub(crate) host: Arc<Host>,
    /// The number of failed polls, which selects the endpoint.
    failovers: AtomicUsize,
    idle: Mutex<Vec<(Uri, Connection)>>,
}

impl Client {
    pub(crate) fn new(host: Arc<Host>) -> Client {
        Client {
            host,
            failovers: AtomicUsize::new(0),
            idle: Mutex::default(),
        }
    }

    /// The endpoint that polls use.
    pub(crate) fn endpoint(&self) -> &Uri {
        self.endpoint_for(0)
    }

    fn endpoint_for(&self, attempt: u32) -> &Uri {
        let index = self.failovers.load(Ordering::Relaxed) + attempt as usize;
        &self.host.endpoints[index % self.host.endpoints.len()]
    }

    /// Polls once. A failure selects the next endpoint.
    pub(crate) async fn poll(&self, poll: &Poll) -> anyhow::Result<Work> {
        let body = serde_json::to_vec(poll)?.into();
        let answer = self.send(self.endpoint(), POLL_PATH, body, POLL_WAIT * 2).await;
        let work = answer.and_then(|body| Ok(serde_json::from_slice(&body)?));
        self.failovers.fetch_add(work.is_err().into(), Ordering::Relaxed);
        work
    }

    /// Calls an operation, and retries at the other endpoints.
    pub(crate) async fn call(&self, path: &str, input: &impl Serialize) -> anyhow::Result<Bytes> {
        self.call_encoded(path, serde_json::to_vec(input)?.into()).await
    }

    pub(crate) async fn report(&self, report: Report) -> anyhow::Result<Bytes> {
        let body = match report.payload.len() <= INLINE_BYTES_MAX {
            true => serde_json::to_vec(&report)?,
            false => tokio::task::spawn_blocking(move || serde_json::to_vec(&report)).await??,
        };
        self.call_encoded(REPORT_PATH, body.into()).await
    }

    async fn call_encoded(&self, path: &str, body: Bytes) -> anyhow::Result<Bytes> {
        let mut attempt = 0;
        loop {
            match self
                .send(self.endpoint_for(attempt), path, body.clone(), CALL_TIMEOUT)
                .await
            {
                // One retry covers a node with an old view, and a rotated key.
                Err(error) if attempt > 0 && is_rejection(&error) => return Err(error),
                Err(_) if attempt + 1 < ATTEMPTS_MAX => sleep(RETRIES.pause(attempt)).await,
                answer => return answer,
            }
            attempt += 1;
        }
    }

    async fn send(
        &self,
        endpoint: &Uri,
        path: &str,
        body: Bytes,
        limit: Duration,
    ) -> anyhow::Result<Bytes> {
        let call = async {
            let mut connection = self.connect(endpoint).await?;
            let request = Request::post(path).header("content-type", "application/json");
            let answer = connection.send("lambda", request, body).await?;
            let mut idle = self.idle.lock();
            if idle.len() < IDLE_CONNECTIONS_MAX {
                idle.push((endpoint.clone(), connection));
            }
            Ok(answer)
        };
        let answer = timeout(limit, call).await.context("no response").flatten();
        // The other connections are older, so they are probably broken too.
        answer.inspect_err(|_| self.idle.lock().clear())
    }

    async fn connect(&self, endpoint: &Uri) -> anyhow::Result<Connection> {
        let idle = self.idle.lock().pop();
        if let Some((_, connection)) = idle.filter(|(to, _)| to == endpoint) {
            return Ok(connection);
        }
        let mut target = self.host.config.target.clone();
        target.endpoint = Some(endpoint.clone());
        let mut connection = target.connect(&self.host.env).await?;
        if let Some(key) = &self.host.config.key {
            let (id, secret) = key()?;
            connection.sign_with(&id, &secret);
        }
        Ok(connection)
    }
}

fn is_rejection(error: &anyhow::Error) -> bool {
    let status = error
        .downcast_ref()
        .map(|error: &ServiceError| error.status.as_u16());
    matches!(status, Some(400 | 403 | 404))
}
