//! Runners with shared storage that speak the real protocol. They fall silent, die and leave, and
//! their runs and snapshots fail.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Result, ensure};
use api_analytics::runner::{
    FlinkHeartbeat, LEASE, RunGoal, RunPhase, RunReport, RunnerAssignment, RunnerAssignments,
};
use serde_json::json;

use super::{RUNTIME, call};
use crate::now::now;
use crate::rng::Rng;
use crate::services::{CallStyle, WorkloadContext, pause};

/// The state of each application, by its id.
#[derive(Default)]
pub(super) struct SimFlinkRunners(RefCell<BTreeMap<String, Job>>);

#[derive(Default)]
struct Job {
    report: RunReport,
    /// The runner that acts on it, and the end of its lease.
    actor: Option<(String, Duration)>,
}

impl SimFlinkRunners {
    /// Runs one runner after another. Returns only if a rule is broken.
    pub(super) async fn run(&self, context: &WorkloadContext, name: &str) -> Result<()> {
        let mut rng = context.rng.child(name);
        let once = CallStyle { attempts: 1, ..CallStyle::SDK_DEFAULT };
        let mut beat = FlinkHeartbeat {
            runner: name.to_owned(),
            storage: "shared".to_owned(),
            runtimes: vec![RUNTIME.to_owned()],
            capacity: 3,
            ..FlinkHeartbeat::default()
        };
        loop {
            beat.sequence += 1;
            let until = now() + LEASE;
            let outcome = call(context, once, "RunnerHeartbeat", json!(beat)).await;
            if let Some(answer) = outcome.done() {
                self.apply_assignment(
                    &mut beat,
                    serde_json::from_value(answer.clone())?,
                    until,
                    &mut rng,
                )?;
            }
            pause(&mut rng, 1_000).await;
            match rng.range(0..60) {
                _ if !context.is_loading() || beat.reports.is_empty() => {}
                0 | 1 => pause(&mut rng, 60_000).await,
                result @ 2..=4 => {
                    if result > 2 {
                        self.release(&beat.runner);
                        beat.sequence += 1;
                        let last = FlinkHeartbeat { leaving: true, ..beat.clone() };
                        call(context, once, "RunnerHeartbeat", json!(last)).await;
                    }
                    beat.runner = format!("{name}-{}", beat.sequence);
                    beat.reports.clear();
                }
                _ => {}
            }
        }
    }

    fn release(&self, runner: &str) {
        for job in self.0.borrow_mut().values_mut() {
            job.actor.take_if(|(actor, _)| actor == runner);
        }
    }

    fn apply_assignment(
        &self,
        beat: &mut FlinkHeartbeat,
        answer: RunnerAssignments,
        until: Duration,
        rng: &mut Rng,
    ) -> Result<()> {
        self.release(&beat.runner);
        beat.reports.clear();
        let mut jobs = self.0.borrow_mut();
        for assignment in answer.assignments {
            let (name, id) = (&assignment.application.name, &assignment.application.id);
            let job = jobs.entry(id.clone()).or_default();
            if let Some((other, end)) = &job.actor {
                let (runner, now) = (&beat.runner, now());
                ensure!(
                    *end <= now,
                    "one runner: {runner} got {name} at {now:?}, but {other} has it until {end:?}"
                );
            }
            let (before, run) = (job.report.run, assignment.run.number);
            if run != before {
                let is_next = run > before && (before == 0 || !is_active(&job.report));
                ensure!(is_next, "one run: run {run} of {name} follows {:?}", job.report);
                job.report = RunReport { run, ..RunReport::default() };
            }
            step(&mut job.report, &assignment, rng);
            job.actor = is_active(&job.report).then(|| (beat.runner.clone(), until));
            beat.reports.insert(id.clone(), job.report.clone());
        }
        Ok(())
    }
}

fn is_active(report: &RunReport) -> bool {
    matches!(report.phase, RunPhase::Starting | RunPhase::Running)
}

fn step(report: &mut RunReport, assignment: &RunnerAssignment, rng: &mut Rng) {
    let mut take = |report: &mut RunReport, id: &String| {
        let result = rng.percent(80).then(|| format!("snapshots/{id}")).ok_or("no room".to_owned());
        report.snapshots.entry(id.clone()).or_insert(result).is_ok()
    };
    if let (RunPhase::Running, Some(id)) = (report.phase, assignment.take.first()) {
        take(report, id);
    }
    report.discarded.clone_from(&assignment.discard);
    report.phase = match &assignment.goal {
        RunGoal::Delete => RunPhase::Deleted,
        _ if !is_active(report) => report.phase,
        RunGoal::Cancel => RunPhase::Stopped,
        RunGoal::Interrupt => {
            report.kept = report.checkpointed.then(|| format!("runs/{}", report.run));
            RunPhase::Stopped
        }
        RunGoal::Stop(id) if take(report, id) => RunPhase::Stopped,
        _ if !report.checkpointed && rng.percent(15) => RunPhase::Failed,
        _ => {
            report.checkpointed |= report.phase == RunPhase::Running;
            RunPhase::Running
        }
    };
}
