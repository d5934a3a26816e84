//! Encryption at rest: what the files reveal, rotation, and starts with the wrong key.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use base64::prelude::{BASE64_STANDARD, Engine};
use harness::calls::{LIMIT, kinesis, sns};
use harness::streams::{STREAM, create_stream};
use harness::{TestCluster, client, millrace_command, poll};
use serde_json::json;

use super::{create, receive_exactly, send_each};

const FLAG: &str = "--master-key-file";
const OLD: &str = "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=";
const OLD_ID: &str = "66687aadf862bd77";
const NEW: &str = "AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE=";
const NEW_ID: &str = "72cd6e8422c407fb";
/// Checkpoints come soon, and the log is small enough to search.
const SMALL: [&str; 4] = ["--checkpoint-bytes", "5000", "--segment-bytes", "4194304"];

const NAME: &str = "confidential-name";
const ATTRIBUTE: &str = "confidential-attribute";
const MESSAGE: &str = "confidential-message";
const NOTIFICATION: &str = "confidential-notification";
const RECORD: &str = "confidential-record";

/// Nodes 1 and 2 are encrypted with different keys. Node 3 has the same data in plaintext.
#[tokio::test(flavor = "multi_thread")]
async fn only_the_files_of_a_node_without_a_key_reveal_anything() {
    let mut cluster = TestCluster::describe_only(3);
    for node in 0..3 {
        SMALL.chunks(2).for_each(|flag| cluster.set_flag(node, flag[0], Some(flag[1])));
    }
    set_keys(&mut cluster, 0, &[OLD]);
    set_keys(&mut cluster, 1, &[NEW]);
    cluster.restart(&[0, 1, 2]);
    fill(&cluster).await;
    for node in 0..3 {
        // A journal has only the calls to its own node.
        create(&client(&cluster.endpoint(node)), &format!("{NAME}-{node}"), 30).await;
    }
    let expected = BTreeSet::from([
        ("wal", NAME),
        ("wal", ATTRIBUTE),
        ("wal", MESSAGE),
        ("wal", NOTIFICATION),
        ("wal", RECORD),
        ("checkpoints", NAME),
        ("checkpoints", ATTRIBUTE),
        ("checkpoints", MESSAGE),
        ("payloads", RECORD),
        ("journal", NAME),
    ]);
    let mut found = BTreeSet::new();
    let control = poll::until(LIMIT, "plaintext on node 3", || {
        found.extend(readable(cluster.data(2)));
        found.is_superset(&expected).then_some(())
    });
    assert!(control.is_ok(), "only {found:?}");
    for node in 0..2 {
        await_files(&cluster, node);
    }
    for node in 0..2 {
        cluster.terminate(node);
        assert_eq!(readable(cluster.data(node)), BTreeSet::new());
        assert!(![OLD, NEW].iter().any(|key| cluster.log(node).contains(key)));
    }
}

/// One node, so that no peer can replace what it fails to read.
#[tokio::test(flavor = "multi_thread")]
async fn data_survives_wrong_keys_and_a_rotation() {
    let mut cluster = TestCluster::describe_only(1);
    SMALL.chunks(2).for_each(|flag| cluster.set_flag(0, flag[0], Some(flag[1])));
    set_keys(&mut cluster, 0, &[OLD]);
    cluster.restart(&[0]);
    let (url, mut sent) = fill(&cluster).await;
    await_files(&cluster, 0);
    let last = std::iter::once("only in the log".to_owned());
    sent.extend(send_each(&client(&cluster.endpoint(0)), &url, last).await);
    assert!(events(&cluster).contains(NAME));
    cluster.kill(0);

    cluster.set_flag(0, FLAG, None);
    assert_rejected(&mut cluster, 0, &[OLD_ID, FLAG]);
    set_keys(&mut cluster, 0, &[NEW]);
    assert_rejected(&mut cluster, 0, &[OLD_ID, NEW_ID]);
    set_keys(&mut cluster, 0, &[OLD, "a password"]);
    assert_rejected(&mut cluster, 0, &["line 2 is not 32 bytes"]);

    set_keys(&mut cluster, 0, &[NEW, OLD]);
    cluster.restart(&[0]);
    cluster.terminate(0);
    set_keys(&mut cluster, 0, &[OLD]);
    assert_rejected(&mut cluster, 0, &[NEW_ID]);
    let file = set_keys(&mut cluster, 0, &[NEW]);
    let mut recover = millrace_command();
    recover.args(["cluster", "unsafe-recover", "catalog", "--dry-run", "--data-dir"]);
    let output = recover.arg(cluster.data(0)).arg(FLAG).arg(file).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    cluster.restart(&[0]);
    assert!(events(&cluster).contains(NAME));
    assert_has_all(&cluster, 0, &url, &sent).await;
}

/// The procedure of `deploy/docs/encryption.md`.
#[tokio::test(flavor = "multi_thread")]
async fn a_plain_node_rejects_a_key_and_is_replaced_by_an_encrypted_one() {
    let mut cluster = TestCluster::start_with(3, &SMALL);
    let (url, sent) = fill(&cluster).await;
    await_files(&cluster, 0);
    cluster.terminate(0);
    set_keys(&mut cluster, 0, &[NEW]);
    assert_rejected(&mut cluster, 0, &["is not encrypted", "deploy/docs/encryption.md"]);
    cluster.set_flag(0, FLAG, None);

    let new = cluster.add(&SMALL);
    cluster.set_flag(new, "--bootstrap-expect", None);
    set_keys(&mut cluster, new, &[NEW]);
    cluster.restart(&[0, new]);
    cluster.operate(new, &["drain", "1", "--wait"]).unwrap();
    cluster.operate(new, &["remove", "1"]).unwrap();
    cluster.kill(0);
    assert!(!files(&cluster.data(new).join("checkpoints")).is_empty());
    assert_eq!(readable(cluster.data(new)), BTreeSet::new());
    assert_has_all(&cluster, new, &url, &sent).await;
}

