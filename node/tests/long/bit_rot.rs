//! Flipped bits in the payload files of all nodes.

use std::fs::{self, File, OpenOptions};
use std::os::unix::fs::{FileExt, MetadataExt};
use std::path::Path;

use base64::prelude::{BASE64_STANDARD, Engine};
use harness::calls::{LIMIT, kinesis};
use harness::streams::{STREAM, create_stream};
use harness::{TestCluster, poll};
use serde_json::json;

const REPAIRED: &str = "millrace_payloads_repaired_total";
const SCRUB_RATE: &str = "--scrub-bytes-per-second";
const NODES: [usize; 3] = [0, 1, 2];
/// A record fills a block.
const RECORD_BYTES: u64 = 540_000;

/// Where the blocks of a shard lie.
#[derive(Clone, Copy, PartialEq)]
enum Storage {
    PayloadFiles,
    EncryptedFiles,
    /// From 4 MiB on, plain blocks stay in the log's segments.
    Segments,
}

#[test]
fn flipped_bits_on_all_nodes_are_repaired() {
    survive_flipped_bits(Storage::PayloadFiles, 6, 2);
}

#[test]
fn flipped_bits_on_all_encrypted_nodes_are_repaired() {
    survive_flipped_bits(Storage::EncryptedFiles, 18, 6);
}

#[test]
fn flipped_bits_in_linked_segments_are_repaired() {
    survive_flipped_bits(Storage::Segments, 256, 30);
}

fn survive_flipped_bits(storage: Storage, records: u64, flips: u64) {
    let mut cluster = start(storage == Storage::EncryptedFiles);
    fill(&cluster, records);
    NODES.into_iter().for_each(|node| cluster.kill(node));
    for node in NODES {
        let files = open_all(&cluster.data(node).join("payloads"));
        let total: u64 = files.iter().map(length).sum();
        for block in (0..flips).map(|flip| 3 * flip + node as u64) {
            if storage == Storage::Segments {
                flip_in_record(cluster.data(node), block);
            } else {
                flip(&files, (2 * block + 1) * total / (2 * records));
            }
        }
        // A header, and a copy of a list.
        flip(&files, 0);
        flip(&files, total - 1);
    }

    cluster.restart(&NODES);
    read_all(&cluster, records);
    await_parked(&cluster);
    let by_reads = NODES.map(|node| cluster.metric(node, REPAIRED));
    assert!(by_reads.iter().sum::<u64>() >= flips, "{by_reads:?}");

    for node in NODES {
        cluster.kill(node);
        cluster.set_flag(node, SCRUB_RATE, Some("100000000"));
    }
    cluster.restart(&NODES);
    let by_scrubber = NODES.map(|node| {
        let is_done = || {
            let has_passed = cluster.metric(node, "millrace_scrub_passes_total") > 0;
            has_passed && by_reads[node] + cluster.metric(node, REPAIRED) >= flips + 2
        };
        poll::until(LIMIT, "the scrubber's repairs", || is_done().then_some(())).unwrap();
        cluster.metric(node, REPAIRED)
    });
    read_all(&cluster, records);
    for node in NODES {
        // No repair was lost in the restart, and none was left for the last read.
        assert_eq!(by_reads[node] + cluster.metric(node, REPAIRED), flips + 2);
        assert_eq!(cluster.metric(node, "millrace_payloads_unrepaired"), 0);
        assert!(cluster.metric(node, "millrace_scrubbed_bytes_total") > records * RECORD_BYTES);
        let log = cluster.log(node);
        assert!(!log.contains("quarantined") && !log.contains("checkpoint is lost"), "{log}");
    }
    assert!(by_scrubber.iter().sum::<u64>() > 0);
    println!("{records} records; repairs by reads: {by_reads:?}, by the scrubber: {by_scrubber:?}");
}

