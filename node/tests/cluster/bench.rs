//! `millrace bench` against a real node.

use std::time::Duration;

use harness::{Authority, TestCluster, millrace_command, poll, run};
use serde_json::Value;

#[test]
fn receive_takes_each_message_that_the_queues_were_filled_with() {
    let cluster = TestCluster::start(1);
    let flags = "bench receive --messages 600 --batch 10 --queues 2 --connections 4 --seconds 120";
    let mut bench = millrace_command();
    bench.args(flags.split(' '));
    bench.args(["--output", "json", "--endpoint", &cluster.endpoint(0)]);
    let report: Value = serde_json::from_str(&run(&mut bench).unwrap()).unwrap();
    assert_eq!(report["messages"], 600, "{report}");
}

#[test]
fn publish_works_with_each_kind_of_topic_and_leaves_none_behind() {
    let cluster = TestCluster::start(1);
    let millrace = |words: &str| {
        let mut command = millrace_command();
        command.env("AWS_ENDPOINT_URL", cluster.endpoint(0));
        run(command.args(words.split(' ')))
    };
    for (flags, operation) in [("--queues 2", "Publish"), ("--fifo --batch 3", "PublishBatch")] {
        let bench = format!("bench publish {flags} --seconds 2 --output json");
        // On a stalled machine, a run may end before its first answer.
        let report =
            millrace(&bench).or_else(|_| millrace(&bench.replace("seconds 2", "seconds 20")));
        let report: Value = serde_json::from_str(&report.unwrap()).unwrap();
        assert_eq!(report["operations"][0]["operation"], operation, "{report}");
        assert_eq!(report["errors"], serde_json::json!({}), "{report}");
    }
    assert_eq!(millrace("topic list").unwrap(), "");
}

#[test]
fn fan_out_waits_for_deliveries_that_other_nodes_help_to_sign() {
    let cluster = TestCluster::start(3);
    let sum = |name: &str| (0..3).map(|node| cluster.metric(node, name)).sum::<u64>();
    let signed = |by: &str| sum(&format!("millrace_notification_signatures_total{{by=\"{by}\"}}"));
    let flags = "bench fan-out --queues 2 --batch 10 --connections 64 --size 16 --seconds 1";
    let mut delivered = 0;
    // On a stalled machine, a run may end before its first answer, and helpers may be late.
    let is_helped = || {
        let mut bench = millrace_command();
        bench.args(flags.split(' '));
        bench.args(["--output", "json", "--endpoint", &cluster.endpoint(0)]);
        let report: Value = serde_json::from_str(&run(&mut bench).ok()?).unwrap();
        delivered += report["messages"].as_u64().unwrap();
        assert!(signed("self") + signed("helper") >= delivered, "{report}");
        (delivered > 0 && signed("helper") > 0).then_some(())
    };
    poll::until(Duration::from_secs(180), "another node to sign", is_helped).unwrap();
}

#[test]
fn https_needs_a_certificate_that_is_trusted() {
    let directory = tempfile::tempdir().unwrap();
    let authority = Authority::new(&directory.path().join("made"), "orders");
    let certificate = authority.api("127.0.0.1");
    let flags = ["--api-tls-required", "--api-tls-dir", certificate.to_str().unwrap()];
    let cluster = TestCluster::start_with(1, &flags);
    let mut bench = millrace_command();
    bench.args("bench receive --messages 10 --connections 2 --seconds 120".split(' '));
    bench.args(["--endpoint", &format!("https://{}", cluster.addresses()[0])]);
    let rejected = run(bench.env("AWS_CA_BUNDLE", "")).unwrap_err();
    assert!(rejected.contains("--ca-bundle"), "{rejected}");
    run(bench.arg("--ca-bundle").arg(authority.directory().join("ca.crt"))).unwrap();
}
