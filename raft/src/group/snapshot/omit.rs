//! Decides which payloads a snapshot's sender omits, because the receiver already has them.
//!
//! Payloads are most of a large state, and a lagging replica usually has many of them. A payload
//! never changes, and a log never gives its number to another payload. So a number means the same
//! bytes in two states if one state continues the other. That is certain if their last entries are
//! of the same epoch. A recovery may lose entries and reuse numbers, so a receiver in another epoch
//! gets everything.

use std::time::Duration;

use tonic::Status;

use super::sender::RowUpdate;
use crate::group::{Group, epoch};
use crate::machine::RowValue;
use crate::peers::pb;
use crate::store::PayloadNumbers;

/// How long a sender may take to apply the entries that the receiver has. Followers apply late.
const APPLY_TIMEOUT: Duration = Duration::from_secs(5);
/// An omitted payload counts as this many bytes of a chunk, which bounds the work for one chunk.
pub(super) const OMITTED_BYTES: usize = 64;

/// What one transfer omits, and how much it has left to send.
#[derive(Default)]
pub(super) struct PayloadOmissions {
    /// The receiver's payloads; `None` if it must not keep any.
    pub(super) held: Option<PayloadNumbers>,
    /// The state's size at the start, without the rows that were sent or omitted since.
    left_bytes: u64,
    is_past_held: bool,
}

impl PayloadOmissions {
    pub(super) fn new(held: Option<PayloadNumbers>, state_bytes: u64) -> PayloadOmissions {
        PayloadOmissions { held, left_bytes: state_bytes, is_past_held: false }
    }

    pub(super) fn omits(&self, (key, value): &RowUpdate) -> bool {
        let is_held = self.held.as_ref().is_some_and(|held| held.has(key));
        is_held && matches!(value, Some(RowValue::Message(_)))
    }

    /// Counts the rows of a chunk. Returns about how many bytes the receiver lacks after it, which
    /// is known once the scan has passed the receiver's payloads.
    pub(super) fn count(&mut self, rows: impl Iterator<Item = RowUpdate>) -> Option<u64> {
        for (key, value) in rows {
            let bytes = match value {
                Some(RowValue::Message(message)) => message.mean_bytes(),
                Some(RowValue::Encoded(value)) => value.len() as u64,
                None => 0,
            };
            self.left_bytes = self.left_bytes.saturating_sub(bytes);
            self.is_past_held |= self.held.as_ref().is_none_or(|held| held.ends_before(&key));
        }
        self.is_past_held.then_some(self.left_bytes)
    }
}

/// Builds the row for an omitted payload, which has only the message's mutable part.
pub(super) fn omitted_row((key, value): RowUpdate) -> pb::SnapshotRow {
    let history = match value {
        Some(RowValue::Message(message)) => message.encode_history(),
        _ => None,
    };
    pb::SnapshotRow { key, value: Some(history.unwrap_or_default()), omitted: true }
}

impl Group {
    /// Returns the numbers of the receiver's payloads if they may be omitted. That requires this
    /// replica's state to continue the state that they come from.
    pub(super) async fn accept_held(
        &self,
        held: &pb::HeldPayloads,
    ) -> Result<Option<PayloadNumbers>, Status> {
        let valid = held.as_of.zip(PayloadNumbers::from_bounds(held.bounds.clone()));
        let (as_of, numbers) =
            valid.ok_or_else(|| Status::invalid_argument("the held payloads are malformed"))?;
        if self.verification().divergence.is_some() && !self.leadership().leads {
            return Err(Status::failed_precondition("this replica has diverged"));
        }
        let in_epoch = || {
            let applied = self.replica.view(|state| state.applied);
            applied.filter(|id| epoch::of_term(*id.leader_id) == epoch::of_term(as_of.term))
        };
        if in_epoch().is_some() {
            let mut applied = self.replica.applied();
            let caught_up = applied.wait_for(|count| *count > as_of.index);
            drop(tokio::time::timeout(APPLY_TIMEOUT, caught_up).await);
        }
        match in_epoch() {
            Some(applied) if applied.index < as_of.index => {
                Err(Status::failed_precondition("this replica is behind the held payloads"))
            }
            applied => Ok(applied.map(|_| numbers)),
        }
    }
}
