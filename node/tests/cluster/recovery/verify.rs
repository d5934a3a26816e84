//! `millrace cluster verify`: a replica whose state is another one is found and named.

use std::path::Path;

use bytes::Bytes;
use harness::{TestCluster, client};
use raft::env::Env;
use raft::machine::{Delta, StateRow};
use raft::store::{CheckpointStore, FileStore, FileStoreOptions};
use raft::types::GroupId;

use super::{SMALL_CHECKPOINTS, create, send_each};

const SENDS: usize = 200;
/// Entries that the checkpoint alone has.
const PURGED_MIN: u64 = 20;
const BODY: usize = 1_000;

#[tokio::test(flavor = "multi_thread")]
async fn a_replica_with_another_state_is_named() {
    let mut cluster = TestCluster::start_with(3, &SMALL_CHECKPOINTS);
    let any = client(&cluster.endpoint(0));
    let url = create(&any, "compared.fifo", 30).await;
    let body = |n: usize| format!("{n:05} {}", "z".repeat(BODY));
    send_each(&any, &url, (0..SENDS).map(body)).await;
    for i in 0..3 {
        cluster.await_purge(i, "compared.fifo", PURGED_MIN);
    }
    let reported = cluster.operate(1, &["verify"]).unwrap();
    assert!(reported["groups"].as_u64() >= Some(2), "{reported}");

    let odd = (cluster.leader_of("compared.fifo") + 1) % 3;
    let replica = cluster.replica(odd, "compared.fifo").unwrap();
    cluster.kill(odd);
    let directory = cluster.data(odd).join("checkpoints");
    corrupt(&directory, GroupId(replica["group"].as_u64().unwrap()));
    cluster.restart(&[odd]);
    cluster.await_caught_up();

    let error = cluster.operate(0, &["verify", "compared.fifo"]).unwrap_err();
    let named = |node: usize| error.contains(&format!("on node {} differs", node + 1));
    for node in 0..3 {
        assert_eq!(named(node), node == odd, "node {node}: {error}");
    }
    assert!(cluster.log(odd).contains("differs from its leader's"));
    // The catalog is as it should be, and there is no such queue.
    assert!(cluster.operate(0, &["verify"]).unwrap_err().contains("differs"));
    let error = cluster.operate(0, &["verify", "other"]).unwrap_err();
    assert!(error.contains("no queue other"), "{error}");
}

/// Another letter in the body of a message, in a checkpoint whose checksums are right.
fn corrupt(directory: &Path, group: GroupId) {
    let env = Env::real().unwrap();
    let options = FileStoreOptions::default();
    let store = FileStore::open(env.disk, env.random, directory, options).unwrap();
    let checkpoint = store.load(group).unwrap().unwrap();
    let mut rows = checkpoint.rows;
    let body_at = |value: &[u8]| value.windows(8).position(|window| window == [b'z'; 8]);
    let message = rows.iter_mut().find(|(_, value)| body_at(value).is_some());
    let (_, value) = message.expect("a message is in the checkpoint");
    let mut corrupted = value.to_vec();
    corrupted[body_at(value).unwrap()] = b'y';
    *value = Bytes::from(corrupted);
    let rows = rows.into_iter().map(StateRow::from).collect();
    store.write(group, checkpoint.header, Delta::whole(rows)).unwrap();
}
