//! Derives the status of a run from its Deployments and pods.

use std::net::SocketAddr;

use serde_json::Value;

use super::objects::{JOB_MANAGER, REST_PORT, ROLE_LABEL, RUN_LABEL};
use crate::jvm::INTERRUPTED;
use crate::platform::DeploymentStatus;

pub(super) fn of(run: u64, deployments: &[Value], pods: &[Value]) -> DeploymentStatus {
    // After half a start or half a stop, steering removes the rest and starts again.
    let is_current = |it: &Value| run_of(it) == Some(run) && !is_ending(it);
    if !matches!(deployments, [first, second] if is_current(first) && is_current(second)) {
        return DeploymentStatus::Absent;
    }
    let mut pods = pods.iter().filter(|pod| !is_ending(pod));
    let problem = deployments.iter().chain(pods.clone()).find_map(|object| {
        Some(format!("{}: {}", text(&object["metadata"]["name"]), problem(object)?))
    });
    let Some(manager) = pods.find(|it| it["metadata"]["labels"][ROLE_LABEL] == JOB_MANAGER) else {
        return DeploymentStatus::Pending(problem);
    };
    // Flink's high availability handles kills and the host's faults.
    let failure = last_exit(manager).filter(|exit| exit["exitCode"] == 1);
    let cause = failure.and_then(|exit| exit["message"].as_str());
    if let Some(cause) = cause.filter(|cause| !cause.starts_with(INTERRUPTED)) {
        return DeploymentStatus::Exited(Err(cause.to_owned()));
    }
    let Ok(address) = text(&manager["status"]["podIP"]).parse() else {
        return DeploymentStatus::Pending(problem);
    };
    let rest = format!("http://{}", SocketAddr::new(address, REST_PORT));
    DeploymentStatus::Started { dashboard: rest.clone(), rest, problem }
}

/// Why a Deployment cannot create pods, or why a pod does not run.
fn problem(object: &Value) -> Option<String> {
    let blocks = |it: &&Value| it["type"] == "ReplicaFailure" || it["reason"] == "Unschedulable";
    let state = &container(object)["state"];
    let found = items(&object["status"]["conditions"])
        .find(blocks)
        .or(last_exit(object).filter(|_| state["running"].is_null()))
        .or(state.get("waiting").filter(|it| it["message"].is_string()))?;
    let parts = ["reason", "message"].iter().filter_map(|key| found[key].as_str());
    Some(Vec::from_iter(parts).join(": "))
}

fn last_exit(pod: &Value) -> Option<&Value> {
    ["state", "lastState"].iter().find_map(|key| container(pod)[key].get("terminated"))
}

/// The status of Flink's container. Admission webhooks may have added others.
fn container(pod: &Value) -> &Value {
    let found = items(&pod["status"]["containerStatuses"]).find(|it| it["name"] == "flink");
    found.unwrap_or(&Value::Null)
}

pub(super) fn run_of(object: &Value) -> Option<u64> {
    text(&object["metadata"]["labels"][RUN_LABEL]).parse().ok()
}

pub(super) fn is_ending(object: &Value) -> bool {
    object["metadata"]["deletionTimestamp"].is_string()
}

pub(super) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

pub(super) fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_a_complete_run_is_adopted() {
        let mut ending = deployment("7");
        ending["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z".into();
        let with = |other: Value| of(7, &[deployment("7"), other], &[]);
        assert!(matches!(with(deployment("7")), DeploymentStatus::Pending(None)));
        assert!(matches!(with(deployment("6")), DeploymentStatus::Absent));
        assert!(matches!(with(ending), DeploymentStatus::Absent));
        assert!(matches!(of(7, &[deployment("7")], &[]), DeploymentStatus::Absent));
    }

    #[test]
    fn only_its_own_failure_ends_a_job_manager() {
        let after = |exit: Value| {
            let container = json!({ "name": "flink", "lastState": { "terminated": exit } });
            let pod = json!({
                "metadata": { "name": "pod", "labels": { ROLE_LABEL: JOB_MANAGER } },
                "status": { "podIP": "10.0.0.1", "containerStatuses": [container] },
            });
            match of(7, &[deployment("7"), deployment("7")], &[pod]) {
                DeploymentStatus::Started { problem: Some(problem), .. } => Ok(problem),
                DeploymentStatus::Exited(Err(cause)) => Err(cause),
                other => panic!("{other:?}"),
            }
        };
        let failed = json!({ "exitCode": 1, "message": "line 3" });
        assert_eq!(after(failed), Err("line 3".to_owned()));
        let killed = json!({ "exitCode": 137, "reason": "OOMKilled" });
        assert_eq!(after(killed), Ok("pod: OOMKilled".to_owned()));
        assert!(after(json!({ "exitCode": 1, "message": INTERRUPTED })).is_ok());
    }

    fn deployment(run: &str) -> Value {
        json!({ "metadata": { "labels": { RUN_LABEL: run } } })
    }
}
