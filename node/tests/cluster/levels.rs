//! Rolling upgrades and roll-backs under load, between the level before and this one.
//!
//! Without `MILLRACE_BINARY_BEFORE`, the binary under test stands in for the one before: it acts as
//! one of level 9.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aws_sdk_sqs::types::QueueAttributeName;
use harness::{Balancer, Cluster, Load, Release, client, client_within, poll};
use raft::feature_level::Level;
use serde_json::Value;

use crate::failover::{
    ATTEMPT_LIMIT, CALL_LIMIT, History, Queue, Traffic, VISIBILITY, progress, violations,
};

/// The level of [`Release::Before`].
const BEFORE: u32 = 16;
/// How long levels may take to be everywhere.
const LEVEL_LIMIT: Duration = Duration::from_secs(60);
/// How long a node may take to find out that it is rejected.
const REJECTED_LIMIT: Duration = Duration::from_secs(60);

/// `millrace cluster upgrade`, asked of node `i`.
fn levels(cluster: &Cluster, i: usize, flags: &[&str]) -> Value {
    let arguments: Vec<&str> = std::iter::once("upgrade").chain(flags.iter().copied()).collect();
    cluster.operate(i, &arguments).unwrap_or_else(|reason| panic!("{reason}"))
}

/// Waits until the cluster and all its groups have a level.
fn await_level(cluster: &Cluster, level: u32) {
    let mut seen = Value::Null;
    let risen = poll::until(LEVEL_LIMIT, "the level to rise", || {
        seen = levels(cluster, 0, &[]);
        (seen["level"] == level && seen["groups_below"] == 0).then_some(())
    });
    risen.unwrap_or_else(|reason| panic!("{reason}: {seen:#}"));
}

