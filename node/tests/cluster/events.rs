//! `millrace events` shows what happened on all nodes, and a node does not depend on its journal.

use std::time::Duration;

use harness::{TestCluster, client, millrace_command, poll};
use serde_json::Value;

const TIMEOUT: Duration = Duration::from_secs(120);

fn events(cluster: &TestCluster, via_node: usize, flags: &str) -> Value {
    let server = cluster.peer(via_node).to_string();
    let mut command = millrace_command();
    command.args(["events", "--output", "json", "--server", &server]);
    let output = command.args(flags.split_whitespace()).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).unwrap()
}

/// Waits until the selected events have exactly these actions, and returns the reply.
fn await_actions(cluster: &TestCluster, via_node: usize, flags: &str, actions: &[&str]) -> Value {
    let mut reply = Value::Null;
    let found = poll::until(TIMEOUT, flags, || {
        reply = events(cluster, via_node, flags);
        let events = reply["events"].as_array().unwrap().iter();
        let mut found: Vec<_> = events.map(|event| event["action"].as_str().unwrap()).collect();
        // An SDK may have retried a call.
        found.dedup();
        (found == actions).then_some(())
    });
    assert!(found.is_ok(), "expected {actions:?} for {flags}: {reply:#}");
    reply
}

/// Kills and restarts the leader of `orders`. Returns whether the election was recorded.
fn killed_leader_is_replaced_on_record(cluster: &mut TestCluster) -> bool {
    let leader = cluster.leader_of("orders");
    let (id, survivor) = (leader + 1, (leader + 1) % 3);
    cluster.kill(leader);
    let flags = format!("--kind node --node {} --resource {id} --limit 1", survivor + 1);
    await_actions(cluster, survivor, &flags, &["unreachable"]);
    let reply = events(cluster, survivor, "");
    assert!(reply["unanswered"][id.to_string()].is_string(), "{reply:#}");
    let elected = poll::until(Duration::from_secs(10), "the election", || {
        let reply = events(cluster, survivor, "--kind leader --resource orders");
        (reply["events"][0]["action"] == "elected").then_some(())
    });
    cluster.restart(&[leader]);
    elected.is_ok()
}

#[tokio::test(flavor = "multi_thread")]
async fn events_are_merged_and_survive_a_restart() {
    let mut cluster = TestCluster::start_with(3, &["--park-after-seconds", "3600"]);
    let sqs = client(&cluster.endpoint(0));
    let url = sqs.create_queue().queue_name("orders").send().await.unwrap().queue_url.unwrap();
    sqs.send_message().queue_url(&url).message_body("secret").send().await.unwrap();
    sqs.get_queue_url().queue_name("orders").send().await.unwrap();
    let other = client(&cluster.endpoint(1));
    other.purge_queue().queue_url(format!("{url}-missing")).send().await.unwrap_err();
    cluster.operate(2, &["remove", "9"]).unwrap_err();

    let calls = ["CreateQueue", "PurgeQueue", "Remove"];
    let reply = await_actions(&cluster, 2, "--kind api,admin --since 1h", &calls);
    let last = |action| reply["events"].as_array().unwrap().iter().rfind(|e| e["action"] == action);
    let [created, purged, removed] = calls.map(|action| last(action).unwrap());
    assert_eq!(created["subject"], "arn:aws:sqs:us-east-1:000000000000:orders");
    assert_eq!(created["fields"]["account"], "000000000000");
    assert_eq!(created["fields"]["outcome"], "ok");
    assert_eq!(purged["fields"]["outcome"], "QueueDoesNotExist");
    assert_eq!(removed["fields"]["outcome"], "there is no node 9");
    await_actions(&cluster, 2, "--kind api --node 1", &["CreateQueue"]);
    await_actions(&cluster, 2, "--kind api --limit 1", &["PurgeQueue"]);
    await_actions(&cluster, 2, "--kind api --until 2020-01-01T00:00:00Z", &[]);

    // Nodes sample leaders once a second and skip a group's first one, so they can miss a change
    // in a group that is new to them.
    assert!((0..5).any(|_| killed_leader_is_replaced_on_record(&mut cluster)));
    (0..3).for_each(|node| cluster.terminate(node));
    cluster.restart(&[0, 1, 2]);
    await_actions(&cluster, 2, "--kind api,admin", &calls);
    await_actions(&cluster, 2, "--kind leader --resource orders --limit 1", &["elected"]);

    let mut command = millrace_command();
    command.args(["events", "--server", &cluster.peer(2).to_string(), "--resource", "orders"]);
    let table = String::from_utf8(command.output().unwrap().stdout).unwrap();
    for text in ["took over as a leader of queue orders.", "called CreateQueue on queue orders"] {
        assert!(table.contains(text), "{table}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_damaged_journal_is_replaced_and_the_node_serves() {
    let mut cluster = TestCluster::start(1);
    await_actions(&cluster, 0, "--kind node", &["started"]);
    cluster.kill(0);
    for file in ["conf", "db"] {
        std::fs::write(cluster.data(0).join("journal/db-1").join(file), [0xa5; 4096]).unwrap();
    }
    cluster.restart(&[0]);
    let sqs = client(&cluster.endpoint(0));
    sqs.create_queue().queue_name("orders").send().await.unwrap();
    await_actions(&cluster, 0, "--kind journal", &["reset"]);
    await_actions(&cluster, 0, "--kind api", &["CreateQueue"]);
    assert!(cluster.admin_get(0, "/metrics").1.contains("millrace_journal_resets_total 1"));
}
