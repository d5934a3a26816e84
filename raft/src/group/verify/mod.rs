//! Verifies that a group's replicas have identical states, while the group keeps serving.
//!
//! A nondeterministic bug or a memory fault would make replicas diverge silently. To detect that,
//! the leader writes *marks* to the log, each naming a slice of the state. Every replica captures
//! that slice when it applies the mark, and computes its digest in the background. The digest
//! covers rows and payloads, not their layout in files. The next mark carries the leader's digest,
//! and each replica compares it with its own (`ledger.rs`).
//!
//! A mark is a field of an empty batch, and changes no state. A *pass* covers the whole state once.

use std::sync::Arc;
use std::time::Duration;

use prost::Message;
use tokio::sync::OwnedSemaphorePermit;

use crate::command::CommandBatch;
use crate::env::IoPool;
use crate::feature_level::FeatureLevel;
use crate::group::proposer::append;
use crate::group::replica::{LocalReplica, LocalState};
use crate::group::types::BatchPayload;
use crate::group::{Group, ProposeError};
use crate::machine::{SlicePosition, StateRow};
use crate::store::{encode_rows, row_hash};
use crate::types::GroupId;

use ledger::LocalDigest;

pub(super) mod ledger;

pub use ledger::VerificationStatus;

/// The approximate size of a slice. It has at least one row.
const SLICE_BYTES: usize = 256 << 10;
/// The limit on a replica's slices that wait for their digest. The replica skips further ones.
pub(super) const SLICES_MAX: usize = 32;
/// The timeout for the leader's own digest, which may wait behind checkpoints.
const OWN_TIMEOUT: Duration = Duration::from_secs(60);
/// The limit on the slices of one pass. It allows for a state of a terabyte.
const PASS_SLICES_MAX: u64 = 1 << 22;

/// A mark as an extra field of [`crate::command::CommandBatch`].
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct MarkedBatch {
    #[prost(message, optional, tag = "60")]
    pub(super) mark: Option<VerifyMark>,
}

/// The instruction to digest one slice, together with the leader's digest of the previous one.
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct VerifyMark {
    /// The id of the pass, drawn at random.
    #[prost(uint64, tag = "1")]
    pub(super) pass: u64,
    /// Absent if this mark ends the pass.
    #[prost(message, optional, tag = "2")]
    pub(super) slice: Option<SliceSpec>,
    /// The leader's digest of the previous slice.
    #[prost(message, optional, tag = "3")]
    pub(super) claim: Option<SliceDigest>,
    /// How many slices the pass had, if this mark ends it.
    #[prost(uint64, tag = "4")]
    pub(super) slices: u64,
}

/// The start and the size limit of a slice of the state.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(super) struct SliceSpec {
    /// Counts the slices of a pass, from 0.
    #[prost(uint64, tag = "1")]
    pub(super) number: u64,
    /// With `next`, the [`SlicePosition`] at which the slice starts.
    #[prost(uint64, tag = "2")]
    pub(super) table: u64,
    #[prost(uint64, tag = "3")]
    pub(super) next: u64,
    #[prost(uint64, tag = "4")]
    pub(super) bytes_max: u64,
}

/// The digest of a slice.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub(super) struct SliceDigest {
    #[prost(uint64, tag = "1")]
    pub(super) number: u64,
    #[prost(uint64, tag = "2")]
    pub(super) rows: u64,
    #[prost(fixed64, tag = "3")]
    pub(super) digest: u64,
}

impl VerifyMark {
    /// The mark in an encoded batch, if it has one.
    pub(super) fn in_batch(batch: bytes::Bytes) -> Option<VerifyMark> {
        // The decoder of the batch itself reports a malformed one.
        MarkedBatch::decode(batch).ok()?.mark
    }
}

/// A finished pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VerificationPass {
    /// The id of the pass, which replicas report too.
    pub pass: u64,
    /// The number of slices that the pass had.
    pub slices: u64,
}

