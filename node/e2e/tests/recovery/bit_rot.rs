//! Flipped bits in the payload files of all nodes. `MILLRACE_TEST_FULL=1` uses 256 blocks.

use std::collections::BTreeSet;
use std::fs::{self, OpenOptions};
use std::os::unix::fs::FileExt;
use std::path::PathBuf;

use harness::streams::{STREAM, create_stream};
use harness::{Cluster, poll};
use serde_json::json;

use super::calls::{LIMIT, kinesis};

const REPAIRED: &str = "millrace_payloads_repaired_total";
const SCRUB_RATE: &str = "--scrub-bytes-per-second";
const NODES: [usize; 3] = [0, 1, 2];
/// A record fills a block.
const RECORD_BYTES: u64 = 540_000;

#[test]
fn flipped_bits_on_all_nodes_are_repaired() {
    survive_flipped_bits(false);
}

#[test]
fn flipped_bits_on_all_encrypted_nodes_are_repaired() {
    survive_flipped_bits(true);
}

fn survive_flipped_bits(is_encrypted: bool) {
    let is_full = std::env::var_os("MILLRACE_TEST_FULL").is_some();
    let (records, flips) = if is_full { (256, 30) } else { (6, 2) };
    let mut cluster = start(is_encrypted);
    create_stream(cluster.addresses()[0], 1);
    for number in 0..records {
        let put = json!({"StreamName": STREAM, "PartitionKey": "key", "Data": data(number)});
        kinesis(cluster.addresses()[0], "PutRecord", &put);
    }
    // A parked group has everything in its checkpoint.
    await_parked(&cluster);
    NODES.into_iter().for_each(|node| cluster.kill(node));
    for node in NODES {
        flip_bits(
            &cluster,
            node,
            (0..flips).map(|flip| 3 * flip + node as u64),
            records,
        );
    }

    cluster.restart(&NODES);
    read_all(&cluster, records);
    await_parked(&cluster);
    let by_reads = NODES.map(|node| metric(&cluster, node, REPAIRED));
    assert!(by_reads.iter().sum::<u64>() >= flips, "{by_reads:?}");

    for node in NODES {
        cluster.kill(node);
        cluster.set_flag(node, SCRUB_RATE, Some("100000000"));
    }
    cluster.restart(&NODES);
    let by_scrubber = NODES.map(|node| {
        let is_done = || {
            let has_passed = metric(&cluster, node, "millrace_scrub_passes_total") > 0;
            has_passed && by_reads[node] + metric(&cluster, node, REPAIRED) >= flips + 2
        };
        poll::until(LIMIT, "the scrubber's repairs", || is_done().then_some(())).unwrap();
        metric(&cluster, node, REPAIRED)
    });
    read_all(&cluster, records);
    for node in NODES {
        // No repair was lost in the restart, and none was left for the last read.
        assert_eq!(by_reads[node] + metric(&cluster, node, REPAIRED), flips + 2);
        assert_eq!(metric(&cluster, node, "millrace_payloads_unrepaired"), 0);
        assert!(metric(&cluster, node, "millrace_scrubbed_bytes_total") > records * RECORD_BYTES);
        let log = cluster.log(node);
        assert!(
            !log.contains("quarantined") && !log.contains("checkpoint is lost"),
            "{log}"
        );
    }
    assert!(by_scrubber.iter().sum::<u64>() > 0);
    println!("{records} records; repairs by reads: {by_reads:?}, by the scrubber: {by_scrubber:?}");
}

fn start(is_encrypted: bool) -> Cluster {
    let mut cluster = Cluster::describe_only(3);
    cluster.set_environment(&[("MILLRACE_UNLIMITED_SHARDS", "true")]);
    for node in NODES {
        cluster.set_flag(node, SCRUB_RATE, Some("0"));
        cluster.set_flag(node, "--park-after-seconds", Some("1"));
        if is_encrypted {
            let file = cluster.data(node).with_extension("key");
            fs::write(&file, format!("{node}{}=", "A".repeat(42))).unwrap();
            cluster.set_flag(node, "--master-key-file", file.to_str());
        }
    }
    cluster.restart(&NODES);
    cluster
}

/// The base64 of a record.
fn data(number: u64) -> String {
    format!("{number:04}").repeat(RECORD_BYTES as usize / 3)
}

fn read_all(cluster: &Cluster, records: u64) {
    let node = cluster.addresses()[0];
    let from = json!({
        "StreamName": STREAM,
        "ShardId": "shardId-000000000000",
        "ShardIteratorType": "TRIM_HORIZON",
    });
    let (mut input, mut next) = (kinesis(node, "GetShardIterator", &from), 0);
    while next < records {
        let mut reply = kinesis(node, "GetRecords", &input);
        assert!(reply["Records"][0].is_object(), "record {next} is missing");
        for record in reply["Records"].as_array().unwrap() {
            assert!(record["Data"] == data(next), "record {next} differs");
            next += 1;
        }
        input["ShardIterator"] = reply["NextShardIterator"].take();
    }
}

/// Flips a bit in some blocks, in a file's header, and in a list.
fn flip_bits(cluster: &Cluster, node: usize, blocks: impl Iterator<Item = u64>, records: u64) {
    let list = |directory| {
        fs::read_dir(directory)
            .unwrap()
            .map(|entry| entry.unwrap().path())
    };
    let paths: BTreeSet<PathBuf> =
        list(cluster.data(node).join("letters")).flat_map(list).collect();
    let open = |path| OpenOptions::new().read(true).write(true).open(path).unwrap();
    let files: Vec<_> = paths.iter().map(open).collect();
    let lengths = || files.iter().map(|file| file.metadata().unwrap().len());
    let total: u64 = lengths().sum();
    assert_eq!(total / (records * RECORD_BYTES), 1, "{paths:?}");
    let middles = blocks.map(|block| (2 * block + 1) * total / (2 * records));
    for mut at in middles.chain([0, total - 1]) {
        for (file, length) in files.iter().zip(lengths()) {
            if at < length {
                let mut byte = [0];
                file.read_exact_at(&mut byte, at).unwrap();
                file.write_all_at(&[byte[0] ^ 1], at).unwrap();
                break;
            }
            at -= length;
        }
    }
}

fn await_parked(cluster: &Cluster) {
    let is_parked = |node: &usize| metric(cluster, *node, "millrace_raft_groups_parked") > 0;
    poll::until(LIMIT, "a parked shard", || {
        NODES.iter().all(is_parked).then_some(())
    })
    .unwrap();
}

fn metric(cluster: &Cluster, node: usize, series: &str) -> u64 {
    let (_, page) = cluster.admin_says(node, "/metrics");
    let value = page.lines().find_map(|line| line.strip_prefix(series));
    value.unwrap().trim().parse().unwrap()
}
