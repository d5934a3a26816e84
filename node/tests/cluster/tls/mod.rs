//! Certificates between nodes, by real processes on three loopback addresses.

use std::path::{Path, PathBuf};
use std::time::Duration;

use harness::{Authority, TestCluster, millrace_command, poll, run};

mod certs;
mod change;
mod crowd;
mod direct;
mod impostor;
mod operations;
mod stranger;

/// The name of the clusters in these tests.
const NAME: &str = "orders";
const LIMIT: Duration = Duration::from_secs(60);

/// Three nodes with certificates, an authority, and the directory of an operator's certificate.
struct Secure {
    cluster: TestCluster,
    authority: Authority,
    operator: PathBuf,
}

impl Secure {
    fn start() -> Secure {
        let mut secure = Secure::describe();
        for i in 0..3 {
            let directory = secure.authority.node(&TestCluster::host(i));
            secure.cluster.certify(i, &directory);
        }
        secure.cluster.restart(&[0, 1, 2]);
        secure
    }

    /// The nodes have no certificates yet, and do not run.
    fn describe() -> Secure {
        let cluster = TestCluster::describe_on_separate_hosts(3);
        let authority = Authority::new(&cluster.directory().join("certificates"), NAME);
        let operator = authority.operator("operate");
        Secure { cluster, authority, operator }
    }

    /// The directory of node `i`'s certificate.
    fn node_directory(&self, i: usize) -> PathBuf {
        self.authority.directory().join(TestCluster::host(i))
    }

    /// `millrace status` of node `i`, as JSON.
    fn status(&self, i: usize) -> serde_json::Value {
        let server = self.cluster.peer(i).to_string();
        let output = millrace(
            &["status", "--wait", "--output", "json", "--server", &server],
            &self.operator,
        );
        serde_json::from_str(&output.unwrap()).unwrap()
    }
}

/// Runs a command with an operator's certificate.
fn millrace(arguments: &[&str], certificate: &Path) -> Result<String, String> {
    let mut command = millrace_command();
    run(command.args(arguments).arg("--tls-dir").arg(certificate))
}

/// A message through the cluster.
fn smoke(cluster: &TestCluster, i: usize) {
    let endpoint = cluster.endpoint(i);
    run(millrace_command().args(["smoke", "--endpoint", &endpoint])).unwrap();
}

#[test]
fn a_cluster_with_certificates_works_and_obeys_operators() {
    let mut secure = Secure::start();
    smoke(&secure.cluster, 0);
    let status = secure.status(0);
    assert_eq!(status["nodes"].as_array().map(Vec::len), Some(3));
    let all_answer = |node: &serde_json::Value| node["alive"] == true;
    assert!(status["nodes"].as_array().unwrap().iter().all(all_answer), "{status}");

    // Each of these takes nodes that ask one another.
    let server = secure.cluster.peer(0).to_string();
    for next in ["2", "3", "1"] {
        let transfer = ["cluster", "--server", &server, "transfer", "catalog", next, "--wait"];
        // Right after the start, no other node may have caught up yet.
        let moved = || millrace(&transfer, &secure.operator).ok().map(drop);
        poll::until(LIMIT, "the catalog's leader to change", moved).unwrap();
    }
    let retry = ["cluster", "--server", &server, "retry", "catalog"];
    let output = millrace(&retry, &secure.operator).unwrap_err();
    assert!(output.contains("no replica of catalog was quarantined"), "{output}");
    millrace(&["cluster", "--server", &server, "verify"], &secure.operator).unwrap();
    let admin = secure.cluster.admin(1).to_string();
    millrace(&["status", "--admin", &admin], &secure.operator).unwrap();

    // Without a certificate there is no answer, and the reason helps.
    let rejected = run(millrace_command().args(["status", "--server", &server])).unwrap_err();
    assert!(rejected.contains("--tls-dir"), "{rejected}");
    let rejected = run(millrace_command().args(["status", "--admin", &admin])).unwrap_err();
    assert!(rejected.contains("--tls-dir"), "{rejected}");

    secure.cluster.kill(2);
    smoke(&secure.cluster, 1);
    secure.cluster.restart(&[2]);
}
