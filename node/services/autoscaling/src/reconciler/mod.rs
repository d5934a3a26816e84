//! The worker that makes each back end run what its group's record says.
//!
//! It runs on the leader of an account's records. Each group has its own rounds, so a back end
//! that hangs delays no other.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use node_core::service::Backend;
use node_core::workers::frame::{WorkNeed, Worker, WorkerTurn};
use node_shared::records::{self, RecordStore, local_items};
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::WorkerWake;
use tokio::time::{MissedTickBehavior, interval};

use crate::LaunchTemplates;
use crate::stored::StoredGroup;

mod remote;
mod round;

use remote::RemoteBackends;
use round::ReconcileProgress;

/// A group that is changing has a round at each tick.
const TICK: Duration = Duration::from_secs(1);

pub(crate) struct Reconciler {
    backend: Backend,
    templates: LaunchTemplates,
    remotes: RemoteBackends,
}

impl Reconciler {
    pub(crate) fn new(backend: &Backend, templates: &LaunchTemplates) -> Reconciler {
        Reconciler {
            backend: backend.clone(),
            templates: templates.clone(),
            remotes: RemoteBackends::new(&backend.env),
        }
    }
}

impl Worker for Reconciler {
    const NAME: &'static str = "reconciler";
    /// A turn lasts as long as this node leads, so a limit would starve accounts. Each has at most
    /// 100 groups, with one round at a time.
    const TURNS_MAX: usize = usize::MAX;
    const BYTES_MAX: usize = 0;

    fn wakes_on(wake: WorkerWake) -> bool {
        records::wakes_on(wake)
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.backend.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        records::need::<StoredGroup>(&self.backend, group)
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        let state = &RecordStore::of_group(&self.backend, turn.group)?;
        // By the key of the group's item. A round takes its progress out, and returns it.
        let mut known: BTreeMap<Bytes, Option<ReconcileProgress>> = BTreeMap::new();
        let (mut rounds, mut ticks) = (FuturesUnordered::new(), interval(TICK));
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            tokio::select! {
                // A finished round may be due again at this tick.
                biased;
                Some((key, progress)) = rounds.next() => {
                    known.insert(key, Some(progress));
                    // A round at rest may never wait, and an account has up to 100.
                    tokio::task::yield_now().await;
                    continue;
                }
                _ = ticks.tick() => {}
            }
            let group = self.groups().get(turn.group)?;
            let items = local_items::<StoredGroup>(&group);
            if items.is_empty() || group.is_leader_now() != Some(true) {
                return Some(TICK);
            }
            let mut before = std::mem::take(&mut known);
            for item in items {
                let slot =
                    before.remove(&item.key).unwrap_or_else(|| Some(ReconcileProgress::new()));
                let slot = known.entry(item.key.clone()).or_insert(slot);
                if let Some(mut progress) = slot.take_if(|progress| progress.is_due(&item)) {
                    rounds.push(async move {
                        progress.round(self, state, &item).await;
                        (item.key, progress)
                    });
                }
            }
        }
    }
}