#[test]
fn lost_files_are_replaced() {
    let mut cluster = start(false);
    fill(&cluster, 2);
    let payload_directories = NODES.map(|node| cluster.data(node).join("payloads"));
    let await_copies = |cluster: &TestCluster, node: usize, copies: usize| {
        let count = || cluster.log(node).matches("restored lost payloads").count();
        poll::until(LIMIT, "a new copy", || (count() >= copies).then_some(())).unwrap();
    };
    for node in NODES {
        cluster.kill(node);
        cluster.set_flag(node, SCRUB_RATE, Some("100000000"));
        cluster.set_flag(node, "--scrub-pause-seconds", Some("1"));
        cluster.set_flag(node, "--park-after-seconds", Some("3600"));
    }
    // The group is parked, so only the scrubber can notice this.
    fs::remove_dir_all(&payload_directories[2]).unwrap();
    cluster.restart(&NODES);
    await_copies(&cluster, 2, 1);
    read_all(&cluster, 2);

    // Two open replicas must not wait for each other.
    for file in payload_directories[..2].iter().flat_map(|path| open_all(path)) {
        file.set_len(1_000).unwrap();
    }
    (0..2).for_each(|node| await_copies(&cluster, node, 1));
    read_all(&cluster, 2);

    // An open replica can still read a file that was deleted.
    fs::remove_dir_all(&payload_directories[2]).unwrap();
    await_copies(&cluster, 2, 2);
    read_all(&cluster, 2);
}

fn fill(cluster: &TestCluster, records: u64) {
    create_stream(cluster.addresses()[0], 1);
    for number in 0..records {
        let put = json!({"StreamName": STREAM, "PartitionKey": "key", "Data": data(number)});
        kinesis(cluster.addresses()[0], "PutRecord", &put);
    }
    // A parked group has everything in its checkpoint.
    await_parked(cluster);
}

fn start(is_encrypted: bool) -> TestCluster {
    let mut cluster = TestCluster::describe_only(3);
    cluster.set_environment(&[("MILLRACE_UNLIMITED_SHARDS", "true")]);
    for node in NODES {
        cluster.set_flag(node, SCRUB_RATE, Some("0"));
        cluster.set_flag(node, "--park-after-seconds", Some("1"));
        cluster.set_flag(node, "--segment-bytes", Some("4194304"));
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

fn read_all(cluster: &TestCluster, records: u64) {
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

/// The files below a directory, by name, without the second names of claims.
fn open_all(path: &Path) -> Vec<File> {
    let Ok(entries) = fs::read_dir(path) else {
        return vec![OpenOptions::new().read(true).write(true).open(path).unwrap()];
    };
    let mut paths: Vec<_> = entries.map(|entry| entry.unwrap().path()).collect();
    paths.retain(|path| !path.ends_with("claims"));
    paths.sort();
    paths.iter().flat_map(|path| open_all(path)).collect()
}

fn length(file: &File) -> u64 {
    file.metadata().unwrap().len()
}

/// Flips a bit at an offset that counts through all files.
fn flip(files: &[File], at: u64) {
    if let Some(rest) = at.checked_sub(length(&files[0])) {
        return flip(&files[1..], rest);
    }
    let mut byte = [0];
    files[0].read_exact_at(&mut byte, at).unwrap();
    files[0].write_all_at(&[byte[0] ^ 1], at).unwrap();
}

/// Finds a plain record in a payload file or a segment, and flips one of its bits.
fn flip_in_record(data_dir: &Path, number: u64) {
    let pattern = BASE64_STANDARD.decode(&data(number)[..16]).unwrap();
    for file in ["payloads", "segments"].iter().flat_map(|part| open_all(&data_dir.join(part))) {
        let is_in_record = |at: &u64| {
            let mut bytes = [0; 12];
            file.read_exact_at(&mut bytes, *at).is_ok() && bytes == *pattern
        };
        if let Some(at) = (0..length(&file)).step_by(1 << 16).find(is_in_record) {
            assert_eq!(file.metadata().unwrap().nlink(), 1, "record {number} is in the log");
            return flip(&[file], at);
        }
    }
    panic!("no file has record {number}");
}

fn await_parked(cluster: &TestCluster) {
    let is_parked = |node: &usize| cluster.metric(*node, "millrace_raft_groups_parked") > 0;
    poll::until(LIMIT, "a parked shard", || NODES.iter().all(is_parked).then_some(())).unwrap();
}
