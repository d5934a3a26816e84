//! Signatures, the policies of queues, topics and streams, and the audit trail, with boto3.

use harness::root;

use crate::tools::{pass_with, venv};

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
    pass_in_mode("enforce", "access_enforced.py");
}

#[test]
fn audit_mode() {
    pass_in_mode("audit", "access_audited.py");
}
