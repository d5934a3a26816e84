//! Keeps a video fragment from being stored twice, when a command is retried or a producer resends.
//!
//! Each closed fragment leaves a *receipt*. A retried command is recognised by its reserved number,
//! and a resend by the digest of its bytes.
//!
//! A producer whose connection breaks resends its unacknowledged fragments. A node that dies cannot
//! report the break, so every connection counts as broken until it has ended cleanly. Even then its
//! last acknowledgements may be lost, so the same bytes at the same producer time are a resend. At
//! another time they are a new fragment, because people upload one file repeatedly.

use std::collections::BTreeSet;

use raft_types::planted::{PlantedBug, planted};

use super::VideoMachine;
use crate::command::video::CloseFragment;

/// The most receipts kept.
const RECEIPTS_MAX: usize = 512;
/// How long after a fragment's arrival its resend is recognised.
const RESEND_MS_MAX: u64 = 3_600_000;
/// The tolerated difference between two nodes' clocks.
const SKEW_MS_MAX: u64 = 1_000;

/// The outcome of a recent `CloseFragment`.
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct CloseReceipt {
    #[prost(uint64, tag = "1")]
    reserved: u64,
    /// The stored fragment's number.
    #[prost(uint64, tag = "2")]
    pub(super) number: u64,
    /// When the stored fragment began to arrive.
    #[prost(uint64, tag = "3")]
    server_ms: u64,
    #[prost(uint64, tag = "4")]
    connection: u64,
    #[prost(bytes = "vec", tag = "5")]
    digest: Vec<u8>,
    /// The connection that last sent the fragment, if this was a resend.
    #[prost(uint64, optional, tag = "6")]
    pub(super) resumes: Option<u64>,
    /// The last reserved number when the connection ended cleanly, if it has.
    #[prost(uint64, optional, tag = "7")]
    ended: Option<u64>,
    /// When the connection ended cleanly.
    #[prost(uint64, tag = "8")]
    ended_ms: u64,
    #[prost(uint64, tag = "9")]
    producer_ms: u64,
}

impl CloseReceipt {
    /// Returns whether this receipt's connection ended cleanly before `other`'s began. The times
    /// are compared too, because a partitioned node gets its connection number late.
    fn ended_before(&self, other: &CloseFragment) -> bool {
        self.ended.is_some_and(|ended| ended < other.connection)
            && self.ended_ms.saturating_sub(SKEW_MS_MAX) <= other.connected_ms
    }
}

impl VideoMachine {
    /// Finds the receipt of an earlier attempt with this reserved number.
    pub(super) fn receipt(&self, reserved: u64) -> Option<&CloseReceipt> {
        self.newest_receipts().find(|receipt| receipt.reserved == reserved)
    }

    /// Builds the receipt for a first attempt. It has a number only if the fragment is a resend.
    pub(super) fn new_receipt(&self, close: &CloseFragment) -> CloseReceipt {
        let since_ms = self.meta.now_ms.saturating_sub(RESEND_MS_MAX);
        let earlier = self.newest_receipts().find(|earlier| {
            earlier.digest == close.digest
                && earlier.connection != close.connection
                && (earlier.producer_ms == close.fragment.producer_ms
                    || !earlier.ended_before(close))
                && earlier.server_ms >= since_ms.max(self.meta.settings.kept_since_ms)
                && !planted(PlantedBug::FragmentStoredTwice)
        });
        CloseReceipt {
            reserved: close.fragment.reserved,
            number: earlier.map_or(0, |earlier| earlier.number),
            server_ms: earlier.map_or(close.fragment.server_ms, |earlier| earlier.server_ms),
            connection: close.connection,
            digest: close.digest.clone(),
            resumes: earlier.map(|earlier| earlier.connection),
            ended: None,
            ended_ms: 0,
            producer_ms: close.fragment.producer_ms,
        }
    }

    /// Keeps a receipt. A retry whose receipt was evicted is rejected, not stored again.
    pub(super) fn record_receipt(&mut self, receipt: CloseReceipt) {
        self.receipts.push(receipt);
        if self.receipts.iter().len() > RECEIPTS_MAX
            && let Some(evicted) = self.receipts.pop()
        {
            self.meta.void = self.meta.void.max(evicted.reserved);
        }
    }

    /// Records a connection's clean end. That also ends older connections whose fragments it
    /// resent.
    pub(super) fn end_connection(&mut self, connection: u64) {
        let mut connections = BTreeSet::from([connection]);
        for receipt in self.newest_receipts() {
            if connections.contains(&receipt.connection) {
                // A newer connection may still break, and resend.
                connections.extend(receipt.resumes.filter(|other| *other < connection));
            }
        }
        let open = self.receipts.iter().filter(|(_, receipt)| receipt.ended.is_none());
        let ended = open.filter(|(_, receipt)| connections.contains(&receipt.connection));
        let ended: Vec<u64> = ended.map(|(key, _)| key).collect();
        for key in ended {
            self.receipts.change(key, |receipt| {
                receipt.ended = Some(self.meta.reserved);
                receipt.ended_ms = self.meta.now_ms;
            });
        }
    }

    fn newest_receipts(&self) -> impl Iterator<Item = &CloseReceipt> {
        self.receipts.iter().rev().map(|(_, receipt)| receipt)
    }
}
