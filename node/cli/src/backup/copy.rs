//! Copies one group from its leader, as a snapshot without the payloads that were copied before.
//!
//! Payloads go to packs as they arrive. All other rows change often, and are stored again with each
//! copy. They stay in memory until the snapshot is complete, as they do on a node.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context, ensure};
use bytes::Bytes;
use node_cluster::admin::backup::pb::{Pack, SavedGroup};
use prost::Message;
use raft::env::Env;
use raft::group::LastEntry;
use raft::machine::row::number_in_key;
use raft::machine::{Machine, MachineKind, MessageRow, tables, tier};
use raft::peers::ByteThrottle;
use raft::peers::pb::{HeldPayloads, LogId, SnapshotRequest, SnapshotRow};
use raft::types::GroupId;
use tokio::time::Instant;

use super::Tier;
use super::nodes::BackupNodes;
use super::numbers::NumberRanges;
use super::repository::{BackupBatch, BackupRepository};
use super::sharing::{BackupProgress, SharedCopies};

/// The most bounds that a node accepts. Payloads beyond them are sent again, but not stored again.
const BOUNDS_MAX: usize = 131_072;
/// A backup that is killed loses about this much of its work.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(30);

type Rows = BTreeMap<Bytes, Bytes>;

pub(super) struct BackupCopier {
    pub(super) nodes: BackupNodes,
    pub(super) repository: BackupRepository,
    pub(super) tier: Tier,
    pub(super) pace: ByteThrottle,
    pub(super) env: Env,
    pub(super) claim: BackupProgress,
    /// Whether this is a run of `--full`. Later runs reuse its work only if it finishes.
    pub(super) is_full: bool,
    /// The latest copy of each group, which may be unfinished.
    pub(super) latest: RefCell<SharedCopies>,
    /// The latest finished copy of each group. An earlier run's stands in if this run's fails.
    pub(super) usable: RefCell<SharedCopies>,
    /// When `latest` was last stored.
    pub(super) progress_saved_at: Cell<Instant>,
}

impl BackupCopier {
    /// Reads or changes the copy of a group.
    pub(super) fn with_copy<T>(&self, group: u64, with: impl FnOnce(&mut SavedGroup) -> T) -> T {
        with(self.latest.borrow_mut().entry(group).or_default())
    }

    pub(super) async fn save_progress(&self) -> anyhow::Result<()> {
        self.progress_saved_at.set(Instant::now());
        let groups = if self.is_full { SharedCopies::new() } else { self.latest.borrow().clone() };
        self.claim.renew(&self.repository, groups).await
    }

    pub(super) async fn catalog(&self) -> anyhow::Result<Machine> {
        let id = GroupId::CATALOG.0;
        let (leader, _) = self.nodes.leader(&self.nodes.members(id).await?, id).await?;
        let (rows, _) = self.read(&leader, id).await?;
        Ok(Machine::load(MachineKind::Catalog, rows)?)
    }

    /// A group's members, unless it is deleted, or parked in the state of its copy.
    pub(super) async fn if_changed(&self, group: u64) -> anyhow::Result<Option<Vec<String>>> {
        let members = self.nodes.members(group).await?;
        let at = self.with_copy(group, |it| {
            if it.header.is_empty() || !it.lost.is_empty() { (0, 0) } else { (it.term, it.index) }
        });
        let is_same = members.is_empty() || self.nodes.is_parked_at(&members, group, at).await;
        Ok((!is_same).then_some(members))
    }

    /// Afterwards, the copy has all that the group had committed before the call, except the tiered
    /// objects that it lists as lost.
    pub(super) async fn copy(&self, group: u64) -> anyhow::Result<()> {
        if let Some(members) = self.if_changed(group).await? {
            let (leader, position) = self.nodes.leader(&members, group).await?;
            let (rows, header) = self.read(&leader, group).await?;
            let (tiered, lost) = self.copy_tiered(group, &rows).await?;
            let rows = self.repository.put_rows(rows).await?;
            self.with_copy(group, |it| {
                (it.header, it.rows, it.arrivals) = (header, rows, position.arrivals);
                (it.tiered, it.lost) = (tiered, lost);
            });
        }
        self.with_copy(group, |it| {
            it.run.clone_from(&self.repository.run);
            self.usable.borrow_mut().insert(group, it.clone());
        });
        Ok(())
    }

    /// Stores a snapshot's new payloads, and returns its other rows and its header.
    async fn read(&self, leader: &str, group: u64) -> anyhow::Result<(Rows, Bytes)> {
        let mut incoming = Incoming::default();
        let held = self.with_copy(group, |it| {
            it.header.clear();
            it.packs.iter().for_each(|pack| incoming.stored.add(&pack.bounds));
            let (term, index, mut bounds) = (it.term, it.index, incoming.stored.bounds());
            bounds.truncate(BOUNDS_MAX);
            let as_of = Some(LogId { term, index });
            (!bounds.is_empty()).then_some(HeldPayloads { as_of, bounds })
        });
        let mut request =
            SnapshotRequest { level: self.env.level.0, held, ..SnapshotRequest::default() };
        let header = loop {
            let chunk = self.nodes.read(leader, group, &request).await?;
            ensure!(chunk.number == request.number, "{leader} has sent another chunk");
            if request.held.take().is_some() && !chunk.omits {
                // After a recovery, a number may stand for another payload.
                incoming = Incoming::default();
                self.with_copy(group, |it| it.packs.clear());
            }
            (request.snapshot_id, request.number) = (chunk.snapshot_id, chunk.number + 1);
            let applied = chunk.applied.context("a chunk has no log id")?;
            self.with_copy(group, |it| (it.term, it.index) = (applied.term, applied.index));
            self.throttle(chunk.encoded_len()).await?;
            chunk.rows.into_iter().try_for_each(|row| incoming.add(row))?;
            if let Some(header) = chunk.header {
                break header;
            }
            if incoming.pack.is_full() {
                self.store_pack(group, &mut incoming).await?;
            }
        };
        request.cancel = true;
        // Without this call, the node drops the transfer after a timeout.
        drop(self.nodes.read(leader, group, &request).await);
        self.store_pack(group, &mut incoming).await?;
        // The leader may have applied more since its last cut.
        let last = LastEntry::of_header(&header, self.env.level).context("an invalid header")?;
        self.with_copy(group, |it| {
            (it.term, it.index) = (last.term, last.index);
            it.packs.retain_mut(|pack| {
                pack.bounds = incoming.live.within(&pack.bounds);
                !pack.bounds.is_empty()
            });
        });
        Ok((incoming.rows, Bytes::copy_from_slice(&header)))
    }

