//! The back-off that all users of a store share.
//!
//! After several failures in a row, calls wait for a probe instead of going to the store. Only a
//! failed probe rejects them. So requests that fail for their own reasons lock nobody out, and no
//! call is rejected for an outage that ended before it came.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering::Relaxed};
use std::time::Duration;

use api_s3::errors::store_failed;
use api_wire::error::ApiError;
use raft::env::Backoff;
use tokio::time::{Instant, sleep_until, timeout};

/// The failures in a row after which calls wait for a probe.
const FAILURES_MAX: u32 = 5;
const PROBE_PAUSES: Backoff = Backoff::new(Duration::from_millis(100), Duration::from_secs(2));
const PROBE_TIMEOUT: Duration = Duration::from_secs(5);
/// How long a call waits for the probes of others.
const WAIT_MAX: Duration = Duration::from_secs(10);

/// Services and tiered storage have their own clients and credentials, but may have one endpoint.
static BY_ENDPOINT: parking_lot::Mutex<BTreeMap<String, Arc<StoreHealth>>> =
    parking_lot::Mutex::new(BTreeMap::new());

/// What this process knows about one endpoint.
#[derive(Default)]
pub(super) struct StoreHealth {
    endpoint: String,
    /// The calls that have failed since the last answer.
    failures: AtomicU32,
    /// The caller that probes holds the lock.
    last_probe: tokio::sync::Mutex<Option<FailedProbe>>,
}

struct FailedProbe {
    bucket: String,
    error: ApiError,
    began: Instant,
    ended: Instant,
    pause: Duration,
}

/// A call in progress. It counts as failed unless it is answered, also if its caller gives up.
pub(super) struct StoreAttempt<'a> {
    health: &'a StoreHealth,
    pub(super) is_answered: bool,
}

impl StoreHealth {
    pub(super) fn of(endpoint: &str) -> Arc<StoreHealth> {
        let endpoint = endpoint.to_owned();
        let mut all = BY_ENDPOINT.lock();
        let entry = all.entry(endpoint.clone());
        entry.or_insert_with(|| Arc::new(StoreHealth { endpoint, ..Self::default() })).clone()
    }

    pub(super) fn attempt(&self) -> StoreAttempt<'_> {
        StoreAttempt { health: self, is_answered: false }
    }

    /// Returns at once unless the store is failing. It then runs `probe`, or shares the failure of
    /// another caller's probe of the same bucket.
    pub(super) async fn admit(
        &self,
        bucket: &str,
        probe: impl Future<Output = Result<(), ApiError>>,
    ) -> Result<(), ApiError> {
        if !self.is_failing() {
            return Ok(());
        }
        let arrived = Instant::now();
        let late = || store_failed("it did not answer in time");
        let mut last = timeout(WAIT_MAX, self.last_probe.lock()).await.map_err(|_| late())?;
        if !self.is_failing() {
            return Ok(());
        }
        if let Some(failed) = last.as_ref() {
            if failed.bucket == bucket && failed.began >= arrived {
                return Err(failed.error.clone());
            }
            sleep_until(failed.ended + failed.pause).await;
        }
        let began = Instant::now();
        let Err(error) = timeout(PROBE_TIMEOUT, probe).await.unwrap_or_else(|_| Err(late())) else {
            self.failures.store(0, Relaxed);
            if last.take().is_some() {
                tracing::info!(endpoint = %self.endpoint, "the object store answers again");
            }
            return Ok(());
        };
        if last.is_none() {
            tracing::warn!(endpoint = %self.endpoint, %error, "calls to the object store back off");
        }
        let pause = PROBE_PAUSES.next(last.as_ref().map_or(Duration::ZERO, |failed| failed.pause));
        let (bucket, ended) = (bucket.to_owned(), Instant::now());
        *last = Some(FailedProbe { bucket, error: error.clone(), began, ended, pause });
        Err(error)
    }

    fn is_failing(&self) -> bool {
        self.failures.load(Relaxed) >= FAILURES_MAX
    }
}

impl Drop for StoreAttempt<'_> {
    fn drop(&mut self) {
        if self.is_answered {
            self.health.failures.store(0, Relaxed);
        } else {
            self.health.failures.fetch_add(1, Relaxed);
        }
    }
}
