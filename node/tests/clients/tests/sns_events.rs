//! The events of platform applications: their format, their topics' policies, and failovers.

use harness::{FAILOVER, TestCluster, root};

use crate::tools::{pass_with_kills, venv};

#[test]
fn events_of_applications_reach_their_topics_once() {
    let mut script = venv::script("sns/events.py");
    let mut cluster = TestCluster::start_enforcing(3, &FAILOVER);
    root::sign_in(&mut script).args(cluster.endpoints());
    pass_with_kills(script, &mut cluster);
}
