//! A reader with enhanced fan-out, which has records pushed to it. It sometimes disconnects, and
//! its connections break. It resumes after the last record, or at the position in the last event.

use std::time::Duration;

use serde_json::{Value, json};

use super::reader::{Child, Place, Reader, Step, text};
use super::stream::{PAUSE, is_in_use};
use super::{Manner, Stream};
use crate::history::Outcome;

/// Registers a consumer, however long that takes, and gives its ARN.
pub(super) async fn register(stream: &Stream, name: &str) -> anyhow::Result<String> {
    let summary = done(stream, "DescribeStreamSummary", json!({})).await?;
    let stream_arn = &summary["StreamDescriptionSummary"]["StreamARN"];
    let input = json!({"StreamARN": stream_arn, "ConsumerName": name});
    let mut may_exist = false;
    loop {
        match stream.call("RegisterStreamConsumer", input.clone()).await {
            Outcome::Done(_) => break,
            // The call before this one was done after all.
            Outcome::Rejected(error) if may_exist && is_in_use(&error) => break,
            Outcome::Rejected(error) => anyhow::bail!("RegisterStreamConsumer: {error}"),
            Outcome::Unknown(_) => {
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
async fn done(stream: &Stream, operation: &'static str, input: Value) -> anyhow::Result<Value> {
    loop {
        match stream.call(operation, input.clone()).await {
            Outcome::Done(reply) => return Ok(reply),
            Outcome::Rejected(error) => anyhow::bail!("{operation}: {error}"),
            Outcome::Unknown(_) => tokio::time::sleep(PAUSE).await,
        }
    }
}

impl Reader {
    /// Listens to a shard for a while.
    pub(super) async fn listen(&mut self, place: &mut Place, consumer: &str) -> Step {
        let position = match &place.last {
            None => json!({"Type": "TRIM_HORIZON"}),
            Some(last) => json!({"Type": "AFTER_SEQUENCE_NUMBER", "SequenceNumber": last}),
        };
        let input = json!({
            "ConsumerARN": consumer,
            "ShardId": place.shard,
            "StartingPosition": position,
        });
        let manner = Manner {
            listens: Duration::from_millis(*self.rng.pick(&[50, 500, 3_000])),
            ..Manner::PATIENT
        };
        let Outcome::Done(reply) = self.stream.call_so(manner, "SubscribeToShard", input).await
        else {
            tokio::time::sleep(PAUSE).await;
            return Step::Something;
        };
        for event in reply["Events"].as_array().into_iter().flatten() {
            let records = event["Records"].as_array();
            if let Some(last) = records.and_then(|records| records.last()) {
                place.last = text(&last["SequenceNumber"]);
            }
            match text(&event["ContinuationSequenceNumber"]) {
                None => {
                    let children = event["ChildShards"].as_array().into_iter().flatten();
                    return Step::End(children.filter_map(Child::read).collect());
                }
                Some(next) if self.rng.percent(50) => place.last = Some(next),
                Some(_) => {}
            }
        }
        Step::Something
    }
}
