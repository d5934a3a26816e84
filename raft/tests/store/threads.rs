//! Tests, with real threads, that a slow checkpoint write never blocks the thread of another
//! caller.
//!
//! A fake store holds one write until the test releases it. Other requests must queue without
//! blocking meanwhile. The recorded calls then show that loads go first, and how writes share a
//! sync.

use std::collections::BTreeMap;
use std::pin::pin;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use bytes::Bytes;
use raft::env::Env;
use raft::machine::{Delta, Machine, MachineKind};
use raft::store::{
    BlobOptions, BlobStore, Checkpoint, CheckpointError, CheckpointStore, Checkpointer,
    DamagedCheckpoint, MemoryStore,
};
use raft::types::GroupId;

/// A failed test ends instead of waiting forever.
const TIMEOUT: Duration = Duration::from_secs(30);

/// The group whose write blocks.
const SLOW: GroupId = GroupId(1);

/// An in-memory store whose writes of `SLOW` block until the test releases them.
struct BlockingStore {
    memory: MemoryStore,
    calls: Mutex<Vec<(&'static str, GroupId)>>,
    begun: Sender<()>,
    released: Mutex<Receiver<()>>,
}

impl BlockingStore {
    /// Returns the store, a channel that signals a blocked write, and a channel that releases it.
    fn new() -> (Arc<BlockingStore>, Receiver<()>, Sender<()>) {
        let ((begun, has_begun), (release, released)) = (channel(), channel());
        let store = BlockingStore {
            memory: MemoryStore::default(),
            calls: Mutex::default(),
            begun,
            released: Mutex::new(released),
        };
        (Arc::new(store), has_begun, release)
    }

    fn called(&self, what: &'static str, group: GroupId) {
        self.calls.lock().unwrap().push((what, group));
    }
}

impl CheckpointStore for BlockingStore {
    fn load(&self, group: GroupId) -> Result<Option<Checkpoint>, CheckpointError> {
        self.called("load", group);
        self.memory.load(group)
    }

    fn write(&self, group: GroupId, header: Bytes, delta: Delta) -> Result<(), CheckpointError> {
        self.called("write", group);
        if group == SLOW {
            self.begun.send(()).unwrap();
            self.released.lock().unwrap().recv().unwrap();
        }
        self.memory.write(group, header, delta)
    }

    fn make_durable(&self) -> BTreeMap<GroupId, CheckpointError> {
        self.called("make durable", GroupId(0));
        BTreeMap::new()
    }

    fn stage(&self, group: GroupId, part: Delta) -> Result<(), CheckpointError> {
        self.memory.stage(group, part)
    }

    fn staged(&self, group: GroupId) -> Result<Vec<(Bytes, Bytes)>, CheckpointError> {
        self.memory.staged(group)
    }

    fn commit(&self, group: GroupId, header: Bytes) -> Result<(), CheckpointError> {
        self.memory.commit(group, header)
    }

    fn unstage(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.memory.unstage(group)
    }

    fn forget(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.called("forget", group);
        self.memory.forget(group)
    }

    fn groups(&self) -> Result<Vec<GroupId>, CheckpointError> {
        self.memory.groups()
    }

    fn set_aside(&self, group: GroupId, reason: &str) -> Result<(), CheckpointError> {
        self.memory.set_aside(group, reason)
    }

    fn confirm_loaded(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.memory.confirm_loaded(group)
    }

    fn damaged_checkpoints(&self) -> Vec<DamagedCheckpoint> {
        self.memory.damaged_checkpoints()
    }
}

fn whole() -> Delta {
    Delta::whole(Machine::new(MachineKind::Queue).rows())
}

/// Runs a request on its own thread, so that a blocking call cannot hang the test. Returns once the
/// request is queued, which is after its first poll.
fn spawn_request(
    checkpoints: &Checkpointer,
    request: impl AsyncFnOnce(Checkpointer) + Send + 'static,
) -> thread::JoinHandle<()> {
    let (checkpoints, (queued, is_queued)) = (checkpoints.clone(), channel());
    let asking = thread::spawn(move || {
        let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
        runtime.block_on(async {
            let mut request = pin!(request(checkpoints));
            assert!(futures::poll!(&mut request).is_pending(), "the worker is busy");
            queued.send(()).unwrap();
            request.await;
        });
    });
    let waited = is_queued.recv_timeout(TIMEOUT);
    waited.expect("a question waits in the queue, not for a lock");
    asking
}

#[test]
fn a_slow_write_blocks_no_other_caller() {
    let env = Env::real().unwrap();
    let dir = tempfile::tempdir().unwrap();
    let (rows, has_begun, release) = BlockingStore::new();
    let options = BlobOptions::default();
    let store = BlobStore::open(rows.clone(), env.disk.clone(), dir.path(), options).unwrap();
    let checkpoints = Checkpointer::start(&env, store);

    let slow = spawn_request(&checkpoints, async |checkpoints| {
        checkpoints.write(SLOW, Bytes::new(), whole()).await.unwrap();
    });
    has_begun.recv_timeout(TIMEOUT).unwrap();
    let write = |group| {
        spawn_request(&checkpoints, async move |checkpoints| {
            let written = checkpoints.write(GroupId(group), Bytes::new(), whole());
            written.await.unwrap();
        })
    };
    let others = [
        write(2),
        write(5),
        write(5),
        spawn_request(&checkpoints, async |checkpoints| {
            checkpoints.forget(GroupId(3)).await.unwrap();
        }),
        spawn_request(&checkpoints, async |checkpoints| {
            let loaded = checkpoints.load(GroupId(4), MachineKind::Queue).await;
            assert!(loaded.unwrap().is_none());
        }),
    ];
    // The metrics do not need the worker, so they are available meanwhile.
    assert_eq!(checkpoints.stats().waiting, 6);

    release.send(()).unwrap();
    slow.join().unwrap();
    others.into_iter().for_each(|other| other.join().unwrap());
    let calls = rows.calls.lock().unwrap().clone();
    let place = |what, group| calls.iter().position(|call| *call == (what, GroupId(group)));
    assert!(place("load", 4) < place("write", 2), "loads go first: {calls:?}");
    // A group has one write in a round, and other jobs come after the round.
    let last =
        [("write", 5), ("make durable", 0), ("write", 5), ("make durable", 0), ("forget", 3)];
    assert!(calls.ends_with(&last.map(|(what, group)| (what, GroupId(group)))), "{calls:?}");
}
