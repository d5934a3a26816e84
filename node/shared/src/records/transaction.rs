//! Optimistic transactions: read, decide, and commit unless something that was read has changed.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_wire::error::{self, ApiError};
use bytes::Bytes;
use futures::future::BoxFuture;
use node_core::routing::router::RouteError;
use node_core::service::client::unexpected_reply;
use node_core::service::{ServiceRequest, fresh_invocation, random_id};
use parking_lot::Mutex;
use raft::command::items::{ItemWrite, ItemsAnswer, ItemsOp, StoredItem, WriteItems};
use raft::types::Millis;
use serde::{Deserialize, Serialize};

use super::{Key, OWNER_END, RecordStore, RecordType, decode, key};
use crate::items::retry_conflicts;

/// Calls cannot grow the records of an account and region beyond this.
const STATE_BYTES_MAX: u64 = 64 << 20;
/// Less than a page of a scan, so that each page makes progress.
const RECORD_BYTES_MAX: usize = 768 << 10;
const REMOVALS_MAX: usize = 10_000;

/// A change whose output is kept elsewhere, so that the code that runs it is compiled once.
type Change<'a> = &'a (dyn Fn(RecordTransaction) -> BoxFuture<'a, Result<(), ApiError>> + Sync);

/// A message that waits for delivery to a topic or a function.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PendingNotification {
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

impl RecordType for PendingNotification {
    const TABLE: u8 = 1;
    const IS_WORK: bool = true;
}

/// One attempt to change records. Clones share it.
#[derive(Clone)]
pub struct RecordTransaction {
    /// Reads through this do not see the transaction's writes, and the commit does not check them.
    pub state: RecordStore,
    /// When the attempt began.
    pub now: Millis,
    /// Each record that was read or written, with the position of its first use.
    used: Arc<Mutex<BTreeMap<Key, (usize, ItemWrite)>>>,
}

/// Runs `change` on the caller's records and commits its writes. After a conflict it runs again.
///
/// A call may use this only once. A retried call writes nothing: it returns what `change` returns
/// then, or the default if that is an error other than a denial.
///
/// # Errors
/// Those of `change`; `LimitExceeded`; throttling if nodes are full or conflicts persist.
pub async fn update<T: Default + Send, F: Future<Output = Result<T, ApiError>> + Send>(
    request: &ServiceRequest<'_>,
    change: impl Fn(RecordTransaction) -> F + Sync,
) -> Result<T, ApiError> {
    let output = Mutex::new(None);
    update_once(request, &|transaction| keep_output(&output, change(transaction))).await?;
    Ok(output.into_inner().unwrap_or_default())
}

fn update_once<'a>(
    request: &'a ServiceRequest<'a>,
    change: Change<'a>,
) -> BoxFuture<'a, Result<(), ApiError>> {
    Box::pin(async move {
        let mut store = RecordStore::of_caller(request).await?;
        if store.group.is_none() {
            // A call that fails or writes nothing creates no group.
            let trial = store.begin();
            change(trial.clone()).await?;
            if !trial.has_writes() {
                return Ok(());
            }
            store = RecordStore::create(request, &store.account, &store.region).await?;
        }
        let error = match store.run(Some(request), change).await {
            Err(error) if request.may_be_retry() && error != error::service_unavailable() => error,
            outcome => return outcome,
        };
        // A denied caller must not add entries to the log, or learn of another caller's success.
        if error.is(request.call.framing.service.unauthorized(String::new()).spec()) {
            return Err(error);
        }
        // No item has this version, so the write succeeds only if the group remembers the call.
        let probe = vec![check(&Key::default(), u64::MAX)];
        store.write(Some(request), probe).await?.then_some(()).ok_or(error)
    })
}

/// Runs one attempt, and leaves its output in `slot`. The slot is empty after an error.
fn keep_output<'a, T: Send>(
    slot: &'a Mutex<Option<T>>,
    attempt: impl Future<Output = Result<T, ApiError>> + Send + 'a,
) -> BoxFuture<'a, Result<(), ApiError>> {
    Box::pin(async move {
        *slot.lock() = None;
        attempt.await.map(|output| *slot.lock() = Some(output))
    })
}

