//! A workload's stream, and the calls on it.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};

use super::WorkloadContext;
use crate::history::CallOutcome;
use crate::services::kinesis::KINESIS;
use crate::services::{CallStyle, ClientRequest, WorkloadClient};

/// A stream; clones are the same one.
#[derive(Clone)]
pub(super) struct SimStream {
    label: String,
    client: Arc<dyn WorkloadClient>,
}

/// A shard that clients see.
#[derive(Clone, Debug)]
pub(super) struct SimShard {
    pub(super) id: String,
    /// The first and the last hash key that it has.
    pub(super) keys: (u128, u128),
    pub(super) is_open: bool,
}

/// The pause after a call that came to nothing.
pub(super) const PAUSE: Duration = Duration::from_millis(300);

impl SimStream {
    /// Creates it, however long that takes.
    pub(super) async fn create(
        context: &WorkloadContext,
        shards: u64,
    ) -> anyhow::Result<SimStream> {
        let stream = SimStream { label: context.name.clone(), client: context.client.clone() };
        let mut may_exist = false;
        loop {
            match stream.call("CreateStream", json!({"ShardCount": shards})).await {
                CallOutcome::Done(_) => break,
                // The call before this one was done after all.
                CallOutcome::Rejected(error) if may_exist && is_in_use(&error) => break,
                CallOutcome::Rejected(error) => anyhow::bail!("CreateStream: {error}"),
                CallOutcome::Unknown(_) => {
                    may_exist = true;
                    tokio::time::sleep(PAUSE).await;
                }
            }
        }
        if context.setting.kms_keys {
            stream.encrypt().await?;
        }
        Ok(stream)
    }

    async fn encrypt(&self) -> anyhow::Result<()> {
        let input = json!({"EncryptionType": "KMS", "KeyId": "alias/aws/kinesis"});
        loop {
            match self.call("StartStreamEncryption", input.clone()).await {
                CallOutcome::Done(_) => return Ok(()),
                CallOutcome::Rejected(error) => anyhow::bail!("StartStreamEncryption: {error}"),
                CallOutcome::Unknown(_) => tokio::time::sleep(PAUSE).await,
            }
        }
    }

    /// Calls an operation with the stream's name added to the input.
    pub(super) async fn call(&self, operation: &'static str, input: Value) -> CallOutcome {
        self.call_with(CallStyle::SDK_DEFAULT, operation, input).await
    }

    /// The same in another manner.
    pub(super) async fn call_with(
        &self,
        style: CallStyle,
        operation: &'static str,
        mut input: Value,
    ) -> CallOutcome {
        // These name their stream themselves.
        if !["GetRecords", "SubscribeToShard"].contains(&operation) {
            input["StreamName"] = self.label.clone().into();
        }
        let request = ClientRequest { service: &KINESIS, label: &self.label, operation, input };
        self.client.call_with(style, request).await
    }

    /// Its shards, however long it takes to learn them.
    pub(super) async fn shards(&self) -> anyhow::Result<Vec<SimShard>> {
        loop {
            match self.call("ListShards", json!({})).await {
                CallOutcome::Done(reply) => {
                    let shards = reply["Shards"].as_array().into_iter().flatten();
                    return Ok(shards.filter_map(SimShard::read).collect());
                }
                CallOutcome::Rejected(error) => anyhow::bail!("ListShards: {error}"),
                CallOutcome::Unknown(_) => tokio::time::sleep(PAUSE).await,
            }
        }
    }
}

impl SimShard {
    fn read(shard: &Value) -> Option<SimShard> {
        let range = &shard["HashKeyRange"];
        let key = |name: &str| range[name].as_str()?.parse().ok();
        Some(SimShard {
            id: shard["ShardId"].as_str()?.to_owned(),
            keys: (key("StartingHashKey")?, key("EndingHashKey")?),
            is_open: shard["SequenceNumberRange"]["EndingSequenceNumber"].is_null(),
        })
    }
}

/// Whether something was rejected because it exists.
pub(super) fn is_in_use(error: &Value) -> bool {
    let code = error["__type"].as_str();
    code.is_some_and(|code| code.contains("ResourceInUse"))
}
