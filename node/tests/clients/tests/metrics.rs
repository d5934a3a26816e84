//! Prometheus's own parser reads the metrics.

use harness::{TestCluster, client, run};

use crate::tools::venv;

#[tokio::test(flavor = "multi_thread")]
async fn prometheus_can_read_the_metrics() {
    let mut parser = venv::script("deployment/metrics_format.py");
    let cluster = TestCluster::start(3);
    // Some series exist only after a message, an error and a long poll.
    let sqs = client(&cluster.endpoint(0));
    let created = sqs.create_queue().queue_name("measured").send().await;
    let url = created.unwrap().queue_url.unwrap();
    let send = sqs.send_message().queue_url(&url).message_body("counted");
    send.send().await.unwrap();
    let missing = sqs.get_queue_url().queue_name("missing");
    missing.send().await.unwrap_err();
    for endpoint in cluster.endpoints() {
        let receive = client(&endpoint).receive_message().queue_url(&url);
        receive.wait_time_seconds(1).send().await.unwrap();
    }
    run(parser.args((0..3).map(|node| cluster.admin(node).to_string()))).unwrap();
}
