//! The runtimes of functions, installed as a user would.

use std::path::Path;

use harness::Authority;

use crate::lambda::script;
use crate::tools::seaweed::Seaweed;
use crate::tools::{compiled, npm, pass_enforcing};

/// The handlers, and the lists of their layers' packages.
const PROJECT: &str = "tests/clients/functions";

#[test]
fn each_runtime_consumes_a_queue_and_writes_to_a_bucket() {
    let jars = compiled::java_libraries("layer-jars", &Path::new(PROJECT).join("pom.xml"));
    let directory = tempfile::tempdir().unwrap();
    let authority = Authority::new(&directory.path().join("made"), "orders");
    let certificate = authority.api("localhost");
    let mut checks = script("lambda_/runtimes.py");
    checks
        .env("MILLRACE_RUNTIMES_HOME", Path::new(env!("CARGO_TARGET_TMPDIR")).join("runtimes"))
        .env("RUNNER_CA", authority.directory().join("ca.crt"))
        .env("LAYER_JARS", jars)
        .env("LAYER_MODULES", npm::modules("layer-modules", PROJECT));
    let store = Seaweed::start();
    let tls = ["--api-tls-dir", certificate.to_str().unwrap()];
    pass_enforcing(&[&store.flags()[..], &tls].concat(), [checks]);
}
