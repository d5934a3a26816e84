//! Alarms: their operations, the evaluator, and the changes that both make in a transaction.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use api_cloudwatch::alarm::{AlarmDefinition, HistoryEntry, limit_exceeded};
use api_cloudwatch::errors::validation;
use api_cloudwatch::{PutMetricAlarmInput, StateValue};
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use node_core::service::Backend;
use node_core::workers::Workers;
use node_shared::records::{RecordStore, RecordTransaction, RecordType};
use serde::{Deserialize, Serialize};

mod actions;
pub(crate) mod describe;
mod evaluator;
mod notifier;
pub(crate) mod ops;

pub use actions::{PolicyRunner, PolicyTrigger};

/// The most alarms of an account in a region. One node evaluates them all.
const ALARMS_MAX: u32 = 5_000;
/// AWS's limit on the composite alarms that name one alarm.
const PARENTS_MAX: usize = 150;

type Result<T> = std::result::Result<T, ApiError>;

/// What handlers and workers share.
#[derive(Clone, Default)]
pub(crate) struct AlarmsShared {
    pub(crate) policies: Option<Arc<dyn PolicyRunner>>,
    pub(crate) evaluations: Arc<AlarmOutcomes>,
    pub(crate) notifications: Arc<AlarmOutcomes>,
}

/// Counts successes and failures.
#[derive(Default)]
pub(crate) struct AlarmOutcomes([AtomicU64; 2]);

impl AlarmOutcomes {
    fn add(&self, is_ok: bool, count: usize) {
        self.0[usize::from(is_ok)].fetch_add(count as u64, Ordering::Relaxed);
    }

    pub(crate) fn get(&self, is_ok: bool) -> u64 {
        self.0[usize::from(is_ok)].load(Ordering::Relaxed)
    }
}

impl AlarmsShared {
    pub(crate) fn add_workers(&self, backend: &Backend, workers: &mut Workers) {
        workers.add(evaluator::AlarmEvaluator { backend: backend.clone(), alarms: self.clone() });
        workers.add(notifier::AlarmNotifier {
            backend: backend.clone(),
            outcomes: self.notifications.clone(),
        });
    }
}

/// The number of alarms.
#[derive(Default, Serialize, Deserialize)]
struct Count(u32);

impl RecordType for Count {
    const TABLE: u8 = 4;
    const IS_WORK: bool = false;
}

/// Creates or updates an alarm for another service, and returns its ARN.
///
/// # Errors
/// Those of `PutMetricAlarm`. Permissions are not checked.
pub async fn put_managed(
    transaction: &RecordTransaction,
    input: PutMetricAlarmInput,
) -> Result<String> {
    let arn = arn(&transaction.state, &input.alarm_name);
    put(transaction, AlarmDefinition::metric(arn.clone(), input)?).await?;
    Ok(arn)
}

/// Deletes an alarm if it exists, even if a composite alarm names it.
pub async fn delete_managed(transaction: &RecordTransaction, name: &str) -> Result<()> {
    let Some(alarm) = transaction.get::<AlarmDefinition>(name).await? else {
        return Ok(());
    };
    unlink(transaction, &alarm).await?;
    count(transaction, -1).await?;
    transaction.append(name, &HistoryEntry::configuration(&alarm, "Delete", transaction.now.0));
    transaction.remove::<AlarmDefinition>(name).await
}

/// Whether an alarm exists and has the state `ALARM`.
pub async fn is_in_alarm(transaction: &RecordTransaction, name: &str) -> Result<bool> {
    let alarm = transaction.get::<AlarmDefinition>(name).await?;
    Ok(alarm.is_some_and(|alarm| alarm.status.value == StateValue::Alarm))
}

