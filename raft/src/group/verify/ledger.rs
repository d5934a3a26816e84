//! Compares a replica's digests with those of its leader, during a verification pass (`mod.rs`).
//!
//! A replica computes its digest of each slice in the background, while the leader's digest arrives
//! through the log. Either may come first, so the ledger keeps each until the other is there. It
//! counts the equal and unequal slices, and remembers the first difference.

use std::collections::BTreeMap;

use parking_lot::Mutex;
use tokio::sync::Notify;

use super::SliceDigest;
use crate::machine::SlicePosition;

/// The limit on the digests of either side that wait for their counterpart.
const WAITING_MAX: usize = 2 * super::SLICES_MAX;

/// The results of the current or last verification pass on one replica.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VerificationStatus {
    /// The pass that is under way, or was the last one; 0 if there was none.
    pub pass: u64,
    /// The number of slices that equalled the leader's.
    pub equal: u64,
    /// The number of slices that differed from the leader's.
    pub unequal: u64,
    /// How many slices the pass had; 0 until it has ended.
    pub slices: u64,
    /// The difference that was found. A later pass with only equal slices clears it.
    pub divergence: Option<String>,
}

impl VerificationStatus {
    /// Whether a whole pass has found this replica's state to be the leader's.
    pub fn is_equal(&self) -> bool {
        self.slices > 0 && self.equal == self.slices
    }
}

/// The digests that are not compared yet, and the results so far.
#[derive(Default)]
pub(in crate::group) struct VerificationLedger {
    inner: Mutex<Inner>,
    changed: Notify,
}

#[derive(Default)]
struct Inner {
    status: VerificationStatus,
    own: BTreeMap<u64, LocalDigest>,
    claims: BTreeMap<u64, SliceDigest>,
}

/// This replica's result for a slice.
#[derive(Clone, Copy)]
pub(super) struct LocalDigest {
    pub(super) claim: SliceDigest,
    /// Where the next slice begins; none if this was the last one.
    pub(super) next: Option<SlicePosition>,
}

impl VerificationLedger {
    /// Returns the results so far.
    pub(in crate::group) fn status(&self) -> VerificationStatus {
        self.inner.lock().status.clone()
    }

    /// Waits until the status satisfies a condition.
    pub(in crate::group) async fn wait_for_status(
        &self,
        condition: impl Fn(&VerificationStatus) -> bool,
    ) -> VerificationStatus {
        loop {
            let changed = self.changed.notified();
            let status = self.status();
            if condition(&status) {
                return status;
            }
            changed.await;
        }
    }

    /// Switches to `pass` if it is a new one. Only a known divergence carries over.
    pub(super) fn enter(&self, pass: u64) {
        let mut inner = self.inner.lock();
        if inner.status.pass != pass {
            let divergence = inner.status.divergence.take();
            *inner = Inner::default();
            inner.status.pass = pass;
            inner.status.divergence = divergence;
            drop(inner);
            self.changed.notify_waiters();
        }
    }

    /// Records this replica's digest of a slice. Returns a newly found difference.
    pub(super) fn record_local(&self, pass: u64, own: LocalDigest) -> Option<String> {
        self.note(pass, |inner| {
            inner.own.insert(own.claim.number, own);
        })
    }

    /// Records the leader's digest of a slice. Returns a newly found difference.
    pub(super) fn record_leader(&self, pass: u64, claim: SliceDigest) -> Option<String> {
        self.note(pass, |inner| {
            inner.claims.insert(claim.number, claim);
        })
    }

    /// Ends the pass. Pending digests are compared when they arrive.
    pub(super) fn end(&self, pass: u64, slices: u64) {
        // This cannot reveal a difference.
        let _ = self.note(pass, |inner| inner.status.slices = slices);
    }

    /// Applies a change if `pass` is the current one, and compares the digests. Returns a newly
    /// found difference.
    fn note(&self, pass: u64, note: impl FnOnce(&mut Inner)) -> Option<String> {
        let mut inner = self.inner.lock();
        let known = inner.status.divergence.is_some();
        if inner.status.pass == pass {
            note(&mut inner);
            inner.compare();
        }
        let found = inner.status.divergence.clone().filter(|_| !known);
        drop(inner);
        self.changed.notify_waiters();
        found
    }

    /// Waits for this replica's digest of a slice; `None` if another pass begins.
    pub(super) async fn own(&self, pass: u64, number: u64) -> Option<LocalDigest> {
        loop {
            let changed = self.changed.notified();
            {
                let inner = self.inner.lock();
                if inner.status.pass != pass {
                    return None;
                }
                if let Some(own) = inner.own.get(&number) {
                    return Some(*own);
                }
            }
            changed.await;
        }
    }
}

impl Inner {
    fn compare(&mut self) {
        let numbers: Vec<u64> = self.claims.keys().copied().collect();
        for number in numbers {
            let Some(own) = self.own.get(&number) else {
                continue;
            };
            let (claim, found) = (self.claims[&number], own.claim);
            if claim == found {
                self.status.equal += 1;
            } else {
                self.status.unequal += 1;
                let text = format!(
                    "slice {number} of pass {:016x}: {} rows with digest {:016x} here, {} with {:016x} at the leader",
                    self.status.pass, found.rows, found.digest, claim.rows, claim.digest
                );
                self.status.divergence.get_or_insert(text);
            }
            self.claims.remove(&number);
            self.own.remove(&number);
        }
        if self.status.is_equal() {
            self.status.divergence = None;
        }
        while self.claims.len() > WAITING_MAX {
            self.claims.pop_first();
        }
        while self.own.len() > WAITING_MAX {
            self.own.pop_first();
        }
    }
}
