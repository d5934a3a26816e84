//! The AWS SDK for JavaScript against a cluster, by the scripts in `node/tests/clients/javascript`.

use crate::tools::{npm, pass};

#[test]
fn javascript_sdk() {
    let scripts = ["conformance.js", "sns_conformance.js", "kinesis_conformance.js"];
    pass(scripts.map(npm::script));
}
