//! `millrace backup` and `millrace restore`. `chaos run --restore` runs them under load.

use std::fs;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use aws_sdk_sqs::types::QueueAttributeName;
use harness::calls::{LIMIT, kinesis, sns, try_sns};
use harness::{TestCluster, client, millrace_command, poll};
use serde_json::json;

use super::{create, delete, receive, receive_count, receive_exactly, send_each};

const TOPIC: &str = "TopicArn=arn:aws:sns:us-east-1:000000000000:news";
const DAY_MS: i64 = 86_400_000;

/// The command's output, or its error.
fn run(cluster: &TestCluster, place: &Path, words: &[&str]) -> Result<String, String> {
    let server = format!("--server={}", cluster.peer(0));
    let out = millrace_command().args(words).arg(server).arg(place).output().unwrap();
    if out.status.success() {
        Ok(String::from_utf8(out.stdout).unwrap())
    } else {
        Err(String::from_utf8(out.stderr).unwrap())
    }
}

#[track_caller]
fn fails<T: std::fmt::Debug>(result: Result<T, String>, reason: &str) {
    let error = result.unwrap_err();
    assert!(error.contains(reason), "{error}");
}

/// The sizes and paths of all objects, smallest first.
fn objects(place: &Path) -> Vec<(u64, PathBuf)> {
    let files = fs::read_dir(place.join("data")).unwrap().map(Result::unwrap);
    let mut all = Vec::from_iter(files.map(|it| (it.metadata().unwrap().len(), it.path())));
    all.sort();
    all
}

fn bytes(place: &Path) -> u64 {
    objects(place).iter().map(|(bytes, _)| bytes).sum()
}

fn add_topic_and_stream(node: SocketAddr) {
    sns(node, "CreateTopic", "Name=news");
    let queue = "Protocol=sqs&Endpoint=arn:aws:sqs:us-east-1:000000000000:readers";
    sns(node, "Subscribe", &format!("{TOPIC}&{queue}"));
    kinesis(node, "CreateStream", &json!({"StreamName": "clicks", "ShardCount": 1}));
    let record = json!({"StreamName": "clicks", "PartitionKey": "k", "Data": "eA=="});
    kinesis(node, "PutRecord", &record);
}

/// It is five days later, so everything is older than its retention.
fn restore_at_the_second_attempt(place: &Path) -> TestCluster {
    let mut new = TestCluster::describe_only(3);
    for node in 0..3 {
        new.shift_clock(node, 5 * DAY_MS);
        new.set_flag(node, "--await-restore", Some("true"));
    }
    new.restart(&[0, 1, 2]);
    let (_, pack) = objects(place).pop().unwrap();
    let intact = fs::read(&pack).unwrap();
    fs::write(&pack, [&intact[..999], b"y", &intact[1_000..]].concat()).unwrap();
    fails(run(&new, place, &["restore", "--check"]), "is damaged");
    fails(run(&new, place, &["restore"]), "is damaged");
    fails(new.operate(0, &["resume"]), "not finished");
    fails(run(&new, place, &["backup"]), "waiting for a restore");
    fs::write(&pack, intact).unwrap();
    new.kill(1);
    new.restart(&[1]);
    run(&new, place, &["restore"]).unwrap();
    fails(run(&new, place, &["restore"]), "already restored");
    new
}