impl RecordStore {
    /// Like [`update`], for a worker. It also works on full nodes, so the worker must bound what
    /// it adds. If `change` writes nothing, the log gets no entry.
    ///
    /// # Errors
    /// Those of `change`. After `ServiceUnavailable` the outcome is unknown.
    pub async fn update<T: Send, F: Future<Output = Result<T, ApiError>> + Send>(
        &self,
        change: impl Fn(RecordTransaction) -> F + Sync,
    ) -> Result<T, ApiError> {
        let output = Mutex::new(None);
        self.run(None, &|transaction| keep_output(&output, change(transaction))).await?;
        output.into_inner().ok_or_else(error::internal_failure)
    }

    /// Removes the first of these items until the rest have at most `bytes_max`. Returns how many
    /// it removed, which is zero after a failure.
    pub async fn trim(&self, items: &[StoredItem], bytes_max: usize) -> usize {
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

    /// A transaction that is never committed. It reads each record only once.
    pub fn begin(&self) -> RecordTransaction {
        RecordTransaction {
            state: self.clone(),
            now: self.backend.env.clock.now(),
            used: Arc::default(),
        }
    }

    fn run<'a: 'b, 'b>(
        &'b self,
        request: Option<&'b ServiceRequest<'b>>,
        change: Change<'a>,
    ) -> BoxFuture<'b, Result<(), ApiError>> {
        let attempt = move || async move {
            // A node that has just started may not know the cluster's time yet.
            let Some(now) = self.backend.env.clock.stamp() else {
                return Ok(None);
            };
            let transaction = RecordTransaction { now, ..self.begin() };
            change(transaction.clone()).await?;
            let is_done =
                !transaction.has_writes() || self.write(request, transaction.writes()).await?;
            Ok(is_done.then_some(()))
        };
        Box::pin(async move {
            retry_conflicts(&self.backend, attempt).await?.ok_or_else(|| throttled(request))
        })
    }

    /// Returns `false` after a conflict.
    async fn write(
        &self,
        request: Option<&ServiceRequest<'_>>,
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
                None => fresh_invocation(&self.backend.env),
            },
            parameters: 0,
        };
        let group = self.group.ok_or_else(error::service_unavailable)?;
        match self.backend.internal().items(group, ItemsOp::Write(write)).await {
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

impl RecordTransaction {
    /// Reads a record, as this transaction has left it. The commit fails if another one has
    /// changed or created it since.
    pub async fn get<R: RecordType>(&self, name: &str) -> Result<Option<R>, ApiError> {
        let value = self.load(key::<R>(name)).await?;
        value.map(|value| Ok(decode(&value)?.1)).transpose()
    }

    /// Creates or replaces a record. An unchanged record is not written.
    ///
    /// # Errors
    /// `LimitExceeded` above 768 KiB.
    pub async fn put<R: RecordType + Sync>(&self, name: &str, record: &R) -> Result<(), ApiError> {
        let value = encode(name, record);
        if value.len() > RECORD_BYTES_MAX {
            return Err(too_large("The resource"));
        }
        self.replace(key::<R>(name), Some(value)).await
    }

    /// Removes a record if it exists.
    pub async fn remove<R: RecordType>(&self, name: &str) -> Result<(), ApiError> {
        self.replace(key::<R>(name), None).await
    }

    /// Sends a message once if the transaction commits. A topic gets its messages in order.
    pub fn notify(&self, notification: &PendingNotification) {
        self.append(&notification.topic, notification);
    }

    /// A random UUID.
    pub fn random_id(&self) -> String {
        random_id(&self.state.backend.env).to_string()
    }

    /// Adds a small record under a new name.
    pub fn append<R: RecordType>(&self, owner: &str, record: &R) {
        let name = format!("{owner}{OWNER_END}{:x}", self.state.backend.env.random.next_u64());
        self.set(key::<R>(&name), Some(encode(&name, record)));
    }

    pub fn has_writes(&self) -> bool {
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

fn encode<R: RecordType>(name: &str, record: &R) -> Bytes {
    let json = serde_json::to_vec(&(name, record));
    json.expect("maps in records have strings as keys").into()
}

fn throttled(request: Option<&ServiceRequest<'_>>) -> ApiError {
    request.map_or_else(error::service_unavailable, |request| request.call.framing.throttled())
}

fn too_large(subject: &str) -> ApiError {
    api_cloudwatch::alarm::limit_exceeded(format!("{subject} would exceed the size limit."))
}
