//! The worker that evaluates the alarms of the groups that this node leads.
//!
//! It decides from a parsed copy of the local replica. Only an alarm that must act gets a
//! transaction, which reads it and decides again. So two leaders cannot both act on one change.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use api_cloudwatch::alarm::{AlarmDefinition, CompositeRule, HistoryEntry};
use api_cloudwatch::math::{PeriodValue, QueryPlan};
use futures::StreamExt;
use node_core::service::Backend;
use node_core::workers::frame::{WorkNeed, Worker, WorkerTurn};
use node_shared::records::{self, RecordStore, RecordTransaction, decode, led_group, local_items};
use raft::command::items::StoredItem;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::WorkerWake;
use raft::planted::{PlantedBug, planted};
use raft::types::Millis;
use tokio::task::yield_now;
use tokio::time::{sleep, timeout};

use super::actions::announce;
use super::{AlarmsShared, Result, children};
use crate::query::{QueryJob, evaluate};

/// The points that one batch of alarms reads, and a generous size for each.
const BATCH_POINTS: usize = 2_000;
const POINT_BYTES: usize = 512;
const TRANSACTIONS_MAX: usize = 16;
/// The pause between rounds. It bounds the cost of a busy group.
const PAUSE: Duration = Duration::from_millis(100);
/// The longest time without a round, and the wait after a failure.
const ROUND_MS: u64 = 10_000;
/// Older points are not acted on: this node may have been frozen.
const STALE_MS: u64 = 30_000;
const HISTORY_BYTES_MAX: usize = 8 << 20;

pub(super) struct AlarmEvaluator {
    pub(super) backend: Backend,
    pub(super) alarms: AlarmsShared,
}

/// A parsed alarm. Its `due_ms` and `scaled_ms` also advance when nothing is written.
struct Cached {
    version: u64,
    alarm: AlarmDefinition,
    plan: Option<QueryPlan>,
    rule: Option<CompositeRule>,
    /// Set only by [`PlantedBug::StepRepeated`].
    forgets_step: bool,
}

type Cache = BTreeMap<String, Cached>;

impl Worker for AlarmEvaluator {
    const NAME: &'static str = "alarms";
    /// A turn lasts while this node leads a group with alarms. The budget bounds their work.
    const TURNS_MAX: usize = usize::MAX;
    const BYTES_MAX: usize = 32 << 20;

    fn wakes_on(wake: WorkerWake) -> bool {
        records::wakes_on(wake)
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.backend.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        records::need::<AlarmDefinition>(&self.backend, group)
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        let Backend { env, groups, .. } = &self.backend;
        let state = RecordStore::of_group(&self.backend, turn.group)?;
        let mut applied = groups.get(turn.group)?.replica().applied();
        let (mut cache, mut trimmed_ms) = (Cache::new(), 0);
        while let Some(now) = env.clock.stamp() {
            let Some(group) = led_group(groups, turn.group) else {
                break;
            };
            applied.mark_unchanged();
            if now.0.abs_diff(trimmed_ms) >= ROUND_MS {
                trimmed_ms = now.0;
                state.trim(&local_items::<HistoryEntry>(&group), HISTORY_BYTES_MAX).await;
            }
            let items = local_items::<AlarmDefinition>(&group);
            drop(group);
            if items.is_empty() {
                return None;
            }
            refresh(&mut cache, items).await;
            self.evaluate_rules(&state, &cache).await;
            self.evaluate_metrics(turn, &state, &mut cache).await;
            sleep(PAUSE).await;
            let metric_alarms = cache.values().filter(|cached| cached.plan.is_some());
            let ends = cache.values().filter_map(|cached| cached.alarm.suppression?.end_ms());
            let due_ms = metric_alarms.map(|cached| cached.alarm.due_ms).chain(ends).min();
            let wait_ms = due_ms.unwrap_or(u64::MAX).saturating_sub(env.clock.now().0);
            let wait = Duration::from_millis(wait_ms.min(ROUND_MS));
            if let Ok(Err(_closed)) = timeout(wait, applied.changed()).await {
                break;
            }
        }
        Some(PAUSE)
    }
}

impl AlarmEvaluator {
    async fn evaluate_rules(&self, state: &RecordStore, cache: &Cache) {
        for (name, cached) in cache {
            let Some(rule) = &cached.rule else { continue };
            let children = rule.children.iter().filter_map(|child| cache.get(child));
            let children = Vec::from_iter(children.map(|child| &child.alarm));
            let alarm = &cached.alarm;
            let suppressor = alarm.suppressor_name().and_then(|name| cache.get(name));
            let now_ms = self.backend.env.clock.now().0;
            let suppression = alarm.suppression_at(suppressor.map(|own| &own.alarm), now_ms);
            if rule.decide(alarm, &children).is_some() || suppression != alarm.suppression {
                let outcome = state.update(|transaction| self.apply_rule(transaction, name)).await;
                self.count(&cached.alarm, &outcome);
            }
            tokio::task::consume_budget().await;
        }
    }

