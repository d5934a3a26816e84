//! The clients of a run, in a process of their own: the steady load by which availability is
//! measured, and workloads of the simulation. All calls but those of Kinesis go through the AWS SDK
//! for Rust, and all are recorded.
//!
//! The process says `loading` once it has begun, and ends when every queue has been emptied. A line
//! on its standard input, or the end of it, ends it at once.

use std::path::Path;
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;

use sim_tests::now;
use sim_tests::rng::Rng;
use sim_tests::services::sqs::seldom;
use sim_tests::services::{RunSetting, RunningWorkload, WORKLOADS, WorkloadContext};
use tokio::io::AsyncReadExt;
use tokio::task::LocalSet;

use crate::plan::ChaosPlan;
use crate::record::{HistoryLine, HistoryWriter, unix_ms};
use sdk::SharedSdk;

mod call_options;
mod calls;
mod failure;
pub mod restore;
mod sdk;
mod steady;

/// How long a client of a queue that is seldom used does nothing, at most.
const OCCASIONAL: Duration = Duration::from_secs(180);

/// Runs the clients of the plan in this directory.
///
/// # Errors
/// If there is no plan, or no history can be written.
pub fn run(directory: &Path) -> anyhow::Result<()> {
    let plan = Rc::new(ChaosPlan::read(directory)?);
    let record = Arc::new(HistoryWriter::create(directory)?);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    now::begin();
    record.add(&HistoryLine::Clock(unix_ms()));
    println!("loading");
    let sdk = Arc::new(SharedSdk::new(&plan, record.clone()));
    LocalSet::new().block_on(&runtime, async {
        let mut stdin = tokio::io::stdin();
        tokio::select! {
            // Whoever tells us to end means it.
            biased;
            _ = stdin.read_u8() => record.add(&HistoryLine::Hanging(sdk.in_flight())),
            () = all(&plan, &sdk) => record.add(&HistoryLine::Emptied),
        }
    });
    // The runtime's thread may still wait for standard input.
    runtime.shutdown_background();
    Ok(())
}

async fn all(plan: &Rc<ChaosPlan>, sdk: &Arc<SharedSdk>) {
    let setting = RunSetting {
        nodes: plan.nodes,
        load_end: Duration::from_millis(plan.load_ms),
        ..RunSetting::default()
    };
    let rng = Rng::new(plan.seed).child("clients");
    let context = |number: usize, name: &str| WorkloadContext {
        name: format!("{name}-{number}"),
        client: Arc::new(sdk.client(format!("c{number}"))),
        rng: rng.child(&format!("{name} {number}")),
        setting,
    };
    let mut work: Vec<(String, RunningWorkload)> = Vec::new();
    for name in &plan.steady {
        let (plan, sdk) = (plan.clone(), sdk.clone());
        let context = context(work.len(), name);
        let run = steady::run(plan, sdk, name.clone(), context);
        work.push((name.clone(), Box::pin(run)));
    }
    for name in &plan.workloads {
        if let Some(workload) = WORKLOADS.iter().find(|workload| workload.name == name) {
            work.push((name.clone(), (workload.run)(context(work.len(), name))));
        }
    }
    for number in 0..plan.seldom {
        let name = format!("seldom-{number}");
        let run = seldom(context(work.len(), "seldom"), OCCASIONAL);
        work.push((name, run));
    }
    let named = work.into_iter().enumerate().map(|(number, (name, run))| async move {
        if let Err(error) = run.await {
            sdk.record.add(&HistoryLine::Failed(format!("{name}: {error:#}")));
        }
        sdk.in_flight.done(&format!("c{number}"));
    });
    futures::future::join_all(named).await;
}
