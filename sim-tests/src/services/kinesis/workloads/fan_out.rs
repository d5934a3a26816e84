//! A reader with enhanced fan-out, which has records pushed to it. It sometimes disconnects, and
//! its connections break. It resumes after the last record, or at the position in the last event.

use std::time::Duration;

use serde_json::{Value, json};

use super::reader::{ReaderPosition, ReaderStep, SimStreamReader, WaitingShard, text};
use super::stream::{PAUSE, is_in_use};
use super::{CallStyle, SimStream};
use crate::history::CallOutcome;

/// Registers a consumer, however long that takes, and gives its ARN.
pub(super) async fn register(stream: &SimStream, name: &str) -> anyhow::Result<String> {
    let summary = done(stream, "DescribeStreamSummary", json!({})).await?;
    let stream_arn = &summary["StreamDescriptionSummary"]["StreamARN"];
    let input = json!({"StreamARN": stream_arn, "ConsumerName": name});
    let mut may_exist = false;
    loop {
        match stream.call("RegisterStreamConsumer", input.clone()).await {
            CallOutcome::Done(_) => break,
            // The call before this one was done after all.
            CallOutcome::Rejected(error) if may_exist && is_in_use(&error) => break,
            CallOutcome::Rejected(error) => anyhow::bail!("RegisterStreamConsumer: {error}"),
            CallOutcome::Unknown(_) => {
                may_exist = true;
                tokio::time::sleep(PAUSE).await;
            }
        }
    }
    let consumer = done(stream, "DescribeStreamConsumer", input).await?;
    text(&consumer["ConsumerDescription"]["ConsumerARN"])
        .ok_or_else(|| anyhow::anyhow!("a consumer without an ARN: {consumer}"))
}

/// What a call that must succeed brings, however long that takes.
async fn done(stream: &SimStream, operation: &'static str, input: Value) -> anyhow::Result<Value> {
    loop {
        match stream.call(operation, input.clone()).await {
            CallOutcome::Done(reply) => return Ok(reply),
            CallOutcome::Rejected(error) => anyhow::bail!("{operation}: {error}"),
            CallOutcome::Unknown(_) => tokio::time::sleep(PAUSE).await,
        }
    }
}

impl SimStreamReader {
    /// Listens to a shard for a while.
    pub(super) async fn listen(
        &mut self,
        place: &mut ReaderPosition,
        consumer: &str,
    ) -> ReaderStep {
        let position = match &place.last {
            None => json!({"Type": "TRIM_HORIZON"}),
            Some(last) => json!({"Type": "AFTER_SEQUENCE_NUMBER", "SequenceNumber": last}),
        };
        let input = json!({
            "ConsumerARN": consumer,
            "ShardId": place.shard,
            "StartingPosition": position,
        });
        let style = CallStyle {
            listen_time: Duration::from_millis(*self.rng.pick(&[50, 500, 3_000])),
            ..CallStyle::SDK_DEFAULT
        };
        let CallOutcome::Done(reply) =
            self.stream.call_with(style, "SubscribeToShard", input).await
        else {
            tokio::time::sleep(PAUSE).await;
            return ReaderStep::Something;
        };
        for event in reply["Events"].as_array().into_iter().flatten() {
            let records = event["Records"].as_array();
            if let Some(last) = records.and_then(|records| records.last()) {
                place.last = text(&last["SequenceNumber"]);
            }
            match text(&event["ContinuationSequenceNumber"]) {
                None => {
                    let children = event["ChildShards"].as_array().into_iter().flatten();
                    return ReaderStep::End(children.filter_map(WaitingShard::read).collect());
                }
                Some(next) if self.rng.percent(50) => place.last = Some(next),
                Some(_) => {}
            }
        }
        ReaderStep::Something
    }
}
