//! Nodes log what became of messages, if the topic wants that.

use harness::{Cluster, poll};

use super::receiver::Receiver;
use super::{LIMIT, element, publish, sns, subscribe};

#[test]
fn deliveries_are_logged_as_the_topic_wants() {
    let cluster = Cluster::start_with(3, &["--private-endpoints"]);
    let receiver = Receiver::start();
    let role = "arn:aws:iam::000000000000:role/logs";
    let attributes = [
        ("Name", "logged"),
        ("Attributes.entry.1.key", "HTTPSuccessFeedbackRoleArn"),
        ("Attributes.entry.1.value", role),
        ("Attributes.entry.2.key", "HTTPFailureFeedbackRoleArn"),
        ("Attributes.entry.2.value", role),
    ];
    let topic = sns(&cluster, 0, "CreateTopic", &attributes);
    let topic = element(&topic, "TopicArn");
    subscribe(&cluster, topic, &receiver, "/logged", &[]);
    publish(&cluster, topic, "taken");
    receiver.next("/logged", "Notification");
    receiver.answer("/logged", 403);
    publish(&cluster, topic, "rejected");
    let found = poll::until(LIMIT, "both outcomes in the logs", || {
        let lines = lines(&cluster);
        let has = |status| lines.iter().any(|line| line["status"] == status);
        (has("SUCCESS") && has("FAILURE")).then_some(lines)
    });
    let mut statuses: Vec<_> = found
        .unwrap()
        .iter()
        .map(|line| {
            assert_eq!(line["notification"]["topicArn"], topic);
            assert_eq!(line["delivery"]["destination"], receiver.url("/logged"));
            line["status"].as_str().unwrap().to_owned()
        })
        .collect();
    statuses.sort();
    // A new leader may repeat a delivery.
    statuses.dedup();
    assert_eq!(statuses, ["FAILURE", "SUCCESS"]);
}

/// What all nodes have logged of deliveries.
fn lines(cluster: &Cluster) -> Vec<serde_json::Value> {
    let logs = (1..=3).map(|node| cluster.directory().join(format!("node-{node}.log")));
    let logs = logs.map(|log| std::fs::read_to_string(log).unwrap());
    let lines = logs.flat_map(|log| log.lines().map(str::to_owned).collect::<Vec<_>>());
    let json = lines.filter_map(|line| {
        let (_, json) = line.split_once("delivery_status: ")?;
        serde_json::from_str(json).ok()
    });
    json.collect()
}
