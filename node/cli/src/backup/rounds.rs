//! Copies groups in rounds, until they fit together.
//!
//! There is no cut across groups. A message is in neither copy if it moves from a group that is
//! copied later to one that was copied earlier. So sources go first (`plan.rs`). Redrives run the
//! other way, so a queue is copied again if it has since got messages from a later group.
//!
//! Queues that send to each other never settle that way, so their outboxes are paused. The pause
//! only saves rounds: if it fails, the next round still finds the messages that have moved.
//!
//! Each round begins with the catalog, and the last one copies nothing. So no group is ahead of the
//! saved catalog. A group that is behind it catches up as after a recovery.
//!
//! A group that cannot be copied becomes a gap in the manifest, and keeps its last finished copy.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::time::Duration;

use anyhow::Context;
use bytes::Bytes;
use futures::{StreamExt, TryStreamExt, stream};
use node_cluster::admin::backup::pb::{Manifest, SavedGroup};
use prost::Message;
use raft::command::catalog::{ResourceRecord, ResourceType};
use raft::machine::catalog::Catalog;
use raft::types::GroupId;
use tokio::time::Instant;

use super::copy::BackupCopier;
use super::nodes::{TransientError, retry, retry_up_to};
use super::repository::{UnwritableRepository, short_name};
use super::{GROUPS_AT_ONCE, plan};

/// Groups that are created after this many rounds are saved as empty, unless messages moved there.
const ROUNDS_FOR_NEW: usize = 4;
/// The second round settles an ordinary redrive, and leaves little to copy during a pause.
const ROUNDS_WITHOUT_PAUSE: usize = 2;
const ROUNDS_MAX: usize = 20;
/// Once a group has used all its retries, the others get only these. They may share its fault.
const RETRIES_AFTER_GAP: u32 = 4;
/// A node ends a pause after five seconds, unless it is renewed.
const RENEWAL_INTERVAL: Duration = Duration::from_secs(1);
const RENEWALS_AT_ONCE: usize = 64;
/// No backup delays dead letters for longer.
const PAUSE_MAX: Duration = Duration::from_secs(600);

/// Resources with their ranks.
type Chosen<'a> = [(usize, &'a ResourceRecord)];

pub(super) struct BackupRounds<'a> {
    copier: &'a BackupCopier,
    /// The step in which each group was last copied. The copies of one step overlap in time.
    steps: RefCell<BTreeMap<u64, usize>>,
    /// The groups that were given up, and why.
    failed: RefCell<BTreeMap<u64, String>>,
    retries: Cell<u32>,
    paused: RefCell<BTreeSet<u64>>,
    paused_at: Cell<Option<Instant>>,
    /// The groups that this round has yet to copy.
    pub(super) left: Cell<usize>,
}

/// What has happened to a group since its copy.
#[derive(Default)]
struct Change {
    is_due: bool,
    /// The groups that it has got messages from.
    origins: Vec<u64>,
}

impl<'a> BackupRounds<'a> {
    pub(super) fn new(copier: &'a BackupCopier, retries: u32) -> Self {
        BackupRounds {
            copier,
            steps: RefCell::default(),
            failed: RefCell::default(),
            retries: Cell::new(retries),
            paused: RefCell::default(),
            paused_at: Cell::new(None),
            left: Cell::new(0),
        }
    }

    pub(super) async fn run(&self, only: &[String]) -> anyhow::Result<Manifest> {
        tokio::select! {
            biased;
            manifest = Box::pin(self.copy_all(only)) => manifest,
            never = Box::pin(self.keep_paused()) => match never {},
        }
    }

    async fn copy_all(&self, only: &[String]) -> anyhow::Result<Manifest> {
        let (mut round, mut step) = (0, 0);
        loop {
            let machine = retry(async || self.copier.catalog().await).await;
            let machine = machine.context("cannot read the catalog")?;
            let catalog = machine.as_catalog().context("the catalog has another kind")?;
            let chosen = plan::select(catalog, only)?;
            let due = self.due(&chosen, round).await?;
            if due.is_empty() || round == ROUNDS_MAX {
                let reason = "it kept changing in ways that the other copies do not reflect";
                self.failed.borrow_mut().extend(due.iter().map(|id| (*id, reason.to_owned())));
                return self.manifest(catalog, &chosen, only).await;
            }
            self.pause().await;
            self.left.set(due.len());
            let mut ranks = BTreeMap::<usize, Vec<u64>>::new();
            for (rank, record) in &chosen {
                let ids = record.partitions.iter().filter(|id| due.contains(*id));
                ranks.entry(*rank).or_default().extend(ids);
            }
            for ids in ranks.into_values() {
                step += 1;
                let copies = stream::iter(ids).map(|id| self.copy(id, step));
                copies.buffer_unordered(GROUPS_AT_ONCE).try_collect::<()>().await?;
            }
            round += 1;
        }
    }

    async fn copy(&self, id: u64, step: usize) -> anyhow::Result<()> {
        if self.attempt(id, async || self.copier.copy(id).await).await?.is_some() {
            self.steps.borrow_mut().insert(id, step);
        }
        self.left.set(self.left.get() - 1);
        Ok(())
    }

