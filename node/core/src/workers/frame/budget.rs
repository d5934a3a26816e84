//! Bounds the bytes of payloads that a worker holds in memory, for all groups together.
//!
//! A payload's size is known only after it was read. So a worker reserves the most that it may
//! read, and releases the rest afterwards. Reservations are served in order, so none starves.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// A worker's budget, in bytes.
pub struct WorkerBudget {
    free: Arc<Semaphore>,
    total: usize,
    /// The bytes of payloads that were read. Reservations that are still estimates do not count.
    in_use: Arc<AtomicUsize>,
}

/// Bytes reserved from a budget. Dropping the reservation releases them.
pub struct BudgetReservation {
    permit: OwnedSemaphorePermit,
    in_use: Arc<AtomicUsize>,
    /// This reservation's part of `in_use`.
    used: usize,
}

impl WorkerBudget {
    /// A budget of `total` bytes.
    pub fn new(total: usize) -> WorkerBudget {
        WorkerBudget { free: Arc::new(Semaphore::new(total)), total, in_use: Arc::default() }
    }

    /// Waits until `bytes` are free. A request for more than the whole budget gets all of it.
    pub async fn reserve(&self, bytes: usize) -> BudgetReservation {
        let bytes = u32::try_from(bytes.min(self.total)).unwrap_or(u32::MAX);
        let permit = self.free.clone().acquire_many_owned(bytes).await;
        BudgetReservation {
            permit: permit.expect("a budget is never closed"),
            in_use: self.in_use.clone(),
            used: 0,
        }
    }

    /// Whether payloads that were read take more than half of the budget.
    pub fn is_scarce(&self) -> bool {
        self.in_use.load(Ordering::Relaxed) > self.total / 2
    }
}

impl BudgetReservation {
    /// Splits off a reservation for a payload of `bytes` that has been read.
    pub fn split(&mut self, bytes: usize) -> BudgetReservation {
        let used = bytes.min(self.permit.num_permits());
        self.in_use.fetch_add(used, Ordering::Relaxed);
        BudgetReservation {
            permit: self.permit.split(used).expect("the part is no larger than the whole"),
            in_use: self.in_use.clone(),
            used,
        }
    }

    /// Shrinks the reservation to the `bytes` that were read, and releases the rest.
    pub fn keep(&mut self, bytes: usize) {
        *self = self.split(bytes);
    }
}

impl Drop for BudgetReservation {
    fn drop(&mut self) {
        self.in_use.fetch_sub(self.used, Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    #[test]
    fn reservations_wait_in_order_until_bytes_are_returned() {
        let budget = WorkerBudget::new(100);
        let mut all = budget.reserve(1_000).now_or_never().unwrap();
        let (mut large, mut small) = (budget.reserve(60).boxed(), budget.reserve(10).boxed());
        assert!((&mut large).now_or_never().is_none());
        all.keep(50);
        assert!((&mut small).now_or_never().is_none(), "it came later");
        all.keep(30);
        let mut large = large.now_or_never().unwrap();
        assert!(small.now_or_never().is_some());
        assert!(!budget.is_scarce(), "an estimate does not count");
        large.keep(21);
        assert!(budget.is_scarce());
        drop(large);
        assert!(!budget.is_scarce());
    }
}
