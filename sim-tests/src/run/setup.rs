//! Sets up a run.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use super::client;
use crate::history::{CallRecorder, Timeline};
use crate::rng::Rng;
use crate::scenario::Scenario;
use crate::stage::{LATENCY_MIN, Observations, SimHost, SimStage};
use crate::world::{SimTiering, names};

/// 2033, so that no real date is mistaken for it.
const EPOCH: Duration = Duration::from_secs(2_000_000_000);

/// Makes the number of the next task a multiple of what tokio makes of it.
///
/// tokio numbers tasks across the whole process, and keeps those of a runtime in lists (four of
/// them) by the last bits of their numbers. When a host dies its tasks are dropped list by list, so
/// that connections and listeners close in an order that depends on how many tasks there were
/// before the run.
pub(super) fn align_task_ids() {
    const LISTS: u64 = 64;
    let Ok(runtime) = tokio::runtime::Builder::new_current_thread().build() else {
        return;
    };
    runtime.block_on(async {
        // The text of an id is its number.
        let next = || tokio::spawn(async {}).id().to_string().parse::<u64>();
        while next().is_ok_and(|id| id % LISTS != LISTS - 1) {}
    });
}

/// The simulation of a scenario, before its first step.
pub(super) fn stage(
    scenario: &Arc<Scenario>,
    timeline: &Timeline,
    watch: &Arc<Observations>,
    recorder: &Arc<CallRecorder>,
) -> SimStage {
    let mut rng = Rng::new(scenario.seed).child("turmoil");
    let mut builder = turmoil::Builder::new();
    builder
        .rng_seed(rng.next())
        .epoch(SystemTime::UNIX_EPOCH + EPOCH)
        .simulation_duration(scenario.deadline)
        .tick_duration(scenario.tick)
        .min_message_latency(LATENCY_MIN)
        .max_message_latency(scenario.latency_max)
        // A replica's connections carry more than turmoil expects of a test.
        .tcp_capacity(65_536)
        .enable_random_order();
    builder.fs().block_size(512);
    if scenario.unsynced_may_survive {
        builder.fs().sync_probability(0.2);
    }
    let mut sim = builder.build();
    let mut hosts = Vec::new();
    let cluster = Arc::new(scenario.cluster());
    for id in 1..=scenario.nodes {
        let level = scenario.first_level(id);
        let host = SimHost::new(id, level, cluster.clone(), timeline.clone(), watch.clone());
        hosts.push(host.clone());
        sim.host(names::node(id), move || host.clone().run_node());
    }
    let tiering = cluster.bucket.clone().map(|bucket| SimTiering {
        bucket,
        hosts: hosts.iter().map(|host| host.faults.clone()).collect(),
    });
    raft::planted::set_tiny_blocks(tiering.is_some());
    for this in &scenario.clients {
        let client = client::ClientHost::new(*this, scenario.clone(), recorder.clone());
        sim.client(names::client(this.number), client.work(tiering.clone()));
    }
    SimStage {
        sim,
        hosts,
        cluster,
        clients: scenario.clients.iter().map(|client| client.number).collect(),
        timeline: timeline.clone(),
        watch: watch.clone(),
        restarts: Vec::new(),
        fixed_latency_links: BTreeSet::new(),
        steps: Vec::new(),
    }
}