    async fn apply_rule(&self, transaction: RecordTransaction, name: &str) -> Result<()> {
        let Some(mut alarm) = transaction.get::<AlarmDefinition>(name).await? else {
            return Ok(());
        };
        let children = children(&transaction, &alarm).await?;
        let rule = alarm.parsed_rule();
        let status = rule.and_then(|rule| rule.decide(&alarm, &Vec::from_iter(&children)));
        match status {
            Some(status) => self.alarms.enter(&transaction, alarm, status, &[]).await,
            None => announce(&transaction, &mut alarm).await,
        }
    }

    async fn evaluate_metrics(&self, turn: &WorkerTurn, state: &RecordStore, cache: &mut Cache) {
        let now_ms = self.backend.env.clock.now().0;
        let is_due = |cached: &&mut Cached| cached.plan.is_some() && cached.alarm.due_ms <= now_ms;
        let mut due = Vec::from_iter(cache.values_mut().filter(is_due));
        while !due.is_empty() {
            let (mut batch, mut points) = (Vec::new(), 0);
            while let Some(cached) = due.pop_if(|_| points < BATCH_POINTS) {
                points += cached.alarm.points_max();
                batch.push(cached);
            }
            let _held = turn.budget().reserve(points * POINT_BYTES).await;
            self.evaluate_batch(state, batch).await;
            yield_now().await;
        }
    }

    async fn evaluate_batch(&self, state: &RecordStore, batch: Vec<&mut Cached>) {
        let Some(Millis(now_ms)) = self.backend.env.clock.stamp() else {
            return;
        };
        let jobs = Vec::from_iter(batch.iter().filter_map(|cached| {
            let window = cached.alarm.window(now_ms);
            Some(QueryJob {
                plan: cached.plan.as_ref()?,
                start_seconds: window.start,
                end_seconds: window.end,
            })
        }));
        let results = evaluate(&self.backend, &state.account, &state.region, &jobs).await;
        let all = batch.into_iter().zip(results).map(|(cached, points)| async move {
            // Metrics that cannot be read are not missing data, so the state stays.
            let outcome = match points {
                Ok(points) => self.act(state, cached, &points, now_ms).await,
                Err(error) => Err(error),
            };
            self.count(&cached.alarm, &outcome);
            let retry_ms = if outcome.is_ok() { u64::MAX } else { now_ms + ROUND_MS };
            cached.alarm.due_ms = cached.alarm.next_due_ms(now_ms).min(retry_ms);
        });
        let all = futures::stream::iter(Vec::from_iter(all));
        all.buffer_unordered(TRANSACTIONS_MAX).collect::<()>().await;
    }

    async fn act(
        &self,
        state: &RecordStore,
        cached: &mut Cached,
        points: &[PeriodValue],
        now_ms: u64,
    ) -> Result<()> {
        let (seen, forgets_step) = (&cached.alarm, std::mem::take(&mut cached.forgets_step));
        let repeats = |alarm: &AlarmDefinition| alarm.repeats_scaling(now_ms) || forgets_step;
        let value = seen.decide(points, now_ms);
        let Some(value) = value.filter(|value| *value != seen.status.value || repeats(seen)) else {
            return Ok(());
        };
        let values = &Vec::from_iter(seen.evaluated(points).iter().map(|point| point.value));
        let change = |transaction: RecordTransaction| async move {
            let alarm = transaction.get::<AlarmDefinition>(seen.name()).await?;
            let is_fresh = transaction.now.0 < now_ms + STALE_MS;
            match alarm
                .filter(|alarm| is_fresh && alarm.config == seen.config && alarm.due_ms <= now_ms)
            {
                Some(mut alarm) if alarm.status.value != value => {
                    alarm.due_ms = alarm.next_due_ms(now_ms);
                    let status = alarm.explain(value, points, now_ms);
                    self.alarms.enter(&transaction, alarm, status, values).await
                }
                Some(alarm) if repeats(&alarm) => {
                    self.alarms.repeat(&transaction, alarm, values).await
                }
                _ => Ok(()),
            }
        };
        // Boxed, because few alarms of a batch get here.
        Box::pin(state.update(change)).await?;
        cached.alarm.scaled_ms = now_ms;
        Ok(())
    }

    fn count(&self, alarm: &AlarmDefinition, outcome: &Result<()>) {
        self.alarms.evaluations.add(outcome.is_ok(), 1);
        if let Err(error) = outcome {
            tracing::debug!(alarm = alarm.arn, ?error, "an alarm was not evaluated");
        }
    }
}

/// Parses the items that have changed. No two writes of a group have the same version.
async fn refresh(cache: &mut Cache, items: Vec<StoredItem>) {
    let forgets_step = cache.is_empty() && planted(PlantedBug::StepRepeated);
    let mut new = BTreeSet::from_iter(items.iter().map(|item| item.version));
    cache.retain(|_, cached| new.remove(&cached.version));
    for StoredItem { version, value, .. } in items {
        if new.contains(&version)
            && let Ok((name, alarm)) = decode::<AlarmDefinition>(&value)
        {
            let (plan, rule) = (alarm.plan().ok(), alarm.parsed_rule());
            cache.insert(name, Cached { version, alarm, plan, rule, forgets_step });
            yield_now().await;
        }
    }
}
