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

use crate::command::Batch;
use crate::env::Io;
use crate::feature_level::Level;
use crate::group::proposer::append;
use crate::group::replica::{Replica, State};
use crate::group::types::Payload;
use crate::group::{Group, ProposeError};
use crate::machine::{Position, Row};
use crate::store::{encode, row_hash};
use crate::types::GroupId;

use ledger::Own;

pub(super) mod ledger;

pub use ledger::Verification;

/// The approximate size of a slice. It has at least one row.
const SLICE_BYTES: usize = 256 << 10;
/// The limit on a replica's slices that wait for their digest. The replica skips further ones.
pub(super) const SLICES_MAX: usize = 32;
/// The timeout for the leader's own digest, which may wait behind checkpoints.
const OWN_TIMEOUT: Duration = Duration::from_secs(60);
/// The limit on the slices of one pass. It allows for a state of a terabyte.
const PASS_SLICES_MAX: u64 = 1 << 22;

/// A mark as an extra field of [`crate::command::Batch`].
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct Marked {
    #[prost(message, optional, tag = "60")]
    pub(super) mark: Option<Mark>,
}

/// The instruction to digest one slice, together with the leader's digest of the previous one.
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct Mark {
    /// The id of the pass, drawn at random.
    #[prost(uint64, tag = "1")]
    pub(super) pass: u64,
    /// Absent if this mark ends the pass.
    #[prost(message, optional, tag = "2")]
    pub(super) slice: Option<Slice>,
    /// The leader's digest of the previous slice.
    #[prost(message, optional, tag = "3")]
    pub(super) claim: Option<Claim>,
    /// How many slices the pass had, if this mark ends it.
    #[prost(uint64, tag = "4")]
    pub(super) slices: u64,
}

/// The start and the size limit of a slice of the state.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(super) struct Slice {
    /// Counts the slices of a pass, from 0.
    #[prost(uint64, tag = "1")]
    pub(super) number: u64,
    /// With `next`, the [`Position`] at which the slice starts.
    #[prost(uint64, tag = "2")]
    pub(super) table: u64,
    #[prost(uint64, tag = "3")]
    pub(super) next: u64,
    #[prost(uint64, tag = "4")]
    pub(super) bytes_max: u64,
}

/// The digest of a slice.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub(super) struct Claim {
    #[prost(uint64, tag = "1")]
    pub(super) number: u64,
    #[prost(uint64, tag = "2")]
    pub(super) rows: u64,
    #[prost(fixed64, tag = "3")]
    pub(super) digest: u64,
}

impl Mark {
    /// The mark in an encoded batch, if it has one.
    pub(super) fn in_batch(batch: bytes::Bytes) -> Option<Mark> {
        // The decoder of the batch itself reports a malformed one.
        Marked::decode(batch).ok()?.mark
    }
}

/// A finished pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pass {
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
    pub async fn verify(&self, pause: Duration) -> Result<Pass, ProposeError> {
        let pass = self.deps.env.random.next_u64().max(1);
        let (mut claim, mut at) = (None, Position::default());
        for number in 0..PASS_SLICES_MAX {
            let slice =
                Slice { number, table: at.table, next: at.next, bytes_max: SLICE_BYTES as u64 };
            let mark = Mark { pass, slice: Some(slice), claim, slices: 0 };
            self.write_mark(mark).await?;
            let own = self.replica.ledger().own(pass, number);
            let own = tokio::time::timeout(OWN_TIMEOUT, own).await;
            let own = own.ok().flatten().ok_or(ProposeError::Busy)?;
            claim = Some(own.claim);
            match own.next {
                Some(next) => at = next,
                None => {
                    let slices = number + 1;
                    self.write_mark(Mark { pass, slice: None, claim, slices }).await?;
                    return Ok(Pass { pass, slices });
                }
            }
            tokio::time::sleep(pause).await;
        }
        Err(ProposeError::Busy)
    }

    /// Appends a mark as an extra field of a batch that has no commands and no time, and so changes
    /// no state.
    async fn write_mark(&self, mark: Mark) -> Result<(), ProposeError> {
        let mut batch = Batch::default().encode_to_vec();
        // Concatenated protobuf messages merge into one.
        batch.extend(Marked { mark: Some(mark) }.encode_to_vec());
        let payload = Payload::new(batch.into(), Level::FIRST);
        append(&self.raft, &self.replica, payload).await.map(drop)
    }
}

/// The rows of a slice, as they were when its mark was applied.
pub(in crate::group) struct Cut {
    pass: u64,
    number: u64,
    rows: Vec<Row>,
    next: Option<Position>,
    _slot: OwnedSemaphorePermit,
}

impl Replica {
    /// Executes a mark, under the state's lock, right after its entry.
    pub(in crate::group) fn marked(
        &self,
        group: GroupId,
        mark: &Mark,
        state: &State,
    ) -> Option<Cut> {
        let ledger = self.ledger();
        ledger.enter(mark.pass);
        if let Some(claim) = mark.claim {
            tell(group, ledger.claimed(mark.pass, claim));
        }
        if mark.slices > 0 {
            ledger.end(mark.pass, mark.slices);
        }
        let Slice { number, table, next, bytes_max } = mark.slice?;
        // An overloaded replica skips the slice, which then counts as not compared.
        let slot = self.slices().clone().try_acquire_owned().ok()?;
        let at = Position { table, next };
        let (rows, next) =
            state.machine.slice(at, usize::try_from(bytes_max).unwrap_or(usize::MAX));
        Some(Cut { pass: mark.pass, number, rows, next, _slot: slot })
    }
}

impl Cut {
    /// Computes the slice's digest, and records it in the ledger.
    pub(in crate::group) async fn look(self, group: GroupId, replica: Arc<Replica>, io: Io) {
        let Cut { pass, number, rows, next, _slot } = self;
        let count = rows.len() as u64;
        let encoded = match encode(&io, rows).await {
            Ok(encoded) => encoded,
            Err(error) => {
                tracing::warn!(%group, %error, "a slice of the state cannot be compared");
                return;
            }
        };
        let hashes = encoded.iter().map(|(key, value)| row_hash(key, value));
        let digest = hashes.fold(0, u64::wrapping_add);
        let claim = Claim { number, rows: count, digest };
        tell(group, replica.ledger().found(pass, Own { claim, next }));
    }
}

fn tell(group: GroupId, differs: Option<String>) {
    if let Some(what) = differs {
        tracing::error!(%group, what, "this replica's state differs from its leader's");
    }
}
