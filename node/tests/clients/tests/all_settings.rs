//! Every member of every served operation, against the tables of settings.

use harness::{Dev, PortBlock, TestLoad, root};

use crate::tools::venv;

#[test]
fn each_member_has_its_effect_is_stored_or_is_rejected() {
    TestLoad::Busy.reserve();
    let (ports, directory) = (PortBlock::reserve().unwrap(), tempfile::tempdir().unwrap());
    let keys = format!("{}:{}", root::ACCESS_KEY_ID, root::SECRET);
    std::fs::write(directory.path().join("root"), keys).unwrap();
    let flags = [
        ["--auth", "enforce"],
        ["--root-credentials-file", "root"],
        // The SMS sandbox needs a gateway. Nothing listens there.
        ["--sms-gateway", "http://127.0.0.1:1"],
        ["--scaling-template", "workers=processes"],
    ];
    // The script plays the runners, and `dev`'s own would take their work.
    let flags = [flags.as_flattened(), &["--no-runner"]].concat();
    let (dev, _) = Dev::start(directory.path(), ports.address(0).port(), &flags);
    let mut script = venv::script("all_services/all_settings.py");
    root::sign_in(&mut script).arg(format!("http://{}", ports.address(0)));
    assert!(script.status().unwrap().success());
    dev.stop();
}
