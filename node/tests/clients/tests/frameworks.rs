//! Frameworks, older SDKs and tools, each in a short run by a program in `node/tests/clients`.
//!
//! KEDA's scaler takes minutes to build: `.ci/heavy-clients` tests it.

use std::process::Command;

use crate::tools::{compiled, npm, pass, pass_with, venv};

#[test]
fn clients() {
    let mut php = Command::new("php");
    php.arg("tests/clients/php/async_aws.php");
    let clients = [
        venv::script("sqs/boto2.py"),
        venv::script("sqs/dramatiq_actors.py"),
        venv::ansible(),
        npm::script("consumer.js"),
        compiled::java("Jms"),
        compiled::java("Leases"),
        compiled::java("SdkV1"),
        compiled::java("SdkV2"),
        compiled::java("SpringListener"),
        compiled::java("CamelRoutes"),
        Command::new(compiled::go("go-sdk", "../go/sdk.go")),
        php,
    ];
    pass(clients);
}

/// Receivers check what topics send to HTTP endpoints with these libraries of AWS. They take
/// certificates from AWS's hosts only, so links begin with one of those.
#[test]
fn signatures() {
    let receivers = [npm::script("signatures.js"), compiled::java("Signatures")];
    let public_url = "https://sns.us-east-1.amazonaws.com";
    pass_with(&["--private-endpoints", "--public-url", public_url], receivers);
}