impl Group {
    /// Runs one pass: appends a mark for each slice, with `pause` in between. Each replica reports
    /// its result in its own [`Group::verification`].
    ///
    /// # Errors
    /// If this replica does not lead, or the state is replaced meanwhile.
    pub async fn verify(&self, pause: Duration) -> Result<VerificationPass, ProposeError> {
        let pass = self.deps.env.random.next_u64().max(1);
        let (mut claim, mut at) = (None, SlicePosition::default());
        for number in 0..PASS_SLICES_MAX {
            let slice =
                SliceSpec { number, table: at.table, next: at.next, bytes_max: SLICE_BYTES as u64 };
            let mark = VerifyMark { pass, slice: Some(slice), claim, slices: 0 };
            self.write_mark(mark).await?;
            let own = self.replica.ledger().own(pass, number);
            let own = tokio::time::timeout(OWN_TIMEOUT, own).await;
            let own = own.ok().flatten().ok_or(ProposeError::Busy)?;
            claim = Some(own.claim);
            match own.next {
                Some(next) => at = next,
                None => {
                    let slices = number + 1;
                    self.write_mark(VerifyMark { pass, slice: None, claim, slices }).await?;
                    return Ok(VerificationPass { pass, slices });
                }
            }
            tokio::time::sleep(pause).await;
        }
        Err(ProposeError::Busy)
    }

    /// Appends a mark as an extra field of a batch that has no commands and no time, and so changes
    /// no state.
    async fn write_mark(&self, mark: VerifyMark) -> Result<(), ProposeError> {
        let mut batch = CommandBatch::default().encode_to_vec();
        // Concatenated protobuf messages merge into one.
        batch.extend(MarkedBatch { mark: Some(mark) }.encode_to_vec());
        let payload = BatchPayload::new(batch.into(), FeatureLevel::FIRST);
        append(&self.raft, &self.replica, payload).await.map(drop)
    }
}

/// The rows of a slice, as they were when its mark was applied.
pub(in crate::group) struct CapturedSlice {
    pass: u64,
    number: u64,
    rows: Vec<StateRow>,
    next: Option<SlicePosition>,
    _slot: OwnedSemaphorePermit,
}

impl LocalReplica {
    /// Executes a mark, under the state's lock, right after its entry.
    pub(in crate::group) fn apply_mark(
        &self,
        group: GroupId,
        mark: &VerifyMark,
        state: &LocalState,
    ) -> Option<CapturedSlice> {
        let ledger = self.ledger();
        ledger.enter(mark.pass);
        if let Some(claim) = mark.claim {
            log_difference(group, ledger.record_leader(mark.pass, claim));
        }
        if mark.slices > 0 {
            ledger.end(mark.pass, mark.slices);
        }
        let SliceSpec { number, table, next, bytes_max } = mark.slice?;
        // An overloaded replica skips the slice, which then counts as not compared.
        let slot = self.slices().clone().try_acquire_owned().ok()?;
        let at = SlicePosition { table, next };
        let (rows, next) =
            state.machine.slice(at, usize::try_from(bytes_max).unwrap_or(usize::MAX));
        Some(CapturedSlice { pass: mark.pass, number, rows, next, _slot: slot })
    }
}

impl CapturedSlice {
    /// Computes the slice's digest, and records it in the ledger.
    pub(in crate::group) async fn compute_digest(
        self,
        group: GroupId,
        replica: Arc<LocalReplica>,
        io: IoPool,
    ) {
        let CapturedSlice { pass, number, rows, next, _slot } = self;
        let count = rows.len() as u64;
        let encoded = match encode_rows(&io, rows).await {
            Ok(encoded) => encoded,
            Err(error) => {
                tracing::warn!(%group, %error, "a slice of the state cannot be compared");
                return;
            }
        };
        let hashes = encoded.iter().map(|(key, value)| row_hash(key, value));
        let digest = hashes.fold(0, u64::wrapping_add);
        let claim = SliceDigest { number, rows: count, digest };
        log_difference(group, replica.ledger().record_local(pass, LocalDigest { claim, next }));
    }
}

fn log_difference(group: GroupId, differs: Option<String>) {
    if let Some(what) = differs {
        tracing::error!(%group, what, "this replica's state differs from its leader's");
    }
}
