//! Tests that a quarantined replica's log is discarded if the disk has no space to evict it
//! (`src/groups/discard_log.rs`).
//!
//! The log pins the WAL's segments, and would stall the node's other groups. But it must stay until
//! a peer has applied a later entry, which proves that a majority has all of it. The replica must
//! keep its vote, and later recover from a snapshot.

use std::any::Any;
use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use bytes::Bytes;
use raft::env::real::StdDisk;
use raft::env::{Disk, DiskFile};
use raft::group::Group;
use raft::groups::{Groups, InitialMembers, ReplicaOrigin};
use raft::machine::MachineKind;
use raft::quarantine::QuarantineCause;
use raft::store::MemoryStore;
use raft::types::GroupId;
use raft::wal::{GroupLog, LogSpace};

use crate::groups::cluster::{
    GROUP, NODES, TestNode, caught_up, connect_all, open, open_led, start, start_in, stop,
};
use crate::groups::node::{TICK, TIMEOUT, configure, options, send};
use crate::groups::simulated;

const OTHER: GroupId = GroupId(6);
/// This many sends fill the WAL several times over.
const SENDS: usize = 200;

/// The real disk, with a switch that makes the creation of WAL and quarantine files fail for lack
/// of space.
#[derive(Clone, Default)]
struct FillableDisk(Arc<AtomicBool>);

impl Disk for FillableDisk {
    fn open(&self, path: &Path, create: bool) -> io::Result<Arc<dyn DiskFile>> {
        let is_new = path.extension().is_some_and(|end| end == "new");
        if create && is_new && self.0.load(Ordering::SeqCst) {
            return Err(io::ErrorKind::StorageFull.into());
        }
        StdDisk.open(path, create)
    }
    fn create_dir_all(&self, path: &Path) -> io::Result<()> {
        StdDisk.create_dir_all(path)
    }
    fn list(&self, path: &Path) -> io::Result<Vec<PathBuf>> {
        StdDisk.list(path)
    }
    fn rename(&self, from: &Path, to: &Path) -> io::Result<()> {
        StdDisk.rename(from, to)
    }
    fn remove_file(&self, path: &Path) -> io::Result<()> {
        StdDisk.remove_file(path)
    }
    fn remove_dir_all(&self, path: &Path) -> io::Result<()> {
        StdDisk.remove_dir_all(path)
    }
    fn sync_dir(&self, path: &Path) -> io::Result<()> {
        StdDisk.sync_dir(path)
    }
    fn lock(&self, path: &Path) -> io::Result<Box<dyn Any + Send + Sync>> {
        StdDisk.lock(path)
    }
}

/// The storage of three nodes. The test can fill the third node's disk.
struct ThreeNodes {
    disk: FillableDisk,
    dirs: [tempfile::TempDir; 3],
    store: Arc<MemoryStore>,
}

impl ThreeNodes {
    fn new() -> ThreeNodes {
        ThreeNodes {
            disk: FillableDisk::default(),
            dirs: NODES.map(|_| tempfile::tempdir().unwrap()),
            store: Arc::default(),
        }
    }

    async fn third(&self) -> TestNode {
        let mut env = simulated::env();
        env.disk = Arc::new(self.disk.clone());
        start_in(env, NODES[2], self.dirs[2].path(), self.store.clone(), options()).await
    }
}

/// Opens a second group, whose only member is the third node.
async fn open_other(groups: &Arc<Groups>) -> Arc<Group> {
    let origin = ReplicaOrigin::Bootstrap(InitialMembers {
        members: BTreeSet::from([NODES[2]]),
        first: true,
    });
    let opened = groups.open(OTHER, MachineKind::Queue, &[NODES[2]], None, origin);
    let group = opened.await.unwrap();
    let leads = async {
        let mut seen = group.leadership();
        while !seen.leads {
            group.leadership_changed(seen).await;
            seen = group.leadership();
        }
    };
    tokio::time::timeout(TIMEOUT, leads).await.unwrap();
    configure(&group).await;
    group
}

