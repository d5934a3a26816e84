//! A queue whose state machine panics on one message ([`raft::planted::PlantedBug::PoisonPanics`]).
//! Its replicas are quarantined, and calls to it must fail quickly. Only the `quarantine` test uses
//! this workload.

use std::time::Duration;

use anyhow::ensure;
use serde_json::json;

use super::{SimQueue, Workload, WorkloadContext, now, pause};
use crate::history::CallOutcome;

pub(super) const POISON: Workload = Workload {
    name: "poison",
    weight: 0,
    end_phase: Duration::ZERO,
    run: |context| Box::pin(run(context)),
};

/// How long before the end of the load nothing but errors may come.
const SURE: Duration = Duration::from_secs(5);

async fn run(mut context: WorkloadContext) -> anyhow::Result<()> {
    let label = context.name.clone();
    // The machine cannot recognise an encrypted body.
    context.setting.kms_keys = false;
    let queue = SimQueue::create(&context, &label, &label, json!({})).await?;
    let poison = json!({"MessageBody": String::from_utf8_lossy(raft::planted::POISON)});
    while context.is_loading() {
        let sent = queue.call("SendMessage", poison.clone()).await;
        ensure!(!matches!(sent, CallOutcome::Done(_)), "a poisoned message was acknowledged");
        pause(&mut context.rng, 500).await;
        let is_late = now() + SURE > context.setting.load_end;
        let received = queue.call("ReceiveMessage", json!({"WaitTimeSeconds": 0})).await;
        ensure!(
            !is_late || !matches!(received, CallOutcome::Done(_)),
            "a quarantined queue gives messages out"
        );
    }
    Ok(())
}
