//! One sync of a node's log fails. The node must stop, and it restarts with data in the page cache
//! that is not on disk. A later power loss drops those pages, unless the node has rewritten them.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const PAGE_CACHE: SimFault = SimFault {
    name: "page_cache",
    percent: 25,
    times_max: 4,
    duration_ms: 1_500..8_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let node = stage.any_node(&mut rng);
    stage.host(node).faults.set_next_sync_fails(true);
    OngoingFault::new(format!("one sync of node {node}'s log fails"), move |stage| {
        stage.power_loss(node);
        stage.host(node).faults.set_next_sync_fails(false);
        stage.start(node);
    })
}
