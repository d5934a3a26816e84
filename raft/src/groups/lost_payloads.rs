//! Finds the payloads of an open group that are damaged on all replicas, and accepts their loss.
//!
//! Without a good copy, reads of such a payload fail for ever. Only an operator starts this, with
//! `millrace cluster accept-loss`. A placeholder is written as the payload's *patch*, the file that
//! is read in place of damaged bytes. The other replicas then fetch it like any good copy. A queue
//! gets no placeholder, because the caller removes its messages with a command.
//!
//! Patches cannot replace a whole lost file or its list of payloads. Such replicas close instead.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::ops::{Range, RangeInclusive};

use futures::StreamExt;
use tonic::Code;

use super::Groups;
use crate::group::Group;
use crate::machine::{MachineKind, StoredPayload};
use crate::store::{DamageDiagnosis, PayloadLocation, RepairState};
use crate::types::{GroupId, Millis, NodeId};

/// The limits on one search: the files that it reads, and the lost payloads that it returns.
const FILES_MAX: usize = 8;
const LOST_MAX: usize = 1_024;

type RepairResult<T> = Result<T, Box<dyn Error + Send + Sync>>;

/// A payload of which no good copy is left.
pub struct LostPayload {
    /// A message's sequence, or a block's number.
    pub number: u64,
    /// The indexes of a shard's records in the block. For other machines, the range has only
    /// `number`.
    pub indexes: Range<u64>,
    /// The arrival times of the records, or 0 if they are unknown.
    pub times: RangeInclusive<Millis>,
    location: PayloadLocation,
    stored: StoredPayload,
}

impl Groups {
    /// Returns for each group the number of damaged locations whose repair has failed so far.
    pub fn unrepaired(&self) -> BTreeMap<u64, u64> {
        let mut counts = BTreeMap::new();
        for location in self.deps.checkpointer.damage().list(RepairState::Failed) {
            *counts.entry(location.group.0).or_default() += 1;
        }
        counts
    }

    /// Searches the files in which a repair has failed, and asks all members for each damaged
    /// payload once more.
    ///
    /// # Errors
    /// If a voter that is not in `without` does not answer, or the files cannot be read.
    pub async fn lost_payloads(
        &self,
        id: GroupId,
        without: &[NodeId],
    ) -> RepairResult<Vec<LostPayload>> {
        let files: BTreeSet<u64> = self.failed_in(id).iter().map(|place| place.file).collect();
        let mut lost = Vec::new();
        for file in files.into_iter().take(FILES_MAX) {
            let group = self.wake(id).await.ok_or("the replica is not open")?;
            for (number, stored) in
                self.damaged_in(PayloadLocation { group: id, file, at: 0 }).await?
            {
                let Some(row) = group.payload(number)? else {
                    continue;
                };
                if has_copy(&group, number, &stored, without).await? {
                    continue;
                }
                let block = group.replica().read(|it| it.as_shard()?.records_of_block(number));
                let (indexes, times) =
                    block.unwrap_or((number..number + 1, row.sent()..=row.sent()));
                let location = PayloadLocation { group: id, file, at: stored.range().start };
                lost.push(LostPayload { number, indexes, times, location, stored });
                if lost.len() == LOST_MAX {
                    return Ok(lost);
                }
            }
        }
        Ok(lost)
    }

    /// Durably replaces a lost payload by a placeholder. Does nothing for a queue.
    ///
    /// # Errors
    /// If the replica has closed, or the patch cannot be written.
    pub async fn accept_loss(&self, lost: &LostPayload) -> RepairResult<()> {
        let (store, location) = (&self.deps.checkpointer, lost.location);
        let group = self.wake(location.group).await.ok_or("the replica is not open")?;
        if group.kind() == MachineKind::Queue {
            return Ok(());
        }
        let record = lost.stored.placeholder();
        if !store.run(location.group, move |store| store.patch(location, &record)).await? {
            return Err("the replica has too many patches".into());
        }
        store.damage().finish(location, RepairState::Readable);
        tracing::warn!(group = %location.group, number = lost.number, "gave up a lost payload");
        Ok(())
    }

    /// Whether the replica has lost a file or a list, and stays open because its group needs it.
    ///
    /// # Errors
    /// If the store fails.
    pub async fn waits_to_close(&self, id: GroupId) -> RepairResult<bool> {
        for location in self.failed_in(id) {
            if matches!(self.diagnose(location).await?, DamageDiagnosis::ListLost(_)) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Closes a replica, even if its group loses its majority. The replica reopens once it is
    /// repaired.
    pub fn close_damaged(&self, id: GroupId) {
        if let Some(group) = self.get(id) {
            group.replica().close_for_repair("a payload file or both copies of a list are lost");
        }
    }

    fn failed_in(&self, id: GroupId) -> Vec<PayloadLocation> {
        let mut failed = self.deps.checkpointer.damage().list(RepairState::Failed);
        failed.retain(|location| location.group == id);
        failed
    }

    /// Lists the unreadable payloads of a file.
    async fn damaged_in(&self, file: PayloadLocation) -> RepairResult<Vec<(u64, StoredPayload)>> {
        let store = &self.deps.checkpointer;
        let contents = store.run(file.group, move |store| store.contents_to_repair(file)).await?;
        let Some(contents) = contents else {
            return Ok(Vec::new());
        };
        Ok(self.deps.env.io.run(move || contents.unreadable()).await?)
    }
}

/// Whether any member has a good copy. A learner need not answer, because it may be waiting for a
/// snapshot that contains this very payload.
async fn has_copy(
    group: &Group,
    number: u64,
    own: &StoredPayload,
    without: &[NodeId],
) -> RepairResult<bool> {
    let ((voters, _), mut copies, mut silent) = (group.members(), group.copies(number), None);
    while let Some((node, copy)) = copies.next().await {
        match copy {
            Ok(record) if own.matches(&record) => return Ok(true),
            Err(status) if matches!(status.code(), Code::DataLoss | Code::OutOfRange) => {}
            Err(status) if voters.contains(&node) && !without.contains(&node) => {
                silent = Some(format!(
                    "node {node} may have a copy, but does not answer ({}); start it, or pass \
                     `--without {node}` if its disk is lost",
                    status.message()
                ));
            }
            _ => {}
        }
    }
    silent.map_or(Ok(false), |reason| Err(reason.into()))
}
