//! A mapping's last result, last error and lag. Its coordinator writes them for all nodes.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::time::Duration;

use api_wire::error::ApiError;
use node_core::service::Backend;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;
use tokio::time::{sleep, timeout};

use super::store::{NO_SHARD, StoredMappingItem, read_here};

/// The shortest time between two writes.
const WRITE_INTERVAL: Duration = Duration::from_secs(5);
const READ_TIMEOUT: Duration = Duration::from_secs(2);
const ERROR_CHARS_MAX: usize = 500;

/// What a mapping last reported.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct MappingStatus {
    /// `OK` or `PROBLEM: ...`. `None` before the first batch.
    pub(crate) last_result: Option<String>,
    /// The last problem. It stays after a success.
    pub(crate) last_error: Option<String>,
    /// When that problem was last stored.
    pub(crate) last_error_ms: u64,
    /// The age of the oldest record or message that is being processed.
    pub(crate) lag_ms: u64,
}

/// A mapping's status. It is empty while its partition does not answer.
pub(crate) async fn read(backend: &Backend, uuid: &str) -> MappingStatus {
    let stored = timeout(READ_TIMEOUT, StoredMappingItem::read(backend, uuid, NO_SHARD)).await;
    stored.ok().and_then(|stored| stored.ok()?.value).unwrap_or_default()
}

/// The error of a mapping's last batch and its lag, if this node has a replica of its status.
pub fn mapping_state(backend: &Backend, uuid: &str) -> Option<(Option<String>, u64)> {
    let status: MappingStatus = read_here(backend, uuid, NO_SHARD)??;
    let error = status.last_error.filter(|_| status.last_result.as_deref() != Some("OK"));
    Some((error, status.lag_ms))
}

/// Collects the status of a running mapping in memory.
#[derive(Default)]
pub(crate) struct MappingReporter(watch::Sender<Observed>);

/// What this coordinator has seen. `None` keeps what an earlier one stored.
#[derive(Clone, Default)]
struct Observed {
    is_ok: bool,
    error: Option<String>,
    failures: u64,
    lags_ms: Option<BTreeMap<u64, u64>>,
}

impl MappingReporter {
    pub(crate) fn succeeded(&self) {
        self.0.send_if_modified(|seen| !std::mem::replace(&mut seen.is_ok, true));
    }

    pub(crate) fn failed(&self, problem: impl Display) {
        self.0.send_modify(|seen| {
            seen.is_ok = false;
            seen.error = Some(problem.to_string().chars().take(ERROR_CHARS_MAX).collect());
            seen.failures += 1;
        });
    }

    /// Sets the lag of one source, such as a shard. The mapping's lag is the greatest.
    pub(crate) fn lag(&self, source: u64, lag_ms: u64) {
        self.0.send_if_modified(|seen| {
            let is_first = seen.lags_ms.is_none();
            let lags = seen.lags_ms.get_or_insert_default();
            let before = match lag_ms {
                0 => lags.remove(&source),
                _ => lags.insert(source, lag_ms),
            };
            is_first || before.unwrap_or(0) != lag_ms
        });
    }

    /// Stores the status whenever it has changed. It never returns.
    pub(crate) async fn publish(&self, backend: &Backend, uuid: &str) {
        let (mut changes, mut failures) = (self.0.subscribe(), 0);
        changes.mark_changed();
        while changes.changed().await.is_ok() {
            let seen = changes.borrow_and_update().clone();
            match write(backend, uuid, &seen, failures).await {
                Ok(Write::Needless) => continue,
                Ok(Write::Done) => failures = seen.failures,
                Ok(Write::Overtaken) | Err(_) => changes.mark_changed(),
            }
            sleep(WRITE_INTERVAL).await;
        }
    }
}

enum Write {
    Needless,
    Done,
    Overtaken,
}

async fn write(
    backend: &Backend,
    uuid: &str,
    seen: &Observed,
    stored_failures: u64,
) -> Result<Write, ApiError> {
    let mut stored = StoredMappingItem::<MappingStatus>::read(backend, uuid, NO_SHARD).await?;
    let before = stored.value.clone().unwrap_or_default();
    let mut status = before.clone();
    if seen.failures > stored_failures {
        status.last_result = seen.error.as_ref().map(|error| format!("PROBLEM: {error}"));
        status.last_error.clone_from(&seen.error);
        status.last_error_ms = backend.env.clock.now().0.max(before.last_error_ms);
    }
    if seen.is_ok {
        status.last_result = Some("OK".to_owned());
    }
    if let Some(lags) = &seen.lags_ms {
        status.lag_ms = lags.values().copied().max().unwrap_or(0);
    }
    if status == before {
        return Ok(Write::Needless);
    }
    Ok(if stored.write(backend, &status).await? { Write::Done } else { Write::Overtaken })
}