/// Restarts the nodes one by one with another version, under load.
async fn roll(cluster: &mut Cluster, release: Release, traffic: &[Traffic], hold: bool) {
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
async fn lead_in_turn(cluster: &Cluster, queues: &[Queue], traffic: &[Traffic]) {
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
                poll::until(LEVEL_LIMIT, "a leader to be moved", || {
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
    Load::Heavy.reserve();
    // Small, so that states travel and checkpoints are written by both versions.
    let flags = ["--checkpoint-bytes", "65536"];
    let mut cluster = Cluster::start_as(Release::Before, 3, &flags);
    let balancer = Balancer::start(cluster.spare_address(), cluster.addresses()).await;
    let client = client_within(balancer.endpoint(), ATTEMPT_LIMIT, CALL_LIMIT);
    let queues = [
        Queue::create(&client, "rolled", VISIBILITY).await,
        Queue::create(&client, "rolled.fifo", VISIBILITY).await,
    ];
    await_level(&cluster, BEFORE);
    let traffic = queues.each_ref().map(|queue| Traffic::start(&client, queue));

    // There and back again while the level is held, and there once more.
    roll(&mut cluster, Release::Current, &traffic, true).await;
    let held = levels(&cluster, 2, &[]);
    assert_eq!((&held["level"], &held["held"]), (&BEFORE.into(), &true.into()), "{held:#}");
    lead_in_turn(&cluster, &queues, &traffic).await;
    roll(&mut cluster, Release::Before, &traffic, false).await;
    roll(&mut cluster, Release::Current, &traffic, true).await;
    assert_eq!(levels(&cluster, 1, &[])["level"], BEFORE);

    // Released, it rises by itself, in all groups.
    levels(&cluster, 1, &["--release"]);
    await_level(&cluster, Level::LATEST.0);
    progress(&traffic).await;
    lead_in_turn(&cluster, &queues, &traffic).await;

    the_version_before_rejects(&mut cluster, 2);
    progress(&traffic).await;
    cluster.run_as(2, Release::Current);
    cluster.restart(&[2]);
    progress(&traffic).await;

    for (traffic, queue) in traffic.into_iter().zip(&queues) {
        is_served_well(&traffic.drain().await, queue);
    }
    cluster.await_caught_up();
}

/// The version before does not start on what this version wrote, and leaves it as it is.
fn the_version_before_rejects(cluster: &mut Cluster, node: usize) {
    cluster.terminate(node);
    cluster.run_as(node, Release::Before);
    cluster.launch(node);
    let ended = cluster.await_end(node, REJECTED_LIMIT);
    assert!(!ended.success(), "a version that cannot read the directory has started");
    let log = cluster.log(node);
    let own = format!("has level {}, and this node knows levels up to {BEFORE}", Level::LATEST);
    assert!(log.contains(&own), "{log}");
}

/// No send failed beyond the SDK's retries, and no guarantee was broken.
fn is_served_well(history: &History, queue: &Queue) {
    let failed = history.sends.iter().filter(|send| send.acknowledged.is_none()).count();
    eprintln!(
        "{}: {} sends, {failed} failed beyond the SDK's retries, {} deliveries",
        queue.name,
        history.sends.len(),
        history.deliveries.len(),
    );
    assert_eq!(violations(history), Vec::<String>::new(), "{}", queue.name);
    assert_eq!(failed, 0, "{}: a send failed beyond the SDK's retries", queue.name);
}

/// Made by `make` in it, with a binary of the level before.
const DIRECTORY_BEFORE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../.ci/level-before");

/// Unpacks a stored data directory.
fn unpack(archive: &str, directory: &Path) {
    let archive = std::fs::File::open(format!("{DIRECTORY_BEFORE}/{archive}.tar.gz")).unwrap();
    let mut archive = tar::Archive::new(flate2::read::GzDecoder::new(archive));
    for entry in archive.entries().unwrap() {
        let mut entry = entry.unwrap();
        // The first component is the directory's old name.
        let path = directory.join(entry.path().unwrap().iter().skip(1).collect::<PathBuf>());
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        entry.unpack(path).unwrap();
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_data_directory_of_the_level_before_is_read_and_takes_the_level() {
    is_read_and_takes_the_level("data").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_data_directory_of_the_oldest_level_is_read_and_takes_the_level() {
    is_read_and_takes_the_level("oldest").await;
}

async fn is_read_and_takes_the_level(archive: &str) {
    let mut cluster = Cluster::describe_only(1);
    unpack(archive, cluster.data(0));
    let made = std::fs::read(format!("{DIRECTORY_BEFORE}/{archive}.json")).unwrap();
    let made: Value = serde_json::from_slice(&made).unwrap();
    cluster.restart(&[0]);
    await_level(&cluster, Level::LATEST.0);

    cluster.terminate(0);
    cluster.restart(&[0]);
    let client = client(&cluster.endpoint(0));
    for (name, made) in made.as_object().unwrap() {
        let url = client.get_queue_url().queue_name(name).send().await.unwrap();
        let url = url.queue_url().unwrap();
        let all = client.get_queue_attributes().queue_url(url);
        let all = all.attribute_names(QueueAttributeName::All).send().await.unwrap();
        for (attribute, value) in made["attributes"].as_object().unwrap() {
            let found = all.attributes().unwrap().get(&attribute.as_str().into());
            assert_eq!(found.map(String::as_str), value.as_str(), "{name} {attribute}");
        }
        let tags = client.list_queue_tags().queue_url(url).send().await.unwrap();
        let tags = tags.tags().unwrap();
        assert_eq!(tags.get("made").map(String::as_str), Some("before"), "{name}");
        // The partition goes on where it stopped.
        let Some(last) = made["last_sequence"].as_str() else {
            continue;
        };
        let send = client.send_message().queue_url(url).message_body("after");
        let sent =
            send.message_group_id("g").message_deduplication_id("after").send().await.unwrap();
        assert!(sent.sequence_number().unwrap() > last, "{sent:?} after {last}");
        // A queue keeps the start of its numbers: nodes of two versions must show the same ones.
        assert_eq!(sent.sequence_number().unwrap()[..16], last[..16]);
    }
}

#[test]
fn a_data_directory_below_the_oldest_level_is_rejected_and_left_untouched() {
    let mut cluster = Cluster::describe_only(1);
    unpack("too-old", cluster.data(0));
    let before = contents(cluster.data(0));
    assert!(before.keys().any(|path| path.ends_with("wal/00000001.wal")));
    cluster.launch(0);
    assert!(!cluster.await_end(0, REJECTED_LIMIT).success());
    let log = cluster.log(0);
    let error = "has level 6, and this version of Millrace reads level 8 and later";
    assert!(log.contains(error), "{log}");
    let after = contents(cluster.data(0));
    assert_eq!(Vec::from_iter(after.keys()), Vec::from_iter(before.keys()));
    assert!(after == before, "a file was changed");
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

/// Earlier versions accepted any name for a key, and cannot open an encrypted body.
#[tokio::test]
async fn a_kms_key_takes_effect_with_level_10() {
    Load::Busy.reserve();
    let mut cluster = Cluster::start_as(Release::Level("9"), 1, &[]);
    await_level(&cluster, 9);
    let sqs = client(&cluster.endpoint(0));
    let queue = sqs
        .create_queue()
        .queue_name("old")
        .attributes(QueueAttributeName::KmsMasterKeyId, "alias/made-up");
    let url = queue.send().await.unwrap().queue_url.unwrap();
    let send = sqs.send_message().queue_url(&url).message_body("plain");
    send.clone().send().await.unwrap();

    cluster.terminate(0);
    cluster.run_as(0, Release::Current);
    cluster.restart(&[0]);
    await_level(&cluster, Level::LATEST.0);
    let error = send.send().await.unwrap_err().into_service_error();
    assert!(error.is_kms_not_found(), "{error:?}");
    let receive = sqs.receive_message().queue_url(url).wait_time_seconds(20);
    assert_eq!(receive.send().await.unwrap().messages()[0].body(), Some("plain"));
}
