//! Signatures, the policies of queues, topics and streams, and the audit trail, with boto3.

use harness::{PortBlock, TestCluster, TestLoad, root};

use crate::tools::{pass_with, run_script, venv};

/// Runs a script on nodes that share a file of root credentials and an audit log.
fn pass_in_mode(mode: &str, script: &str) {
    let directory = tempfile::tempdir().unwrap();
    let [keys, log] = ["root", "audit.jsonl"].map(|name| directory.path().join(name));
    std::fs::write(&keys, format!("{}:{}\n", root::ACCESS_KEY_ID, root::SECRET)).unwrap();
    let mut script = venv::script(script);
    root::sign_in(&mut script).env("ROOT_FILE", &keys).env("AUDIT_LOG", &log);
    let flags = [
        ["--auth", mode],
        ["--root-credentials-file", keys.to_str().unwrap()],
        ["--audit-log", log.to_str().unwrap()],
        ["--trusted-proxies", "127.0.0.77/32"],
    ];
    pass_with(flags.as_flattened(), [script]);
}

#[test]
fn enforce_mode() {
    pass_in_mode("enforce", "access/enforced.py");
}

#[test]
fn audit_mode() {
    pass_in_mode("audit", "access/audited.py");
}

#[test]
fn accounts_are_a_boundary() {
    TestLoad::Busy.reserve();
    let (ports, directory) = (PortBlock::reserve().unwrap(), tempfile::tempdir().unwrap());
    let [keys, log] = ["store", "audit.jsonl"].map(|name| directory.path().join(name));
    std::fs::write(&keys, "store-key:store-secret").unwrap();
    let store = format!("http://{}", ports.address(0));
    let tier = format!("{store}/tier");
    let flags = [
        ["--audit-log", log.to_str().unwrap()],
        ["--s3-endpoint", store.as_str()],
        ["--s3-credentials-file", keys.to_str().unwrap()],
        ["--s3-reserved-buckets", "backups"],
        ["--tier-url", tier.as_str()],
        ["--tier-credentials-file", keys.to_str().unwrap()],
    ];
    let flags = [flags.as_flattened(), &["--private-endpoints"]].concat();
    let cluster = TestCluster::start_enforcing(3, &flags);
    let mut script = venv::script("access/account_boundary.py");
    root::sign_in(&mut script)
        .env("AUDIT_LOG", &log)
        .env("STORE_PORT", ports.address(0).port().to_string())
        .env("ADMIN_PORTS", [0, 1, 2].map(|node| cluster.admin(node).to_string()).join(" "));
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}
