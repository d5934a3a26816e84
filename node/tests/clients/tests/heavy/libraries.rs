//! A quiet cluster: consumers get exactly what a producer has written.

use std::process::Command;

use harness::streams::{STREAM, create_stream};
use harness::{Authority, TestCluster, TestLoad, run};

use super::users;
use crate::tools::compiled;

const RECORDS: usize = 1_000;
/// The client library takes a minute to hand out its first leases.
const LIMIT_SECONDS: &str = "240";

#[test]
fn the_client_library_reads_what_the_producer_library_writes() {
    TestLoad::Heavy.reserve();
    let directory = tempfile::tempdir().unwrap();
    let authority = Authority::new(&directory.path().join("made"), "orders");
    let certificate = authority.api("127.0.0.1");
    let cluster =
        TestCluster::start_enforcing(3, &["--api-tls-dir", certificate.to_str().unwrap()]);
    let [first, second, _] = cluster.addresses()[..] else { unreachable!("three nodes") };
    create_stream(first, 2);

    let mut producer = compiled::kinesis("Producer");
    producer.envs(users::producer(first));
    let (host, port) = (first.ip().to_string(), first.port().to_string());
    producer.args([&host, &port, STREAM, &RECORDS.to_string(), LIMIT_SECONDS]);
    let written = sorted(run(&mut producer).unwrap().lines());
    assert_eq!(written.len(), RECORDS);
    for (application, mode, endpoint) in [
        ("polls", "polling", format!("http://{second}")),
        ("subscribes", "fan-out", format!("https://{second}")),
    ] {
        let mut consumer = compiled::kinesis("Consumer");
        consumer.envs(users::consumer(first, application, mode));
        compiled::trust_in_java(&mut consumer, &authority.directory().join("ca.crt"));
        consumer.args([&endpoint, STREAM, application, mode]);
        consumer.args([&RECORDS.to_string(), LIMIT_SECONDS]);
        assert_eq!(records(&mut consumer), written, "{mode}");
    }
}

/// The records that a consumer prints.
fn records(consumer: &mut Command) -> Vec<String> {
    let printed = run(consumer).unwrap();
    let records = printed.lines().filter_map(|line| line.split_once(" record "));
    sorted(records.map(|(_, record)| record))
}

/// Shards come in any order.
fn sorted<'a>(lines: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut lines: Vec<String> = lines.map(str::to_owned).collect();
    lines.sort();
    lines
}
