//! Opens the replicas that are placed here, several at a time. Replicas that need a snapshot have
//! their own lane, so that they do not delay the others.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

use node_core::routing::catalog::{CatalogView, replicas};
use raft::command::catalog::GroupRecord;
use raft::command::set_level;
use raft::group::{BatchPrelude, OpenError};
use raft::groups::{Groups, InitialMembers, ReplicaOrigin};
use raft::machine::catalog::Catalog;
use raft::machine::{Machine, MachineKind};
use raft::types::{GroupId, NodeId};

use super::parked::has_client_work;
use super::{PlacementTask, epochs};

/// Groups that are opened at a time.
const OPENING_MAX: usize = 16;
/// Parked groups that are opened at a time on demand.
const WANTED_MAX: usize = 64;
/// Groups that move here at a time, each with a full snapshot. The planner bounds the bytes in
/// flight, and `--snapshot-bytes-per-second` bounds each node's send rate.
const JOINING_MAX: usize = 16;

/// The kind of work needed to open a replica.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum OpenLane {
    /// A caller is waiting for it.
    Requested,
    /// It is new, or on disk.
    Local,
    /// Its state must come from another node.
    Joining,
}

impl OpenLane {
    fn of(record: &GroupRecord, node_id: NodeId, is_kept: bool) -> OpenLane {
        if is_kept || record.is_initial_member(node_id.0) {
            OpenLane::Local
        } else {
            OpenLane::Joining
        }
    }

    /// How many may be opened at a time.
    fn width(self) -> usize {
        match self {
            OpenLane::Requested => WANTED_MAX,
            OpenLane::Local => OPENING_MAX,
            OpenLane::Joining => JOINING_MAX,
        }
    }
}

/// A group that is placed here and not open.
struct Closed {
    id: GroupId,
    /// How it is opened; none if it stays parked.
    lane: Option<OpenLane>,
    /// Whether this node campaigns at once: it is the preferred leader of a new or parked group.
    leads: bool,
    /// Whether it is new or parked, and its account has given it work.
    needs_room: bool,
}

impl PlacementTask {
    /// Finds the groups among `candidates` that are placed here and not open. Unused ones are
    /// parked. The others are queued to be opened.
    pub(super) fn queue_placed(&mut self, candidates: &BTreeSet<GroupId>) {
        let closed: Vec<Closed> = self.catalog.read(|c| {
            self.hold.update(c);
            if self.hold.is_loading() {
                return Vec::new();
            }
            let records = candidates.iter().filter_map(|id| c.group(*id));
            records.filter_map(|record| self.closed(c, record)).collect()
        });
        for Closed { id, mut lane, leads, needs_room } in closed {
            if lane.is_some() && needs_room && !self.accounts.may_open(id) {
                self.waiting.insert(id);
                lane = None;
            }
            let Some(lane) = lane else {
                if !self.groups.is_parked(id) {
                    self.groups.park_unused(id);
                }
                continue;
            };
            if self.may_open(id) {
                if leads {
                    self.to_lead.insert(id);
                }
                self.open_queue.entry(lane).or_default().push_back(id);
            }
        }
    }

    /// Decides how to handle a group that is placed here and not open.
    fn closed(&self, catalog: &Catalog, record: &GroupRecord) -> Option<Closed> {
        let (node_id, id) = (self.groups.node_id(), GroupId(record.group_id));
        let is_kept = self.closed_on_disk.contains(&id);
        let is_here = record.replicas.contains(&node_id.0)
            || epochs::must_stay_open(record, node_id, is_kept);
        let is_closed = is_here && self.groups.get(id).is_none();
        let is_unused = self.groups.is_parked(id) || (self.is_current && self.is_new(record));
        is_closed.then(|| Closed {
            needs_room: is_unused && has_client_work(catalog, record),
            id,
            lane: (!self.stays_parked(catalog, record))
                .then(|| OpenLane::of(record, node_id, is_kept)),
            leads: record.replicas.first() == Some(&node_id.0)
                && (self.groups.is_parked(id) || self.is_new(record)),
        })
    }

    pub(super) fn may_open(&self, id: GroupId) -> bool {
        let is_known = self.is_current || self.closed_on_disk.contains(&id);
        let is_broken = || {
            let quarantine = self.groups.quarantine_of(id);
            quarantine.is_some_and(|quarantine| !quarantine.broken.cause.ends_by_itself())
        };
        is_known && !self.waiting.contains(&id) && !self.is_opening(id) && !is_broken()
    }

