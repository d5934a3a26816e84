//! Foreign web pages get nothing, and nobody can make a node call the cluster's own ports.

use harness::{Dev, PortBlock, TestLoad, run};

use crate::tools::{npm, pass_enforcing, venv};

#[test]
fn dev_rejects_foreign_pages_and_its_own_requests() {
    let scripts = [venv::script("security/web_pages.py"), venv::script("security/own_ports.py")];
    let browser = npm::script("foreign_page.js");
    TestLoad::Busy.reserve();
    let ports = PortBlock::reserve().unwrap();
    let directory = tempfile::tempdir().unwrap();
    let flags = ["--ephemeral", "--cors-origins=https://app.example"];
    let (dev, _) = Dev::start(directory.path(), ports.address(0).port(), &flags);
    for mut script in scripts.into_iter().chain([browser]) {
        match run(script.arg(format!("http://{}", ports.address(0)))) {
            Ok(report) => println!("{report}"),
            Err(errors) => panic!("{errors}"),
        }
    }
    dev.stop();
}

#[test]
fn servers_reject_their_own_requests() {
    let mut script = venv::script("security/own_ports.py");
    // These nodes have no object store, which Firehose needs.
    script.arg("--but=firehose");
    pass_enforcing(&["--private-endpoints"], [script]);
}
