//! Optimistic transactions: read, decide, and commit unless something that was read has changed.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_wire::error::{self, ApiError};
use bytes::Bytes;
use node_core::routing::router::RouteError;
use node_core::service::client::unexpected_reply;
use node_core::service::{Request, fresh_invocation, random_id};
use parking_lot::Mutex;
use raft::command::items::{Item, ItemWrite, ItemsAnswer, ItemsOp, WriteItems};
use raft::types::Millis;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use super::{Key, OWNER_END, Record, State, decode, key};

/// Calls cannot grow the records of an account and region beyond this.
const STATE_BYTES_MAX: u64 = 64 << 20;
/// Less than a page of a scan, so that each page makes progress.
const RECORD_BYTES_MAX: usize = 768 << 10;
/// How long a transaction is retried after conflicts.
const RETRY_SPAN: Duration = Duration::from_secs(10);
const PAUSE_MS_MAX: u64 = 128;
const REMOVALS_MAX: usize = 10_000;

/// A message that waits for delivery to a topic or a function.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Notification {
    /// The ARN of the topic or function.
    pub topic: String,
    /// The ARN of the alarm or group. Its service is the principal, such as
    /// `cloudwatch.amazonaws.com`.
    pub source: String,
    /// The subject. It is cut to 100 characters.
    pub subject: String,
    /// The body.
    pub message: String,
}

impl Record for Notification {
    const TABLE: u8 = 1;
    const IS_WORK: bool = true;
}

/// One attempt to change records. Clones share it.
#[derive(Clone)]
pub struct Transaction {
    /// Reads through this do not see the transaction's writes, and the commit does not check them.
    pub state: State,
    /// When the attempt began.
    pub now: Millis,
    /// Each record that was read or written, with the position of its first use.
    used: Arc<Mutex<BTreeMap<Key, (usize, ItemWrite)>>>,
}

/// Runs `change` on the caller's state and commits its writes. After a conflict it runs again.
///
/// A call may use this only once. A retried call writes nothing: it returns what `change` returns
/// then, or the default if that is an error other than a denial.
///
/// # Errors
/// Those of `change`; `LimitExceeded`; throttling if nodes are full or conflicts persist.
pub async fn update<T: Default, F: Future<Output = Result<T, ApiError>>>(
    request: &Request<'_>,
    change: impl Fn(Transaction) -> F,
) -> Result<T, ApiError> {
    let mut state = State::of_caller(request).await?;
    if state.group.is_none() {
        // A call that fails or writes nothing creates no group.
        let trial = state.begin();
        let output = change(trial.clone()).await?;
        if !trial.has_writes() {
            return Ok(output);
        }
        state = State::create(request, &state.account, &state.region).await?;
    }
    let error = match state.run(Some(request), change).await {
        Err(error) if request.may_be_retry() && error != error::service_unavailable() => error,
        outcome => return outcome,
    };
    // A denied caller must not add entries to the log, or learn of another caller's success.
    if error.is(request.call.framing.service.unauthorized(String::new()).spec()) {
        return Err(error);
    }
    // No item has this version, so the write succeeds only if the group remembers the call.
    let probe = vec![check(&Key::default(), u64::MAX)];
    state.write(Some(request), probe).await?.then(T::default).ok_or(error)
}

impl State {
    /// Like [`update`], for a worker. It also works on full nodes, so the worker must bound what
    /// it adds. If `change` writes nothing, the log gets no entry.
    ///
    /// # Errors
    /// Those of `change`. After `ServiceUnavailable` the outcome is unknown.
    pub async fn update<T, F: Future<Output = Result<T, ApiError>>>(
        &self,
        change: impl Fn(Transaction) -> F,
    ) -> Result<T, ApiError> {
        self.run(None, change).await
    }

    /// Removes the first of these items until the rest have at most `bytes_max`. Returns how many
    /// it removed, which is zero after a failure.
    pub(crate) async fn trim(&self, items: &[Item], bytes_max: usize) -> usize {
        let mut bytes: usize = items.iter().map(|item| item.value.len()).sum();
        let mut removals = Vec::new();
        while bytes > bytes_max && removals.len() < REMOVALS_MAX {
            let item = &items[removals.len()];
            bytes -= item.value.len();
            removals.push(ItemWrite { stays: false, ..check(&item.key, item.version) });
        }
        let count = removals.len();
        if count > 0 && self.write(None, removals).await == Ok(true) { count } else { 0 }
    }

    pub(crate) fn begin(&self) -> Transaction {
        Transaction { state: self.clone(), now: self.env.clock.now(), used: Arc::default() }
    }

    async fn run<T, F: Future<Output = Result<T, ApiError>>>(
        &self,
        request: Option<&Request<'_>>,
        change: impl Fn(Transaction) -> F,
    ) -> Result<T, ApiError> {
        let (began, mut pause_ms) = (Instant::now(), 2);
        while began.elapsed() < RETRY_SPAN {
            // A node that has just started may not know the cluster's time yet.
            let Some(now) = self.env.clock.stamp() else {
                tokio::time::sleep(Duration::from_millis(PAUSE_MS_MAX)).await;
                continue;
            };
            let transaction = Transaction { now, ..self.begin() };
            let output = change(transaction.clone()).await?;
            if !transaction.has_writes() || self.write(request, transaction.writes()).await? {
                return Ok(output);
            }
            pause_ms = PAUSE_MS_MAX.min(2 * pause_ms);
            tokio::time::sleep(Duration::from_millis(self.env.random.next_u64() % pause_ms)).await;
        }
        Err(throttled(request))
    }

