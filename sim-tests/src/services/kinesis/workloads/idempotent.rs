//! Idempotent producers. Each repeat is a new SDK call, so only the producer's headers identify it.

use std::time::Duration;

use anyhow::bail;
use serde_json::{Value, json};
use tokio::time::sleep;

use super::stream::PAUSE;
use super::{CallStyle, RunningWorkload, SimStream, WorkloadContext, now, pause};
use crate::history::CallOutcome;
use crate::rng::Rng;

/// The first letter of these producers' records.
pub(in crate::services::kinesis) const PREFIX: char = 'i';

/// Two producers, until the load ends.
pub(super) fn producers(context: &WorkloadContext, stream: &SimStream) -> Vec<RunningWorkload> {
    let start = |number| -> RunningWorkload {
        let rng = context.rng.child(&format!("producer {number}"));
        Box::pin(run(stream.clone(), number, rng, context.setting.load_end))
    };
    (0..2).map(start).collect()
}

async fn run(stream: SimStream, producer: u8, mut rng: Rng, until: Duration) -> anyhow::Result<()> {
    let mut sent: Vec<Value> = Vec::new();
    while now() < until {
        let input = call(producer, sent.len(), &mut rng);
        // A call that the client has abandoned may still arrive, and race its retry.
        let hasty = CallStyle {
            attempts: 1,
            timeout: Duration::from_millis(*rng.pick(&[20, 100, 4_000])),
            ..CallStyle::SDK_DEFAULT
        };
        stream.call_with(hasty, "PutRecords", input.clone()).await;
        let pause_ms = *rng.pick(&[1, 100, 100, 3_000]);
        pause(&mut rng, pause_ms).await;
        while now() < until {
            match stream.call("PutRecords", input.clone()).await {
                CallOutcome::Done(reply) if reply["FailedRecordCount"] == 0 => break,
                CallOutcome::Rejected(error) => bail!("the newest call was rejected: {error}"),
                _ => sleep(PAUSE).await,
            }
        }
        sent.push(input);
        if rng.percent(30) {
            stream.call("PutRecords", rng.pick(&sent).clone()).await;
        }
    }
    Ok(())
}

fn call(producer: u8, sequence: usize, rng: &mut Rng) -> Value {
    let records = (0..rng.range(1..12)).map(|position| {
        let data = format!("{PREFIX}{producer}/{sequence:06}{position:02}/");
        json!({"Data": data, "PartitionKey": format!("k{}", rng.below(8))})
    });
    let headers = json!({
        "x-millrace-producer-id": format!("simulated-producer-{producer}"),
        "x-millrace-producer-sequence": sequence.to_string(),
    });
    json!({"Records": records.collect::<Vec<_>>(), "HttpHeaders": headers})
}