fn set_keys(cluster: &mut TestCluster, node: usize, keys: &[&str]) -> PathBuf {
    let file = cluster.data(node).with_extension("key");
    fs::write(&file, keys.join("\n")).unwrap();
    cluster.set_flag(node, FLAG, file.to_str());
    file
}

/// More than one block of a shard.
fn record() -> String {
    BASE64_STANDARD.encode(RECORD.repeat(30_000))
}

/// Writes to the catalog, a queue, a topic and a stream. Returns the queue and its messages.
async fn fill(cluster: &TestCluster) -> (String, BTreeMap<String, String>) {
    let (node, sqs) = (cluster.addresses()[0], client(&cluster.endpoint(0)));
    let url = create(&sqs, &format!("{NAME}.fifo"), 300).await;
    let tags = (0..40).map(|number| (number.to_string(), ATTRIBUTE.repeat(10)));
    sqs.tag_queue().queue_url(&url).set_tags(Some(tags.collect())).send().await.unwrap();
    let sent = send_each(&sqs, &url, (0..30).map(|n| format!("{n:02}{}", MESSAGE.repeat(6)))).await;

    create(&sqs, "subscriber", 30).await;
    let topic = sns(node, "CreateTopic", "Name=topic");
    let topic = topic["TopicArn"].as_str().unwrap();
    let queue = topic.replace(":sns:", ":sqs:").replace(":topic", ":subscriber");
    sns(node, "Subscribe", &format!("TopicArn={topic}&Protocol=sqs&Endpoint={queue}"));
    sns(node, "Publish", &format!("TopicArn={topic}&Message={}", NOTIFICATION.repeat(300)));

    create_stream(node, 1);
    let put = json!({"StreamName": STREAM, "PartitionKey": NAME, "Data": record()});
    kinesis(node, "PutRecord", &put);
    (url, sent)
}

async fn assert_has_all(
    cluster: &TestCluster,
    node: usize,
    url: &str,
    sent: &BTreeMap<String, String>,
) {
    receive_exactly(&client(&cluster.endpoint(node)), url, sent).await;
    let node = cluster.addresses()[node];
    let from = json!({
        "StreamName": STREAM,
        "ShardId": "shardId-000000000000",
        "ShardIteratorType": "TRIM_HORIZON",
    });
    let records = kinesis(node, "GetRecords", &kinesis(node, "GetShardIterator", &from));
    assert!(records["Records"][0]["Data"] == record());
}

/// Waits until the catalog and the queue have checkpoints, and the record is in a payload file.
fn await_files(cluster: &TestCluster, node: usize) {
    cluster.await_catalog_purge(node, 1);
    cluster.await_checkpoint(node, &format!("{NAME}.fifo"), 5);
    let payloads = cluster.data(node).join("payloads");
    let written = || files(&payloads).into_values().find(|bytes| bytes.len() > 500_000);
    poll::until(LIMIT, "a payload file", written).unwrap();
}

/// The journal's API calls. Reading them also makes them durable.
fn events(cluster: &TestCluster) -> String {
    let server = cluster.peer(0).to_string();
    let mut command = millrace_command();
    command.args(["events", "--kind", "api", "--server", &server]);
    String::from_utf8(command.output().unwrap().stdout).unwrap()
}

/// The node exits with an error that has all these parts, and changes no file.
fn assert_rejected(cluster: &mut TestCluster, node: usize, parts: &[&str]) {
    let (before, logged) = (files(cluster.data(node)), cluster.log(node).len());
    cluster.launch(node);
    assert!(!cluster.await_exit(node, LIMIT).success());
    let log = &cluster.log(node)[logged..];
    assert!(parts.iter().all(|part| log.contains(part)), "{log}");
    assert!(![OLD, NEW, "a password"].iter().any(|key| log.contains(key)), "{log}");
    assert!(files(cluster.data(node)) == before, "files have changed");
}

/// The secrets that any file has, each with its part of the data directory.
fn readable(data: &Path) -> BTreeSet<(&'static str, &'static str)> {
    let mut found = BTreeSet::new();
    for (path, bytes) in files(data) {
        let mut parts = ["wal", "checkpoints", "payloads", "journal"].into_iter();
        let part = parts.find(|part| path.starts_with(data.join(part))).unwrap_or("other");
        // Most of a log is zeros, and searching them is slow without optimisation.
        let used: Vec<_> = bytes.chunks(4096).filter(|page| **page != [0; 4096]).collect();
        let text = String::from_utf8_lossy(&used.concat()).into_owned();
        let secrets = [NAME, ATTRIBUTE, MESSAGE, NOTIFICATION, RECORD, OLD, NEW].into_iter();
        found.extend(secrets.filter(|secret| text.contains(secret)).map(|secret| (part, secret)));
    }
    found
}

/// All files below a directory. A running node may remove some meanwhile.
fn files(directory: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut all = BTreeMap::new();
    for entry in fs::read_dir(directory).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            all.extend(files(&path))
        } else {
            all.extend(fs::read(&path).map(|bytes| (path, bytes)))
        }
    }
    all
}
