//! Plays a schedule on a cluster: each fault once the former ones are healed, unless it is to
//! overlap them.

use std::cell::Cell;
use std::rc::Rc;
use std::time::Duration;

use sim_tests::rng::Rng;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until};

use crate::faults;
use crate::journal::ChaosEvent;
use crate::plan::PlannedFault;
use crate::stage::{ChaosStage, FaultContext};
use crate::target::UnsupportedFault;

/// Between the healing of one fault and the next one: what it cost shall be told apart.
const SETTLE: Duration = Duration::from_secs(2);

/// Plays it from the moment at which clients began; nothing begins after `time`. Returns once all
/// is healed.
pub async fn play(
    stage: &Rc<ChaosStage>,
    schedule: &[PlannedFault],
    began: Instant,
    time: Duration,
) {
    let mut running: JoinSet<()> = JoinSet::new();
    for (number, occurrence) in schedule.iter().enumerate() {
        let at = began + Duration::from_secs_f64(occurrence.at_s);
        // The end of the run comes first.
        tokio::select! {
            biased;
            () = stage.interrupted.cancelled() => break,
            () = sleep_until(at) => {}
        }
        if !occurrence.overlaps && !running.is_empty() {
            while running.join_next().await.is_some() {}
            tokio::time::sleep(SETTLE).await;
        }
        if stage.interrupted.is_cancelled() {
            break;
        }
        if began.elapsed() + Duration::from_secs_f64(occurrence.lasts_s) > time {
            skip(stage, number, occurrence, "there is no time left for it".to_owned());
            continue;
        }
        running.spawn_local(run_fault(stage.clone(), number, occurrence.clone()));
    }
    while running.join_next().await.is_some() {}
}

async fn run_fault(stage: Rc<ChaosStage>, number: usize, occurrence: PlannedFault) {
    let Some(fault) = faults::by_name(&occurrence.kind) else {
        return skip(&stage, number, &occurrence, "nobody knows it".to_owned());
    };
    let has_started = Rc::new(Cell::new(false));
    let context = FaultContext {
        rng: Rng::new(occurrence.seed),
        node: occurrence.node,
        number,
        kind: occurrence.kind.clone(),
        duration: Duration::from_secs_f64(occurrence.lasts_s),
        journal: stage.journal.clone(),
        interrupted: stage.interrupted.clone(),
        has_started: has_started.clone(),
    };
    match (fault.run)(stage.clone(), context).await {
        Ok(()) => stage.journal.add(ChaosEvent::Healed { fault: number }),
        Err(error) if !has_started.get() && error.is::<UnsupportedFault>() => {
            skip(&stage, number, &occurrence, error.to_string());
        }
        Err(error) => {
            let description = format!("fault {number} ({}): {error:#}", occurrence.kind);
            stage.journal.add_violation("faults heal", description);
        }
    }
}

fn skip(stage: &ChaosStage, fault: usize, occurrence: &PlannedFault, reason: String) {
    let kind = occurrence.kind.clone();
    stage.journal.add(ChaosEvent::Skipped { fault, kind, why: reason });
}
