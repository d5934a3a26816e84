//! The records of groups. They are in the same Raft group as their account's alarms.

use std::collections::BTreeMap;

use api_autoscaling::ensure;
use api_autoscaling::errors::check_count;
use api_autoscaling::group::ScalingGroup;
use api_autoscaling::notification::ScalingNotification;
use api_autoscaling::supervisors::SupervisorReports;
use node_core::service::ServiceRequest;
use node_shared::records::{self, RecordStore, RecordTransaction, RecordType};
use serde::{Deserialize, Serialize};

use crate::Result;

const GROUPS_MAX: usize = 100;
/// The account and region that hold all claims. No caller can name this region.
const CLAIMS: (&str, &str) = ("000000000000", "_");

/// A group, under its name.
#[derive(Serialize, Deserialize)]
pub(crate) struct StoredGroup(pub(crate) ScalingGroup);

impl RecordType for StoredGroup {
    const TABLE: u8 = 16;
    const IS_WORK: bool = true;
}

/// The reports of a group's supervisors, under the group's id.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct StoredReports(pub(crate) SupervisorReports);

impl RecordType for StoredReports {
    const TABLE: u8 = 17;
    const IS_WORK: bool = false;
}

/// The list of groups, under the empty name.
#[derive(Default, Serialize, Deserialize)]
struct Index {
    /// The template of each group.
    groups: BTreeMap<String, String>,
    /// Raising this makes all unfinished creations start again.
    fence: u64,
}

impl RecordType for Index {
    const TABLE: u8 = 30;
    const IS_WORK: bool = false;
}

/// The only account and region that may have a group with a template, under the template's name.
#[derive(Serialize, Deserialize)]
struct Claim {
    account: String,
    region: String,
    /// Makes each claim a write, so that a concurrent one conflicts.
    id: String,
}

impl RecordType for Claim {
    const TABLE: u8 = 31;
    const IS_WORK: bool = false;
}

pub(crate) async fn load(
    transaction: &RecordTransaction,
    name: &str,
) -> Result<Option<ScalingGroup>> {
    Ok(transaction.get(name).await?.map(|StoredGroup(group)| group))
}

pub(crate) async fn save(
    transaction: &RecordTransaction,
    group: &ScalingGroup,
    notifications: Vec<ScalingNotification>,
) -> Result<()> {
    for own in notifications {
        transaction.notify(&records::PendingNotification {
            topic: own.topic,
            source: group.arn(),
            subject: own.subject,
            message: own.message,
        });
    }
    transaction.put(&group.name, &StoredGroup(group.clone())).await
}

pub(crate) async fn add(transaction: &RecordTransaction, group: &ScalingGroup) -> Result<()> {
    let mut index = index(transaction).await?;
    index.groups.insert(group.name.clone(), group.template.clone());
    check_count(index.groups.len(), GROUPS_MAX, "groups per account and region")?;
    transaction.put("", &index).await?;
    save(transaction, group, Vec::new()).await
}

pub(crate) async fn remove(transaction: &RecordTransaction, group: &ScalingGroup) -> Result<()> {
    let mut index = index(transaction).await?;
    index.groups.remove(&group.name);
    transaction.put("", &index).await?;
    transaction.remove::<StoredReports>(&group.id).await?;
    transaction.remove::<StoredGroup>(&group.name).await
}

/// The names of all groups, in order.
pub(crate) async fn names(state: &RecordStore) -> Result<Vec<String>> {
    let index: Index = state.get("").await?.unwrap_or_default();
    Ok(index.groups.into_keys().collect())
}

/// Ensures that no other group in the cluster has the template if `creation` commits.
///
/// A claim is never released, so a crash leaves nothing to clean up. It is taken from a holder that
/// has no such group. The holder may be about to commit one, but it read its index before it
/// claimed. So a write to that index stops it.
pub(crate) async fn claim(
    request: &ServiceRequest<'_>,
    creation: &RecordTransaction,
    template: &str,
) -> Result<()> {
    let fence = |transaction: RecordTransaction| async move {
        let mut index = index(&transaction).await?;
        let is_free = index.groups.values().all(|used| used != template);
        ensure!(is_free, "The launch template {template} is in use by another group");
        index.fence += 1;
        transaction.put("", &index).await
    };
    fence(creation.clone()).await?;
    let take = |transaction: RecordTransaction| async move {
        let (account, region) = (creation.state.account.clone(), creation.state.region.clone());
        if let Some(old) = transaction.get::<Claim>(template).await?
            && (old.account != account || old.region != region)
        {
            let holder = RecordStore::create(request, &old.account, &old.region).await?;
            holder.update(fence).await?;
        }
        let id = transaction.random_id();
        transaction.put(template, &Claim { account, region, id }).await
    };
    RecordStore::create(request, CLAIMS.0, CLAIMS.1).await?.update(take).await
}

async fn index(transaction: &RecordTransaction) -> Result<Index> {
    Ok(transaction.get("").await?.unwrap_or_default())
}
