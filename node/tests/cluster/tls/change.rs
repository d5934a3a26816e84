//! Certificates that come and change while a cluster works.

use std::path::Path;
use std::time::Duration;

use harness::{Authority, INSECURE, TestCluster, poll};
use raft::env::{Env, Net, NetStream};
use tokio::io::{AsyncReadExt, AsyncWriteExt};

use super::stranger::Stranger;
use super::{Secure, smoke};

/// New files take effect within seconds.
const RELOAD_TIMEOUT: Duration = Duration::from_secs(30);

/// From nodes without certificates to nodes that ask for them, one after the other.
#[test]
fn a_running_cluster_changes_over_to_certificates() {
    let Secure { mut cluster, authority, operator } = Secure::describe();
    cluster.restart(&[0, 1, 2]);
    smoke(&cluster, 0);
    let directories: Vec<_> = (0..3).map(|i| authority.node(&TestCluster::host(i))).collect();
    // The first round allows both TLS and plain connections, the second one TLS only.
    for variables in [&[INSECURE][..], &[]] {
        cluster.set_environment(variables);
        for (i, directory) in directories.iter().enumerate() {
            cluster.terminate(i);
            cluster.certify(i, directory);
            cluster.restart(&[i]);
            smoke(&cluster, (i + 1) % 3);
        }
    }
    let secure = Secure { cluster, authority, operator };
    let status = secure.status(0);
    assert_eq!(status["nodes"].as_array().map(Vec::len), Some(3));
    assert_eq!(secure.cluster.admin_get(0, "/status").0, 403);
}

/// An authority is replaced: nodes that go on must take the new one for good, too.
#[tokio::test(flavor = "multi_thread")]
async fn new_certificates_take_effect_without_a_restart() {
    let Secure { mut cluster, authority: _authority, operator } = Secure::start();
    let expiry = expiry(&cluster, &operator).await;
    let next = Authority::new(&cluster.directory().join("next"), super::NAME);
    let new = next.node(&TestCluster::host(2));
    let certificates = cluster.directory().join("certificates");
    let both = [certificates.join("ca.crt"), next.directory().join("ca.crt")]
        .map(|path| std::fs::read_to_string(path).unwrap())
        .concat();
    cluster.terminate(2);
    cluster.certify(2, &new);
    let logged = cluster.log(2).len();
    std::fs::write(new.join("ca.crt"), &both).unwrap();
    cluster.launch(2);
    cluster.await_listening(2);
    // The others do not know its authority.
    let rejected = || {
        let log = cluster.log(2);
        let since = log.get(logged..).unwrap_or_default();
        since.contains("no connection to node").then_some(())
    };
    poll::until(RELOAD_TIMEOUT, "the node to be rejected", rejected).unwrap();
    assert!(!cluster.is_ready(2));
    for i in 0..2 {
        std::fs::write(certificates.join(TestCluster::host(i)).join("ca.crt"), &both).unwrap();
    }
    cluster.await_launched(2);
    smoke(&cluster, 2);

    // What does not fit together is not used, and that is said.
    let first = certificates.join(TestCluster::host(0));
    std::fs::write(first.join("tls.key"), "no key").unwrap();
    let is_logged = || cluster.log(0).contains("the old ones stay in use").then_some(());
    poll::until(RELOAD_TIMEOUT, "the node to reject the files", is_logged).unwrap();
    assert_eq!(self::expiry(&cluster, &operator).await, expiry);
}

/// When the first node's certificate expires, by its own metrics.
async fn expiry(cluster: &TestCluster, operator: &Path) -> f64 {
    let net = Stranger::with_certificate(operator);
    let admin = cluster.admin(0).to_string();
    let page = get(&*net, &admin, "/metrics").await.unwrap();
    let value =
        page.lines().find_map(|line| line.strip_prefix("millrace_certificate_expiry_seconds "));
    let value: f64 = value.unwrap_or_else(|| panic!("no expiry in {page}")).parse().unwrap();
    let year = Env::real().unwrap().clock.now().0 as f64 / 1000.0 + 365.0 * 86_400.0;
    assert!((value - year).abs() < 3_600.0, "{value} is not a year from now");
    value
}

/// The whole answer to a GET, as text.
pub(super) async fn get(net: &dyn Net, address: &str, path: &str) -> std::io::Result<String> {
    let mut stream: Box<dyn NetStream> = net.connect_node(address).await?;
    let request = format!("GET {path} HTTP/1.1\r\nhost: {address}\r\nconnection: close\r\n\r\n");
    stream.write_all(request.as_bytes()).await?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer).await?;
    Ok(answer)
}
