//! Clients in Python against a cluster: boto3, the AWS CLI, the query protocol of older SDKs, and
//! Celery, which many applications use without ever calling SQS themselves.

use harness::PortBlock;

use crate::tools::{pass, pass_enforcing, pass_with, venv};

#[test]
fn boto3() {
    pass([venv::script("sqs/conformance.py")]);
}

/// But for the checks of how tenants of one queue wait for each other: each partition is fair by
/// itself.
#[test]
fn boto3_on_several_partitions() {
    let mut script = venv::script("sqs/conformance.py");
    script.args(["--but", "a_tenant_with"]);
    pass_with(&["--partitions", "3"], [script]);
}

#[test]
fn query_protocol() {
    pass([venv::script("sqs/query_conformance.py")]);
}

#[test]
fn errors() {
    // So few that a script can have one rejected.
    pass_with(&["--max-polls", "2"], [venv::script("sqs/errors_conformance.py")]);
}

/// What was recorded on AWS, in both protocols.
#[test]
fn recorded() {
    pass([venv::script("sqs/recorded_conformance.py")]);
}

/// The script plays the identity provider, and fills its files.
#[test]
fn sts() {
    let (ports, directory) = (PortBlock::reserve().unwrap(), tempfile::tempdir().unwrap());
    let issuer = format!("https://{}", ports.address(0));
    let [ca, token] = ["ca.crt", "token"].map(|name| {
        let path = directory.path().join(name);
        std::fs::write(&path, "").unwrap();
        path.display().to_string()
    });
    let mut script = venv::script("sts/conformance.py");
    script.env("OIDC_ISSUER", &issuer).env("OIDC_DIRECTORY", directory.path());
    pass_enforcing(
        &["--oidc-issuer", &issuer, "--oidc-ca-file", &ca, "--oidc-token-file", &token],
        [script],
    );
}

/// Topics that fan out to queues.
#[test]
fn sns() {
    pass([venv::script("sns/conformance.py")]);
}

/// Subscribers that are no queues, and errors, which some of them have for themselves. The scripts
/// stand in for the services that reach them.
#[test]
fn sns_gateways() {
    let ports = PortBlock::reserve().unwrap();
    let [http, apns, smtp] = [0, 1, 2].map(|n| ports.address(n).port().to_string());
    let url = |port: &str| format!("http://127.0.0.1:{port}");
    let scripts = ["sns/gateways.py", "sns/errors_conformance.py"].map(|name| {
        let mut script = venv::script(name);
        script.env("HTTP_PORT", &http).env("APNS_PORT", &apns).env("SMTP_PORT", &smtp);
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
    pass_with(&flags, scripts);
}

/// Streams, their shards and their consumers: in JSON, then in the CBOR of the Java clients. The
/// runs cannot overlap, because they change the same account's settings.
#[test]
fn kinesis() {
    let [json, mut cbor] = ["kinesis/conformance.py"; 2].map(venv::script);
    cbor.env("KINESIS_IN_CBOR", "1");
    pass([json, cbor]);
}

/// IAM's entities, their permissions and their consistency.
#[test]
fn iam() {
    use harness::root::{ACCESS_KEY_ID, SECRET};
    let directory = tempfile::tempdir().unwrap();
    let keys = directory.path().join("root");
    std::fs::write(&keys, format!("{ACCESS_KEY_ID}:{SECRET}\n")).unwrap();
    let mut script = venv::script("iam/conformance.py");
    script.env("ROOT_FILE", &keys);
    pass_enforcing(&["--root-credentials-file", keys.to_str().unwrap()], [script]);
}

/// Leases and locks, as the Kinesis Client Library keeps them.
#[test]
fn dynamodb() {
    pass([venv::script("dynamodb/conformance.py")]);
}

/// Keys, key policies and grants, and the AWS Encryption SDK.
#[test]
fn kms() {
    pass_enforcing(&[], [venv::script("kms/conformance.py")]);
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
        "--quota-keys=2",
        "--quota-key-aliases=2",
    ];
    pass_with(&flags, [venv::script("all_services/quotas.py")]);
}

#[test]
fn aws_cli() {
    pass(["sqs/command_line.py", "sns/command_line.py"].map(venv::script));
}

#[test]
fn celery() {
    pass([venv::script("sqs/celery_round_trip.py")]);
}
