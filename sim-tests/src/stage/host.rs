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
use raft::feature_level::Level;
use raft::types::{GroupId, NodeId};
use tokio_util::sync::CancellationToken;

use super::cluster::DATA;
use super::{Cluster, Watch};
use crate::history::Timeline;
use crate::rng::Rng;
use crate::world::{self, AbsentFile, Dials, FileKind, Share, names};

/// One host.
pub struct Host {
    /// The node's number.
    pub id: u64,
    /// What faults turn.
    pub dials: Arc<Dials>,
    cluster: Arc<Cluster>,
    timeline: Timeline,
    watch: Arc<Watch>,
    lives: AtomicU64,
    /// The highest level that its binary knows.
    level: AtomicU32,
    stop: Mutex<CancellationToken>,
    /// While set, a life does not begin.
    held: AtomicBool,
    /// The node has ended, and its host waits to be started anew.
    ended: AtomicBool,
    before_next_life: Mutex<Vec<Harm>>,
    /// What is on the disk is not what was written. An empty one is rejected by the cluster.
    is_spoilt: AtomicBool,
    absent_files: Mutex<Vec<AbsentFile>>,
}

/// What happens to a disk between two lives.
pub(crate) enum Harm {
    /// Everything is gone.
    Wipe,
    /// A sector of the log is spoilt.
    Rot(Rng),
    /// The checkpoint of a group is gone.
    LostCheckpoint(GroupId),
    /// Something in a checkpoint file of a group is spoilt.
    SpoiltCheckpoint(GroupId, Rng),
    /// Power was lost, and with it pages whose sync had failed.
    LostPages,
    /// Files are damaged, but other hosts have good copies.
    Latent(Share),
    /// Files are absent until [`Harm::PutBack`].
    TakeAway(FileKind),
    /// The absent files return.
    PutBack,
}

impl Host {
    /// The host of node `id`, whose binary knows levels up to this one.
    pub fn new(
        id: u64,
        Level(level): Level,
        cluster: Arc<Cluster>,
        timeline: Timeline,
        watch: Arc<Watch>,
    ) -> Arc<Host> {
        Arc::new(Host {
            id,
            dials: Arc::default(),
            cluster,
            timeline,
            watch,
            lives: AtomicU64::new(0),
            level: AtomicU32::new(level),
            stop: Mutex::default(),
            held: AtomicBool::new(false),
            ended: AtomicBool::new(false),
            before_next_life: Mutex::default(),
            is_spoilt: AtomicBool::new(false),
            absent_files: Mutex::default(),
        })
    }

