//! A simulated host: its node, its fault controls and its restarts.
//!
//! A node that exits is restarted after a pause, as under a supervisor. A killed process has no
//! tasks left, so the simulation's driver restarts its host.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU32, AtomicU64, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use raft::env::Env;
use raft::env::encryption::MasterKeys;
use raft::feature_level::FeatureLevel;
use raft::types::{GroupId, NodeId};
use tokio_util::sync::CancellationToken;

use super::cluster::DATA;
use super::{Observations, SimCluster};
use crate::history::Timeline;
use crate::rng::Rng;
use crate::world::{self, AbsentFile, DamageAllowance, FileKind, HostFaults, names};

/// One host.
pub struct SimHost {
    /// The node's number.
    pub id: u64,
    /// What faults turn.
    pub faults: Arc<HostFaults>,
    cluster: Arc<SimCluster>,
    timeline: Timeline,
    watch: Arc<Observations>,
    incarnations: AtomicU64,
    /// The highest level that its binary knows.
    level: AtomicU32,
    stop: Mutex<CancellationToken>,
    /// While set, a life does not begin.
    held: AtomicBool,
    /// The node has ended, and its host waits to be started anew.
    ended: AtomicBool,
    pending_damage: Mutex<Vec<DiskDamage>>,
    /// What is on the disk is not what was written. An empty one is rejected by the cluster.
    is_corrupted: AtomicBool,
    absent_files: Mutex<Vec<AbsentFile>>,
}

/// What happens to a disk between two lives.
pub(crate) enum DiskDamage {
    /// Everything is gone.
    Wipe,
    /// A sector of the log is spoilt.
    Rot(Rng),
    /// The checkpoint of a group is gone.
    LostCheckpoint(GroupId),
    /// Something in a checkpoint file of a group is spoilt.
    CorruptCheckpoint(GroupId, Rng),
    /// Power was lost, and with it pages whose sync had failed.
    LostPages,
    /// Files are damaged, but other hosts have good copies.
    Latent(DamageAllowance),
    /// Files are absent until [`DiskDamage::RestoreFiles`].
    RemoveFiles(FileKind),
    /// The absent files return.
    RestoreFiles,
}

impl SimHost {
    /// The host of node `id`, whose binary knows levels up to this one.
    pub fn new(
        id: u64,
        FeatureLevel(level): FeatureLevel,
        cluster: Arc<SimCluster>,
        timeline: Timeline,
        watch: Arc<Observations>,
    ) -> Arc<SimHost> {
        Arc::new(SimHost {
            id,
            faults: Arc::default(),
            cluster,
            timeline,
            watch,
            incarnations: AtomicU64::new(0),
            level: AtomicU32::new(level),
            stop: Mutex::default(),
            held: AtomicBool::new(false),
            ended: AtomicBool::new(false),
            pending_damage: Mutex::default(),
            is_corrupted: AtomicBool::new(false),
            absent_files: Mutex::default(),
        })
    }

