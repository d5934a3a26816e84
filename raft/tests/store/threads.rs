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
    BlobOptions, BlobStore, Checkpoint, Checkpointer, DamagedCheckpoint, MemoryStore, Store,
    StoreError,
};
use raft::types::GroupId;

/// A failed test ends instead of waiting forever.
const TIMEOUT: Duration = Duration::from_secs(30);

/// The group whose write blocks.
const SLOW: GroupId = GroupId(1);

/// An in-memory store whose writes of `SLOW` block until the test releases them.
struct Blocking {
    memory: MemoryStore,
    calls: Mutex<Vec<(&'static str, GroupId)>>,
    begun: Sender<()>,
    go_on: Mutex<Receiver<()>>,
}

impl Blocking {
    /// Returns the store, a channel that signals a blocked write, and a channel that releases it.
    fn new() -> (Arc<Blocking>, Receiver<()>, Sender<()>) {
        let ((begun, has_begun), (release, go_on)) = (channel(), channel());
        let store = Blocking {
            memory: MemoryStore::default(),
            calls: Mutex::default(),
            begun,
            go_on: Mutex::new(go_on),
        };
        (Arc::new(store), has_begun, release)
    }

    fn called(&self, what: &'static str, group: GroupId) {
        self.calls.lock().unwrap().push((what, group));
    }
}

impl Store for Blocking {
    fn load(&self, group: GroupId) -> Result<Option<Checkpoint>, StoreError> {
        self.called("load", group);
        self.memory.load(group)
    }

    fn write(&self, group: GroupId, header: Bytes, delta: Delta) -> Result<(), StoreError> {
        self.called("write", group);
        if group == SLOW {
            self.begun.send(()).unwrap();
            self.go_on.lock().unwrap().recv().unwrap();
        }
        self.memory.write(group, header, delta)
    }

    fn make_durable(&self) -> BTreeMap<GroupId, StoreError> {
        self.called("make durable", GroupId(0));
        BTreeMap::new()
    }

    fn stage(&self, group: GroupId, part: Delta) -> Result<(), StoreError> {
        self.memory.stage(group, part)
    }

    fn staged(&self, group: GroupId) -> Result<Vec<(Bytes, Bytes)>, StoreError> {
        self.memory.staged(group)
    }

    fn commit(&self, group: GroupId, header: Bytes) -> Result<(), StoreError> {
        self.memory.commit(group, header)
    }

    fn unstage(&self, group: GroupId) -> Result<(), StoreError> {
        self.memory.unstage(group)
    }

    fn forget(&self, group: GroupId) -> Result<(), StoreError> {
        self.called("forget", group);
        self.memory.forget(group)
    }

    fn groups(&self) -> Result<Vec<GroupId>, StoreError> {
        self.memory.groups()
    }

    fn put_aside(&self, group: GroupId, reason: &str) -> Result<(), StoreError> {
        self.memory.put_aside(group, reason)
    }

    fn proven(&self, group: GroupId) -> Result<(), StoreError> {
        self.memory.proven(group)
    }

    fn aside(&self) -> Vec<DamagedCheckpoint> {
        self.memory.aside()
    }
}

fn whole() -> Delta {
    Delta::whole(Machine::new(MachineKind::Queue).rows())
}

/// Runs a request on its own thread, so that a blocking call cannot hang the test. Returns once the
/// request is queued, which is after its first poll.
fn ask(
    checkpoints: &Checkpointer,
    asked: impl AsyncFnOnce(Checkpointer) + Send + 'static,
) -> thread::JoinHandle<()> {
    let (checkpoints, (queued, is_queued)) = (checkpoints.clone(), channel());
    let asking = thread::spawn(move || {
        let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
        runtime.block_on(async {
            let mut asked = pin!(asked(checkpoints));
            assert!(futures::poll!(&mut asked).is_pending(), "the worker is busy");
            queued.send(()).unwrap();
            asked.await;
        });
    });
    let waited = is_queued.recv_timeout(TIMEOUT);
    waited.expect("a question waits in the queue, not for a lock");
    asking
}

#[test]
fn who_asks_for_a_checkpoint_never_stands_behind_one_that_is_being_written() {
    let env = Env::real().unwrap();
    let dir = tempfile::tempdir().unwrap();
    let (rows, has_begun, release) = Blocking::new();
    let options = BlobOptions::default();
    let store = BlobStore::open(rows.clone(), env.disk.clone(), dir.path(), options).unwrap();
    let checkpoints = Checkpointer::start(&env, store);

    let slow = ask(&checkpoints, async |checkpoints| {
        checkpoints.write(SLOW, Bytes::new(), whole()).await.unwrap();
    });
    has_begun.recv_timeout(TIMEOUT).unwrap();
    let write = |group| {
        ask(&checkpoints, async move |checkpoints| {
            let written = checkpoints.write(GroupId(group), Bytes::new(), whole());
            written.await.unwrap();
        })
    };
    let others = [
        write(2),
        write(5),
        write(5),
        ask(&checkpoints, async |checkpoints| {
            checkpoints.forget(GroupId(3)).await.unwrap();
        }),
        ask(&checkpoints, async |checkpoints| {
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