/// The names and ARNs of all alarms, by the ARNs of their actions.
pub async fn by_action(state: &RecordStore) -> Result<BTreeMap<String, Vec<(String, String)>>> {
    let mut found: BTreeMap<String, Vec<_>> = BTreeMap::new();
    for (name, alarm) in state.scan::<AlarmDefinition>().await? {
        for action in BTreeSet::from_iter(alarm.all_actions()) {
            found.entry(action.clone()).or_default().push((name.clone(), alarm.arn.clone()));
        }
    }
    Ok(found)
}

fn arn(state: &RecordStore, name: &str) -> String {
    Arn::new("cloudwatch", &state.region, &state.account, &format!("alarm:{name}")).to_string()
}

/// Stores new settings. As on AWS, an existing alarm keeps its state and its tags.
async fn put(transaction: &RecordTransaction, new: AlarmDefinition) -> Result<()> {
    let now_ms = transaction.now.0;
    let (change, mut alarm) = match transaction.get::<AlarmDefinition>(new.name()).await? {
        Some(old) if old.alarm_type() != new.alarm_type() => {
            return Err(validation(format!("{} is already a {}.", old.name(), old.alarm_type())));
        }
        Some(mut old) => {
            unlink(transaction, &old).await?;
            (old.config, old.rule, old.due_ms, old.held_at) = (new.config, new.rule, 0, None);
            old.suppressor = new.suppressor;
            ("Update", old)
        }
        None => {
            count(transaction, 1).await?;
            ("Create", AlarmDefinition { changed_ms: now_ms, ..new })
        }
    };
    alarm.configured_ms = now_ms;
    if let Some(name) = alarm.suppressor_name()
        && (name == alarm.name() || transaction.get::<AlarmDefinition>(name).await?.is_none())
    {
        return Err(validation(format!("ActionsSuppressor must be another alarm, not {name}.")));
    }
    link(transaction, &alarm).await?;
    transaction.append(alarm.name(), &HistoryEntry::configuration(&alarm, change, now_ms));
    transaction.put(alarm.name(), &alarm).await
}

async fn count(transaction: &RecordTransaction, added: i32) -> Result<()> {
    let Count(before) = transaction.get("").await?.unwrap_or_default();
    if added > 0 && before >= ALARMS_MAX {
        return Err(limit_exceeded(format!("A region can have at most {ALARMS_MAX} alarms.")));
    }
    transaction.put("", &Count(before.saturating_add_signed(added))).await
}

/// Adds an alarm to its children's parents. A cycle is rejected, because it might never settle.
async fn link(transaction: &RecordTransaction, alarm: &AlarmDefinition) -> Result<()> {
    let (mut pending, mut seen) = (alarm.children(), BTreeSet::new());
    for name in &pending {
        let absent = || validation(format!("The alarm {name} in AlarmRule does not exist."));
        let mut child: AlarmDefinition = transaction.get(name).await?.ok_or_else(absent)?;
        child.parents.insert(alarm.name().to_owned());
        if child.parents.len() > PARENTS_MAX {
            return Err(limit_exceeded(format!("{PARENTS_MAX} rules already name {name}.")));
        }
        transaction.put(name, &child).await?;
    }
    while let Some(name) = pending.pop_first() {
        if name == alarm.name() {
            return Err(validation("AlarmRule must not create a cycle."));
        }
        if seen.insert(name.clone()) {
            pending
                .extend(transaction.get(&name).await?.iter().flat_map(AlarmDefinition::children));
        }
    }
    Ok(())
}

async fn unlink(transaction: &RecordTransaction, alarm: &AlarmDefinition) -> Result<()> {
    for mut child in children(transaction, alarm).await? {
        child.parents.remove(alarm.name());
        transaction.put(child.name(), &child).await?;
    }
    Ok(())
}

async fn children(
    transaction: &RecordTransaction,
    alarm: &AlarmDefinition,
) -> Result<Vec<AlarmDefinition>> {
    let mut children = Vec::new();
    for name in alarm.children() {
        children.extend(transaction.get::<AlarmDefinition>(&name).await?);
    }
    Ok(children)
}