    /// Retries work on a group, and returns `None` if it gives the group up. It fails only if the
    /// location or the whole cluster does.
    async fn attempt<T>(
        &self,
        id: u64,
        work: impl AsyncFn() -> anyhow::Result<T>,
    ) -> anyhow::Result<Option<T>> {
        let error = match retry_up_to(self.retries.get(), work).await {
            Err(error) if !error.is::<UnwritableRepository>() => error,
            result => return result.map(Some),
        };
        let members = retry(async || self.copier.nodes.members(id).await).await;
        members.context("cannot read the catalog")?;
        if error.is::<TransientError>() {
            self.retries.set(self.retries.get().min(RETRIES_AFTER_GAP));
        }
        self.failed.borrow_mut().insert(id, format!("{error:#}"));
        Ok(None)
    }

    /// The groups to copy in this round. It also chooses the queues to pause.
    async fn due(&self, chosen: &Chosen<'_>, round: usize) -> anyhow::Result<BTreeSet<u64>> {
        let (mut due, mut moves) = (BTreeSet::new(), Vec::new());
        for (_, record) in chosen {
            for &id in &record.partitions {
                if self.failed.borrow().contains_key(&id) {
                    continue;
                }
                let change = self.attempt(id, async || self.change(record, id, round).await);
                let change = change.await?.unwrap_or_default();
                due.extend(change.is_due.then_some(id));
                moves.extend(change.origins.into_iter().map(|origin| (origin, id)));
            }
        }
        let steps = self.steps.borrow();
        moves.retain(|(origin, _)| steps.contains_key(origin));
        loop {
            let count = due.len();
            for (origin, target) in &moves {
                // An origin that is copied again becomes later than its targets.
                if due.contains(origin) || steps.get(origin) >= steps.get(target) {
                    due.insert(*target);
                    if round >= ROUNDS_WITHOUT_PAUSE {
                        self.paused.borrow_mut().insert(*origin);
                    }
                }
            }
            if due.len() == count {
                return Ok(due);
            }
        }
    }

    async fn change(
        &self,
        record: &ResourceRecord,
        id: u64,
        round: usize,
    ) -> anyhow::Result<Change> {
        let (copier, is_copied) = (self.copier, self.steps.borrow().contains_key(&id));
        if !is_copied && (round < ROUNDS_FOR_NEW || copier.with_copy(id, |it| it.index > 0)) {
            return Ok(Change { is_due: true, origins: Vec::new() });
        }
        let key = record.key.clone().unwrap_or_default();
        // A function's record may name code whose upload had only begun when it was copied.
        let is_code = key.code_owner().is_some();
        if !is_code && key.resource_type() != ResourceType::Queue {
            return Ok(Change::default());
        }
        let Some(members) = copier.if_changed(id).await? else {
            return Ok(Change::default());
        };
        let (_, mut now) = copier.nodes.leader(&members, id).await?;
        Ok(copier.with_copy(id, |saved| {
            now.arrivals.retain(|origin, last| saved.arrivals.get(origin) != Some(&*last));
            let origins = now.arrivals.keys().copied().collect();
            Change { is_due: is_code && now.index > saved.index, origins }
        }))
    }

    async fn keep_paused(&self) -> Infallible {
        loop {
            tokio::time::sleep(RENEWAL_INTERVAL).await;
            self.pause().await;
        }
    }

    async fn pause(&self) {
        let ids = self.paused.borrow().clone();
        if ids.is_empty() {
            return;
        }
        let since = self.paused_at.get().unwrap_or_else(Instant::now);
        self.paused_at.set(Some(since));
        if since.elapsed() < PAUSE_MAX {
            let pause = |id| async move { drop(self.copier.nodes.pause(id).await) };
            stream::iter(ids).for_each_concurrent(RENEWALS_AT_ONCE, pause).await;
        }
    }

    async fn manifest(
        &self,
        catalog: &Catalog,
        chosen: &Chosen<'_>,
        only: &[String],
    ) -> anyhow::Result<Manifest> {
        let (mut groups, mut gaps) = (BTreeMap::new(), BTreeMap::new());
        for (_, record) in chosen {
            for &id in &record.partitions {
                let saved = self.copier.usable.borrow().get(&id).cloned().unwrap_or_default();
                if let Some(gap) = self.gap(id, &saved) {
                    let key = record.key.clone().unwrap_or_default();
                    let (kind, group) = (key.resource_type(), GroupId(id));
                    gaps.insert(id, format!("{kind:?} {key}, group {group}: {gap}"));
                }
                groups.insert(id, saved);
            }
        }
        let records = chosen.iter().map(|(_, it)| (Bytes::new(), it.encode_to_vec().into()));
        Ok(Manifest {
            cluster: self.copier.nodes.about.cluster.clone(),
            level: catalog.level().0,
            only: only.to_vec(),
            next_group: catalog.next_group(),
            version: catalog.version(),
            resources: self.copier.repository.put_rows(records).await?,
            groups,
            gaps,
        })
    }

    /// What the backup lacks of a group, if anything.
    fn gap(&self, id: u64, saved: &SavedGroup) -> Option<String> {
        let failed = self.failed.borrow().get(&id).map(|reason| {
            if saved.header.is_empty() {
                format!("it is empty, because it could not be copied: {reason}")
            } else if saved.run == self.copier.repository.run {
                format!("it may lack changes from during the backup: {reason}")
            } else {
                let earlier = short_name(&saved.run);
                format!(
                    "it is as old as backup {earlier}, because it could not be copied: {reason}"
                )
            }
        });
        let lost = saved.lost.first().map(|first| {
            let count = saved.lost.len();
            format!(
                "tiered objects are missing or damaged: {count}, beginning with {id:020}/{first}"
            )
        });
        [failed, lost].into_iter().flatten().reduce(|one, other| format!("{one}; {other}"))
    }
}
