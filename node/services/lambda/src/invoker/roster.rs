//! The stored list of runners that have work of a coordinator. Its successor starts nothing until
//! they have shown their invocations, so that limits count them and retries find them.
//!
//! No invocation waits for a write, and order does not depend on this list. A runner that is
//! missing from it is only adopted from later.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use api_wire::error::ApiError;
use bytes::Bytes;
use node_shared::items::{ItemContent, ItemStore};
use parking_lot::Mutex;
use raft::command::items::StoredItem;
use tokio::sync::Notify;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;

const KEY: [u8; 16] = *b"runners at work.";
/// The longest wait for the listed runners. A poll at a dead node takes four seconds to fail.
const GATHER_MAX: Duration = Duration::from_secs(6);
/// A runner stays listed this long after its last work, which bounds the writes.
const IDLE_MAX: Duration = Duration::from_secs(5);
const RETRY_PAUSE: Duration = Duration::from_millis(50);

#[derive(Default)]
pub(super) struct FunctionRunnerRoster {
    /// The runners that have polled before the roster was complete.
    polled_runners: Mutex<BTreeSet<String>>,
    /// When each runner last had work.
    busy: Mutex<BTreeMap<String, Instant>>,
    changed: Notify,
    complete: CancellationToken,
}

impl FunctionRunnerRoster {
    /// Returns once the runners of the previous coordinator have polled, or seem to be gone.
    pub(super) async fn complete(&self) {
        self.complete.cancelled().await;
    }

    /// Call this after the runner's invocations are adopted.
    pub(super) fn note(&self, runner: &str, has_work: bool) {
        let is_first =
            !self.complete.is_cancelled() && self.polled_runners.lock().insert(runner.to_owned());
        let is_new =
            has_work && self.busy.lock().insert(runner.to_owned(), Instant::now()).is_none();
        if is_first || is_new {
            self.changed.notify_one();
        }
    }

    /// Waits for the listed runners, and then keeps the list current. It never returns.
    pub(super) async fn keep(&self, store: ItemStore<'_>) {
        let _ = timeout(GATHER_MAX, self.gather(store)).await;
        self.complete.cancel();
        let mut stored = None;
        loop {
            let busy = self.busy_runners();
            let value = super::encode(&busy);
            if stored.as_ref() != Some(&value) {
                stored = write(store, &value).await.then_some(value);
            }
            if busy.is_empty() && stored.is_some() {
                self.changed.notified().await;
            } else {
                let _ = timeout(IDLE_MAX, self.changed.notified()).await;
            }
        }
    }

    async fn gather(&self, store: ItemStore<'_>) {
        let listed: BTreeSet<String> = loop {
            match store.get(&KEY).await {
                Ok(Some(item)) => break serde_json::from_slice(&item.value).unwrap_or_default(),
                Ok(None) => return,
                Err(_) => sleep(RETRY_PAUSE).await,
            }
        };
        let has_all = || listed.is_subset(&self.polled_runners.lock());
        while !has_all() {
            self.changed.notified().await;
        }
    }

    fn busy_runners(&self) -> Vec<String> {
        let mut busy = self.busy.lock();
        busy.retain(|_, since| since.elapsed() < IDLE_MAX);
        busy.keys().cloned().collect()
    }
}

/// Returns whether the item has the value now. A missing item is an empty list.
async fn write(store: ItemStore<'_>, value: &Bytes) -> bool {
    let change = |item: Option<&StoredItem>| -> Result<Option<ItemContent>, ApiError> {
        let is_stored = item.map_or(*value == "[]", |item| item.value == *value);
        Ok((!is_stored).then(|| ItemContent { value: value.clone(), ..ItemContent::default() }))
    };
    store.update(KEY, &change).await.is_ok()
}
