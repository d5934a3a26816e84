//! One round for one group: observe the back end, commit the record, and then act.
//!
//! A back end only gets absolute numbers, and each round compares its number with the record. So
//! the next round undoes a late call of a deposed leader, or a change by hand.

use std::collections::BTreeMap;
use std::time::Duration;

use api_autoscaling::advance::ScalingPlan;
use api_autoscaling::group::{self, ScalingGroup};
use api_wire::error::ApiError;
use node_shared::records::{RecordStore, RecordTransaction, decode};
use raft::command::items::StoredItem;
use tokio::time::Instant;

use super::Reconciler;
use crate::stored::{self, StoredGroup, StoredReports};

/// The pause between the rounds of a group that is at rest or fails.
const REST: Duration = Duration::from_secs(5);
/// A supervisor that has not renewed its report for this long loses its instances.
const SILENCE_MAX: Duration = Duration::from_secs(40);
/// How long supervisors may take to join a new group. Terraform gives up at a failed activity.
const JOIN_MS_MAX: u64 = 60_000;
const NO_CAPACITY: &str = "no machine has room for more workers: run `millrace workers` for this group, \
                       and check its log";

/// What a leader remembers between a group's rounds. A new leader starts without it.
pub(super) struct ReconcileProgress {
    /// The version of the record when the last round began.
    version: u64,
    ended: Instant,
    is_changing: bool,
    /// Why the back end rejected the last number.
    rejection: Option<String>,
    /// How long each supervisor's latest renewal has been seen. An outage does not count.
    silences: BTreeMap<(String, u64), Duration>,
}

impl ReconcileProgress {
    pub(super) fn new() -> ReconcileProgress {
        ReconcileProgress {
            version: 0,
            ended: Instant::now(),
            is_changing: true,
            rejection: None,
            silences: BTreeMap::new(),
        }
    }

    pub(super) fn is_due(&self, item: &StoredItem) -> bool {
        self.is_changing || item.version != self.version || self.ended.elapsed() >= REST
    }

    pub(super) async fn round(
        &mut self,
        reconciler: &Reconciler,
        state: &RecordStore,
        item: &StoredItem,
    ) {
        (self.version, self.is_changing) = (item.version, false);
        if let Ok((_, StoredGroup(group))) = decode(&item.value) {
            let is_settled =
                group.count(group::InstanceLifecycle::InService) as usize == group.instances.len();
            self.is_changing = !is_settled && group.error.is_none();
            let outcome = if group.runs_processes {
                self.reconcile_processes(state, &group).await
            } else {
                self.reconcile_remote(reconciler, state, &group).await
            };
            if let Err(error) = outcome {
                tracing::debug!(group = group.name, ?error, "cannot update a scaling group");
                self.silences.clear();
            }
        }
        self.ended = Instant::now();
    }

    async fn reconcile_processes(
        &mut self,
        state: &RecordStore,
        seen: &ScalingGroup,
    ) -> Result<(), ApiError> {
        let (before, passed) = (&self.silences, self.ended.elapsed().min(REST));
        let update = state.update(|tx| async move {
            let mut silences = BTreeMap::new();
            let Some(mut group) = reread(&tx, seen).await? else {
                return Ok(silences);
            };
            let StoredReports(mut supervisors) = tx.get(&group.id).await?.unwrap_or_default();
            supervisors.0.retain(|id, supervisor| {
                let renewal = (id.clone(), supervisor.renewed_ms);
                let silence = before.get(&renewal).map_or(Duration::ZERO, |time| *time + passed);
                silences.insert(renewal, silence);
                silence < SILENCE_MAX
            });
            let plan = group.advance(&supervisors.observed(&group), tx.now.0);
            let has_room = supervisors.launch(&mut group, plan.capacity);
            tx.put(&group.id, &StoredReports(supervisors)).await?;
            let is_new = tx.now.0.saturating_sub(group.created_ms) < JOIN_MS_MAX;
            commit(&tx, group, plan, (!has_room && !is_new).then_some(NO_CAPACITY)).await?;
            Ok(silences)
        });
        self.silences = update.await?;
        Ok(())
    }

    async fn reconcile_remote(
        &mut self,
        reconciler: &Reconciler,
        state: &RecordStore,
        seen: &ScalingGroup,
    ) -> Result<(), ApiError> {
        let template = reconciler.templates.get(&seen.template);
        let observed =
            &reconciler.remotes.observe(template).await.map_err(|error| format!("{error:#}"));
        let failure = match observed {
            Ok(replicas) => self.rejection.as_deref().or(replicas.failure.as_deref()),
            Err(error) => Some(error.as_str()),
        };
        let update = state.update(|tx| async move {
            let Some(mut group) = reread(&tx, seen).await? else {
                return Ok(None);
            };
            let plan = match observed {
                Ok(replicas) => group.advance(&replicas.observed(&group), tx.now.0),
                Err(_) => ScalingPlan::default(),
            };
            let capacity = plan.capacity;
            commit(&tx, group, plan, failure).await?;
            Ok(Some(capacity))
        });
        let (Some(capacity), Ok(replicas)) = (update.await?, observed) else {
            return Ok(());
        };
        self.rejection = None;
        if capacity != replicas.desired {
            let set = reconciler.remotes.set(template, replicas, capacity).await;
            self.is_changing = seen.error.is_none();
            self.rejection = set.err().map(|error| format!("{error:#}"));
        }
        Ok(())
    }
}

/// The current record, unless the group was replaced since this node's replica showed it.
async fn reread(
    tx: &RecordTransaction,
    seen: &ScalingGroup,
) -> Result<Option<ScalingGroup>, ApiError> {
    let group = stored::load(tx, &seen.name).await?;
    Ok(group.filter(|group| group.id == seen.id))
}

async fn commit(
    tx: &RecordTransaction,
    mut group: ScalingGroup,
    mut plan: ScalingPlan,
    failure: Option<&str>,
) -> Result<(), ApiError> {
    match failure {
        Some(failure) => plan.notifications.extend(group.fail(failure, tx.now.0)),
        None => group.error = None,
    }
    stored::save(tx, &group, plan.notifications).await?;
    if plan.is_deleted {
        stored::remove(tx, &group).await?;
    }
    Ok(())
}
