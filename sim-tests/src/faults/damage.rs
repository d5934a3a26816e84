//! Faults of the files of all nodes, which leave a good copy of everything. No client may lose
//! anything, and no node may give up.
//!
//! Only [`Scenario::with_damage_if`](crate::scenario::Scenario::with_damage_if) schedules them,
//! because any other loss of data might take the last good copy.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::{DiskDamage, SimStage};
use crate::world::{DamageAllowance, FileKind};

/// The checkpoints or the payload files are absent for one start, as after an incomplete copy.
pub(crate) const ABSENCE: SimFault = SimFault {
    name: "absence",
    percent: 0,
    times_max: 1,
    duration_ms: 1_500..3_000,
    clock_slack: Duration::ZERO,
    begin: absence,
};

/// All nodes restart, and each finds damage in other places (`world/latent.rs`).
pub(crate) const LATENT_DAMAGE: SimFault = SimFault {
    name: "latent_damage",
    percent: 0,
    times_max: 1,
    duration_ms: 100..1_000,
    clock_slack: Duration::ZERO,
    begin: latent_damage,
};

fn absence(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let kind = *rng.pick(&[FileKind::Checkpoints, FileKind::Payloads]);
    restart_all(stage, || DiskDamage::RemoveFiles(kind));
    OngoingFault::new(format!("all nodes restart without their {kind:?}"), |stage| {
        restart_all(stage, || DiskDamage::RestoreFiles);
    })
}

fn latent_damage(stage: &mut SimStage, rng: Rng) -> OngoingFault {
    let hosts = stage.cluster.nodes;
    for node in 1..=hosts {
        stage.kill(node);
        stage.damage(
            node,
            DiskDamage::Latent(DamageAllowance { host: node - 1, hosts, rng: rng.clone() }),
        );
    }
    OngoingFault::new(
        "all nodes are killed, and their files are damaged".to_owned(),
        move |stage| {
            (1..=hosts).for_each(|node| stage.start(node));
        },
    )
}

fn restart_all(stage: &mut SimStage, damage: impl Fn() -> DiskDamage) {
    for node in 1..=stage.cluster.nodes {
        stage.kill(node);
        stage.damage(node, damage());
        stage.start(node);
    }
}
