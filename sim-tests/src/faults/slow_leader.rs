//! A leader has high latency. Its peers receive all its messages, but their responses come too late
//! to count.

use std::time::Duration;

use raft::types::NodeId;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const SLOW_LEADER: SimFault = SimFault {
    name: "slow_leader",
    percent: 30,
    times_max: 4,
    duration_ms: 3_000..9_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let leaders = stage.watch.leaders();
    let node = match leaders.as_slice() {
        [] => stage.any_node(&mut rng),
        leaders => rng.pick(leaders).1.0,
    };
    let led = leaders.iter().filter(|(_, leader)| *leader == NodeId(node));
    let led: Vec<String> = led.map(|(group, _)| group.to_string()).collect();
    let others: Vec<u64> = (1..=stage.cluster.nodes).filter(|other| *other != node).collect();
    let latency = Duration::from_millis(rng.range(400..900));
    for other in &others {
        stage.fix_latency(node, *other, latency);
    }
    let description = format!(
        "messages from and to node {node}, which leads {}, take {latency:?}",
        led.join(" ")
    );
    OngoingFault::new(description, move |stage| {
        for other in &others {
            stage.reset_latency(node, *other);
        }
    })
}
