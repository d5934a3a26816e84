//! A rolling upgrade: some nodes start at an earlier feature level and are upgraded one by one. The
//! first may roll back once before the last is upgraded. The cluster's level cannot rise until
//! then.

use std::collections::BTreeSet;
use std::time::Duration;

use raft::feature_level::Level;

use super::{Fault, Ongoing};
use crate::rng::Rng;
use crate::stage::Stage;

pub(crate) const UPGRADE: Fault = Fault {
    name: "upgrade",
    percent: 40,
    times_max: 1,
    lasts_ms: 8_000..20_000,
    clock_slack: Duration::ZERO,
    begin,
};

/// Of a hundred nodes, so many begin at the level before, if any do.
const OLD_PERCENT: u64 = 70;
/// Of a hundred upgrades, so many go back once.
const BACK_PERCENT: u64 = 40;

/// What an upgrade begins with.
pub(crate) struct Before {
    /// The nodes that begin at an earlier level: at least one.
    pub(crate) nodes: BTreeSet<u64>,
    /// That level, one of those before the latest.
    pub(crate) level: Level,
}

impl Before {
    /// Drawn for so many nodes from the upgrade's own generator, whatever was drawn from it before.
    pub(crate) fn draw(nodes: u64, upgrade: &Rng) -> Before {
        let mut rng = upgrade.child("old nodes");
        let one = rng.range(1..nodes + 1);
        let mut old: BTreeSet<u64> = (1..=nodes).filter(|_| rng.percent(OLD_PERCENT)).collect();
        old.insert(one);
        let mut rng = upgrade.child("old level");
        Before {
            nodes: old,
            level: Level(rng.range(Level::OLDEST.0.into()..Level::LATEST.0.into()) as u32),
        }
    }
}

fn begin(stage: &mut Stage, mut rng: Rng) -> Ongoing {
    let Before { nodes: old, level: before } = Before::draw(stage.cluster.nodes, &rng);
    let pause = Duration::from_millis(rng.range(500..3_000));
    let mut turns: Vec<(u64, Level)> = old.iter().map(|node| (*node, Level::LATEST)).collect();
    if turns.len() > 1 && rng.percent(BACK_PERCENT) {
        let (first, _) = turns[0];
        turns.splice(1..1, [(first, before), (first, Level::LATEST)]);
    }
    for (turn, (node, level)) in turns.into_iter().enumerate() {
        stage.after(pause * turn as u32, move |stage| stage.run_level(node, level));
    }
    Ongoing::new(
        format!("nodes {old:?} are upgraded from level {before}, one each {pause:?}"),
        |_| {},
    )
}
