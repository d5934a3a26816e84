//! Clients in Python against a cluster: boto3, the AWS CLI, the query protocol of older SDKs, and
//! Celery, which many applications use without ever calling SQS themselves.

use harness::Ports;

use crate::tools::{all_pass, passes, passes_with, venv};

#[test]
fn boto3() {
    passes(venv::script("boto3_conformance.py"));
}

/// But for the checks of how tenants of one queue wait for each other: each partition is fair by
/// itself.
#[test]
fn boto3_on_several_partitions() {
    let mut script = venv::script("boto3_conformance.py");
    script.args(["--but", "a_tenant_with"]);
    passes_with(script, &["--partitions", "3"]);
}

#[test]
fn query_protocol() {
    passes(venv::script("query_conformance.py"));
}

#[test]
fn errors() {
    // So few that a script can have one refused.
    passes_with(venv::script("errors_conformance.py"), &["--max-polls", "2"]);
}

/// What was recorded on AWS, in both protocols.
#[test]
fn recorded() {
    passes(venv::script("recorded_conformance.py"));
}

/// Topics that fan out to queues.
#[test]
fn sns() {
    passes(venv::script("sns_conformance.py"));
}

/// Subscribers that are no queues, and errors, which some of them have for themselves. The scripts
/// stand in for the services that reach them.
#[test]
fn sns_gateways() {
    let ports = Ports::reserve().unwrap();
    let [http, apns, smtp] = [0, 1, 2].map(|n| ports.address(n).port().to_string());
    let url = |port: &str| format!("http://127.0.0.1:{port}");
    let scripts = ["sns_gateways.py", "sns_errors_conformance.py"].map(|name| {
        let mut script = venv::script(name);
        script
            .env("HTTP_PORT", &http)
            .env("APNS_PORT", &apns)
            .env("SMTP_PORT", &smtp);
        script
    });
    let flags = [
        ("--private-endpoints", String::new()),
        ("--smtp-url", format!("smtp://127.0.0.1:{smtp}")),
        ("--email-from", "Topics <topics@example.com>".to_owned()),
        ("--sms-gateway", format!("{}/sms", url(&http))),
        ("--lambda-endpoint", url(&http)),
        ("--fcm-endpoint", url(&http)),
        ("--apns-endpoint", url(&apns)),
    ];
    let flags = flags.iter().flat_map(|(flag, value)| [*flag, value]);
    let flags: Vec<&str> = flags.filter(|text| !text.is_empty()).collect();
    all_pass(scripts, &flags);
}

/// Streams, their shards and their consumers.
#[test]
fn kinesis() {
    passes(venv::script("kinesis_conformance.py"));
}

/// The same checks in the protocol of the Java clients.
#[test]
fn kinesis_in_cbor() {
    let mut script = venv::script("kinesis_conformance.py");
    script.env("KINESIS_IN_CBOR", "1");
    passes(script);
}

/// Leases and locks, as the Kinesis Client Library keeps them.
#[test]
fn dynamodb() {
    passes(venv::script("dynamodb_conformance.py"));
}

/// Quotas of accounts, and bounds on records.
#[test]
fn quotas() {
    let flags = [
        "--quota-queues=2",
        "--quota-topics=2",
        "--quota-fifo-topics=2",
        "--quota-subscriptions=2",
        "--quota-fifo-subscriptions=2",
        "--quota-platform-applications=2",
        "--quota-streams=2",
        "--quota-on-demand-streams=1",
        "--quota-shards=6",
        "--quota-tables=2",
    ];
    passes_with(venv::script("quotas.py"), &flags);
}

#[test]
fn aws_cli() {
    all_pass(["cli_smoke.py", "cli_topics.py"].map(venv::script), &[]);
}

#[test]
fn celery() {
    passes(venv::script("celery_round_trip.py"));
}
