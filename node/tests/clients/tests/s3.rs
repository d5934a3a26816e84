//! The S3 gateway with boto3: on both kinds of store, and on one that misbehaves.

use harness::{Dev, PortBlock, TestCluster, TestLoad, millrace_command, root, run};

use crate::tools::seaweed::Seaweed;
use crate::tools::{pass_enforcing, run_script, venv};

const DOMAIN: [&str; 2] = ["--s3-domain", "objects.test"];

#[test]
fn on_seaweedfs() {
    TestLoad::Busy.reserve();
    let (store, mut script) = (Seaweed::start(), venv::script("s3/conformance.py"));
    script.envs(store.variables());
    pass_enforcing(&[&store.flags()[..], &DOMAIN].concat(), [script]);
}

#[test]
fn on_the_directory_of_dev() {
    TestLoad::Busy.reserve();
    let (ports, directory) = (PortBlock::reserve().unwrap(), tempfile::tempdir().unwrap());
    let keys = format!("{}:{}", root::ACCESS_KEY_ID, root::SECRET);
    std::fs::write(directory.path().join("root"), keys).unwrap();
    let flags = [["--auth", "enforce"], ["--root-credentials-file", "root"], DOMAIN];
    let (dev, _) = Dev::start(directory.path(), ports.address(0).port(), flags.as_flattened());
    let mut script = venv::script("s3/conformance.py");
    root::sign_in(&mut script)
        .env("CERTIFICATE", directory.path().join("millrace-dev/tls.crt"))
        .args([0, 10].map(|port| format!("http://{}", ports.address(port))));
    assert!(script.status().unwrap().success());
    dev.stop();
}

#[test]
fn on_a_store_that_misbehaves() {
    let (ports, keys) = (PortBlock::reserve().unwrap(), tempfile::NamedTempFile::new().unwrap());
    std::fs::write(&keys, "store-key:store-secret").unwrap();
    let (endpoint, file) = (format!("http://{}", ports.address(0)), keys.path().to_str().unwrap());
    let cluster = TestCluster::start_with(
        1,
        &["--s3-endpoint", &endpoint, "--s3-credentials-file", file, "--quota-buckets=1"],
    );
    let mut script = venv::script("s3/faults.py");
    script.env("STORE_PORT", ports.address(0).port().to_string());
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn behind_a_faulty_network_and_with_a_killed_node() {
    TestLoad::Busy.reserve();
    let (store, ports) = (Seaweed::start(), PortBlock::reserve().unwrap());
    let mut script = venv::script("s3/store_faults.py");
    script.envs(store.variables()).arg(millrace_command().get_program());
    script.arg(ports.address(0).port().to_string());
    run(&mut script).unwrap_or_else(|failure| panic!("{failure}"));
}
