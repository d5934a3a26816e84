//! Restores lost payloads of a closed replica from its peers, before the replica opens.
//!
//! A checkpoint refers to *chunks*: runs of payloads, such as message bodies, in separate files. If
//! such a file is lost, the checkpoint still knows the payloads' numbers. Fetching only those
//! payloads is cheaper than a snapshot, and also works if the peers are damaged and closed
//! themselves.

use std::collections::BTreeMap;

use super::{CloseReason, OpenError, ReplicaOpener};
use crate::group::peer_logs::{PeerReplicas, REQUESTED_MAX};
use crate::group::{ReplicaLoss, epoch, wire};
use crate::machine::{MachineKind, MessageRow, StoredPayload};
use crate::store::{BlobStore, CheckpointError, ChunkRestorer, PayloadLocation};
use crate::types::Millis;

/// The blocks of a run are large, so only this many are fetched at a time.
const BLOCKS_MAX: usize = 16;

impl ReplicaOpener<'_> {
    /// Restores each lost chunk whose payloads all have a copy. Returns the payloads without a
    /// copy.
    ///
    /// With `accepts_loss`, it restores every chunk. A queue then loses those messages, and other
    /// machines get placeholders for them.
    pub(super) async fn restore_payloads(
        &self,
        others: &mut PeerReplicas<'_>,
        accepts_loss: bool,
    ) -> Result<Vec<ReplicaLoss>, OpenError> {
        let (id, mut lost) = (self.id, Vec::new());
        let restoring = self.deps.checkpointer.run(id, move |store| store.lost_chunks(id)).await?;
        let Some(mut restoring) = restoring else {
            return Ok(Vec::new());
        };
        let applied = wire::decode_header(&restoring.header, self.deps.env.level)?.0.last_log_id;
        let epoch = epoch::of_term(applied.map_or(0, |id| *id.leader_id));
        let mut sent = Millis(0);
        while let Some((numbers, is_run)) = restoring.next() {
            let before = lost.len();
            for batch in numbers.chunks(if is_run { BLOCKS_MAX } else { REQUESTED_MAX }) {
                let mut found = self.fetch_payloads(batch, epoch, others).await;
                lost.extend(batch.iter().filter(|number| !found.contains_key(number)));
                if lost.len() > before && !accepts_loss {
                    continue;
                }
                let is_needed =
                    |number| self.kind != MachineKind::Queue || restoring.has_row(number);
                let payloads = batch.iter().filter_map(|&number| {
                    let placeholder =
                        || is_needed(number).then(|| MessageRow::placeholder(sent, ""));
                    let payload = found.remove(&number).or_else(placeholder)?;
                    sent = payload.sent();
                    Some((number, payload))
                });
                let payloads = payloads.collect();
                restoring = self.step(restoring, |it, _| it.add(payloads)).await?;
            }
            if lost.len() == before || accepts_loss {
                restoring = self.step(restoring, ChunkRestorer::commit).await?;
                continue;
            }
            restoring = self.step(restoring, |it, _| it.skip()).await?;
            // The peers may have deleted these payloads since. So a snapshot is tried before the
            // other chunks are copied.
            if self.closed != CloseReason::Damaged {
                break;
            }
        }
        if lost.is_empty() {
            tracing::warn!(group = %id, "restored lost payloads from the other replicas");
        }
        Ok(ReplicaLoss::runs(&lost, ReplicaLoss::Payloads).collect())
    }

    /// Reads all payloads of a checkpoint of `epoch`, and patches the damaged ones. Returns those
    /// without a good copy, which get a placeholder. A queue's lost messages are left to be removed
    /// once it is open.
    pub(super) async fn patch_payloads(
        &self,
        epoch: u64,
        others: &mut PeerReplicas<'_>,
    ) -> Result<Vec<ReplicaLoss>, OpenError> {
        let (group, store, mut lost) = (self.id, &self.deps.checkpointer, Vec::new());
        let files = store.run(group, move |store| store.list_files(group)).await?;
        for file in files.present {
            let start = PayloadLocation { group, file, at: 0 };
            let contents = store.run(group, move |store| store.contents_to_repair(start)).await?;
            let search = move || contents.map(|it| it.unreadable()).unwrap_or_default();
            for (number, stored) in self.deps.env.io.run(search).await? {
                let copy = self.good_copy(number, &stored, epoch, others).await;
                let is_lost = copy.is_none();
                if is_lost && self.kind == MachineKind::Queue {
                    continue;
                }
                let record = copy.unwrap_or_else(|| stored.placeholder());
                let location = PayloadLocation { at: stored.range().start, ..start };
                match store.run(group, move |store| store.patch(location, &record)).await {
                    Err(CheckpointError::Full(_)) => return Err(OpenError::NoState(group)),
                    is_patched => lost.extend((is_patched? && is_lost).then_some(number)),
                }
            }
        }
        Ok(ReplicaLoss::runs(&lost, ReplicaLoss::Payloads).collect())
    }

    async fn good_copy(
        &self,
        number: u64,
        damaged: &StoredPayload,
        epoch: u64,
        others: &mut PeerReplicas<'_>,
    ) -> Option<Vec<u8>> {
        for node in self.replicas.iter().filter(|node| **node != self.deps.peers.node_id()) {
            let records = others.payloads(*node, &[number], epoch).await.unwrap_or_default();
            if let Some(record) = records.first().filter(|record| damaged.matches(record)) {
                return Some(record.to_vec());
            }
        }
        None
    }

    async fn fetch_payloads(
        &self,
        numbers: &[u64],
        epoch: u64,
        others: &mut PeerReplicas<'_>,
    ) -> BTreeMap<u64, MessageRow> {
        let mut found = BTreeMap::new();
        for node in self.replicas.iter().filter(|node| **node != self.deps.peers.node_id()) {
            let mut wanted = numbers.to_vec();
            wanted.retain(|number| !found.contains_key(number));
            while !wanted.is_empty()
                && let Some(records) = others.payloads(*node, &wanted, epoch).await
                && (1..=wanted.len()).contains(&records.len())
            {
                let records = wanted.drain(..records.len()).zip(records);
                found
                    .extend(records.filter_map(|(at, it)| Some((at, MessageRow::of_record(&it)?))));
            }
        }
        found
    }

    /// Runs one step on the store's worker. If the disk is full, it frees what the chunk has used
    /// so far.
    async fn step(
        &self,
        mut restoring: ChunkRestorer,
        step: impl FnOnce(&mut ChunkRestorer, &BlobStore) -> Result<(), CheckpointError>
        + Send
        + 'static,
    ) -> Result<ChunkRestorer, OpenError> {
        let run = move |store: &BlobStore| match step(&mut restoring, store) {
            Err(error @ CheckpointError::Full(_)) => restoring.skip().and(Err(error)),
            done => done.map(|()| restoring),
        };
        match self.deps.checkpointer.run(self.id, run).await {
            Err(error @ (CheckpointError::Full(_) | CheckpointError::NoBase(_))) => {
                tracing::warn!(group = %self.id, %error, "cannot restore lost payloads yet");
                Err(OpenError::NoState(self.id))
            }
            done => Ok(done?),
        }
    }
}
