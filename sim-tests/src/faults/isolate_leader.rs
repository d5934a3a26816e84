//! A leader is isolated from its peers while clients still reach it. It must stop answering.

use std::time::Duration;

use raft::types::GroupId;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const ISOLATE_LEADER: SimFault = SimFault {
    name: "isolate_leader",
    percent: 75,
    times_max: 6,
    duration_ms: 3_000..9_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let mut leaders = stage.watch.leaders();
    // Clients feel it most where their messages are.
    leaders.retain(|(group, _)| *group != GroupId::CATALOG);
    let node = match leaders.as_slice() {
        [] => stage.any_node(&mut rng),
        leaders => rng.pick(leaders).1.0,
    };
    let others: Vec<u64> = (1..=stage.cluster.nodes).filter(|other| *other != node).collect();
    for other in &others {
        stage.cut(node, *other);
        stage.cut(*other, node);
    }
    OngoingFault::new(format!("node {node}, a leader, is alone"), move |stage| {
        for other in &others {
            stage.heal(node, *other);
            stage.heal(*other, node);
        }
    })
}
