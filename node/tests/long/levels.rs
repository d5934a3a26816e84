//! Rolling upgrades and roll-backs under load, and the data of earlier builds.
//!
//! The binary under test also stands in for the next release: it then claims the next level.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;

use harness::traffic::{
    ATTEMPT_LIMIT, CALL_LIMIT, QueueHistory, QueueTraffic, TrafficQueue, VISIBILITY, failed_sends,
    progress, violations,
};
use harness::{
    Balancer, PortBlock, Release, TestCluster, TestLoad, client_with_timeout, millrace_command,
    poll,
};
use raft::feature_level::FeatureLevel;
use serde_json::Value;

/// How long levels may take to be everywhere.
const LEVEL_TIMEOUT: Duration = Duration::from_secs(60);
/// How long a node may take to find out that it is rejected.
const REJECTION_TIMEOUT: Duration = Duration::from_secs(60);

/// `millrace cluster upgrade`, asked of node `i`.
fn levels(cluster: &TestCluster, i: usize, flags: &[&str]) -> Value {
    let arguments: Vec<&str> = std::iter::once("upgrade").chain(flags.iter().copied()).collect();
    cluster.operate(i, &arguments).unwrap_or_else(|reason| panic!("{reason}"))
}

/// Waits until the cluster and all its groups have a level.
fn await_level(cluster: &TestCluster, level: u32) {
    let mut seen = Value::Null;
    let risen = poll::until(LEVEL_TIMEOUT, "the level to rise", || {
        seen = levels(cluster, 0, &[]);
        (seen["level"] == level && seen["groups_below"] == 0).then_some(())
    });
    risen.unwrap_or_else(|reason| panic!("{reason}: {seen:#}"));
}

/// Restarts the nodes one by one with another version, under load.
async fn roll(cluster: &mut TestCluster, release: Release, traffic: &[QueueTraffic], hold: bool) {
    for i in 0..3 {
        progress(traffic).await;
        cluster.terminate(i);
        progress(traffic).await;
        cluster.run_as(i, release);
        cluster.restart(&[i]);
        if hold && i == 0 {
            let held = levels(cluster, i, &["--hold"]);
            assert_eq!(held["held"], true, "{held:#}");
        }
    }
    progress(traffic).await;
}

