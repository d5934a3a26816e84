//! The sizes of groups, for Prometheus and for CloudWatch. A node reports the groups that it leads.

use api_autoscaling::group::{InstanceLifecycle, ScalingGroup};
use api_autoscaling::settings::METRICS as METRIC_NAMES;
use node_core::meters::{GaugeReading, Gauges, MeterNamespace};
use node_core::metrics::MetricsPage;
use node_core::service::Backend;
use node_core::workers::frame::WorkNeed;
use node_shared::records;
use raft::command::catalog::{ResourceKey, ResourceType};

use crate::stored::StoredGroup;

node_core::declare_metrics! {
    /// The metrics of Auto Scaling.
    METRICS;

    DESIRED: Gauge One ["account", "region", "scaling_group"] "millrace_scaling_desired_instances"
        "The desired capacity of an Auto Scaling group (CloudWatch: GroupDesiredCapacity).";
    IN_SERVICE: Gauge One ["account", "region", "scaling_group"] "millrace_scaling_in_service_instances"
        "Workers that were ready when last observed (CloudWatch: GroupInServiceInstances).";
    FAILING: Gauge One ["account", "region", "scaling_group"] "millrace_scaling_failing"
        "1 while the group's back end fails, else 0.";
}

const NAMESPACE: MeterNamespace =
    MeterNamespace { name: "AWS/AutoScaling", dimension: "AutoScalingGroupName" };
/// The most groups with series on a page.
const GROUPS_MAX: usize = 1_000;

pub(crate) async fn collect(backend: &Backend, page: &mut MetricsPage) {
    for_each_led_group(backend, GROUPS_MAX, |group| {
        let labels =
            || [&group.account, &group.region, &group.name].map(|text| text.clone().into());
        page.gauge(&DESIRED, labels(), u64::from(group.desired));
        page.gauge(&IN_SERVICE, labels(), u64::from(group.count(InstanceLifecycle::InService)));
        page.gauge(&FAILING, labels(), u64::from(group.error.is_some()));
    })
    .await;
}

/// Reports the metrics that `EnableMetricsCollection` has enabled.
pub(crate) async fn sample(backend: &Backend, gauges: &mut Gauges) {
    for_each_led_group(backend, usize::MAX, |group| {
        let enabled = METRIC_NAMES.iter().filter(|name| group.metrics.contains(**name));
        let readings = enabled
            .map(|name| {
                (NAMESPACE.metric(name, "None"), GaugeReading::Number(group.metric(name).into()))
            })
            .collect();
        let key = ResourceKey {
            resource_type: ResourceType::Alarms.into(),
            account: group.account,
            region: group.region,
            name: group.name,
        };
        gauges.set(&key, readings);
    })
    .await;
}

async fn for_each_led_group(backend: &Backend, max: usize, mut visit: impl FnMut(ScalingGroup)) {
    let mut items = Vec::new();
    for group in backend.groups.list() {
        if records::need::<StoredGroup>(backend, &group) == WorkNeed::Turn
            && group.leads_with_lease()
        {
            items.extend(records::local_items::<StoredGroup>(&group));
        }
    }
    for item in items.iter().take(max) {
        if let Ok((_, StoredGroup(group))) = records::decode(&item.value) {
            visit(group);
        }
        tokio::task::yield_now().await;
    }
}
