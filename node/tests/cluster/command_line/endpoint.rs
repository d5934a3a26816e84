//! One endpoint is enough for the commands of operators, and never selects a cluster silently.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::time::Duration;

use harness::{Dev, PortBlock, TestCluster, TestLoad, poll, raw, root, run};
use serde_json::{Value, json};

use super::Shell;

const LIMIT: Duration = Duration::from_secs(120);

#[test]
fn one_endpoint_finds_dev_while_its_first_node_is_stopped() {
    TestLoad::Busy.reserve();
    let (ports, directory) = (PortBlock::reserve().unwrap(), tempfile::tempdir().unwrap());
    let (dev, banner) = Dev::start(directory.path(), ports.address(0).port(), &["--ephemeral"]);
    let endpoint = format!("http://{}", ports.address(0));
    let shell = Shell { directory: directory.path(), endpoint: endpoint.clone() };
    let variables = shell.ok("env");
    assert!(variables.starts_with(&format!("export AWS_ENDPOINT_URL={endpoint}\n")), "{variables}");
    assert!(variables.contains("unset MILLRACE_SERVER"), "{variables}");
    assert!(variables.lines().all(|line| banner.contains(line)), "{variables}{banner}");
    shell.ok("status --wait");

    let stop = |id: u8| {
        let path = format!("/_millrace/dev/nodes/{id}/stop");
        assert_eq!(raw(ports.address(0), "POST", &path, &[], b"").unwrap().status, 200);
    };
    stop(1);
    let at_risk = || shell.command("status").output().unwrap().status.code().filter(|it| *it == 4);
    poll::until(LIMIT, "the status of two nodes", at_risk).unwrap();
    shell.expect_output("events", 0, &["the events of node 1 are missing"]);
    for line in ["health", "cluster upgrade", "backup saved --plaintext"] {
        shell.ok(line);
    }
    // The flag overrides both variables, and MILLRACE_SERVER overrides the other one.
    let mut flagged = shell.command(&format!("cluster upgrade --endpoint {endpoint}"));
    flagged.env("AWS_ENDPOINT_URL", "http://127.0.0.1:1").env("MILLRACE_SERVER", "127.0.0.1:1");
    run(&mut flagged).unwrap();
    let errors = run(shell.command("status").env("MILLRACE_SERVER", "127.0.0.1:1")).unwrap_err();
    assert!(errors.contains("cannot reach a node at 127.0.0.1:1"), "{errors}");
    stop(2);
    shell.expect_output("health", 1, &["Two of the three nodes are stopped"]);
    dev.stop();
    // The default ports would be another cluster's.
    for line in ["cluster drain 1", "health"] {
        let errors = run(&mut shell.command(line)).unwrap_err();
        assert!(errors.contains("AWS_ENDPOINT_URL does not answer"), "{errors}");
    }
}

#[test]
fn a_dev_that_enforces_names_its_certificate() {
    let (ports, directory) = (PortBlock::reserve().unwrap(), tempfile::tempdir().unwrap());
    let key = [root::ACCESS_KEY_ID, root::SECRET].join(":");
    std::fs::write(directory.path().join("root"), key).unwrap();
    let flags = ["--auth=enforce", "--root-credentials-file=root"];
    let (dev, _) = Dev::start(directory.path(), ports.address(0).port(), &flags);
    let endpoint = format!("http://{}", ports.address(0));
    let shell = Shell { directory: directory.path(), endpoint };
    let variables = shell.expect_output("env", 0, &["export MILLRACE_TLS_DIR=", "peer-tls"]);
    assert!(!variables.contains("export AWS_ACCESS_KEY_ID"), "{variables}");
    shell.ok("status --wait");
    dev.stop();
}

#[test]
fn a_foreign_endpoint_selects_no_server() {
    let cluster = TestCluster::start(1);
    let endpoint = cluster.endpoint(0);
    let shell = Shell { directory: cluster.directory(), endpoint: endpoint.clone() };
    // Whether something runs on the default port is not up to this test.
    let errors = shell.command("status").output().unwrap().stderr;
    let errors = String::from_utf8_lossy(&errors);
    assert!(errors.contains("calling 127.0.0.1:4567, not AWS_ENDPOINT_URL"), "{errors}");
    shell.expect_output(
        &format!("events --endpoint {endpoint}"),
        1,
        &["not a `millrace dev`", "--server"],
    );
    shell.expect_output("env", 1, &["not a `millrace dev`"]);
    shell.ok(&format!("health --admin {}", cluster.admin(0)));

    // A `dev` in a container names ports that this server has here.
    let ports = [[1, cluster.admin(0).port()]];
    let description = json!({"cluster": "other", "ports": ports, "is_enforcing": false});
    let shell = Shell { endpoint: serve_once(description), ..shell };
    shell.expect_output("cluster drain 1", 1, &["another cluster has the port"]);
}

/// The URL of a server that answers one request with this document.
fn serve_once(document: Value) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    std::thread::spawn(move || {
        let (mut stream, _) = listener.accept().unwrap();
        BufReader::new(&stream).lines().find(|line| line.as_ref().unwrap().is_empty());
        write!(stream, "HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n{document}").unwrap();
    });
    url
}
