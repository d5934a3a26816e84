//! Functions on three nodes and a runner.
//!
//! The function's `bootstrap` only writes down the address of its Runtime API. The test then acts
//! as the runtime, so it needs no interpreter.

use std::fs::{self, File};
use std::io::Write;
use std::net::SocketAddr;
use std::thread;

use harness::{TestCluster, TestLoad, poll, raw};
use serde_json::Value;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::{Background, LIMIT, apply, command, millrace};

const BOOTSTRAP: &str = r#"#!/bin/sh
echo "the function has started"
echo "$AWS_LAMBDA_RUNTIME_API" > "$ADDRESS_FILE"
exec sleep 600
"#;
const INVOCATIONS: &str = "/2018-06-01/runtime/invocation";

#[test]
fn a_function_answers_a_call_and_consumes_a_queue() {
    let cluster = start(
        "[queues.jobs]\nVisibilityTimeout = 600\n\
                         [[functions.work.EventSourceMappings]]\nEventSourceArn = 'queues.jobs'",
    );
    let nodes = cluster.addresses();
    let mut runner =
        command(nodes[0], &["functions", "run", "--max-processes=1", "--grace-seconds=0"]);
    // Under root, functions would run as a user who cannot write to the cluster's directory.
    let user = rustix::process::geteuid().as_raw().to_string();
    let _runner =
        Background::start(&cluster, runner.args(["--sandbox=off", "--function-uid", &user]));
    let is_connected = || (0..3).any(|node| cluster.metric(node, "millrace_lambda_runners") > 0);
    poll::until(LIMIT, "the runner", || is_connected().then_some(())).unwrap();

    let node = nodes[1];
    let call = thread::spawn(move || millrace(node, &["function", "invoke", "work", "21"]));
    let address =
        || fs::read_to_string(cluster.directory().join("address")).ok()?.trim().parse().ok();
    let runtime = poll::until(LIMIT, "the function to start", address).unwrap();
    for header in [("sec-fetch-site", "cross-site"), ("x-millrace-outbound", "1")] {
        let answer = raw(runtime, "POST", "/2018-06-01/runtime/init/error", &[header], b"");
        assert_eq!(answer.unwrap().status, 404, "{header:?}");
    }
    assert_eq!(handle_next(runtime, "42"), 21);
    let next = thread::spawn(move || handle_next(runtime, "null"));
    assert_eq!(call.join().unwrap().trim(), "42");

    millrace(nodes[2], &["queue", "send", "jobs", "resize"]);
    assert_eq!(next.join().unwrap()["Records"][0]["body"], "resize");
    // A runtime asks for its next event at once. No more will come.
    thread::spawn(move || raw(runtime, "GET", &format!("{INVOCATIONS}/next"), &[], b""));
    let is_empty = || {
        let shown = millrace(nodes[0], &["queue", "show", "jobs", "--output", "json"]);
        let shown: Value = serde_json::from_str(&shown).unwrap();
        let count = |place| &shown[format!("ApproximateNumberOfMessages{place}")];
        (count("") == "0" && count("NotVisible") == "0").then_some(())
    };
    poll::until(LIMIT, "the message to be deleted", is_empty).unwrap();
    let has_logged = || millrace(nodes[1], &["function", "logs", "work"]).contains("has started");
    poll::until(LIMIT, "the function's output", || has_logged().then_some(())).unwrap();
}

/// Without a runner, a call waits for ten seconds and is then told so. It must not count as lost.
#[test]
fn waiting_calls_move_to_the_next_coordinator() {
    const CALLS: usize = 9;
    TestLoad::Idle.reserve();
    let mut cluster = start("");
    let nodes = cluster.addresses();
    let calls = Vec::from_iter((0..CALLS).map(|number| {
        let (node, path) = (nodes[number % 3], "/2015-03-31/functions/work/invocations");
        (number % 3, thread::spawn(move || raw(node, "POST", path, &[], b"{}")))
    }));
    let has_all =
        |node: &usize| cluster.metric(*node, "millrace_lambda_invocations_waiting") == CALLS as u64;
    let coordinator = poll::until(LIMIT, "the calls to wait", || (0..3).find(has_all)).unwrap();

    cluster.terminate(coordinator);
    for (_, call) in calls.into_iter().filter(|(node, _)| *node != coordinator) {
        let answer = call.join().unwrap().unwrap();
        assert!(answer.status == 409 && answer.body.contains("no runner"), "{answer:?}");
    }
}

/// A cluster with the function `work`, and further resources.
fn start(resources: &str) -> TestCluster {
    let cluster = TestCluster::start(3);
    let directory = cluster.directory();
    let mut zip = ZipWriter::new(File::create(directory.join("work.zip")).unwrap());
    zip.start_file("bootstrap", SimpleFileOptions::default().unix_permissions(0o755)).unwrap();
    zip.write_all(BOOTSTRAP.as_bytes()).unwrap();
    zip.finish().unwrap();
    let function = format!(
        "[functions.work]
         Code = 'work.zip'
         Runtime = 'provided.al2023'
         Handler = 'none'
         Role = 'roles.app'
         Timeout = 60
         Environment.Variables.ADDRESS_FILE = '{}'
         {resources}",
        directory.join("address").display()
    );
    apply(cluster.addresses()[0], directory, &function);
    cluster
}

/// Takes the next event, answers it with `result`, and returns it.
fn handle_next(runtime: SocketAddr, result: &str) -> Value {
    let next = raw(runtime, "GET", &format!("{INVOCATIONS}/next"), &[], b"").unwrap();
    let mut headers = next.head.lines();
    let id = headers.find_map(|line| line.strip_prefix("lambda-runtime-aws-request-id: ")).unwrap();
    let path = format!("{INVOCATIONS}/{id}/response");
    assert_eq!(raw(runtime, "POST", &path, &[], result.as_bytes()).unwrap().status, 202);
    serde_json::from_str(&next.body).unwrap()
}