    /// Starts opening queued replicas concurrently. One that needs a snapshot must not delay the
    /// others.
    pub(super) fn open_some(&mut self) {
        for lane in [OpenLane::Requested, OpenLane::Local, OpenLane::Joining] {
            while self.has_room(lane)
                && let Some(id) = self.open_queue.get_mut(&lane).and_then(VecDeque::pop_front)
            {
                // The group may have moved away while queued, and its replica been removed.
                // Reopening it would create an initial member that has forgotten its log and its
                // vote.
                let record = self.catalog.read(|c| c.group(id).cloned());
                let Some(record) = record.filter(|_| self.removal_reason(id).is_none()) else {
                    self.groups.unpark(id);
                    continue;
                };
                if self.is_opening(id) || self.groups.get(id).is_some() {
                    continue;
                }
                self.in_progress.insert((lane, id));
                let (catalog, groups) = (self.catalog.clone(), self.groups.clone());
                self.opening.spawn(async move { (id, open_one(&catalog, &groups, record).await) });
            }
        }
    }

    pub(super) fn is_opening(&self, id: GroupId) -> bool {
        self.in_progress.iter().any(|(_, in_progress)| *in_progress == id)
    }

    pub(super) fn has_room(&self, lane: OpenLane) -> bool {
        let in_progress = self.in_progress.iter().filter(|(other, _)| *other == lane).count();
        in_progress < lane.width()
    }

    pub(super) async fn opened(
        &mut self,
        (id, opened): (GroupId, Result<(), OpenError>),
    ) -> anyhow::Result<()> {
        self.in_progress.retain(|(_, in_progress)| *in_progress != id);
        let is_to_lead = self.to_lead.remove(&id);
        if matches!(opened, Ok(()) | Err(OpenError::Quarantined(_))) {
            self.used.insert(id);
        }
        if opened.is_err() {
            // Treat it as closed instead of parked, like any replica that cannot be opened.
            self.groups.unpark(id);
        }
        match opened {
            // It may have been deleted, or have moved away, while it was being opened.
            Ok(()) => {
                if is_to_lead && let Some(group) = self.groups.get(id) {
                    // If the replica has stopped, fault handling detects that.
                    let _ = group.campaign().await;
                }
                self.close_superseded(&BTreeSet::from([id])).await;
                self.queue_removals(&BTreeSet::from([id]));
                Ok(())
            }
            Err(error @ OpenError::NoState(_)) => {
                self.waiting.insert(id);
                tracing::debug!(%error, "a replica stays closed for now");
                Ok(())
            }
            Err(OpenError::Quarantined(quarantine)) => {
                tracing::debug!(%quarantine, "a replica stays closed");
                if quarantine.broken.cause.ends_by_itself() {
                    // The next attempt asks the other replicas for their state.
                    self.waiting.insert(id);
                }
                Ok(())
            }
            Err(error) => Err(error.into()),
        }
    }
}

async fn open_one(
    catalog: &Arc<CatalogView>,
    groups: &Arc<Groups>,
    record: GroupRecord,
) -> Result<(), OpenError> {
    epochs::enter(groups, &record).await?;
    let origin = if record.is_initial_member(groups.node_id().0) {
        ReplicaOrigin::Bootstrap(InitialMembers {
            members: record.bootstrap_members.iter().copied().map(NodeId).collect(),
            // The node that gets the first command becomes the leader.
            first: false,
        })
    } else {
        ReplicaOrigin::Joins
    };
    let (id, prelude) = (GroupId(record.group_id), prelude(catalog, &record));
    groups
        .open(id, MachineKind::of_group(&record), &replicas(&record), prelude, origin)
        .await
        .map(drop)
}

/// Puts the cluster's level, and the resource's settings, into the group's log whenever the
/// catalog's are newer.
fn prelude(catalog: &Arc<CatalogView>, record: &GroupRecord) -> Option<Arc<BatchPrelude>> {
    let key = record.resource.clone()?;
    let catalog = catalog.clone();
    Some(Arc::new(move |machine: &Machine| {
        let level = catalog.read(Catalog::level);
        let level = (level > machine.level()).then(|| set_level(level));
        let settings = catalog.newer_settings(&key, machine);
        level.into_iter().chain(settings).collect()
    }))
}
