//! `millrace stream tail`: prints the records of all shards, including shards created later.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use anyhow::Context;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use clap::Args;
use node_client::exit::ExitKind;
use node_client::has_code;
use serde_json::{Value, json};

use super::{Client, text};
use crate::access::SharedAccessFlags;

/// A shard allows five calls per second across all its readers.
const PAUSE: Duration = Duration::from_secs(1);
/// The error code for a shard whose read limit is exceeded.
const THROTTLED: &str = "ProvisionedThroughputExceededException";
/// The most records per call.
const RECORDS_MAX: usize = 1_000;

/// Flags of `tail`.
#[derive(Args, Debug)]
pub struct StreamTailFlags {
    /// The stream's name.
    pub stream: String,
    /// Start with the oldest record instead of the next new one.
    #[arg(long)]
    pub from_beginning: bool,
    /// Stop after this many records.
    #[arg(long)]
    pub count: Option<usize>,
}

pub(super) async fn run(
    client: &mut Client,
    shared: &SharedAccessFlags,
    tail: &StreamTailFlags,
) -> anyhow::Result<()> {
    let position = if tail.from_beginning { "TRIM_HORIZON" } else { "LATEST" };
    let mut iterators = VecDeque::new();
    let shards = client.shards(&tail.stream).await?;
    let (first, mut ended) = beginning(&shards, tail.from_beginning);
    for shard in first {
        iterators.push_back(client.iterator(&tail.stream, shard, position).await?);
    }
    let mut left = tail.count.unwrap_or(usize::MAX);
    loop {
        let mut is_quiet = true;
        for _ in 0..iterators.len() {
            let iterator = iterators.pop_front().unwrap_or_default();
            let get = json!({ "ShardIterator": iterator, "Limit": left.min(RECORDS_MAX) });
            let read = match client.call("GetRecords", &get).await {
                Err(error) if has_code(&error, THROTTLED) => {
                    iterators.push_back(iterator);
                    tokio::time::sleep(PAUSE).await;
                    continue;
                }
                read => read?,
            };
            for record in read["Records"].as_array().into_iter().flatten() {
                is_quiet = false;
                print(shared, record)?;
                left -= 1;
                if left == 0 {
                    return Ok(());
                }
            }
            iterators.extend(read["NextShardIterator"].as_str().map(str::to_owned));
            for child in read["ChildShards"].as_array().into_iter().flatten() {
                let id = text(&child["ShardId"]).to_owned();
                let parents = child["ParentShards"].as_array().map_or(0, Vec::len);
                let ended = ended.entry(id.clone()).or_insert(0);
                *ended += 1;
                // A shard with two parents starts after both have ended, because its records are
                // newer.
                if *ended == parents {
                    let iterator = client.iterator(&tail.stream, &id, "TRIM_HORIZON");
                    iterators.push_back(iterator.await?);
                }
            }
        }
        if is_quiet {
            tokio::time::sleep(PAUSE).await;
        }
    }
}

/// The shards to read first, and how many parents of each shard need no reading. Other shards
/// follow the last records of their parents. Parents that have expired are not listed.
fn beginning(shards: &[Value], from_beginning: bool) -> (Vec<&str>, BTreeMap<String, usize>) {
    let is_listed = |id: &&str| shards.iter().any(|shard| shard["ShardId"] == *id);
    let (mut first, mut ended) = (Vec::new(), BTreeMap::new());
    for shard in shards {
        let parents = ["ParentShardId", "AdjacentParentShardId"].map(|name| shard[name].as_str());
        let (listed, expired): (Vec<&str>, _) = parents.into_iter().flatten().partition(is_listed);
        let is_first = if from_beginning {
            listed.is_empty()
        } else {
            shard["SequenceNumberRange"]["EndingSequenceNumber"].is_null()
        };
        let id = text(&shard["ShardId"]);
        first.extend(is_first.then_some(id));
        ended.insert(id.to_owned(), expired.len());
    }
    (first, ended)
}

fn print(shared: &SharedAccessFlags, record: &Value) -> anyhow::Result<()> {
    let data = STANDARD.decode(text(&record["Data"])).context("the record's data is not base64")?;
    let line = format!("{} {}", text(&record["PartitionKey"]), String::from_utf8_lossy(&data));
    let is_open = shared.print_item(record, &line);
    anyhow::ensure!(is_open, ExitKind::ClosedPipe.with_message("cannot write the output"));
    Ok(())
}

impl Client {
    async fn iterator(
        &mut self,
        stream: &str,
        shard: &str,
        position: &str,
    ) -> anyhow::Result<String> {
        let get = json!({
            "StreamName": stream,
            "ShardId": shard,
            "ShardIteratorType": position,
        });
        let iterator = self.call("GetShardIterator", &get).await?;
        Ok(text(&iterator["ShardIterator"]).to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_shard_waits_for_a_parent_that_has_expired() {
        let shards = [
            json!({"ShardId": "c", "ParentShardId": "a"}),
            json!({"ShardId": "d", "ParentShardId": "b", "AdjacentParentShardId": "c"}),
        ];
        let (first, ended) = beginning(&shards, true);
        assert_eq!((first, ended["d"]), (vec!["c"], 1));
    }
}
