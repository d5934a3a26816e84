//! Flink applications: random calls to their lifecycle, on simulated runners.

use std::time::Duration;

use anyhow::{Result, ensure};
use futures::future::{try_join, try_join_all};
use serde_json::{Value, json};
use tokio::time::sleep;

use super::{
    CallStyle, ClientRequest, SimService, StoryLines, WireRequest, Workload, WorkloadContext, pause,
};
use crate::history::CallOutcome;
use crate::now::now;

mod runners;

/// The service. Its workload checks the rules itself, because they are about what runners did.
pub(super) const ANALYTICS: SimService = SimService {
    name: "analytics",
    wire: WireRequest::Json { version: "1.1", target: "KinesisAnalytics_20180523" },
    workloads: &[&APPLICATIONS],
    judge: |_, _| Vec::new(),
    describe_history: |_, _, _| StoryLines::new(),
};

/// It runs only if the scenario asks for it.
const APPLICATIONS: Workload = Workload {
    name: "applications",
    weight: 0,
    end_phase: Duration::from_secs(500),
    run: |context| Box::pin(run(context)),
};

const RUNTIME: &str = "FLINK-2_3";
/// Each application gets this many calls, even if the set-up took all of the load's time.
const CALLS_MIN: usize = 12;
/// Far longer than a silent runner and its lease take.
const TIMEOUT: Duration = Duration::from_secs(180);

async fn run(context: WorkloadContext) -> Result<()> {
    // A runner serves all applications of its cluster, so one client does all the work.
    if !context.name.ends_with("-0") {
        return Ok(());
    }
    let runners = runners::SimFlinkRunners::default();
    let runners = try_join(runners.run(&context, "one"), runners.run(&context, "other"));
    let owners = ["a", "b", "c"].map(|name| Owner { context: &context, name }.run());
    tokio::select! {
        biased;
        verdict = runners => verdict.map(drop),
        verdict = try_join_all(owners) => verdict.map(drop),
    }
}

async fn call(
    context: &WorkloadContext,
    style: CallStyle,
    operation: &'static str,
    input: Value,
) -> CallOutcome {
    let request = ClientRequest { service: &ANALYTICS, label: &context.name, operation, input };
    context.client.call_with(style, request).await
}

/// The only client of one application.
struct Owner<'a> {
    context: &'a WorkloadContext,
    name: &'a str,
}

impl Owner<'_> {
    async fn run(self) -> Result<()> {
        let Some(created) = self.create().await else {
            return Ok(());
        };
        self.change().await;
        self.context.phase("waits for its operations");
        let pending = json!({"OperationStatus": "IN_PROGRESS"});
        self.until("ListApplicationOperations", pending, |outcome| {
            outcome.done().is_some_and(|list| list["ApplicationOperationInfoList"] == json!([]))
        })
        .await?;
        self.until("ListApplicationSnapshots", json!({}), |outcome| {
            outcome.done().is_some_and(|list| !list.to_string().contains("CREATING"))
        })
        .await?;
        self.until("DeleteApplication", json!({"CreateTimestamp": created}), |outcome| {
            matches!(outcome, CallOutcome::Rejected(error) if error.to_string().contains("NotFound"))
        }).await
    }

    /// Returns the time of creation. `None` if faults prevent it until the load ends.
    async fn create(&self) -> Option<Value> {
        let input = json!({
            "RuntimeEnvironment": RUNTIME,
            "ServiceExecutionRole": "arn:aws:iam::000000000000:role/flink",
            "ApplicationConfiguration": {
                "ApplicationSnapshotConfiguration": {"SnapshotsEnabled": self.name != "c"},
                "ApplicationCodeConfiguration": {
                    "CodeContentType": "PLAINTEXT",
                    "CodeContent": {"TextContent": "INSERT INTO b SELECT * FROM a"},
                },
            },
        });
        while now() < self.context.setting.load_end + Duration::from_secs(30) {
            self.call("CreateApplication", input.clone()).await;
            if let Some(mut detail) = self.describe().await {
                return Some(detail["CreateTimestamp"].take());
            }
            sleep(Duration::from_secs(1)).await;
        }
        None
    }

    async fn change(&self) {
        let mut rng = self.context.rng.child(self.name);
        for number in (0..).take_while(|number| *number < CALLS_MIN || self.context.is_loading()) {
            let Some(detail) = self.describe().await else {
                continue;
            };
            let mut version =
                json!({"CurrentApplicationVersionId": detail["ApplicationVersionId"]});
            let (operation, input) = match rng.range(0..6) {
                _ if detail["ApplicationStatus"] == "READY" => ("StartApplication", json!({})),
                0 => ("StopApplication", json!({"Force": rng.percent(40)})),
                1 => ("RollbackApplication", version),
                2 => ("CreateApplicationSnapshot", json!({"SnapshotName": number.to_string()})),
                _ => {
                    let role = format!("arn:aws:iam::000000000000:role/flink-{number}");
                    version["ServiceExecutionRoleUpdate"] = role.into();
                    ("UpdateApplication", version)
                }
            };
            self.call(operation, input).await;
            pause(&mut rng, 3_000).await;
        }
    }

    async fn until(
        &self,
        operation: &'static str,
        input: Value,
        has_ended: fn(&CallOutcome) -> bool,
    ) -> Result<()> {
        let until = now() + TIMEOUT;
        loop {
            let outcome = self.call(operation, input.clone()).await;
            if has_ended(&outcome) {
                return Ok(());
            }
            ensure!(
                now() < until,
                "operations end: {operation} of {} gives {outcome:?}",
                self.name
            );
            sleep(Duration::from_secs(1)).await;
        }
    }

    async fn describe(&self) -> Option<Value> {
        let outcome = self.call("DescribeApplication", json!({})).await;
        Some(outcome.done()?["ApplicationDetail"].clone())
    }

    async fn call(&self, operation: &'static str, mut input: Value) -> CallOutcome {
        input["ApplicationName"] = self.name.into();
        call(self.context, CallStyle::SDK_DEFAULT, operation, input).await
    }
}
