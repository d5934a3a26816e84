//! Consumers go on while shards are split and merged, and while a node and workers die.

use std::net::SocketAddr;
use std::process::Command;

use harness::streams::{STREAM, call, until_active};
use serde_json::json;

use super::application::ConsumerApplication;
use super::producer::Producer;
use super::stage::HeavyStage;
use super::users;
use crate::tools::compiled;

/// The node that dies.
const VICTIM: usize = 1;
/// Longer than the test may take.
const PRODUCER_SECONDS: &str = "600";

#[tokio::test(flavor = "multi_thread")]
async fn consumers_go_on_while_shards_change_and_workers_die() {
    let mut stage = HeavyStage::new(4).await;
    let node = stage.node();
    let producer = Producer::start(endless(stage.address), stage.directory());
    let mut applications = [("polls", "polling"), ("subscribes", "fan-out")]
        .map(|(name, mode)| ConsumerApplication::start(&stage, name, mode));
    applications.iter_mut().for_each(|all| all.add_worker(node));
    let parents = stage.open_shards();
    applications.iter_mut().for_each(|all| all.until_reading(&parents));

    reshard(node);
    stage.cluster.kill(VICTIM);
    until_active(node);
    let shards = stage.open_shards();
    assert_eq!(shards.difference(&parents).count(), 3, "{shards:?}");
    applications.iter_mut().for_each(|all| all.until_reading(&shards));
    stage.cluster.restart(&[VICTIM]);

    let deaths = applications.each_mut().map(|all| all.replace_worker(node));
    for (application, death) in applications.iter_mut().zip(deaths) {
        application.until_taken_over(death);
    }
    let last = producer.finish();
    applications.into_iter().for_each(|all| all.finish(&last));
}

/// A producer that writes until it is told to end.
fn endless(address: SocketAddr) -> Command {
    let mut command = compiled::kinesis("Producer");
    command.envs(users::producer(address));
    let (host, port) = (address.ip().to_string(), address.port().to_string());
    command.args([&host, &port, STREAM, "endless", PRODUCER_SECONDS]);
    command
}

/// Splits the first shard, and merges the next two.
fn reshard(node: SocketAddr) {
    let listed = call(node, "ListShards", &json!({"StreamName": STREAM}));
    let shard = |nth: usize| &listed["Shards"][nth]["ShardId"];
    let split = json!({
        "StreamName": STREAM,
        "ShardToSplit": shard(0),
        // The first of four shards has a quarter of the 2^128 keys.
        "NewStartingHashKey": (1_u128 << 125).to_string(),
    });
    call(node, "SplitShard", &split);
    until_active(node);
    let merge = json!({
        "StreamName": STREAM,
        "ShardToMerge": shard(1),
        "AdjacentShardToMerge": shard(2),
    });
    call(node, "MergeShards", &merge);
}