    async fn store_pack(&self, group: u64, incoming: &mut Incoming) -> anyhow::Result<()> {
        let bounds = std::mem::take(&mut incoming.in_pack).bounds();
        if !bounds.is_empty() {
            let digest = self.repository.put(incoming.pack.take().encode_to_vec()).await?;
            self.with_copy(group, |it| it.packs.push(Pack { digest, bounds }));
        }
        Ok(())
    }

    /// Copies the tiered objects that `rows` name, oldest first: those expire first. Also returns
    /// the names of those that have no good copy.
    async fn copy_tiered(
        &self,
        group: u64,
        rows: &Rows,
    ) -> anyhow::Result<(BTreeMap<String, String>, Vec<String>)> {
        let (mut tiered, mut lost) = (BTreeMap::new(), Vec::new());
        let rows = rows.iter().filter(|(key, _)| key.first() == Some(&tables::OBJECTS));
        let objects =
            tier::TierObjects::from_values(rows.map(|(_, value)| value.clone()).collect())?;
        for object in objects.from_sequence(0) {
            let name = object.id.to_string();
            if !self.with_copy(group, |it| it.tiered.contains_key(&name)) {
                let Some(bytes) = self.read_tiered(group, &object).await? else {
                    lost.push(name);
                    continue;
                };
                self.throttle(bytes.len()).await?;
                let digest = self.repository.put(bytes.into()).await?;
                self.with_copy(group, |it| it.tiered.insert(name.clone(), digest));
            }
            tiered.insert(name.clone(), self.with_copy(group, |it| it.tiered[&name].clone()));
        }
        Ok((tiered, lost))
    }

    /// Reads an object from the tier, or else from an earlier backup, which `--full` would replace.
    async fn read_tiered(
        &self,
        group: u64,
        object: &tier::ObjectRef,
    ) -> anyhow::Result<Option<Bytes>> {
        let name = object.id.to_string();
        let key = Tier::key(&self.nodes.about.cluster, group, &name);
        let is_whole = |bytes: &Bytes| node_object_store::is_whole_object(&self.env, object, bytes);
        if let Some(bytes) = self.tier.storage()?.get(&key).await?.filter(is_whole) {
            return Ok(Some(bytes));
        }
        let earlier = self.usable.borrow().get(&group).and_then(|it| it.tiered.get(&name).cloned());
        let Some(earlier) = earlier else {
            return Ok(None);
        };
        eprintln!(
            "warning: the tiered object {key} is missing or damaged; trying an earlier backup"
        );
        Ok(self.repository.get(&earlier).await.ok().filter(is_whole))
    }

    /// Keeps the pace, and notes the progress when that is due.
    async fn throttle(&self, bytes: usize) -> anyhow::Result<()> {
        // In steps, so that a large object does not stall the snapshots of other groups.
        const STEP: usize = 256 << 10;
        for done in (0..bytes).step_by(STEP) {
            self.pace.acquire(STEP.min(bytes - done)).await;
        }
        if self.progress_saved_at.get().elapsed() >= PROGRESS_INTERVAL {
            self.save_progress().await?;
        }
        Ok(())
    }
}

/// A snapshot, as far as it has arrived.
#[derive(Default)]
struct Incoming {
    rows: Rows,
    live: NumberRanges,
    /// The payloads in any pack, including the open one.
    stored: NumberRanges,
    pack: BackupBatch,
    in_pack: NumberRanges,
}

impl Incoming {
    fn add(&mut self, row: SnapshotRow) -> anyhow::Result<()> {
        let value = match row.key.first() {
            Some(&tables::MESSAGES) => self.add_message(&row)?,
            _ => row.value,
        };
        // A slice would keep its whole chunk in memory.
        let copy = Bytes::copy_from_slice;
        match value {
            Some(value) => self.rows.insert(copy(&row.key), copy(&value)),
            None => self.rows.remove(&row.key),
        };
        Ok(())
    }

    /// Takes a message's payload, and returns its history if it has one.
    fn add_message(&mut self, row: &SnapshotRow) -> anyhow::Result<Option<Bytes>> {
        let number = number_in_key(&row.key)?;
        let Some(value) = row.value.clone() else {
            self.live.remove(number);
            return Ok(None);
        };
        self.live.insert(number);
        if !self.stored.contains(number) {
            ensure!(!row.omitted, "the node has omitted payload {number}, which is not stored");
            self.stored.insert(number);
            self.in_pack.insert(number);
            self.pack.push(row.key.clone(), value.clone());
        }
        Ok(if row.omitted {
            Some(value).filter(|history| !history.is_empty())
        } else {
            MessageRow::from_encoded(value)?.encode_history()
        })
    }
}