/// Each node leads each queue once, so that each has to be right about their states.
async fn lead_in_turn(cluster: &TestCluster, queues: &[TrafficQueue], traffic: &[QueueTraffic]) {
    for node in 0..3 {
        for queue in queues {
            let status = cluster.status(node);
            let groups = status["groups"].as_array().expect("groups");
            let name = format!("/{}", queue.name);
            let of_queue = groups
                .iter()
                .filter(|group| group["queue"].as_str().is_some_and(|full| full.ends_with(&name)));
            for group in of_queue {
                let (id, to) = (group["id"].to_string(), (node + 1).to_string());
                poll::until(LEVEL_TIMEOUT, "a leader to be moved", || {
                    cluster.operate(0, &["transfer", &id, &to]).ok()
                })
                .unwrap_or_else(|reason| panic!("{reason}"));
            }
        }
        progress(traffic).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn nodes_are_upgraded_and_rolled_back_under_load() {
    TestLoad::Heavy.reserve();
    // Small, so that states travel and checkpoints are written by both versions.
    let flags = ["--checkpoint-bytes", "65536"];
    let mut cluster = TestCluster::start_as(Release::Current, 3, &flags);
    let balancer = Balancer::start(cluster.spare_address(), cluster.addresses()).await;
    let client = client_with_timeout(balancer.endpoint(), ATTEMPT_LIMIT, CALL_LIMIT);
    let queues = [
        TrafficQueue::create(&client, "rolled", VISIBILITY).await,
        TrafficQueue::create(&client, "rolled.fifo", VISIBILITY).await,
    ];
    let traffic = queues.each_ref().map(|queue| QueueTraffic::start(&client, queue));

    // There and back again while the level is held, and there once more.
    roll(&mut cluster, Release::Next, &traffic, true).await;
    let held = levels(&cluster, 2, &[]);
    assert_eq!(
        (&held["level"], &held["held"]),
        (&FeatureLevel::LATEST.0.into(), &true.into()),
        "{held:#}"
    );
    lead_in_turn(&cluster, &queues, &traffic).await;
    roll(&mut cluster, Release::Current, &traffic, false).await;
    roll(&mut cluster, Release::Next, &traffic, true).await;
    assert_eq!(levels(&cluster, 1, &[])["level"], FeatureLevel::LATEST.0);

    // Released, it rises by itself, in all groups.
    levels(&cluster, 1, &["--release"]);
    await_level(&cluster, FeatureLevel::NEXT.0);
    progress(&traffic).await;
    lead_in_turn(&cluster, &queues, &traffic).await;

    this_version_rejects(&mut cluster, 2);
    progress(&traffic).await;
    cluster.run_as(2, Release::Next);
    cluster.restart(&[2]);
    progress(&traffic).await;

    for (traffic, queue) in traffic.into_iter().zip(&queues) {
        is_served_well(&traffic.drain().await, queue);
    }
    cluster.await_caught_up();
}

/// This version does not start on what the next one wrote, and takes no backup of it.
fn this_version_rejects(cluster: &mut TestCluster, node: usize) {
    cluster.terminate(node);
    cluster.run_as(node, Release::Current);
    cluster.launch(node);
    let ended = cluster.await_exit(node, REJECTION_TIMEOUT);
    assert!(!ended.success(), "a version that cannot read the directory has started");
    let log = cluster.log(node);
    let own = format!(
        "has level {}, and this node knows levels up to {}",
        FeatureLevel::NEXT,
        FeatureLevel::LATEST
    );
    assert!(log.contains(&own), "{log}");

    let (server, place) = (format!("--server={}", cluster.peer(0)), cluster.directory().join("b"));
    let ended = millrace_command().args(["backup", &server]).arg(place).output().unwrap();
    let error = String::from_utf8(ended.stderr).unwrap();
    assert!(
        !ended.status.success() && error.contains("this command knows levels up to"),
        "{error}"
    );
}

/// No send failed beyond the SDK's retries, and no guarantee was broken.
fn is_served_well(history: &QueueHistory, queue: &TrafficQueue) {
    let failed = failed_sends(history);
    eprintln!(
        "{}: {} sends, {failed} failed beyond the SDK's retries, {} deliveries",
        queue.name,
        history.sends.len(),
        history.deliveries.len(),
    );
    assert_eq!(violations(history), Vec::<String>::new(), "{}", queue.name);
    assert_eq!(failed, 0, "{}: a send failed beyond the SDK's retries", queue.name);
}

#[test]
fn dev_leaves_the_directory_of_an_earlier_build_untouched() {
    let (directory, ports) = (tempfile::tempdir().unwrap(), PortBlock::reserve().unwrap());
    let data = directory.path();
    std::fs::create_dir(data.join("node-3")).unwrap();
    std::fs::write(data.join("node-3/node.json"), r#"{"format": 2}"#).unwrap();
    let (before, port) = (contents(data), format!("--port={}", ports.address(0).port()));
    let ended = millrace_command().args(["dev", &port, "--data-dir"]).arg(data).output().unwrap();
    let error = String::from_utf8(ended.stderr).unwrap();
    assert!(!ended.status.success() && error.contains("has format 2"), "{error}");
    assert_untouched(data, &before);
}

/// Earlier builds wrote no second copy, and some of them had a level 1 too.
#[test]
fn a_data_directory_of_an_earlier_build_is_rejected_and_left_untouched() {
    let mut cluster = TestCluster::start(1);
    // A start would repair the log of a killed node.
    cluster.kill(0);
    std::fs::remove_file(cluster.data(0).join("node.json.copy")).unwrap();
    let file = cluster.data(0).join("node.json");
    let mut identity: Value = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
    for (format, level) in [(1, Value::Null), (2, 1.into()), (3, 17.into())] {
        (identity["format"], identity["level"]) = (format.into(), level);
        std::fs::write(&file, identity.to_string()).unwrap();
        let before = contents(cluster.data(0));
        assert!(before.keys().any(|path| path.extension().is_some_and(|end| end == "wal")));
        cluster.launch(0);
        assert!(!cluster.await_exit(0, REJECTION_TIMEOUT).success());
        let log = cluster.log(0);
        assert!(
            log.contains(&format!("has format {format}, and this version of Millrace")),
            "{log}"
        );
        assert_untouched(cluster.data(0), &before);
    }
}

#[test]
fn backups_of_an_earlier_build_are_rejected_and_left_untouched() {
    let cluster = TestCluster::start(1);
    let place = cluster.directory().join("backups");
    std::fs::create_dir(&place).unwrap();
    std::fs::write(place.join("millrace.json"), r#"{"format": 1, "key": null}"#).unwrap();
    let before = contents(&place);
    for command in ["backup", "restore"] {
        let server = format!("--server={}", cluster.peer(0));
        let ended = millrace_command().args([command, &server]).arg(&place).output().unwrap();
        let error = String::from_utf8(ended.stderr).unwrap();
        assert!(!ended.status.success() && error.contains("has backups of format 1"), "{error}");
        assert_untouched(&place, &before);
    }
}

#[track_caller]
fn assert_untouched(directory: &Path, before: &BTreeMap<PathBuf, Vec<u8>>) {
    let after = contents(directory);
    assert_eq!(Vec::from_iter(after.keys()), Vec::from_iter(before.keys()));
    assert!(after == *before, "a file was changed");
}

/// Every path below a directory, with the bytes of those that are files.
fn contents(directory: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut found = BTreeMap::new();
    for entry in std::fs::read_dir(directory).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            found.extend(contents(&path));
            found.insert(path, Vec::new());
        } else {
            found.insert(path.clone(), std::fs::read(path).unwrap());
        }
    }
    found
}
