//! A node dies, and a faulty disk loses or corrupts one of its checkpoints. The node must detect
//! this, and fetch the state from a peer before it takes part again.

use std::time::Duration;

use raft::types::GroupId;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::{DiskDamage, SimStage};

pub(super) const LOST_CHECKPOINT: SimFault = SimFault {
    name: "lost_checkpoint",
    percent: 20,
    times_max: 3,
    duration_ms: 50..2_000,
    clock_slack: Duration::ZERO,
    begin,
};

/// Groups have the first numbers.
const GROUPS: u64 = 6;

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    // The same node each time: a state that no node has any more is not to be had.
    let node = stage.cluster.victim;
    let group = GroupId(rng.range(0..GROUPS));
    stage.kill(node);
    let (description, damage) = match rng.range(0..2) {
        0 => ("loses", DiskDamage::LostCheckpoint(group)),
        _ => ("finds another", DiskDamage::CorruptCheckpoint(group, rng)),
    };
    stage.damage(node, damage);
    OngoingFault::new(
        format!("node {node} is killed and {description} checkpoint of {group}"),
        move |stage| {
            stage.start(node);
        },
    )
}
