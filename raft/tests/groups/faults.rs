//! Tests how the end of a replica is reported, on a single node.
//!
//! A failed checkpoint store must stop the node, but a replica that was removed on purpose must
//! not. In both cases, tasks that wait on the replica must be woken. A checkpoint that an
//! interrupted removal has left behind must be found and removed.

use std::collections::BTreeSet;
use std::sync::Arc;

use bytes::Bytes;
use futures::FutureExt;
use raft::group::ProposeError;
use raft::machine::Delta;
use raft::store::{CheckpointStore, MemoryStore};
use raft::types::GroupId;
use tokio_util::sync::CancellationToken;

use crate::groups::node::{TIMEOUT, configure, open, send, start};
use crate::groups::store::ScriptedStore;

#[tokio::test]
async fn a_failed_checkpoint_ends_the_node() {
    let dir = tempfile::tempdir().unwrap();
    let store = Arc::new(ScriptedStore::default());
    let groups = start(dir.path(), store.clone());
    let (failing, other) = (open(&groups, 1).await, open(&groups, 2).await);
    configure(&failing).await;
    groups.check().unwrap();
    store.fail();
    for _ in 0..20 {
        send(&failing, 1_000).await;
    }
    let applied = failing.progress().applied;
    let maintained = groups.maintain(CancellationToken::new());
    let fault = tokio::time::timeout(TIMEOUT, maintained).await.unwrap().unwrap_err();
    assert_eq!(fault.group, GroupId(1));

    // Tasks that wait on the replica get an error, or stay pending without spinning.
    assert!(!failing.leadership().leads && !failing.leads_with_lease());
    assert!(other.leadership().leads);
    assert_eq!(failing.wait_applied(applied + 1).await, Err(ProposeError::Stopped));
    assert_eq!(failing.wait_applied(applied).await, Ok(()));
    let seen = failing.leadership();
    assert!(failing.leadership_changed(seen).now_or_never().is_none());
}

#[tokio::test]
async fn removing_a_replica_wakes_those_that_wait_for_a_leadership_change() {
    let dir = tempfile::tempdir().unwrap();
    let groups = start(dir.path(), Arc::new(MemoryStore::default()));
    let group = open(&groups, 1).await;
    let seen = group.leadership();
    let (removed, ()) = tokio::time::timeout(TIMEOUT, async {
        tokio::join!(groups.remove(group.id()), group.leadership_changed(seen))
    })
    .await
    .unwrap();
    removed.unwrap();
    assert!(group.fault().is_some());
    groups.check().unwrap();
}

#[tokio::test]
async fn a_checkpoint_without_a_log_is_found_and_removed() {
    let dir = tempfile::tempdir().unwrap();
    let store = Arc::new(MemoryStore::default());
    let whole = Delta { clear: true, ..Delta::default() };
    store.write(GroupId(9), Bytes::new(), whole).unwrap();
    let groups = start(dir.path(), store.clone());
    let group = open(&groups, 1).await;
    assert_eq!(groups.on_disk().await.unwrap(), BTreeSet::from([GroupId(1), GroupId(9)]));
    groups.remove(GroupId(9)).await.unwrap();
    groups.remove(group.id()).await.unwrap();
    assert!(groups.on_disk().await.unwrap().is_empty());
    assert!(store.groups().unwrap().is_empty());
}
