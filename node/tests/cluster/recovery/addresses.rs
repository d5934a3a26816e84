//! Addresses of a node may change at any start, those of all nodes at once, too.

use std::collections::BTreeMap;

use harness::{FAILOVER, TestCluster, client};

use super::{create, receive_exactly, send_each};

/// By how much ports move in a round. By three, a node finds itself where its neighbour was; by
/// one, where another service of its own was.
const SHIFTS: [u16; 7] = [3, 0, 12, 1, 6, 5, 9];

#[tokio::test(flavor = "multi_thread")]
async fn three_servers_whose_ports_all_change_find_each_other() {
    let mut cluster = TestCluster::start_with(3, &FAILOVER);
    let url = create(&client(&cluster.endpoint(0)), "moved", 30).await;
    let id = cluster.status(0)["cluster"].clone();
    let mut sent = BTreeMap::new();
    for (round, shift) in SHIFTS.into_iter().enumerate() {
        for i in 0..3 {
            // In turn by a crash and in order.
            if round % 2 == 0 {
                cluster.kill(i);
            } else {
                cluster.terminate(i);
            }
        }
        cluster.move_ports(shift);
        cluster.restart(&[0, 1, 2]);
        for i in 0..3 {
            assert_eq!(cluster.status(i)["cluster"], id, "round {round}");
            let client = client(&cluster.endpoint(i));
            let body = std::iter::once(format!("{round} {i}"));
            sent.append(&mut send_each(&client, &url, body).await);
        }
    }
    receive_exactly(&client(&cluster.endpoint(0)), &url, &sent).await;
}
