//! Clients that use HTTPS, to a node or to a proxy in front of it.

use std::net::SocketAddr;
use std::process::Command;

use harness::{Authority, TestCluster, TestLoad, TlsProxy, run};

use crate::tools::{compiled, npm, venv};

fn boto3(node: SocketAddr) -> Command {
    let mut script = venv::script("security/https.py");
    script.arg(node.to_string());
    script
}

/// Without a certificate of ours, the node makes one, which no client can check.
#[test]
fn boto3_connects_with_and_without_checks() {
    let cluster = TestCluster::start(1);
    run(&mut boto3(cluster.addresses()[0])).unwrap();
    drop(cluster);
    let directory = tempfile::tempdir().unwrap();
    let authority = Authority::new(&directory.path().join("made"), "orders");
    let certificate = authority.api("127.0.0.1");
    let cluster = TestCluster::start_with(1, &["--api-tls-dir", certificate.to_str().unwrap()]);
    let trusted = authority.directory().join("ca.crt");
    run(boto3(cluster.addresses()[0]).arg(trusted)).unwrap();
}

/// SDKs send to the queue's URL, not to the endpoint that they were given.
#[tokio::test(flavor = "multi_thread")]
async fn behind_a_tls_proxy() {
    TestLoad::Busy.reserve();
    let cluster = TestCluster::start_with(1, &["--trust-forwarded"]);
    let (listen, node) = (cluster.spare_address(), cluster.addresses()[0]);
    let proxy = TlsProxy::start(listen, node, cluster.directory()).await;
    let java = |class| {
        let mut client = compiled::java(class);
        compiled::trust_in_java(&mut client, proxy.authority());
        client
    };
    let mut php = Command::new("php");
    let trusted = format!("curl.cainfo={}", proxy.authority().display());
    php.args(["-d", &trusted, "tests/clients/php/async_aws.php"]);
    let clients = [
        proxy.configure_client(venv::script("sqs/queue_urls.py")),
        proxy.configure_client(npm::script("queue_urls.js")),
        proxy.configure_client(java("SdkV1")),
        proxy.configure_client(java("SdkV2")),
        proxy.configure_client(Command::new(compiled::go("go-sdk", "../go/sdk.go"))),
        proxy.configure_client(php),
    ];
    for client in clients {
        tokio::task::spawn_blocking(|| succeeds(client)).await.unwrap();
    }
}

fn succeeds(mut client: Command) {
    let out = client.output().unwrap();
    let output = String::from_utf8_lossy(&out.stdout) + String::from_utf8_lossy(&out.stderr);
    assert!(out.status.success(), "{client:?}: {output}");
}
