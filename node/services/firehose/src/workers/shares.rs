//! Limits each account's part of a worker that waits for functions or endpoints.
//!
//! A hung server holds a job's memory for minutes. Other accounts must still find room, and so must
//! small jobs of the same account.

use std::collections::BTreeMap;
use std::sync::{Arc, Weak};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// Every job counts as at least this, which also limits an account's turns.
const SMALL_JOB_BYTES: u32 = 2 << 20;
const SMALL_JOBS_BYTES: usize = 32 << 20;
const LARGE_JOBS_BYTES: usize = 64 << 20;
/// A job that has waited this long gives its turn to another one.
const WAIT_MAX: Duration = Duration::from_secs(1);

/// The free bytes by account, for its small jobs (true) and its large ones.
#[derive(Default)]
pub(super) struct AccountShares(Mutex<BTreeMap<(String, bool), Weak<Semaphore>>>);

impl AccountShares {
    /// Reserves a job's bytes. Returns `None` if its account has no room.
    pub(super) async fn reserve(&self, account: &str, bytes: u32) -> Option<OwnedSemaphorePermit> {
        let is_small = bytes <= SMALL_JOB_BYTES;
        let share = {
            let mut all = self.0.lock();
            all.retain(|_, share| share.strong_count() > 0);
            let slot = all.entry((account.to_owned(), is_small)).or_default();
            let total = if is_small { SMALL_JOBS_BYTES } else { LARGE_JOBS_BYTES };
            let share = slot.upgrade().unwrap_or_else(|| Arc::new(Semaphore::new(total)));
            *slot = Arc::downgrade(&share);
            share
        };
        let permit = share.acquire_many_owned(bytes.max(SMALL_JOB_BYTES));
        tokio::time::timeout(WAIT_MAX, permit).await.ok()?.ok()
    }
}
