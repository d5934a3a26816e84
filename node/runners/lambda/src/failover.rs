//! Calls to the cluster, with failover among its endpoints. The Flink runner uses them too.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use anyhow::Context;
use bytes::Bytes;
use http::{Request, Uri};
use node_client::{ApiConnection, ApiTarget, ServiceError};
use parking_lot::Mutex;
use raft::env::{Backoff, Env};
use tokio::time::{sleep, timeout};

pub(crate) const CALL_TIMEOUT: Duration = Duration::from_secs(12);
pub(crate) const RETRIES: Backoff = Backoff::new(Duration::from_millis(20), Duration::from_secs(1));
/// Converting more JSON on the runtime's thread would delay polls, and the nodes of `dev`.
pub(crate) const INLINE_BYTES_MAX: usize = 256 << 10;
const ATTEMPTS_MAX: u32 = 8;
const IDLE_CONNECTIONS_MAX: usize = 32;

/// Returns an access key id, a secret and perhaps a session token for each new connection.
pub type KeySource =
    Arc<dyn Fn() -> anyhow::Result<(String, String, Option<String>)> + Send + Sync>;

/// A client of several nodes. It sends only POST requests.
pub struct FailoverClient {
    target: ApiTarget,
    endpoints: Vec<Uri>,
    key: Option<KeySource>,
    env: Env,
    /// The number of failed polls, which selects the endpoint.
    failovers: AtomicUsize,
    idle: Mutex<Vec<(Uri, ApiConnection)>>,
}

impl FailoverClient {
    /// `endpoints` and `key` replace those of `target`. There must be at least one endpoint.
    pub fn new(
        target: ApiTarget,
        endpoints: Vec<Uri>,
        key: Option<KeySource>,
        env: Env,
    ) -> FailoverClient {
        FailoverClient {
            target,
            endpoints,
            key,
            env,
            failovers: AtomicUsize::new(0),
            idle: Mutex::default(),
        }
    }

    /// Attempt 0 goes to the endpoint that polls use.
    pub(crate) fn endpoint_for(&self, attempt: u32) -> &Uri {
        let index = self.failovers.load(Ordering::Relaxed) + attempt as usize;
        &self.endpoints[index % self.endpoints.len()]
    }

    /// Makes one attempt.
    ///
    /// # Errors
    /// If it fails, which selects the next endpoint.
    pub async fn poll<T: serde::de::DeserializeOwned + Send + 'static>(
        &self,
        service: &str,
        request: &Request<Bytes>,
        limit: Duration,
    ) -> anyhow::Result<T> {
        let answer = self.send(self.endpoint_for(0), service, request, limit).await;
        let output = async { parse::<T>(answer?).await }.await;
        self.failovers.fetch_add(output.is_err().into(), Ordering::Relaxed);
        output
    }

    /// Calls an operation, and retries at the other endpoints.
    ///
    /// # Errors
    /// If it is rejected, or all attempts fail.
    pub async fn call(&self, service: &str, request: &Request<Bytes>) -> anyhow::Result<Bytes> {
        let mut attempt = 0;
        loop {
            match self.send(self.endpoint_for(attempt), service, request, CALL_TIMEOUT).await {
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
        service: &str,
        request: &Request<Bytes>,
        limit: Duration,
    ) -> anyhow::Result<Bytes> {
        let call = async {
            let mut connection = self.connect(endpoint).await?;
            let mut head = Request::post(request.uri());
            for (name, value) in request.headers() {
                head = head.header(name, value);
            }
            let answer = connection.send(service, head, request.body().clone()).await?;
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

    async fn connect(&self, endpoint: &Uri) -> anyhow::Result<ApiConnection> {
        let idle = self.idle.lock().pop();
        if let Some((_, connection)) = idle.filter(|(to, _)| to == endpoint) {
            return Ok(connection);
        }
        let mut target = self.target.clone();
        target.endpoint = Some(endpoint.clone());
        let mut connection = target.connect(&self.env).await?;
        if let Some(key) = &self.key {
            let (id, secret, token) = key()?;
            connection.sign_as(&id, &secret, token);
        }
        Ok(connection)
    }
}

async fn parse<T: serde::de::DeserializeOwned + Send + 'static>(body: Bytes) -> anyhow::Result<T> {
    if body.len() <= INLINE_BYTES_MAX {
        return Ok(serde_json::from_slice(&body)?);
    }
    Ok(tokio::task::spawn_blocking(move || serde_json::from_slice::<T>(&body)).await??)
}

pub(crate) fn is_rejection(error: &anyhow::Error) -> bool {
    let status = error.downcast_ref().map(|error: &ServiceError| error.status.as_u16());
    matches!(status, Some(400 | 403 | 404))
}