    /// The host's software: one life of the node.
    pub(crate) async fn live(self: Arc<Host>) -> turmoil::Result {
        let who = names::node(self.id);
        while self.held.load(Ordering::Relaxed) {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        self.suffer(&who);
        if self.cluster.bucket.is_some() {
            tokio::spawn(self.clone().measure_payloads());
        }
        let life = self.lives.fetch_add(1, Ordering::Relaxed) + 1;
        let seed = Rng::new(self.cluster.seed).child(&format!("{who} life {life}")).next();
        let stop = CancellationToken::new();
        *self.stop.lock() = stop.clone();
        let mut env = world::env(seed, &self.dials, Some(self.watch.of(NodeId(self.id))));
        env.level = Level(self.level.load(Ordering::Relaxed));
        self.timeline.add_now(&who, format!("starts, life {life}, level {}", env.level));
        let mut config = self.cluster.config(self.id);
        config.master_keys = self.cluster.encryption.then(|| self.master_keys(&env));
        match node::run(config, self.cluster.services(), env, stop).await {
            Ok(()) => self.timeline.add_now(&who, "has ended as asked"),
            Err(error) => self.give_up(&who, &error),
        }
        self.ended.store(true, Ordering::Relaxed);
        Ok(())
    }

    /// A damaged disk counts as empty, because its node may never run again.
    async fn measure_payloads(self: Arc<Host>) {
        while !self.is_spoilt.load(Ordering::Relaxed) {
            let directories = ["letters", "segments"].map(|name| Path::new(DATA).join(name));
            let bytes: u64 = directories.iter().map(|path| world::bytes_below(path)).sum();
            let bytes = bytes - self.dials.bytes_shared_with_log();
            self.dials.payload_bytes.store(bytes, Ordering::Relaxed);
            tokio::time::sleep(Duration::from_secs(2)).await;
        }
        self.dials.payload_bytes.store(0, Ordering::Relaxed);
    }

    /// Every start rotates between two master keys, unless the disk is too full for that.
    fn master_keys(&self, env: &Env) -> MasterKeys {
        let keys = |keys: &[u8]| MasterKeys::for_tests(keys, env.random.clone());
        let identity = turmoil::fs::shim::std::fs::read(Path::new(DATA).join("node.json"));
        let identity = String::from_utf8(identity.unwrap_or_default()).unwrap_or_default();
        let has_first = identity.contains(&keys(&[1]).generate().master_key_id);
        let (old, new) = if has_first { (1, 2) } else { (2, 1) };
        match self.dials.disk_is_full() {
            true => keys(&[old]),
            false => keys(&[new, old]),
        }
    }

    /// A node ends only for a fault of its disk: whatever else ends it would end all replicas of a
    /// group.
    fn give_up(&self, who: &str, error: &anyhow::Error) {
        self.timeline.add_now(who, format!("gives up: {error:#}"));
        if !self.dials.disk_has_failed() && !self.is_spoilt.load(Ordering::Relaxed) {
            let what = format!("{who} gives up, and its disk is sound: {error:#}");
            self.watch.report("nodes go on", what);
        }
    }

    fn suffer(&self, who: &str) {
        let wal = Path::new(DATA).join("wal");
        let checkpoints = Path::new(DATA).join("checkpoints");
        let harms = std::mem::take(&mut *self.before_next_life.lock());
        for harm in harms {
            // The node must go on after these.
            if !matches!(
                harm,
                Harm::LostPages | Harm::Latent(_) | Harm::TakeAway(_) | Harm::PutBack
            ) {
                self.is_spoilt.store(true, Ordering::Relaxed);
            }
            if matches!(harm, Harm::Rot(_) | Harm::Latent(_)) {
                self.watch.expect_damaged_log(NodeId(self.id));
            }
            let what = match harm {
                Harm::Wipe => {
                    self.dials.forget_pages();
                    world::wipe(Path::new(DATA)).map(|()| "its disk is empty".to_owned())
                }
                Harm::LostPages => match self.dials.lose_pages() {
                    Ok(0) => continue,
                    lost => lost.map(|pages| format!("{pages} writes are not on its disk")),
                },
                Harm::Rot(mut rng) => {
                    world::damage(&wal, &mut rng).map(|what| format!("rot in {what}"))
                }
                Harm::LostCheckpoint(group) => world::lose_checkpoint(&checkpoints, group),
                Harm::SpoiltCheckpoint(group, mut rng) => {
                    world::spoil_checkpoint(&checkpoints, group, &mut rng)
                }
                Harm::Latent(share) => share.damage(Path::new(DATA), &self.dials),
                Harm::TakeAway(kind) => world::take_away(Path::new(DATA), kind).map(|files| {
                    let what = format!("{} files are absent", files.len());
                    self.absent_files.lock().extend(files);
                    what
                }),
                Harm::PutBack => {
                    let files = std::mem::take(&mut *self.absent_files.lock());
                    let count = world::put_back(Path::new(DATA), files);
                    count.map(|count| format!("{count} files are back"))
                }
            };
            let what =
                what.unwrap_or_else(|error| format!("its disk could not be harmed: {error}"));
            self.timeline.add_now(who, what);
        }
    }

    /// From its next life on its binary knows levels up to this one.
    pub(crate) fn set_level(&self, level: Level) {
        self.level.store(level.0, Ordering::Relaxed);
    }

    /// Asks the node to end.
    pub(crate) fn ask_to_end(&self) {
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
    pub(crate) fn harm(&self, harm: Harm) {
        self.before_next_life.lock().push(harm);
    }
}