#[tokio::test(flavor = "multi_thread")]
async fn an_old_backup_is_restored_after_a_failed_attempt_and_held_until_it_is_resumed() {
    let mut old = TestCluster::start(1);
    let (node, sqs) = (old.addresses()[0], client(&old.endpoint(0)));
    let place = &old.directory().join("backups");
    let orders = create(&sqs, "orders.fifo", 30).await;
    let large = (0..6).map(|n| format!("{n} {}", "x".repeat(100_000)));
    let mut sent = send_each(&sqs, &orders, large).await;
    let expiring = create(&sqs, "expiring", 0).await;
    send_each(&sqs, &expiring, ["old".to_owned()].into_iter()).await;
    let readers = create(&sqs, "readers", 30).await;
    add_topic_and_stream(node);
    run(&old, place, &["backup"]).unwrap();
    let first = bytes(place);

    // The second backup has a delete, a send and a receive more, and stores no body again.
    delete(&sqs, &orders, &receive(&sqs, &orders, 1, 5).await[0]).await;
    sent.pop_first();
    sent.extend(send_each(&sqs, &orders, ["7".to_owned()].into_iter()).await);
    assert_eq!(receive(&sqs, &expiring, 1, 5).await.len(), 1);
    run(&old, place, &["backup"]).unwrap();
    assert!(first > 600_000 && bytes(place) < first + 100_000);
    let both = objects(place);
    run(&old, place, &["backup", "--keep=1"]).unwrap();
    assert!(both.iter().any(|(_, path)| !path.exists()));
    assert_eq!(run(&old, place, &["restore", "--list"]).unwrap().lines().count(), 1);
    fails(run(&old, place, &["restore"]), "not empty");
    old.kill(0);

    let mut new = restore_at_the_second_attempt(place);
    // The hold needs neither the flag nor the processes. Any majority has the data.
    for node in 0..3 {
        new.kill(node);
        new.set_flag(node, "--await-restore", None);
    }
    new.restart(&[1, 2]);
    assert_eq!(new.status(1)["restore"], "held");
    let (node, sqs) = (new.addresses()[1], client(&new.endpoint(1)));
    let publish = format!("{TOPIC}&Message=new");
    assert!(try_sns(node, "Publish", &publish).body.contains("Throttl"));
    assert_eq!(receive_count(&receive(&sqs, &expiring, 1, 20).await[0]), "2");
    let longer = sqs.set_queue_attributes().queue_url(&orders);
    let longer = longer.attributes(QueueAttributeName::MessageRetentionPeriod, "1209600");
    longer.send().await.unwrap();
    let longer = json!({"StreamName": "clicks", "RetentionPeriodHours": 240});
    kinesis(node, "IncreaseStreamRetentionPeriod", &longer);

    assert_eq!(new.operate(1, &["resume"]).unwrap()["restore"], "");
    receive_exactly(&sqs, &orders, &sent).await;
    assert!(receive(&sqs, &expiring, 1, 0).await.is_empty());
    let start = json!({
        "StreamName": "clicks", "ShardId": "shardId-000000000000",
        "ShardIteratorType": "TRIM_HORIZON",
    });
    let read = kinesis(node, "GetRecords", &kinesis(node, "GetShardIterator", &start));
    assert_eq!(read["Records"][0]["Data"], "eA==");
    sns(node, "Publish", &publish);
    assert_eq!(receive(&sqs, &readers, 1, 20).await.len(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_chosen_queue_of_an_encrypted_cluster_is_restored_with_its_key() {
    let mut old = TestCluster::describe_only(1);
    let (place, key) = (&old.directory().join("backups"), old.directory().join("key"));
    fs::write(&key, "AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE=").unwrap();
    old.set_flag(0, "--master-key-file", key.to_str());
    old.set_flag(0, "--park-after-seconds", Some("1"));
    old.restart(&[0]);
    let (sqs, key) = (client(&old.endpoint(0)), &format!("--key-file={}", key.display()));
    create(&sqs, "other", 30).await;
    create(&sqs, "dead", 30).await;
    let policy = json!({
        "deadLetterTargetArn": "arn:aws:sqs:us-east-1:000000000000:dead", "maxReceiveCount": 5,
    });
    let queue = (sqs.create_queue().queue_name("confidential"))
        .attributes(QueueAttributeName::KmsMasterKeyId, "alias/aws/sqs")
        .attributes(QueueAttributeName::RedrivePolicy, policy.to_string());
    let url = queue.send().await.unwrap().queue_url.unwrap();
    let mut sent = send_each(&sqs, &url, ["a".to_owned()].into_iter()).await;
    fails(run(&old, place, &["backup"]), "--plaintext");
    fails(run(&old, place, &["backup", key, "--only=typo"]), "no resource");
    let backup = || run(&old, place, &["backup", key, "--only=confidential"]).unwrap();
    let await_parked = || {
        let is_parked = || old.replica(0, "confidential").is_none_or(|it| it["parked"] == true);
        poll::until(LIMIT, "the queue to be parked", || is_parked().then_some(())).unwrap();
    };
    backup();
    // A parked queue is copied if it has changed. Otherwise only the catalog is.
    sent.extend(send_each(&sqs, &url, ["b".to_owned()].into_iter()).await);
    await_parked();
    backup();
    await_parked();
    let count = objects(place).len();
    backup();
    assert_eq!(objects(place).len(), count + 1);
    for (_, path) in objects(place) {
        assert!(!String::from_utf8_lossy(&fs::read(path).unwrap()).contains("confidential"));
    }

    let new = TestCluster::start_with(1, &["--await-restore"]);
    fails(run(&new, place, &["restore"]), "--key-file");
    run(&new, place, &["restore", key]).unwrap();
    new.operate(0, &["resume"]).unwrap();
    let sqs = client(&new.endpoint(0));
    let queues = sqs.list_queues().send().await.unwrap();
    let names = queues.queue_urls().iter().filter_map(|url| url.rsplit('/').next());
    assert_eq!(Vec::from_iter(names), ["confidential", "dead"]);
    receive_exactly(&sqs, &url, &sent).await;
}
