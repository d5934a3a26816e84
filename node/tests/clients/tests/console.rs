//! The console in Chromium, and who may make the admin calls.

use std::process::Command;

use harness::{Dev, PortBlock, TestCluster, TestLoad, root, run};

use crate::tools::seaweed::Seaweed;
use crate::tools::{npm, pass, run_script, venv};

/// Runs the scripts, one after the other, on a `dev` that enforces access control and has these
/// further flags. Each gets the endpoints of the three nodes, and the root's key.
fn on_dev(flags: &[&str], scripts: impl IntoIterator<Item = Command>) {
    TestLoad::Busy.reserve();
    let ports = PortBlock::reserve().unwrap();
    let directory = tempfile::tempdir().unwrap();
    let key = format!("{}:{}\n", root::ACCESS_KEY_ID, root::SECRET);
    std::fs::write(directory.path().join("root"), key).unwrap();
    let flags =
        [&["--ephemeral", "--auth=enforce", "--root-credentials-file=root"], flags].concat();
    let (dev, _) = Dev::start(directory.path(), ports.address(0).port(), &flags);
    for mut script in scripts {
        script.args([0, 10, 20].map(|port| format!("http://{}", ports.address(port))));
        match run(root::sign_in(&mut script)) {
            Ok(report) => println!("{report}"),
            Err(errors) => panic!("{errors}"),
        }
    }
    dev.stop();
}

#[test]
fn drills_and_access() {
    on_dev(&[], [npm::script("console/drills.js"), venv::script("admin/permissions.py")]);
}

/// The script runs the provider, writes its certificate, and shifts the nodes' clocks. It needs
/// servers, because `dev` has no such clock and reaches private addresses anyway.
#[test]
fn single_sign_on() {
    TestLoad::Busy.reserve();
    let mut cluster = TestCluster::describe_only(3);
    let issuer = format!("https://{}/realm", cluster.spare_address());
    let roles = ["viewer", "operator"].map(|name| format!("arn:aws:iam::000000000000:role/{name}"));
    let certificate = cluster.directory().join("provider.crt").display().to_string();
    cluster.set_environment(&[("SSL_CERT_FILE", certificate.leak())]);
    for i in 0..3 {
        cluster.set_flag(i, "--auth", Some("enforce"));
        cluster.set_flag(i, "--sso-issuer", Some(&issuer));
        cluster.set_flag(i, "--sso-client-id", Some("console"));
        cluster.set_flag(i, "--sso-roles", Some(&roles.join(",")));
        cluster.shift_clock(i, 0);
    }
    cluster.restart(&[0, 1, 2]);
    let mut script = npm::script("console/sso.js");
    root::sign_in(&mut script).env("SSO_ISSUER", issuer).env("SSO_DIRECTORY", cluster.directory());
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn a_page_for_each_resource() {
    // The directory of `dev` has no lifecycles.
    let store = Seaweed::start();
    let mut script = npm::script("console/pages.js");
    script.env("MILLRACE_BINARY", env!("CARGO_BIN_EXE_millrace"));
    on_dev(&[&store.flags()[..], &["--service-metrics=true"]].concat(), [script]);
}

#[test]
fn actions_take_effect() {
    on_dev(&["--no-runner"], [npm::script("console/doing.js")]);
}

#[test]
fn the_map_shows_trouble() {
    let mut script = npm::script("console/map.js");
    script.env("MILLRACE_BINARY", env!("CARGO_BIN_EXE_millrace"));
    on_dev(&["--sandbox=off"], [script]);
}

#[test]
fn the_clusters_page() {
    on_dev(&[], [npm::script("console/usage.js")]);
}

#[test]
fn files_and_origins() {
    pass([venv::script("admin/console_http.py")]);
}

#[test]
fn the_tour_of_the_demonstration() {
    let flags = ["--demo", "--service-metrics=true", "--firehose-interval-max-seconds=5"];
    on_dev(&flags, [npm::script("console/tour.js")]);
}
