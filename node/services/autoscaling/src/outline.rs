//! Groups and what their alarms watch, for the map of an account.

use std::collections::{BTreeMap, BTreeSet};

use api_autoscaling::group::InstanceLifecycle;
use api_cloudwatch::alarm::AlarmDefinition;
use node_shared::records::{decode, local_items};
use serde::{Deserialize, Serialize};
use tokio::task::consume_budget;

use crate::stored::StoredGroup;

/// An Auto Scaling group. Nodes exchange it as JSON.
#[derive(Clone, Serialize, Deserialize)]
pub struct GroupOutline {
    /// Its ARN.
    pub arn: String,
    /// Its name.
    pub name: String,
    /// The workers that are ready.
    pub in_service: u32,
    /// `DesiredCapacity`.
    pub desired: u32,
    /// The back end's error, while it fails.
    pub error: Option<String>,
    /// The dimensions, by name and value, of the metrics that trigger its policies.
    pub dimensions: BTreeSet<(String, String)>,
}

/// The groups in this node's replica of an account's alarms.
pub async fn outline_groups(replica: &raft::group::Group) -> Vec<GroupOutline> {
    let (mut groups, mut by_policy) = (Vec::new(), BTreeMap::new());
    for item in local_items::<StoredGroup>(replica) {
        if let Ok((name, StoredGroup(group))) = decode(&item.value) {
            by_policy.extend(group.policies.values().map(|one| (one.arn.clone(), groups.len())));
            groups.push(GroupOutline {
                arn: group.arn(),
                name,
                in_service: group.count(InstanceLifecycle::InService),
                desired: group.desired,
                error: group.error,
                dimensions: BTreeSet::new(),
            });
        }
        consume_budget().await;
    }
    if by_policy.is_empty() {
        return groups;
    }
    for item in local_items::<AlarmDefinition>(replica) {
        // Most alarms scale nothing, and a search is much cheaper than parsing.
        if str::from_utf8(&item.value).is_ok_and(|json| json.contains(":autoscaling:"))
            && let Ok((_, alarm)) = decode::<AlarmDefinition>(&item.value)
        {
            for at in alarm.all_actions().filter_map(|action| by_policy.get(action)) {
                groups[*at].dimensions.extend(dimensions(&alarm));
            }
        }
        consume_budget().await;
    }
    groups
}

fn dimensions(alarm: &AlarmDefinition) -> impl Iterator<Item = (String, String)> {
    let queries = alarm.config.metrics.iter().flatten();
    let lists = queries.filter_map(|query| query.metric_stat.as_ref()?.metric.dimensions.as_ref());
    let all = lists.chain(&alarm.config.dimensions).flatten();
    all.map(|dimension| (dimension.name.clone(), dimension.value.clone()))
}
