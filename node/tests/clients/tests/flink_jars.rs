//! Flink's installation, and the environment of jars that were written for AWS.

use std::process::Command;

use harness::{Authority, TestCluster, TestLoad, root};

use crate::lambda::script;
use crate::tools::{flink, run_script};

/// Runs a script on a node that checks access and has a certificate.
pub(crate) fn pass_with_tls(mut script: Command, flags: &[&str]) {
    TestLoad::Heavy.reserve();
    let directory = tempfile::tempdir().unwrap();
    let authority = Authority::new(&directory.path().join("made"), "orders");
    let certificate = authority.api("127.0.0.1");
    let tls = ["--api-tls-dir", certificate.to_str().unwrap()];
    let cluster = TestCluster::start_enforcing(1, &[&tls[..], flags].concat());
    root::sign_in(&mut script);
    script.env("AWS_CA_BUNDLE", authority.directory().join("ca.crt"));
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn a_jar_finds_millrace_instead_of_aws() {
    flink::install("FLINK-2_3");
    pass_with_tls(script("analytics/flink_jars.py"), &[]);
}
