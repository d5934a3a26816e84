//! The AWS SDK for JavaScript against a cluster, by the scripts in `node/clients/javascript`.

use crate::tools::{all_pass, npm};

#[test]
fn javascript_sdk() {
    let scripts = ["conformance.js", "sns_conformance.js", "kinesis_conformance.js"];
    all_pass(scripts.map(npm::script), &[]);
}