    /// The host's software: one life of the node.
    pub(crate) async fn run_node(self: Arc<SimHost>) -> turmoil::Result {
        let actor = names::node(self.id);
        while self.held.load(Ordering::Relaxed) {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        self.apply_damage(&actor);
        if self.cluster.bucket.is_some() {
            tokio::spawn(self.clone().measure_payloads());
        }
        let incarnation = self.incarnations.fetch_add(1, Ordering::Relaxed) + 1;
        let seed = Rng::new(self.cluster.seed).child(&format!("{actor} life {incarnation}")).next();
        let stop = CancellationToken::new();
        *self.stop.lock() = stop.clone();
        let mut env = world::env(seed, &self.faults, Some(self.watch.of(NodeId(self.id))));
        env.level = FeatureLevel(self.level.load(Ordering::Relaxed));
        self.timeline.add_now(&actor, format!("starts, life {incarnation}, level {}", env.level));
        let mut config = self.cluster.config(self.id);
        config.master_keys = self.cluster.encryption.then(|| self.master_keys(&env));
        match node::run(config, self.cluster.services(), env, stop).await {
            Ok(()) => self.timeline.add_now(&actor, "has ended as asked"),
            Err(error) => self.report_exit(&actor, &error),
        }
        self.ended.store(true, Ordering::Relaxed);
        Ok(())
    }

    /// A damaged disk counts as empty, because its node may never run again.
    async fn measure_payloads(self: Arc<SimHost>) {
        while !self.is_corrupted.load(Ordering::Relaxed) {
            let directories = ["payloads", "segments"].map(|name| Path::new(DATA).join(name));
            let bytes: u64 = directories.iter().map(|path| world::bytes_below(path)).sum();
            let bytes = bytes - self.faults.bytes_shared_with_log();
            self.faults.payload_bytes.store(bytes, Ordering::Relaxed);
            tokio::time::sleep(Duration::from_secs(2)).await;
        }
        self.faults.payload_bytes.store(0, Ordering::Relaxed);
    }

    /// Every start rotates between two master keys, unless the disk is too full for that.
    fn master_keys(&self, env: &Env) -> MasterKeys {
        let keys = |keys: &[u8]| MasterKeys::for_tests(keys, env.random.clone());
        let identity = turmoil::fs::shim::std::fs::read(Path::new(DATA).join("node.json"));
        let identity = String::from_utf8(identity.unwrap_or_default()).unwrap_or_default();
        let has_first = identity.contains(&keys(&[1]).generate().master_key_id);
        let (old, new) = if has_first { (1, 2) } else { (2, 1) };
        if self.faults.disk_is_full() { keys(&[old]) } else { keys(&[new, old]) }
    }

    /// A node ends only for a fault of its disk: whatever else ends it would end all replicas of a
    /// group.
    fn report_exit(&self, actor: &str, error: &anyhow::Error) {
        self.timeline.add_now(actor, format!("gives up: {error:#}"));
        if !self.faults.disk_has_failed() && !self.is_corrupted.load(Ordering::Relaxed) {
            let description = format!("{actor} gives up, and its disk is sound: {error:#}");
            self.watch.report("nodes go on", description);
        }
    }

    fn apply_damage(&self, actor: &str) {
        let wal = Path::new(DATA).join("wal");
        let checkpoints = Path::new(DATA).join("checkpoints");
        let harms = std::mem::take(&mut *self.pending_damage.lock());
        for damage in harms {
            // The node must go on after these.
            if !matches!(
                damage,
                DiskDamage::LostPages
                    | DiskDamage::Latent(_)
                    | DiskDamage::RemoveFiles(_)
                    | DiskDamage::RestoreFiles
            ) {
                self.is_corrupted.store(true, Ordering::Relaxed);
            }
            if matches!(damage, DiskDamage::Rot(_) | DiskDamage::Latent(_)) {
                self.watch.expect_damaged_log(NodeId(self.id));
            }
            let description = match damage {
                DiskDamage::Wipe => {
                    self.faults.forget_pages();
                    world::wipe(Path::new(DATA)).map(|()| "its disk is empty".to_owned())
                }
                DiskDamage::LostPages => match self.faults.lose_pages() {
                    Ok(0) => continue,
                    lost => lost.map(|pages| format!("{pages} writes are not on its disk")),
                },
                DiskDamage::Rot(mut rng) => {
                    world::damage(&wal, &mut rng).map(|description| format!("rot in {description}"))
                }
                DiskDamage::LostCheckpoint(group) => world::lose_checkpoint(&checkpoints, group),
                DiskDamage::CorruptCheckpoint(group, mut rng) => {
                    world::corrupt_checkpoint(&checkpoints, group, &mut rng)
                }
                DiskDamage::Latent(share) => share.damage(Path::new(DATA), &self.faults),
                DiskDamage::RemoveFiles(kind) => {
                    world::remove_files(Path::new(DATA), kind).map(|files| {
                        let description = format!("{} files are absent", files.len());
                        self.absent_files.lock().extend(files);
                        description
                    })
                }
                DiskDamage::RestoreFiles => {
                    let files = std::mem::take(&mut *self.absent_files.lock());
                    let count = world::restore_files(Path::new(DATA), files);
                    count.map(|count| format!("{count} files are back"))
                }
            };
            let description = description
                .unwrap_or_else(|error| format!("its disk could not be harmed: {error}"));
            self.timeline.add_now(actor, description);
        }
    }

    /// From its next life on its binary knows levels up to this one.
    pub(crate) fn set_level(&self, level: FeatureLevel) {
        self.level.store(level.0, Ordering::Relaxed);
    }

    /// Asks the node to end.
    pub(crate) fn request_shutdown(&self) {
        self.stop.lock().cancel();
    }

    /// Keeps the next life from beginning, or lets it begin.
    pub(crate) fn hold(&self, held: bool) {
        self.held.store(held, Ordering::Relaxed);
    }

    /// Whether its node has ended by itself since this was last asked.
    pub(crate) fn take_ended(&self) -> bool {
        self.ended.swap(false, Ordering::Relaxed)
    }

    /// Harms the disk before the next life.
    pub(crate) fn schedule_damage(&self, damage: DiskDamage) {
        self.pending_damage.lock().push(damage);
    }
}
