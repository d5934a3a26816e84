//! The running simulation, and what faults can do to it. Each [`SimHost`] has a node on it; the
//! [`Observations`] sees every step of every replica.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use raft::feature_level::FeatureLevel;
use turmoil::Sim;

use crate::history::Timeline;
use crate::rng::Rng;
use crate::world::names;

mod cluster;
mod host;
mod observations;
mod probe;

pub(crate) use cluster::LIVE_SEGMENTS;
pub use cluster::SimCluster;
pub(crate) use host::DiskDamage;
pub use host::SimHost;
pub use observations::{LastOccurrence, Observations};

/// How long a message takes at least.
pub(crate) const LATENCY_MIN: Duration = Duration::from_millis(1);

/// Something to be done later.
pub(crate) type DeferredStep = Box<dyn FnOnce(&mut SimStage)>;

/// The simulation, seen from outside.
pub struct SimStage {
    pub(crate) sim: Sim<'static>,
    pub(crate) hosts: Vec<Arc<SimHost>>,
    /// What it is a simulation of.
    pub cluster: Arc<SimCluster>,
    /// The numbers of its clients.
    pub(crate) clients: Vec<usize>,
    pub(crate) timeline: Timeline,
    /// What replicas do.
    pub(crate) watch: Arc<Observations>,
    /// Nodes that ended by themselves, and when they are started again.
    pub(crate) restarts: Vec<(Duration, u64)>,
    /// Pairs of nodes between which all messages take just as long.
    pub(crate) fixed_latency_links: BTreeSet<(u64, u64)>,
    /// What is to be done, and when.
    pub(crate) steps: Vec<(Duration, DeferredStep)>,
}

impl SimStage {
    /// A node, drawn.
    pub(crate) fn any_node(&self, rng: &mut Rng) -> u64 {
        rng.range(1..self.cluster.nodes + 1)
    }

    /// A group of some nodes, and the others; neither is empty.
    pub fn two_sides(&self, rng: &mut Rng) -> (Vec<u64>, Vec<u64>) {
        let all: Vec<u64> = (1..=self.cluster.nodes).collect();
        let size = rng.range(1..self.cluster.nodes) as usize;
        let mut rest = all;
        let mut side = Vec::new();
        for _ in 0..size {
            side.push(rest.remove(rng.below(rest.len())));
        }
        (side, rest)
    }

    pub(crate) fn host(&self, node: u64) -> &Arc<SimHost> {
        &self.hosts[node as usize - 1]
    }

    /// Ends a node's process at once; what it wrote stays.
    pub fn kill(&mut self, node: u64) {
        self.host(node).hold(true);
        self.sim.bounce(names::node(node));
        self.restarts.retain(|(_, other)| *other != node);
    }

    /// Takes a node's power: what it did not sync is lost or torn.
    pub(crate) fn power_loss(&mut self, node: u64) {
        self.sim.crash(names::node(node));
        self.kill(node);
        self.damage(node, DiskDamage::LostPages);
    }

    /// Lets a killed node start.
    pub fn start(&mut self, node: u64) {
        self.host(node).hold(false);
    }

    /// Asks a node to end. It is started again some time after it did.
    pub(crate) fn request_shutdown(&mut self, node: u64) {
        self.host(node).request_shutdown();
    }

    /// Has a node run with a level from its next life on, and asks it to end.
    pub(crate) fn run_level(&mut self, node: u64, level: FeatureLevel) {
        self.host(node).set_level(level);
        self.request_shutdown(node);
    }

    /// Harms the disk of a node, which must be down.
    pub(crate) fn damage(&mut self, node: u64, damage: DiskDamage) {
        self.host(node).schedule_damage(damage);
    }

    /// Harms the disk of the one node whose data may be destroyed, which must be down.
    pub(crate) fn damage_victim(&mut self, damage: DiskDamage) {
        self.host(self.cluster.victim).schedule_damage(damage);
    }

    /// Nothing passes between two nodes any more, from the first to the second.
    pub fn cut(&mut self, from: u64, to: u64) {
        self.sim.partition_oneway(names::node(from), names::node(to));
    }

    /// Everything passes again.
    pub fn heal(&mut self, from: u64, to: u64) {
        self.sim.repair_oneway(names::node(from), names::node(to));
    }

    /// Cuts or mends a node from all clients.
    pub(crate) fn hide_from_clients(&mut self, node: u64, hidden: bool) {
        for client in &self.clients {
            let client = names::client(*client);
            if hidden {
                self.sim.partition(names::node(node), client);
            } else {
                self.sim.repair(names::node(node), client);
            }
        }
    }

    /// Messages between two nodes take so long at most, unless they are [held
    /// up](SimStage::fix_latency).
    pub fn delay(&mut self, a: u64, b: u64, latency: Duration) {
        if self.fixed_latency_links.contains(&(a.min(b), a.max(b))) {
            return;
        }
        self.sim.set_link_max_message_latency(names::node(a), names::node(b), latency);
    }

    /// Messages between two nodes take just so long.
    pub(crate) fn fix_latency(&mut self, a: u64, b: u64, latency: Duration) {
        self.sim.set_link_latency(names::node(a), names::node(b), latency);
        self.fixed_latency_links.insert((a.min(b), a.max(b)));
    }

    /// They take as long as any others again.
    pub(crate) fn reset_latency(&mut self, a: u64, b: u64) {
        self.sim.set_link_latency(names::node(a), names::node(b), LATENCY_MIN);
        self.fixed_latency_links.remove(&(a.min(b), a.max(b)));
        self.delay(a, b, self.cluster.latency_max);
    }

    /// Breaks the connections between two nodes now and then: so many of a thousand messages do.
    pub fn lose(&mut self, a: u64, b: u64, permille: u64) {
        self.sim.set_link_fail_rate(names::node(a), names::node(b), permille as f64 / 1000.0);
    }

    /// Does something some time from now.
    pub fn after(&mut self, pause: Duration, step: impl FnOnce(&mut SimStage) + 'static) {
        self.steps.push((self.now() + pause, Box::new(step)));
    }

    /// Simulated time.
    pub fn now(&self) -> Duration {
        self.sim.elapsed()
    }
}
