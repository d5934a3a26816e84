//! The leader of a topic's deliveries dies while an endpoint keeps it waiting.

use std::time::Duration;

use harness::{TestCluster, poll};

use super::receiver::TestEndpoint;
use super::{element, publish, sns, subscribe};

/// Far less than the 45 seconds for which a message is invisible that is being sent.
const SOON: Duration = Duration::from_secs(25);

#[test]
fn what_a_dead_leader_was_sending_arrives_soon() {
    let mut cluster = TestCluster::start_with(3, &["--private-endpoints"]);
    let receiver = TestEndpoint::start();
    let topic = sns(&cluster, 0, "CreateTopic", &[("Name", "slow")]);
    let topic = element(&topic, "TopicArn");
    subscribe(&cluster, topic, &receiver, "/slow", &[]);
    receiver.keep_waiting("/slow");
    let wanted: Vec<String> = (0..5).map(|n| format!("in hand {n}")).collect();
    wanted.iter().for_each(|message| publish(&cluster, topic, message));
    for _ in &wanted {
        receiver.next("/slow", "Notification");
    }
    let leader = cluster.leader_of("slow (deliveries)");
    cluster.kill(leader);
    receiver.answer("/slow", 200);
    let all = poll::until(SOON, "all messages to arrive again", || {
        let taken = receiver.accepted_messages("/slow");
        wanted.iter().all(|message| taken.contains(message)).then_some(())
    });
    all.unwrap_or_else(|reason| panic!("{reason}: {:?}", receiver.accepted_messages("/slow")));
}
