//! The Kubernetes objects of a run.

use std::collections::BTreeMap;

use anyhow::Context;
use api_analytics::runner::ApplicationCredentials;
use serde_json::{Value, json};

use super::status::{items, text};
use crate::jvm::{JvmRole, JvmSpec};

pub(super) const APPLICATION_LABEL: &str = "millrace/application";
pub(super) const RUN_LABEL: &str = "millrace/run";
pub(super) const ROLE_LABEL: &str = "millrace/role";
pub(super) const JOB_MANAGER: &str = "job-manager";
pub(super) const TASK_MANAGER: &str = "task-manager";
pub(super) const REST_PORT: u16 = 8081;
const MOUNT_PATH: &str = "/var/run/millrace";

/// A collection of the API server.
#[derive(Clone, Copy)]
pub(super) struct KubernetesKind {
    pub(super) api: &'static str,
    pub(super) plural: &'static str,
}

pub(super) const DEPLOYMENT: KubernetesKind = kind("apis/apps/v1", "deployments");
pub(super) const POD: KubernetesKind = kind("api/v1", "pods");
pub(super) const POD_TEMPLATE: KubernetesKind = kind("api/v1", "podtemplates");
pub(super) const SECRET: KubernetesKind = kind("api/v1", "secrets");
const CONFIG_MAP: KubernetesKind = kind("api/v1", "configmaps");
const NETWORK_POLICY: KubernetesKind = kind("apis/networking.k8s.io/v1", "networkpolicies");
const ROLE: KubernetesKind = kind("apis/rbac.authorization.k8s.io/v1", "roles");
const ROLE_BINDING: KubernetesKind = kind(ROLE.api, "rolebindings");
const SERVICE_ACCOUNT: KubernetesKind = kind("api/v1", "serviceaccounts");

const fn kind(api: &'static str, plural: &'static str) -> KubernetesKind {
    KubernetesKind { api, plural }
}

/// The name of an application's Secret. The names of its other objects start with it.
pub(super) fn name(application: &str) -> String {
    format!("flink-{application}")
}

/// Adds the options that all pods share.
pub(super) fn configure(options: &mut BTreeMap<String, String>, namespace: &str, recovery: &str) {
    for (key, value) in [
        ("high-availability.type", "kubernetes"),
        ("high-availability.storageDir", recovery),
        ("kubernetes.namespace", namespace),
        ("rest.port", &REST_PORT.to_string()),
        // Otherwise a restarted job manager would run an ended job again.
        ("job-result-store.delete-on-commit", "false"),
        ("application-result-store.delete-on-commit", "false"),
    ] {
        options.insert(key.to_owned(), value.to_owned());
    }
}

/// `launch` is that of the job manager.
pub(super) fn secret(
    launch: &JvmSpec,
    credentials: Option<&ApplicationCredentials>,
    owner: &Value,
) -> Value {
    let worker = JvmSpec { role: JvmRole::TaskManager, ..launch.clone() };
    let secret = json!({ "stringData": {
        JOB_MANAGER: json!(launch).to_string(),
        TASK_MANAGER: json!(worker).to_string(),
        "credentials": json!(credentials).to_string(),
    }});
    with_metadata(secret, &name(&launch.application.id), launch, owner)
}

/// The objects that `secret` owns, in the order of their creation.
///
/// Kubernetes cannot limit the right to create objects by their name. So Flink's two config maps
/// are created here, and its pods have rights to those alone.
pub(super) fn dependents(
    launch: &JvmSpec,
    secret: &Value,
    template: &Value,
) -> anyhow::Result<Vec<(KubernetesKind, Value)>> {
    let name = name(&launch.application.id);
    // Each start has its own id, so it never finds the leader or the jobs of an earlier one.
    let id = format!("{name}-{:.8}", text(&secret["metadata"]["uid"]));
    let job = launch.configuration.get("$internal.pipeline.job-id");
    let maps =
        ["cluster", job.context("the job has no id")?].map(|it| format!("{id}-{it}-config-map"));
    let role = json!({ "rules": [{
        "apiGroups": [""],
        "resources": ["configmaps"],
        "resourceNames": maps,
        "verbs": ["get", "list", "watch", "update", "patch", "delete"],
    }]});
    let binding = json!({
        "roleRef": { "kind": "Role", "name": id },
        "subjects": [{ "kind": "ServiceAccount", "name": id }],
    });
    let own = json!({ "matchLabels": { APPLICATION_LABEL: launch.application.id } });
    let policy = json!({ "spec": {
        "podSelector": own,
        "ingress": [{ "from": [{ "podSelector": own }] }],
        "egress": [{ "to": [{ "podSelector": own }] }],
    }});
    let owned = |kind, name: &str, object| (kind, with_metadata(object, name, launch, secret));
    let pods = |role, replicas| {
        let object = deployment(launch, template, &id, role, replicas);
        object.map(|object| owned(DEPLOYMENT, &format!("{name}-{role}"), object))
    };
    Ok(vec![
        owned(SERVICE_ACCOUNT, &id, json!({})),
        owned(ROLE, &id, role),
        owned(ROLE_BINDING, &id, binding),
        owned(NETWORK_POLICY, &id, policy),
        owned(CONFIG_MAP, &maps[0], expired_election()),
        owned(CONFIG_MAP, &maps[1], json!({})),
        pods(JOB_MANAGER, 1)?,
        pods(TASK_MANAGER, launch.run.parallelism.div_ceil(launch.run.slots.max(1)))?,
    ])
}

