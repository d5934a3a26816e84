//! Derives a terminating pod's outcome from its StatefulSet's desired size.

use serde::Deserialize;

/// The fields of a StatefulSet that determine which pods should exist.
#[derive(Debug, Deserialize)]
pub(super) struct StatefulSet {
    #[serde(default)]
    metadata: Metadata,
    spec: Spec,
}

#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Metadata {
    deletion_timestamp: Option<String>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Spec {
    /// The API server defaults this to 1.
    replicas: u64,
    #[serde(default)]
    ordinals: Ordinals,
}

#[derive(Debug, Default, Deserialize)]
struct Ordinals {
    #[serde(default)]
    start: u64,
}

/// The future of a terminating pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PodOutcome {
    /// The pod returns with its volume.
    Restarts,
    /// The StatefulSet no longer includes the pod.
    ScaledAway,
    /// All pods are terminating. They may return together with their volumes, and there is no node
    /// to move data to.
    StopsWithAll,
}

impl StatefulSet {
    /// The outcome for the pod with this ordinal.
    pub(super) fn outcome_of(&self, ordinal: u64) -> PodOutcome {
        let end = self.spec.ordinals.start.saturating_add(self.spec.replicas);
        if self.spec.replicas == 0 || self.metadata.deletion_timestamp.is_some() {
            PodOutcome::StopsWithAll
        } else if ordinal >= end {
            PodOutcome::ScaledAway
        } else {
            PodOutcome::Restarts
        }
    }
}

/// Splits a pod's name into its StatefulSet's name and its ordinal.
pub(super) fn split_pod_name(pod: &str) -> Option<(&str, u64)> {
    let (stateful_set, ordinal) = pod.rsplit_once('-')?;
    Some((stateful_set, ordinal.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn outcomes(set: &str, ordinals: std::ops::RangeInclusive<u64>) -> Vec<PodOutcome> {
        let set: StatefulSet = serde_json::from_str(set).unwrap();
        ordinals.map(|ordinal| set.outcome_of(ordinal)).collect()
    }

    #[test]
    fn the_pods_beyond_the_last_one_are_dismissed() {
        use PodOutcome::{Restarts, ScaledAway};
        let three =
            r#"{"metadata": {"name": "m"}, "spec": {"replicas": 3, "ordinals": {"start": 1}}}"#;
        assert_eq!(outcomes(three, 2..=5), [Restarts, Restarts, ScaledAway, ScaledAway]);
        let from_zero = r#"{"spec": {"replicas": 3}}"#;
        assert_eq!(outcomes(from_zero, 2..=3), [Restarts, ScaledAway]);
    }

    #[test]
    fn a_cluster_that_rests_or_is_deleted_dismisses_nobody() {
        let scaled_to_zero = r#"{"spec": {"replicas": 0, "ordinals": {"start": 1}}}"#;
        assert_eq!(outcomes(scaled_to_zero, 1..=1), [PodOutcome::StopsWithAll]);
        let deleted = r#"{"metadata": {"deletionTimestamp": "2026-01-01T00:00:00Z"}, "spec": {"replicas": 1}}"#;
        assert_eq!(outcomes(deleted, 0..=1), [PodOutcome::StopsWithAll, PodOutcome::StopsWithAll]);
    }

    #[test]
    fn a_pods_name_ends_with_its_number() {
        assert_eq!(split_pod_name("my-millrace-12"), Some(("my-millrace", 12)));
        assert_eq!(split_pod_name("millrace"), None);
        assert_eq!(split_pod_name("my-millrace"), None);
    }
}