    /// Returns `false` after a conflict.
    async fn write(
        &self,
        request: Option<&Request<'_>>,
        writes: Vec<ItemWrite>,
    ) -> Result<bool, ApiError> {
        // A deletion must work when there is no room, although it also writes history.
        let removes = writes.iter().any(|write| !write.stays && write.value.is_none());
        let is_limited = request.is_some() && !removes;
        let write = WriteItems {
            writes,
            items_max: u32::MAX,
            bytes_max: if is_limited { STATE_BYTES_MAX } else { u64::MAX },
            invocation: match request {
                Some(request) => request.invocation.clone(),
                None => fresh_invocation(&self.env),
            },
            parameters: 0,
        };
        let group = self.group.ok_or_else(error::service_unavailable)?;
        match self.client.items(group, ItemsOp::Write(write)).await {
            Ok(ItemsAnswer::Done(_)) => Ok(true),
            Ok(ItemsAnswer::Conflict(_)) => Ok(false),
            Ok(ItemsAnswer::Full(_)) => Err(too_large("The alarms and groups of a region")),
            Ok(other) => Err(unexpected_reply(&other)),
            Err(RouteError::TooLarge(_)) => Err(too_large("The change")),
            Err(RouteError::Busy(_)) => Err(throttled(request)),
            Err(_) => Err(error::service_unavailable()),
        }
    }
}

impl Transaction {
    /// Reads a record, as this transaction has left it. The commit fails if another one has
    /// changed or created it since.
    pub async fn get<R: Record>(&self, name: &str) -> Result<Option<R>, ApiError> {
        let value = self.load(key::<R>(name)).await?;
        value.map(|value| Ok(decode(&value)?.1)).transpose()
    }

    /// Creates or replaces a record. An unchanged record is not written.
    ///
    /// # Errors
    /// `LimitExceeded` above 768 KiB.
    pub async fn put<R: Record + Sync>(&self, name: &str, record: &R) -> Result<(), ApiError> {
        let value = encode(name, record);
        if value.len() > RECORD_BYTES_MAX {
            return Err(too_large("The resource"));
        }
        self.replace(key::<R>(name), Some(value)).await
    }

    /// Removes a record if it exists.
    pub async fn remove<R: Record>(&self, name: &str) -> Result<(), ApiError> {
        self.replace(key::<R>(name), None).await
    }

    /// Sends a message once if the transaction commits. A topic gets its messages in order.
    pub fn notify(&self, notification: &Notification) {
        self.append(&notification.topic, notification);
    }

    /// A random UUID.
    pub fn random_id(&self) -> String {
        random_id(&self.state.env).to_string()
    }

    /// Adds a small record under a new name.
    pub(crate) fn append<R: Record>(&self, owner: &str, record: &R) {
        let name = format!("{owner}{OWNER_END}{:x}", self.state.env.random.next_u64());
        self.set(key::<R>(&name), Some(encode(&name, record)));
    }

    pub(crate) fn has_writes(&self) -> bool {
        self.used.lock().values().any(|(_, write)| !write.stays)
    }

    async fn load(&self, key: Key) -> Result<Option<Bytes>, ApiError> {
        if let Some((_, known)) = self.used.lock().get(&key) {
            return Ok(known.value.clone());
        }
        let item = self.state.item(key).await?;
        let mut read = check(&key, item.as_ref().map_or(0, |item| item.version));
        read.value = item.map(|item| item.value);
        let mut used = self.used.lock();
        let position = used.len();
        Ok(used.entry(key).or_insert((position, read)).1.value.clone())
    }

    async fn replace(&self, key: Key, value: Option<Bytes>) -> Result<(), ApiError> {
        if self.load(key).await? != value {
            self.set(key, value);
        }
        Ok(())
    }

    fn set(&self, key: Key, value: Option<Bytes>) {
        let mut used = self.used.lock();
        let position = used.len();
        let (_, write) = used.entry(key).or_insert((position, check(&key, 0)));
        (write.stays, write.value) = (false, value);
    }

    /// In the order of use, which becomes the order of notifications.
    fn writes(&self) -> Vec<ItemWrite> {
        let in_order: BTreeMap<usize, ItemWrite> = self.used.lock().values().cloned().collect();
        let without_read_value =
            |write: ItemWrite| ItemWrite { value: write.value.filter(|_| !write.stays), ..write };
        in_order.into_values().map(without_read_value).collect()
    }
}

/// A write that only checks a version.
fn check(key: &[u8], version: u64) -> ItemWrite {
    ItemWrite { key: Bytes::copy_from_slice(key), version, stays: true, value: None }
}

fn encode<R: Record>(name: &str, record: &R) -> Bytes {
    let json = serde_json::to_vec(&(name, record));
    json.expect("maps in records have strings as keys").into()
}

fn throttled(request: Option<&Request<'_>>) -> ApiError {
    request.map_or_else(error::service_unavailable, |request| request.call.framing.throttled())
}

fn too_large(what: &str) -> ApiError {
    api_cloudwatch::alarm::limit_exceeded(format!("{what} would exceed the size limit."))
}