/// Without a record of an election, Flink would try to create the config map.
fn expired_election() -> Value {
    let record = json!({
        "holderIdentity": "",
        "leaseDuration": "PT1S",
        "acquireTime": "1970-01-01T00:00:00.000000Z",
        "renewTime": "1970-01-01T00:00:00.000000Z",
    });
    let annotations = json!({ "control-plane.alpha.kubernetes.io/leader": record.to_string() });
    json!({ "metadata": { "annotations": annotations } })
}

fn deployment(
    launch: &JvmSpec,
    template: &Value,
    id: &str,
    role: &str,
    replicas: u32,
) -> anyhow::Result<Value> {
    let (mut pod, application) = (template["template"].clone(), &launch.application.id);
    let container = pod.pointer_mut("/spec/containers/0");
    let container = container.context("the pod template has no container")?;
    container["args"] = json!([
        "flink",
        "exec",
        format!("--launch={MOUNT_PATH}/{role}"),
        format!("--credentials={MOUNT_PATH}/credentials"),
        "--directory=/tmp/flink",
        "--termination-log=/dev/termination-log",
        format!("-Dkubernetes.cluster-id={id}"),
        "-Djobmanager.rpc.address=$(POD_IP)",
        "-Drest.address=$(POD_IP)",
        "-Dtaskmanager.host=$(POD_IP)",
    ]);
    let address = json!({ "fieldRef": { "fieldPath": "status.podIP" } });
    push(&mut container["env"], json!({ "name": "POD_IP", "valueFrom": address }));
    // An application sees only its own directory of the shared volume.
    let mut mounts = container["volumeMounts"].as_array_mut().into_iter().flatten();
    if let Some(state) = mounts.find(|mount| mount["name"] == "state") {
        state["mountPath"] = format!("{}/{application}", text(&state["mountPath"])).into();
        state["subPath"] = application.as_str().into();
    }
    let mount = json!({ "name": "launch", "mountPath": MOUNT_PATH });
    push(&mut container["volumeMounts"], mount);
    let volume = json!({ "name": "launch", "secret": { "secretName": name(application) } });
    push(&mut pod["spec"]["volumes"], volume);
    pod["spec"]["serviceAccountName"] = id.into();
    pod["metadata"]["labels"][APPLICATION_LABEL] = application.as_str().into();
    pod["metadata"]["labels"][ROLE_LABEL] = role.into();
    Ok(json!({ "spec": {
        "replicas": replicas,
        "strategy": { "type": "Recreate" },
        "selector": { "matchLabels": { APPLICATION_LABEL: application, ROLE_LABEL: role } },
        "template": pod,
    }}))
}

fn with_metadata(mut object: Value, name: &str, launch: &JvmSpec, owner: &Value) -> Value {
    let (metadata, run) = (&mut object["metadata"], launch.run.number.to_string());
    metadata["name"] = name.into();
    metadata["labels"] = json!({ APPLICATION_LABEL: launch.application.id, RUN_LABEL: run });
    // An application's name can be too long for a label.
    metadata["annotations"]["millrace/name"] = launch.application.name.as_str().into();
    metadata["ownerReferences"] = json!([{
        "apiVersion": owner["apiVersion"],
        "kind": owner["kind"],
        "name": owner["metadata"]["name"],
        "uid": owner["metadata"]["uid"],
    }]);
    object
}

fn push(list: &mut Value, item: Value) {
    *list = items(list).cloned().chain([item]).collect();
}
