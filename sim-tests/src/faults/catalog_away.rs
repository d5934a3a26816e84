//! Two nodes, one of which leads a queue, reach only each other. All other nodes are isolated.
//!
//! With five nodes the catalog loses its majority, but queues with replicas on both nodes may keep
//! theirs. Those queues must keep working, and their acknowledged writes must survive.

use std::time::Duration;

use raft::types::GroupId;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const CATALOG_AWAY: SimFault = SimFault {
    name: "catalog_away",
    percent: 15,
    times_max: 1,
    duration_ms: 20_000..90_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let mut leaders = stage.watch.leaders();
    leaders.retain(|(group, _)| *group != GroupId::CATALOG);
    let one = match leaders.as_slice() {
        [] => stage.any_node(&mut rng),
        leaders => rng.pick(leaders).1.0,
    };
    let others: Vec<u64> = (1..=stage.cluster.nodes).filter(|node| *node != one).collect();
    let other = *rng.pick(&others);
    let nodes = 1..=stage.cluster.nodes;
    let pairs: Vec<(u64, u64)> = nodes
        .flat_map(|a| (a + 1..=stage.cluster.nodes).map(move |b| (a, b)))
        .filter(|pair| *pair != (one.min(other), one.max(other)))
        .collect();
    for (a, b) in &pairs {
        stage.cut(*a, *b);
        stage.cut(*b, *a);
    }
    OngoingFault::new(format!("only nodes {one} and {other} hear of each other"), move |stage| {
        for (a, b) in &pairs {
            stage.heal(*a, *b);
            stage.heal(*b, *a);
        }
    })
}
