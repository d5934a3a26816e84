//! An application of the Kinesis Client Library, with several workers.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use harness::poll;
use harness::root::TestCredentials;
use harness::streams::{STREAM, post};
use serde_json::{Value, json};

use super::history::{WorkerEvent, WorkerHistory};
use super::program::Program;
use super::rules;
use super::stage::HeavyStage;
use super::users;
use crate::tools::compiled;

/// How long any step may take. The library looks for leases to hand out every 20 seconds.
const TIMEOUT: Duration = Duration::from_secs(120);
/// More than there are: a worker runs until it is killed.
const RECORDS: &str = "2000000000";
const SECONDS: &str = "600";
/// Violations to print.
const SHOWN: usize = 20;

pub(super) struct ConsumerApplication {
    name: &'static str,
    mode: &'static str,
    /// The URL of the cluster.
    endpoint: String,
    /// The certificate that it trusts.
    trusted: PathBuf,
    keys: TestCredentials,
    directory: PathBuf,
    workers: Vec<Program>,
    history: WorkerHistory,
}

/// A worker that was killed.
pub(super) struct KilledWorker {
    worker: usize,
    /// The shards that it read.
    orphans: BTreeSet<String>,
    at: Instant,
}

impl ConsumerApplication {
    /// Starts a worker, which reads by `polling` or by `fan-out`.
    pub(super) fn start(stage: &HeavyStage, name: &'static str, mode: &'static str) -> Self {
        // Either would do. So both are tested.
        let scheme = match mode {
            "fan-out" => "https",
            _ => "http",
        };
        let mut application = Self {
            name,
            mode,
            endpoint: format!("{scheme}://{}", stage.address),
            trusted: stage.trusted.clone(),
            keys: users::consumer(stage.node(), name, mode),
            directory: stage.directory().to_owned(),
            workers: Vec::new(),
            history: WorkerHistory::default(),
        };
        application.start_worker();
        application
    }

    fn start_worker(&mut self) {
        let name = self.worker(self.workers.len());
        let mut command = compiled::kinesis("Consumer");
        command.envs(self.keys.clone());
        compiled::trust_in_java(&mut command, &self.trusted);
        command.args([&self.endpoint, STREAM, self.name, self.mode, RECORDS, SECONDS, &name]);
        self.workers.push(Program::start(command, &self.directory, &name));
    }

    fn worker(&self, number: usize) -> String {
        format!("{}-{number}", self.name)
    }

    /// Starts another worker. The library must have chosen a leader before: of two workers that
    /// start an application at the same time, one gives up.
    pub(super) fn add_worker(&mut self, node: SocketAddr) {
        poll::until(TIMEOUT, "a leader of the workers", || self.leader(node)).unwrap();
        self.start_worker();
    }

    /// The worker that hands out leases, once there is one.
    fn leader(&self, node: SocketAddr) -> Option<String> {
        let input = json!({"TableName": self.name, "Key": {"leaseKey": {"S": "Leader"}}});
        let target = "DynamoDB_20120810.GetItem";
        let answer = post(node, "application/x-amz-json-1.0", target, &input);
        let item: Value = serde_json::from_str(&answer.body).unwrap();
        item["Item"]["ownerName"]["S"].as_str().map(str::to_owned)
    }

    /// Waits until the workers have printed what makes this true.
    fn until<T>(
        &mut self,
        description: &str,
        mut ask: impl FnMut(&WorkerHistory) -> Option<T>,
    ) -> T {
        let description = format!("{}: {description}", self.name);
        let found = poll::until(TIMEOUT, &description, || {
            for (number, worker) in self.workers.iter_mut().enumerate() {
                while let Some(line) = worker.next_line() {
                    let event = WorkerEvent::parse(number, &line);
                    self.history.add(event.unwrap_or_else(|| panic!("{line}")));
                }
            }
            ask(&self.history)
        });
        found.unwrap()
    }

    /// Returns once the workers have begun to read these shards.
    pub(super) fn until_reading(&mut self, shards: &BTreeSet<String>) {
        self.until("leases of shards", |history| {
            shards.is_subset(&history.started_shards).then_some(())
        });
    }

    /// Kills a worker that reads shards, and starts another one.
    pub(super) fn replace_worker(&mut self, node: SocketAddr) -> KilledWorker {
        // If the leader dies, the library hands out no leases for two minutes.
        let leader = self.leader(node).unwrap();
        let worker = (0..self.workers.len()).find(|number| self.worker(*number) != leader);
        let worker = worker.unwrap();
        let orphans = self.until("a lease of the worker that is to die", |history| {
            let held = history.held(worker);
            (!held.is_empty()).then_some(held)
        });
        self.workers[worker].kill();
        let at = Instant::now();
        self.start_worker();
        KilledWorker { worker, orphans, at }
    }

    /// Returns once others read all shards of a dead worker, and prints how long that took.
    pub(super) fn until_taken_over(&mut self, death: KilledWorker) {
        let living: Vec<usize> = (0..self.workers.len()).filter(|n| *n != death.worker).collect();
        self.until("the leases of a dead worker", |history| {
            let held = living.iter().flat_map(|worker| history.held(*worker));
            death.orphans.is_subset(&held.collect()).then_some(())
        });
        let (shards, after) = (death.orphans.len(), death.at.elapsed());
        println!("{}: {shards} shards of a dead worker are read after {after:.1?}", self.name);
    }

    /// Returns once the last record of each key was read.
    ///
    /// # Panics
    /// If anything happened that should not.
    pub(super) fn finish(mut self, last: &BTreeMap<String, u64>) {
        self.until("the last records", |history| (history.last == *last).then_some(()));
        let violations = rules::violations(&self.history.events);
        let some = &violations[..violations.len().min(SHOWN)];
        assert!(some.is_empty(), "{}: {} violations: {some:#?}", self.name, violations.len());
    }
}
