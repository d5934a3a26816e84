//! One path from end to end through each service that builds on queues, topics and streams.
//! `node/tests/clients` checks their details with real clients.

mod firehose;
mod functions;
mod s3_events;
mod scaling;
mod sql;
mod video;

use std::fs;
use std::net::SocketAddr;
use std::path::Path;
use std::process::{Child, Command};
use std::time::Duration;

use harness::{Dev, PortBlock, TestCluster, millrace_command, poll, raw, root, run};
use rustix::process::{Pid, Signal, kill_process};
use tempfile::TempDir;

const LIMIT: Duration = Duration::from_secs(120);

/// A `millrace` command that calls a node, whatever AWS's variables say in the shell.
fn command(node: SocketAddr, words: &[&str]) -> Command {
    let mut command = millrace_command();
    for (name, _) in std::env::vars().filter(|(name, _)| name.starts_with("AWS_")) {
        command.env_remove(name);
    }
    root::sign_in(&mut command).env("AWS_REGION", "us-east-1");
    command.env("AWS_ENDPOINT_URL", format!("http://{node}")).args(words);
    command
}

/// The output of a command that must succeed.
fn millrace(node: SocketAddr, words: &[&str]) -> String {
    run(&mut command(node, words)).unwrap_or_else(|errors| panic!("{words:?}: {errors}"))
}

/// Creates the resources of a TOML text.
fn apply(node: SocketAddr, directory: &Path, resources: &str) {
    let file = directory.join("resources.toml");
    fs::write(&file, resources).unwrap();
    millrace(node, &["apply", file.to_str().unwrap()]);
}

/// The body of the reply to a call of S3 that must succeed.
fn s3(node: SocketAddr, method: &str, path: &str, body: &str) -> String {
    let signature = "AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/s3/aws4_request, \
                     SignedHeaders=host, Signature=00";
    let headers = [("authorization", signature), ("x-amz-content-sha256", "UNSIGNED-PAYLOAD")];
    let answer = raw(node, method, path, &headers, body.as_bytes()).unwrap();
    assert!((200..300).contains(&answer.status), "{answer:?}");
    answer.body
}

/// Three nodes with an object store. Only `dev` has one that needs no other program.
struct WithStore {
    _dev: Dev,
    nodes: [SocketAddr; 3],
    _directory: TempDir,
    _ports: PortBlock,
}

impl WithStore {
    fn start(resources: &str) -> WithStore {
        let (ports, directory) = (PortBlock::reserve().unwrap(), tempfile::tempdir().unwrap());
        let nodes = [0, 10, 20].map(|offset| ports.address(offset));
        let (dev, _) = Dev::start(directory.path(), nodes[0].port(), &[]);
        apply(nodes[0], directory.path(), resources);
        WithStore { _dev: dev, nodes, _directory: directory, _ports: ports }
    }
}

/// A command that runs until this is dropped. It gets SIGTERM, so that it ends its own children.
struct Background(Child);

impl Background {
    /// Its log goes to the cluster's directory, which a failed test keeps.
    fn start(cluster: &TestCluster, command: &mut Command) -> Background {
        let log = fs::File::create(cluster.directory().join("command.log")).unwrap();
        Background(command.stderr(log).spawn().unwrap())
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        let _ = kill_process(Pid::from_child(&self.0), Signal::TERM);
        if poll::until(LIMIT, "a command to end", || self.0.try_wait().ok().flatten()).is_err() {
            let _ = self.0.kill();
            let _ = self.0.wait();
        }
    }
}
