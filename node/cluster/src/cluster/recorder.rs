//! Records changes in a node's state in the journal. `notices` samples that state once a second,
//! so no request pays for it, and a condition that is shorter may be missed.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use node_core::admission::{Admission, FullParts};
use node_core::journal::{Journal, JournalKind};
use node_core::metrics::RequestMetrics;
use node_core::routing::catalog::CatalogView;
use raft::groups::Groups;
use raft::types::GroupId;

use crate::group_events::about_group;

/// Samples without a throttled request after which throttling has ended.
const QUIET_SAMPLES: u32 = 10;

/// Remembers what was last recorded, to find what has started or ended since.
pub(crate) struct ClusterEventRecorder {
    pub(super) journal: Journal,
    requests: Arc<RequestMetrics>,
    admission: Arc<Admission>,
    quarantined: BTreeSet<GroupId>,
    full: FullParts,
    throttled: Episodes,
}

impl ClusterEventRecorder {
    pub(crate) fn new(
        journal: Journal,
        requests: Arc<RequestMetrics>,
        admission: Arc<Admission>,
    ) -> ClusterEventRecorder {
        ClusterEventRecorder {
            journal,
            requests,
            admission,
            quarantined: BTreeSet::new(),
            full: FullParts::default(),
            throttled: Episodes::default(),
        }
    }

    pub(super) fn sample(&mut self, catalog: &CatalogView, groups: &Groups) {
        self.sample_quarantines(catalog, groups);
        let full = self.admission.full_parts();
        let before = std::mem::replace(&mut self.full, full);
        for (resource, was, is) in
            [("disk", before.disk, full.disk), ("memory", before.memory, full.memory)]
        {
            if was != is {
                let action = if is { "started" } else { "ended" };
                self.journal.record(JournalKind::Throttle, |event| event.of(action, resource));
            }
        }
        for (operation, ended) in self.throttled.sample(self.requests.take_throttled()) {
            self.journal.record(JournalKind::Throttle, |event| match ended {
                None => event.of("started", operation),
                Some(requests) => event.of("ended", operation).with("requests", requests),
            });
        }
    }

    fn sample_quarantines(&mut self, catalog: &CatalogView, groups: &Groups) {
        let mut released = std::mem::take(&mut self.quarantined);
        for quarantine in groups.quarantined() {
            let (group, broken) = (quarantine.group, quarantine.broken);
            self.quarantined.insert(group);
            if !released.remove(&group) {
                self.journal.record(JournalKind::Quarantine, |event| {
                    let event = about_group(event, "quarantined", catalog, group);
                    event.with("cause", broken.cause.name())
                });
            }
        }
        for group in released {
            self.journal.record(JournalKind::Quarantine, |event| {
                about_group(event, "released", catalog, group)
            });
        }
    }
}

/// The operations that are being throttled.
#[derive(Default)]
struct Episodes(BTreeMap<&'static str, Episode>);

#[derive(Default)]
struct Episode {
    requests: u64,
    quiet_samples: u32,
}

impl Episodes {
    /// Takes the requests throttled since the last sample. Returns the episodes that have started
    /// (`None`) or ended (with their number of requests).
    fn sample(
        &mut self,
        throttled: BTreeMap<&'static str, u64>,
    ) -> Vec<(&'static str, Option<u64>)> {
        let mut changes = Vec::new();
        self.0.values_mut().for_each(|episode| episode.quiet_samples += 1);
        for (operation, requests) in throttled {
            let episode = self.0.entry(operation).or_default();
            if episode.requests == 0 {
                changes.push((operation, None));
            }
            episode.requests += requests;
            episode.quiet_samples = 0;
        }
        self.0.retain(|operation, episode| {
            let has_ended = episode.quiet_samples >= QUIET_SAMPLES;
            changes.extend(has_ended.then_some((*operation, Some(episode.requests))));
            !has_ended
        });
        changes
    }
}

#[test]
fn throttling_with_short_gaps_starts_and_ends_once() {
    let mut episodes = Episodes::default();
    let mut changes = Vec::new();
    for sample in 0..30 {
        let throttled = [0, 1, 8].contains(&sample).then_some(("Publish", 5));
        let changed = episodes.sample(throttled.into_iter().collect());
        changes.extend(changed.into_iter().map(|(_, ended)| (sample, ended)));
    }
    assert_eq!(changes, [(0, None), (8 + QUIET_SAMPLES, Some(15))]);
}