/// Sends to the other group until the quarantined replica's log is discarded. Then checks that many
/// more sends succeed.
async fn send_until_discarded(third: &TestNode, log: &GroupLog, other: &Group) {
    let discard_log = async {
        // A peer that answers too slowly is queried again in the next pass. The other group's
        // purges also free space, so the sends must go on.
        while !log.range().is_empty() {
            send(other, 1_000).await;
            third.groups.wal().tick().unwrap();
            third.groups.limit_log().await;
            tokio::time::sleep(TICK).await;
        }
    };
    tokio::time::timeout(TIMEOUT, discard_log).await.expect("the log is kept");
    for _ in 0..SENDS {
        let sends = send(other, 1_000);
        tokio::time::timeout(TIMEOUT, sends).await.expect("the log is full");
        third.groups.limit_log().await;
    }
}

/// Restarts the third node. Its replica must still have its vote, and must not open before it has
/// fetched a snapshot.
async fn restart_and_recover(
    three: &ThreeNodes,
    others: [&TestNode; 2],
    vote: Option<Bytes>,
    leader: &Group,
) {
    let third = three.third().await;
    assert_eq!(third.groups.wal().group(GROUP).vote(), vote);
    assert!(third.groups.retry(GROUP, false).is_some());
    let rejected = open(&third).await.err();
    assert!(matches!(rejected, Some(raft::group::OpenError::NoState(GROUP))), "{rejected:?}");
    connect_all(&[others[0], others[1], &third]);
    let replica = open(&third).await.unwrap();
    caught_up(&replica, leader, 6).await;
    send(leader, 1_000).await;
    caught_up(&replica, leader, 7).await;
    assert!(third.groups.quarantined().is_empty());
}

#[tokio::test(start_paused = true)]
async fn a_disk_without_space_costs_a_quarantined_replica_its_log_once_others_went_on() {
    let three = ThreeNodes::new();
    let store = || Arc::new(MemoryStore::default());
    let one = start(NODES[0], three.dirs[0].path(), store()).await;
    let two = start(NODES[1], three.dirs[1].path(), store()).await;
    let third = three.third().await;
    connect_all(&[&one, &two, &third]);
    let [leader, _second, replica] = open_led([&one, &two, &third]).await;
    configure(&leader).await;
    for _ in 0..5 {
        send(&leader, 1_000).await;
    }
    caught_up(&replica, &leader, 5).await;
    replica.replica().read(|machine| {
        assert!(machine.message_bytes() == 0, "a reader panics");
    });
    drop(replica);
    third.groups.handle_faults().await.unwrap();
    let quarantine = third.groups.quarantine_of(GROUP).unwrap();
    assert_eq!(quarantine.broken.cause, QuarantineCause::Entry);
    let (log, other) = (third.groups.wal().group(GROUP), open_other(&third.groups).await);
    let (had, vote) = (log.range(), log.vote());
    assert!(!had.is_empty() && vote.is_some());

    // The disk is full, and the other replicas have applied nothing new: the log stays.
    three.disk.0.store(true, Ordering::SeqCst);
    let mut sent = 0;
    while third.groups.wal().space() == LogSpace::Ample {
        send(&other, 1_000).await;
        third.groups.wal().tick().unwrap();
        sent += 1;
        assert!(sent < SENDS, "the log finds space");
        tokio::time::sleep(TICK).await;
    }
    third.groups.limit_log().await;
    assert_eq!(third.groups.evicted_log_path(GROUP), None);
    assert_eq!(log.range(), had);

    // The other replicas advance, so the log is discarded and the node's other group can write.
    send(&leader, 1_000).await;
    send_until_discarded(&third, &log, &other).await;
    let quarantine = third.groups.quarantine_of(GROUP).unwrap();
    let reason = quarantine.broken.reason;
    assert!(reason.contains("a reader panics") && reason.contains("had no space"), "{reason}");
    drop(other);

    // Only the others now have what the replica acknowledged, so it reports those entries as lost.
    let lost = third.groups.assess_losses(GROUP, MachineKind::Queue).await.unwrap();
    assert_eq!(lost, [raft::group::ReplicaLoss::Checkpoint(0..had.end)]);

    stop(third).await;
    restart_and_recover(&three, [&one, &two], vote, &leader).await;
}
