//! A simulated host's environment: everything passed to `node::run`, with fault controls.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use raft::env::encryption::Cipher;
use raft::env::{Clock, Env, Io, Random, Uptime};
use raft::feature_level::Level;
use raft::probe::Probe;
use raft::types::Millis;
use tokio::time::Instant;

mod absent;
mod bit_rot;
mod bucket;
mod checkpoints;
mod dials;
mod disk;
mod host;
mod latent;
mod log;
pub(crate) mod names;
mod net;
mod pages;
mod readers;
mod signatures;
mod store;
mod tiering;
mod workers;

pub(crate) use absent::{AbsentFile, FileKind, put_back, take_away};
pub(crate) use bit_rot::without_bit_rot;
pub(crate) use bucket::Bucket;
pub(crate) use checkpoints::{lose_checkpoint, spoil_checkpoint};
pub(crate) use dials::{Dials, Ending};
pub(crate) use disk::{damage, wipe};
pub(crate) use latent::Share;

use crate::rng::Rng;
use disk::SimDisk;
use host::SimHost;
pub(crate) use net::SimNet;
use readers::TaskReaders;
pub(crate) use signatures::Checksums;
pub(crate) use store::MemoryStore;
pub(crate) use tiering::{Tiering, bytes_below};
use workers::TaskWorkers;

/// The world of one life of a host. `seed` is this life's; the dials are the host's.
pub(crate) fn env(seed: u64, dials: &Arc<Dials>, probe: Option<Arc<dyn Probe>>) -> Env {
    dials.begin_life();
    Env {
        level: Level::LATEST,
        clock: Arc::new(SimClock(dials.clone())),
        uptime: Arc::new(SimUptime(Instant::now())),
        random: Arc::new(SeededRandom(AtomicU64::new(seed))),
        disk: Arc::new(SimDisk::new(dials.clone())),
        cipher: Cipher::default(),
        net: Arc::new(SimNet),
        workers: Arc::new(TaskWorkers(dials.clone())),
        io: Io::new(TaskReaders(dials.clone())),
        host: Arc::new(SimHost(dials.clone())),
        probe,
    }
}

struct SimClock(Arc<Dials>);

impl Clock for SimClock {
    fn now(&self) -> Millis {
        let now = self.0.correct_time();
        let now = u64::try_from(now.as_millis()).unwrap_or(u64::MAX);
        Millis(now.saturating_add_signed(self.0.clock_offset_ms()))
    }
}

/// Time since this life of the host began. A simulated machine is never suspended.
struct SimUptime(Instant);

impl Uptime for SimUptime {
    fn uptime(&self) -> Duration {
        self.0.elapsed()
    }
}

/// Draws are independent of each other even if two threads of a host raced for them: it has one.
struct SeededRandom(AtomicU64);

impl Random for SeededRandom {
    fn next_u64(&self) -> u64 {
        let mut rng = Rng::new(self.0.load(Ordering::Relaxed));
        let drawn = rng.next();
        self.0.store(rng.next(), Ordering::Relaxed);
        drawn
    }
}
