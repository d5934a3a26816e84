//! A rolling upgrade to the next release, which some nodes run from the start. The others are
//! upgraded one by one, and the first may roll back once. The cluster's level rises at the end.

use std::collections::BTreeSet;
use std::time::Duration;

use raft::feature_level::FeatureLevel;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(crate) const UPGRADE: SimFault = SimFault {
    name: "upgrade",
    percent: 40,
    times_max: 1,
    duration_ms: 8_000..20_000,
    clock_slack: Duration::ZERO,
    begin,
};

/// Of a hundred nodes, so many begin with this release.
const OLD_PERCENT: u64 = 70;
/// Of a hundred upgrades, so many go back once.
const BACK_PERCENT: u64 = 40;
/// The last restart comes this early in a cluster of any size, so that the run settles in time.
const SPAN_MAX: Duration = Duration::from_secs(18);

/// The nodes that are upgraded: at least one. Earlier draws from `upgrade` have no effect.
pub(crate) fn old_nodes(nodes: u64, upgrade: &Rng) -> BTreeSet<u64> {
    let mut rng = upgrade.child("old nodes");
    let one = rng.range(1..nodes + 1);
    let mut old: BTreeSet<u64> = (1..=nodes).filter(|_| rng.percent(OLD_PERCENT)).collect();
    old.insert(one);
    old
}

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let old = old_nodes(stage.cluster.nodes, &rng);
    let pause = Duration::from_millis(rng.range(500..3_000));
    let mut turns: Vec<(u64, FeatureLevel)> =
        old.iter().map(|node| (*node, FeatureLevel::NEXT)).collect();
    if turns.len() > 1 && rng.percent(BACK_PERCENT) {
        let (first, _) = turns[0];
        turns.splice(1..1, [(first, FeatureLevel::LATEST), (first, FeatureLevel::NEXT)]);
    }
    let pause = pause.min(SPAN_MAX / (turns.len() as u32 - 1).max(1));
    for (turn, (node, level)) in turns.into_iter().enumerate() {
        stage.after(pause * turn as u32, move |stage| stage.run_level(node, level));
    }
    OngoingFault::new(format!("nodes {old:?} are upgraded, one each {pause:?}"), |_| {})
}
