//! Endpoints behind TLS: they are vouched for by an authority that the nodes trust, or get nothing.

use harness::{PortBlock, TestCluster, TlsProxy, poll, raw};

use super::receiver::TestEndpoint;
use super::{LIMIT, element, publish, sns, visit};

#[tokio::test(flavor = "multi_thread")]
async fn https_endpoints_show_a_certificate() {
    let (ports, directory) = (PortBlock::reserve().unwrap(), tempfile::tempdir().unwrap());
    let receiver = TestEndpoint::start();
    let (trusted, other) = (ports.address(0), ports.address(1));
    let _other = TlsProxy::start(other, receiver.address(), directory.path()).await;
    // Its authority takes the place of the other one's.
    let _trusted = TlsProxy::start(trusted, receiver.address(), directory.path()).await;
    let authority = directory.path().join("authority.pem").display().to_string();
    let mut cluster = TestCluster::describe_only(3);
    cluster.set_environment(&[
        ("MILLRACE_PRIVATE_ENDPOINTS", "true"),
        ("SSL_CERT_FILE", authority.leak()),
    ]);
    cluster.restart(&[0, 1, 2]);

    let topic = sns(&cluster, 0, "CreateTopic", &[("Name", "safe")]);
    let topic = element(&topic, "TopicArn");
    for (address, path) in [(other, "/other"), (trusted, "/trusted")] {
        let url = format!("https://{address}{path}");
        let endpoint = [("TopicArn", topic), ("Protocol", "https"), ("Endpoint", &url)];
        sns(&cluster, 1, "Subscribe", &endpoint);
    }
    let post = receiver.next("/trusted", "SubscriptionConfirmation");
    let confirmed = visit(post.json()["SubscribeURL"].as_str().unwrap());
    assert_eq!(confirmed.status, 200, "{}", confirmed.body);
    publish(&cluster, topic, "sealed");
    let post = receiver.next("/trusted", "Notification");
    assert_eq!(post.json()["Message"], "sealed");
    let failed = poll::until(LIMIT, "the other endpoint to fail", || {
        (0..3).any(|node| failures(&cluster, node) > 0).then_some(())
    });
    failed.unwrap();
    assert!(!receiver.has_received("/other"), "whoever it is got a message");
}

/// Requests to endpoints that failed.
fn failures(cluster: &TestCluster, node: usize) -> u64 {
    let page = raw(cluster.admin(node), "GET", "/metrics", &[], b"").unwrap();
    let name = r#"millrace_endpoint_requests_total{outcome="failed"} "#;
    let line = page.body.lines().find_map(|line| line.strip_prefix(name));
    line.map_or(0, |count| count.parse().unwrap())
}
