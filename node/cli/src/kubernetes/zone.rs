//! Finds the failure zone of this pod's machine. The zone is in the Kubernetes node's labels, not
//! the pod's.

use std::path::Path;
use std::time::Duration;

use node_cluster::cluster::identity;
use node_core::http_client::KubernetesApi;
use raft::env::Env;
use serde::Deserialize;
use tokio::time::Instant;

/// How long a starting node tries to learn its zone.
const TIMEOUT: Duration = Duration::from_secs(15);
const RETRY_PAUSE: Duration = Duration::from_secs(1);
/// The file in the data directory that caches the last zone found.
const CACHE_FILE: &str = "kubernetes-zone";

/// The fields of a Kubernetes Node that give its location.
#[derive(Debug, Deserialize)]
struct Machine {
    metadata: Metadata,
}

#[derive(Debug, Deserialize)]
struct Metadata {
    #[serde(default)]
    labels: Labels,
}

#[derive(Debug, Default, Deserialize)]
struct Labels {
    #[serde(rename = "topology.kubernetes.io/zone")]
    zone: Option<String>,
}

/// The zone of the Kubernetes node `machine`, else the zone cached by an earlier start, else
/// `configured`. A node must be able to start without the API server. Volumes stay in their zone,
/// so the cached zone is correct unless the volume was moved.
pub async fn find(env: &Env, machine: &str, data_dir: &Path, configured: String) -> String {
    let found = match KubernetesApi::of_this_pod(env) {
        Ok(api) => query_with_retries(&api, machine, TIMEOUT).await,
        Err(error) => Err(error),
    };
    cache_or_fall_back(env, found, data_dir, configured)
}

async fn query_with_retries(
    api: &KubernetesApi,
    machine: &str,
    timeout: Duration,
) -> anyhow::Result<Option<String>> {
    let end = Instant::now() + timeout;
    loop {
        match query_zone(api, machine).await {
            Ok(zone) => return Ok(zone),
            Err(error) if Instant::now() + RETRY_PAUSE >= end => return Err(error),
            Err(error) => tracing::debug!(%error, "no zone yet"),
        }
        tokio::time::sleep(RETRY_PAUSE).await;
    }
}

async fn query_zone(api: &KubernetesApi, machine: &str) -> anyhow::Result<Option<String>> {
    let machine: Option<Machine> = api.get(&format!("/api/v1/nodes/{machine}")).await?;
    Ok(machine.and_then(|machine| machine.metadata.labels.zone))
}

fn cache_or_fall_back(
    env: &Env,
    found: anyhow::Result<Option<String>>,
    data_dir: &Path,
    configured: String,
) -> String {
    match found {
        Ok(Some(zone)) => {
            let cached = env
                .disk
                .create_dir_all(data_dir)
                .and_then(|()| identity::replace(env, data_dir, CACHE_FILE, zone.as_bytes()));
            if let Err(error) = cached {
                tracing::warn!(%error, "could not save the zone");
            }
            tracing::info!(zone, "read the zone from Kubernetes");
            zone
        }
        Ok(None) => {
            tracing::info!(zone = configured, "the machine has no zone");
            configured
        }
        Err(error) => {
            let cached = identity::read(env, &data_dir.join(CACHE_FILE)).ok().flatten();
            let zone = cached.and_then(|zone| String::from_utf8(zone).ok()).unwrap_or(configured);
            tracing::warn!(zone, error = format!("{error:#}"), "could not read the machine's zone");
            zone
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_found_is_remembered_until_something_else_is_found() {
        let env = Env::real().unwrap();
        let directory = tempfile::tempdir().unwrap();
        let data = directory.path().join("not-there-yet");
        let cache_or_fall_back =
            |found| cache_or_fall_back(&env, found, &data, "configured".to_owned());
        let unknown = || Err(anyhow::anyhow!("no answer"));
        assert_eq!(cache_or_fall_back(unknown()), "configured");
        assert_eq!(cache_or_fall_back(Ok(Some("a-long-zone".to_owned()))), "a-long-zone");
        assert_eq!(cache_or_fall_back(unknown()), "a-long-zone");
        assert_eq!(cache_or_fall_back(Ok(Some("b".to_owned()))), "b");
        assert_eq!(cache_or_fall_back(unknown()), "b");
        assert_eq!(cache_or_fall_back(Ok(None)), "configured");
    }
}
