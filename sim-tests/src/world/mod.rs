//! A simulated host's environment: everything passed to `node::run`, with fault controls.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use raft::env::encryption::Cipher;
use raft::env::{Clock, Env, IoPool, RandomSource, Uptime};
use raft::feature_level::FeatureLevel;
use raft::probe::ReplicaProbe;
use raft::types::Millis;
use tokio::time::Instant;

mod absent;
mod bit_rot;
mod bucket;
mod checkpoints;
mod disk;
mod host;
mod host_faults;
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

pub(crate) use absent::{AbsentFile, FileKind, remove_files, restore_files};
pub(crate) use bit_rot::without_bit_rot;
pub(crate) use bucket::MemoryBucket;
pub(crate) use checkpoints::{corrupt_checkpoint, lose_checkpoint};
pub(crate) use disk::{damage, wipe};
pub(crate) use host_faults::{CrashPoint, HostFaults};
pub(crate) use latent::DamageAllowance;

use crate::rng::Rng;
use disk::SimDisk;
use host::SimHost;
pub(crate) use net::SimNet;
use readers::TaskReaders;
pub(crate) use signatures::ChecksumSigner;
pub(crate) use store::MemoryStore;
pub(crate) use tiering::{SimTiering, bytes_below};
use workers::TaskWorkers;

/// The world of one life of a host. `seed` is this life's; the dials are the host's.
pub(crate) fn env(
    seed: u64,
    faults: &Arc<HostFaults>,
    probe: Option<Arc<dyn ReplicaProbe>>,
) -> Env {
    faults.begin_incarnation();
    Env {
        level: FeatureLevel::LATEST,
        clock: Arc::new(SimClock(faults.clone())),
        uptime: Arc::new(SimUptime(Instant::now())),
        random: Arc::new(SeededRandom(AtomicU64::new(seed))),
        disk: Arc::new(SimDisk::new(faults.clone())),
        cipher: Cipher::default(),
        net: Arc::new(SimNet),
        workers: Arc::new(TaskWorkers(faults.clone())),
        io: IoPool::new(TaskReaders(faults.clone())),
        host: Arc::new(SimHost(faults.clone())),
        probe,
    }
}

struct SimClock(Arc<HostFaults>);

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

impl RandomSource for SeededRandom {
    fn next_u64(&self) -> u64 {
        let mut rng = Rng::new(self.0.load(Ordering::Relaxed));
        let drawn = rng.next();
        self.0.store(rng.next(), Ordering::Relaxed);
        drawn
    }
}
