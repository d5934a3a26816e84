//! A follower behind a slow network.

use std::sync::Arc;
use std::time::Duration;

use raft::store::MemoryStore;

use super::{NODES, caught_up, introduce, open_led, start};
use crate::node::{configure, send, until};
use crate::proxy::Proxy;

const ENTRY_BYTES: usize = 9 << 20;
/// The entry takes 4.7 s, and an empty append may take 3 s.
const BYTE_TIME: Duration = Duration::from_nanos(500);
/// A long stall of the machine closes the link. Then the entry is rightly sent again.
const ATTEMPTS: u64 = 3;

#[tokio::test]
async fn a_large_entry_is_sent_once_over_a_slow_link() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let node = |at: usize| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default()));
    let (one, two, three) = tokio::join!(node(0), node(1), node(2));
    let way = Proxy::slow(&three.address, BYTE_TIME).await;
    introduce(&[&one, &two]);
    introduce(&[&two, &three]);
    one.peers.set_address(NODES[2], &way.address);
    three.peers.set_address(NODES[0], &one.address);
    let [leader, _second, third] = open_led([&one, &two, &three]).await;
    configure(&leader).await;
    // While a leader searches for the end of a follower's log, each probe carries entries.
    until(|| leader.lags().iter().all(|(_, lag)| *lag == Some(0))).await;
    for attempt in 0..ATTEMPTS {
        let before = way.went();
        send(&leader, ENTRY_BYTES).await;
        caught_up(&third, &leader, 2 * attempt + 1).await;
        // A second copy would be on its way before this.
        send(&leader, 10).await;
        caught_up(&third, &leader, 2 * attempt + 2).await;
        if (way.went() - before) / ENTRY_BYTES as u64 == 1 {
            return;
        }
    }
    panic!("{} bytes were sent for {ATTEMPTS} entries", way.went());
}
