//! Faults of the files of all nodes, which leave a good copy of everything. No client may lose
//! anything, and no node may give up.
//!
//! Only [`Scenario::with_damage_if`](crate::scenario::Scenario::with_damage_if) schedules them,
//! because any other loss of data might take the last good copy.

use std::time::Duration;

use super::{Fault, Ongoing};
use crate::rng::Rng;
use crate::stage::{Harm, Stage};
use crate::world::{FileKind, Share};

/// The checkpoints or the payload files are absent for one start, as after an incomplete copy.
pub(crate) const ABSENCE: Fault = Fault {
    name: "absence",
    percent: 0,
    times_max: 1,
    lasts_ms: 1_500..3_000,
    clock_slack: Duration::ZERO,
    begin: absence,
};

/// All nodes restart, and each finds damage in other places (`world/latent.rs`).
pub(crate) const LATENT_DAMAGE: Fault = Fault {
    name: "latent_damage",
    percent: 0,
    times_max: 1,
    lasts_ms: 100..1_000,
    clock_slack: Duration::ZERO,
    begin: latent_damage,
};

fn absence(stage: &mut Stage, mut rng: Rng) -> Ongoing {
    let kind = *rng.pick(&[FileKind::Checkpoints, FileKind::Payloads]);
    restart_all(stage, || Harm::TakeAway(kind));
    Ongoing::new(format!("all nodes restart without their {kind:?}"), |stage| {
        restart_all(stage, || Harm::PutBack);
    })
}

fn latent_damage(stage: &mut Stage, rng: Rng) -> Ongoing {
    let hosts = stage.cluster.nodes;
    for node in 1..=hosts {
        stage.kill(node);
        stage.harm(node, Harm::Latent(Share { host: node - 1, hosts, rng: rng.clone() }));
    }
    Ongoing::new("all nodes are killed, and their files are damaged".to_owned(), move |stage| {
        (1..=hosts).for_each(|node| stage.start(node));
    })
}

fn restart_all(stage: &mut Stage, harm: impl Fn() -> Harm) {
    for node in 1..=stage.cluster.nodes {
        stage.kill(node);
        stage.harm(node, harm());
        stage.start(node);
    }
}
