//! Tests that a full disk only delays a checkpoint, and that no change is lost.
//!
//! A store in memory rejects writes on demand. Once it accepts them again, the stored state must
//! equal the machine's, and the delayed checkpoint must not have rewritten all rows.

use super::*;

/// A store in memory, a switch that makes its disk full, and a count of the rows that it is given.
#[derive(Default)]
struct FillableStore(MemoryStore, AtomicBool, AtomicUsize);

impl FillableStore {
    fn has_space(&self) -> Result<(), CheckpointError> {
        if self.1.load(Ordering::Relaxed) {
            Err(CheckpointError::Full("a test".to_owned()))
        } else {
            Ok(())
        }
    }
}

impl CheckpointStore for FillableStore {
    fn load(&self, group: GroupId) -> Result<Option<Checkpoint>, CheckpointError> {
        self.0.load(group)
    }

    fn write(&self, group: GroupId, header: Bytes, delta: Delta) -> Result<(), CheckpointError> {
        self.2.fetch_add(delta.puts.len(), Ordering::Relaxed);
        self.has_space().and_then(|()| self.0.write(group, header, delta))
    }

    fn stage(&self, group: GroupId, part: Delta) -> Result<(), CheckpointError> {
        self.has_space().and_then(|()| self.0.stage(group, part))
    }

    fn staged(&self, group: GroupId) -> Result<Vec<(Bytes, Bytes)>, CheckpointError> {
        self.0.staged(group)
    }

    fn commit(&self, group: GroupId, header: Bytes) -> Result<(), CheckpointError> {
        self.has_space().and_then(|()| self.0.commit(group, header))
    }

    fn unstage(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.0.unstage(group)
    }

    fn forget(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.0.forget(group)
    }

    fn groups(&self) -> Result<Vec<GroupId>, CheckpointError> {
        self.0.groups()
    }

    fn set_aside(&self, group: GroupId, reason: &str) -> Result<(), CheckpointError> {
        self.0.set_aside(group, reason)
    }

    fn confirm_loaded(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.0.confirm_loaded(group)
    }

    fn damaged_checkpoints(&self) -> Vec<DamagedCheckpoint> {
        self.0.damaged_checkpoints()
    }
}

#[tokio::test]
async fn a_full_disk_delays_a_checkpoint_and_breaks_nothing() {
    let store = Arc::new(FillableStore::default());
    let mut local = state_machine_on(store.clone());
    apply(&local, 1);
    checkpoint(&mut local).await;
    store.1.store(true, Ordering::Relaxed);
    for index in 2..4 {
        apply(&local, index);
        let mut builder = local.get_snapshot_builder().await;
        let built = builder.build_snapshot().await.unwrap();
        assert_eq!(built.meta.last_log_id, None, "openraft purges by what it hears");
        assert!(!local.replica.may_have_space());
    }
    assert_eq!(local.replica.checkpointed(), 2);
    assert_eq!(stored(&local).await.0, Some(log_id(1, 1)));

    // The next checkpoint has the changes of the failed ones.
    store.1.store(false, Ordering::Relaxed);
    apply(&local, 4);
    checkpoint(&mut local).await;
    let digest = local.replica.read(Machine::digest);
    assert_eq!(stored(&local).await, (Some(log_id(1, 4)), digest));
    assert_eq!(local.replica.checkpointed(), 5);
}

/// Applies three lists of commands, each followed by a checkpoint, of which the first two find the
/// disk full. Returns the number of rows that the store was given in all three.
async fn rows_after_a_full_disk(
    local: &mut StateMachineAdapter,
    store: &FillableStore,
    changes: [Vec<QueueOp>; 3],
) -> usize {
    // The backlog is so small that its payloads stay in the rows, which are counted.
    apply_backlog(local, 5);
    checkpoint(local).await;
    store.2.store(0, Ordering::Relaxed);
    for (index, ops) in (100..).zip(changes) {
        store.1.store(index < 102, Ordering::Relaxed);
        apply_calls(local, index, ops);
        checkpoint(local).await;
    }
    let digest = local.replica.read(Machine::digest);
    assert_eq!(stored(local).await, (Some(log_id(1, 102)), digest));
    store.2.load(Ordering::Relaxed)
}

#[tokio::test]
async fn after_a_full_disk_a_checkpoint_has_what_changed_and_no_more() {
    let store = Arc::new(FillableStore::default());
    let mut local = state_machine_on(store.clone());
    let send = QueueOp::Send(SendMessages { entries: vec![SendEntry::default(); 3] });
    let receive = QueueOp::Receive(ReceiveMessages {
        max: 10,
        visibility_ms: 1_000,
        ..ReceiveMessages::default()
    });
    // Both old messages and one from a failed checkpoint are deleted before there is space again.
    let receipts = (1..4).chain([5_001]).map(|sequence| DeliveryReceipt { sequence, delivery: 1 });
    let delete = QueueOp::Delete(DeleteMessages { receipts: receipts.collect() });
    let changes = [vec![send.clone(), receive.clone()], vec![delete, send], vec![receive]];
    let rows = rows_after_a_full_disk(&mut local, &store, changes).await;
    assert!(rows < 150, "{rows} rows for a few changes, three times");
}

#[tokio::test]
async fn a_purge_that_met_a_full_disk_is_in_the_next_checkpoint() {
    let store = Arc::new(FillableStore::default());
    let mut local = state_machine_on(store.clone());
    let send = QueueOp::Send(SendMessages { entries: vec![SendEntry::default(); 3] });
    let purge = QueueOp::Purge(PurgeMessages::default());
    let changes = [vec![send.clone(), purge], vec![send.clone()], vec![send]];
    rows_after_a_full_disk(&mut local, &store, changes).await;
}
