//! Reads the answers of back ends that only count their workers: Kubernetes and webhooks.

use api_wire::foreign::excerpt;
use serde::Deserialize;

use crate::advance::BackendObservation;
use crate::group::{InstanceLifecycle, SIZE_MAX, ScalingGroup};

/// The numbers of a back end. They are untrusted.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct BackendReplicas {
    /// The number that it was last set to.
    pub desired: u32,
    /// Workers in any state.
    present: u32,
    ready: u32,
    /// Why it cannot reach the desired number.
    pub failure: Option<String>,
    /// The `resourceVersion` of a workload.
    pub version: String,
}

/// A Deployment or a StatefulSet of Kubernetes' `apps/v1`.
#[derive(Deserialize)]
pub struct KubernetesWorkload {
    metadata: Metadata,
    spec: Counts,
    #[serde(default)]
    status: Counts,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Metadata {
    resource_version: String,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Counts {
    replicas: u32,
    ready_replicas: u32,
}

/// A custom resource of AWS's Application Auto Scaling.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Dimension {
    desired_capacity: f64,
    actual_capacity: f64,
    scaling_status: Option<String>,
    failure_reason: Option<String>,
}

impl From<KubernetesWorkload> for BackendReplicas {
    fn from(workload: KubernetesWorkload) -> BackendReplicas {
        BackendReplicas {
            desired: workload.spec.replicas,
            present: workload.status.replicas,
            ready: workload.status.ready_replicas,
            failure: None,
            version: workload.metadata.resource_version,
        }
    }
}

impl BackendReplicas {
    /// Reads a webhook's answer to a GET. Returns `None` if it is malformed.
    pub fn of_webhook(body: &[u8]) -> Option<BackendReplicas> {
        let answer: Dimension = serde_json::from_slice(body).ok()?;
        let count = |number: f64| (number >= 0.0).then_some(number as u32);
        let reason = answer.failure_reason.as_deref().unwrap_or("no reason given");
        let has_failed = answer.scaling_status.as_deref() == Some("Failed");
        Some(BackendReplicas {
            desired: count(answer.desired_capacity)?,
            present: count(answer.actual_capacity)?,
            ready: count(answer.actual_capacity)?,
            failure: has_failed
                .then(|| excerpt(&format!("the webhook reports a failure: {reason}"))),
            version: String::new(),
        })
    }

    /// Shows the workers as numbered instances, at most [`SIZE_MAX`]. The ready ones come first.
    pub fn observed(&self, group: &ScalingGroup) -> BackendObservation {
        let instance = |number| {
            let state = match (number <= self.desired, number <= self.ready) {
                (false, _) => InstanceLifecycle::Terminating,
                (true, true) => InstanceLifecycle::InService,
                (true, false) => InstanceLifecycle::Pending,
            };
            (format!("i-{:.8}{number:09}", group.id), state)
        };
        let instances = (1..=self.desired.max(self.present).min(SIZE_MAX)).map(instance).collect();
        BackendObservation { instances, stops_by_id: false }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn states(replicas: &BackendReplicas) -> Vec<InstanceLifecycle> {
        replicas.observed(&ScalingGroup::default()).instances.into_values().collect()
    }

    #[test]
    fn only_ready_pods_are_in_service() {
        let json = r#"{"metadata": {"resourceVersion": "7"}, "spec": {"replicas": 2},
            "status": {"replicas": 3, "readyReplicas": 1}}"#;
        let replicas = serde_json::from_str::<KubernetesWorkload>(json).unwrap().into();
        assert_eq!(
            states(&replicas),
            [
                InstanceLifecycle::InService,
                InstanceLifecycle::Pending,
                InstanceLifecycle::Terminating
            ]
        );
    }

    #[test]
    fn a_webhooks_numbers_are_checked_and_capped() {
        let read = |actual| {
            let json = format!(r#"{{"desiredCapacity": 1.0, "actualCapacity": {actual}}}"#);
            BackendReplicas::of_webhook(json.as_bytes()).map(|replicas| states(&replicas).len())
        };
        assert_eq!(["2", "1e300", "-1", "null"].map(read), [Some(2), Some(1000), None, None]);
    }
}
