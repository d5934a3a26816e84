//! What an operator, or bad luck, can do to the nodes of a cluster, and what they say about it.

use std::net::SocketAddr;
use std::path::Path;
use std::process::ExitStatus;
use std::time::Duration;

use rustix::process::Signal;
use serde_json::Value;

use super::cluster::TestCluster;
use super::poll;
use super::process::{NodeProcess, Release, millrace_command};

/// How long a restarted replica may take to have everything.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(60);

impl TestCluster {
    /// The data directory of node `i`.
    pub fn data(&self, i: usize) -> &Path {
        &self.nodes[i].data
    }

    /// The data directory of node `i`, while it runs on a disk of its own.
    pub fn disk(&self, i: usize) -> String {
        self.nodes[i].disk()
    }

    /// What node `i` has logged in all its lives.
    pub fn log(&self, i: usize) -> String {
        self.nodes[i].log()
    }

    /// The command line of node `i`, without the program.
    pub fn arguments(&self, i: usize) -> &[String] {
        self.nodes[i].arguments()
    }

    /// From its next start on, a flag of node `i` has another value, or is missing.
    pub fn set_flag(&mut self, i: usize, flag: &str, value: Option<&str>) {
        self.nodes[i].set_flag(flag, value);
    }

    /// From its next start on, node `i` is started with what an operator was told, and its own
    /// ports.
    pub fn use_command_line(&mut self, i: usize, arguments: &str) {
        let data = self.nodes[i].data.display().to_string();
        let expanded = arguments.replace("DIR", &data).replace("HOST", "127.0.0.1");
        self.nodes[i].set_arguments(expanded.split(' '));
    }

    /// Where peers reach node `i`.
    pub fn peer(&self, i: usize) -> SocketAddr {
        self.nodes[i].peer
    }

    /// Moves the ports of all nodes by so many from where they were first, and tells the seeds to
    /// all. None of them may run.
    pub fn move_ports(&mut self, by: u16) {
        for i in 0..self.nodes.len() {
            assert!(!self.nodes[i].is_running(), "node {} runs", i + 1);
            let addresses = self.addresses_of(i, by);
            self.nodes[i].move_to(addresses);
        }
        self.update_seeds();
    }

    /// From their next start on, all nodes know where all are.
    pub(super) fn update_seeds(&mut self) {
        let seeds: Vec<String> = self.nodes.iter().map(|node| node.peer.to_string()).collect();
        for node in &mut self.nodes {
            node.set_flag("--seeds", Some(&seeds.join(",")));
        }
    }

    /// Waits until a node that was launched is ready.
    pub fn await_launched(&mut self, i: usize) {
        self.await_ready(i).unwrap_or_else(|reason| panic!("{reason}"));
    }

    /// What node `i` answers to a GET of its admin port: the status and the text.
    pub fn admin_get(&self, i: usize, path: &str) -> (u16, String) {
        let answer = super::raw(self.nodes[i].admin, "GET", path, &[], b"");
        let answer = answer.expect("the node listens");
        (answer.status, answer.body)
    }

    /// The value of a metric without labels on node `i`.
    pub fn metric(&self, i: usize, name: &str) -> u64 {
        let (_, page) = self.admin_get(i, "/metrics");
        let value = page.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
        let value = value.unwrap_or_else(|| panic!("node {} has no metric {name}", i + 1));
        value.parse::<f64>().expect("a metric is a number") as u64
    }

    /// From its next start on, node `i` runs this version.
    pub fn run_as(&mut self, i: usize, release: Release) {
        self.nodes[i].run_as(release);
    }

    /// Starts node `i` and waits for nothing.
    pub fn launch(&mut self, i: usize) {
        self.nodes[i].start().expect("the binary can be started");
    }

    /// Waits until node `i` ends by itself.
    pub fn await_exit(&mut self, i: usize, limit: Duration) -> ExitStatus {
        let ended = self.nodes[i].await_exit(limit);
        ended.unwrap_or_else(|reason| panic!("node {}: {reason}", i + 1))
    }

    /// Whether node `i` runs.
    pub fn is_running(&mut self, i: usize) -> bool {
        self.nodes[i].is_running()
    }

    /// Whether node `i` says that it takes requests.
    pub fn is_ready(&self, i: usize) -> bool {
        self.nodes[i].is_ready()
    }

    /// Waits until node `i` takes connections on its admin port.
    pub fn await_listening(&self, i: usize) {
        let admin = self.nodes[i].admin;
        let connects = || std::net::TcpStream::connect(admin).ok().map(drop);
        poll::until(CATCH_UP_TIMEOUT, "a node to listen", connects)
            .unwrap_or_else(|reason| panic!("{reason}"));
    }

    /// Freezes node `i`: its connections stay open and nobody answers.
    pub fn freeze(&self, i: usize) {
        self.nodes[i].signal(Signal::STOP).expect("our own child takes signals");
    }

    /// Lets node `i` go on.
    pub fn thaw(&self, i: usize) {
        self.nodes[i].signal(Signal::CONT).expect("our own child takes signals");
    }

    /// The process id of node `i`.
    pub fn pid(&self, i: usize) -> u32 {
        self.nodes[i].pid().expect("the node runs")
    }

    /// From now on node `i` can write no file beyond so many bytes.
    pub fn limit_files(&self, i: usize, bytes: u64) {
        self.nodes[i].limit_files(bytes).expect("limits can be lowered");
    }

    /// From now on node `i` can open no descriptor beyond so many. Gives how many it could before.
    pub fn limit_descriptors(&self, i: usize, limit: u64) -> u64 {
        let before = self.nodes[i].limit_descriptors(limit);
        before.expect("a limit can be set").unwrap_or(limit)
    }

    /// Sets the clock of node `i` so far off. Before its first start at the latest this must have
    /// been done once.
    pub fn shift_clock(&self, i: usize, offset_ms: i64) {
        self.nodes[i].shift_clock(offset_ms).expect("the directory is writable");
    }

    /// Asks node `i` with `millrace cluster`. What the command prints, or says why it failed.
    pub fn operate(&self, i: usize, arguments: &[&str]) -> Result<Value, String> {
        let server = self.nodes[i].peer.to_string();
        let out = millrace_command()
            .args(["cluster", "--output", "json", "--server", &server])
            .args(arguments)
            .output()
            .map_err(|e| e.to_string())?;
        // 3, 4 and 8: there is an answer, but the cluster has a problem.
        if !matches!(out.status.code(), Some(0 | 3 | 4 | 8)) {
            return Err(String::from_utf8_lossy(&out.stderr).into_owned());
        }
        serde_json::from_slice(&out.stdout).map_err(|e| e.to_string())
    }

    /// `millrace status` of node `i`, with further flags.
    pub fn status_text(&self, i: usize, flags: &[&str]) -> String {
        let admin = self.nodes[i].admin.to_string();
        let mut command = millrace_command();
        command.args(["status", "--admin", &admin]).args(flags);
        let mut ask = || command.output().expect("the binary can be started");
        let mut out = ask();
        // The command waits two seconds. A busy machine may need more.
        for _ in 0..10 {
            if String::from_utf8_lossy(&out.stderr).contains("request timed out") {
                out = ask();
            }
        }
        let errors = String::from_utf8_lossy(&out.stderr);
        // 3, 4 and 8: there is an answer, but the cluster has a problem.
        let is_answer = matches!(out.status.code(), Some(0 | 3 | 4 | 8));
        assert!(is_answer, "status ended with {}: {errors}", out.status);
        String::from_utf8(out.stdout).expect("status is text")
    }

    /// Variables for the environment of all nodes, from their next start on.
    pub fn set_environment(&mut self, variables: &[(&'static str, &'static str)]) {
        for node in &mut self.nodes {
            node.environment = variables.to_vec();
        }
    }

    /// The cluster as node `i` sees it.
    pub fn status(&self, i: usize) -> Value {
        let text = self.status_text(i, &["--output", "json"]);
        serde_json::from_str(&text).expect("status is JSON")
    }

    /// What node `i` says about its own replica of a queue's partition, such as `checkpointed`.
    pub fn replica(&self, i: usize, queue: &str) -> Option<Value> {
        self.replica_where(i, |replica| {
            let full = replica["queue"].as_str();
            full.and_then(|full| full.rsplit('/').next()) == Some(queue)
        })
    }

    fn replica_where(&self, i: usize, which: impl Fn(&Value) -> bool) -> Option<Value> {
        self.replicas(i)?.into_iter().find(which)
    }

    fn replicas(&self, i: usize) -> Option<Vec<Value>> {
        let answer = super::raw(self.nodes[i].admin, "GET", "/status", &[], b"").ok()?;
        let mut status: Value = serde_json::from_str(&answer.body).ok()?;
        Some(std::mem::take(status["replicas"].as_array_mut()?))
    }

    /// Waits until some node has this many partitions of a queue, each with at least `entries`.
    /// An overloaded node may get its replica of a new partition only after the load has ended.
    pub fn await_partitions(&self, queue: &str, partitions: usize, entries: u64) {
        let name = format!("/{queue}");
        let is_used = |replica: &&Value| {
            replica["queue"].as_str().is_some_and(|full| full.ends_with(&name))
                && replica["applied"].as_u64() >= Some(entries)
        };
        let description = format!("{partitions} partitions of {queue}");
        let reached = poll::until(CATCH_UP_TIMEOUT, &description, || {
            let mut nodes = (0..self.nodes.len()).filter_map(|i| self.replicas(i));
            nodes.find(|replicas| replicas.iter().filter(is_used).count() >= partitions)
        });
        reached.unwrap_or_else(|reason| panic!("{reason}"));
    }

    /// Waits until so many receives wait at leaders, on all nodes together.
    pub fn await_waiting(&self, receives: u64) {
        let reached =
            poll::until(CATCH_UP_TIMEOUT, &format!("{receives} waiting receives"), || {
                let on_nodes = self.nodes.iter().map(|node| {
                    let answer = super::raw(node.admin, "GET", "/metrics", &[], b"").ok()?;
                    let mut lines = answer.body.lines();
                    lines.find_map(|line| {
                        line.strip_prefix("millrace_polls_waiting ")?.parse::<u64>().ok()
                    })
                });
                (on_nodes.sum::<Option<u64>>()? == receives).then_some(())
            });
        reached.unwrap_or_else(|reason| panic!("{reason}"));
    }

    /// Waits until node `i` has a checkpoint of a queue's partition that covers at least `entries`.
    pub fn await_checkpoint(&self, i: usize, queue: &str, entries: u64) {
        self.await_index(i, "checkpointed", entries, || self.replica(i, queue));
    }

    /// Waits until node `i` has no more of a queue's log before the entry `first`.
    pub fn await_purge(&self, i: usize, queue: &str, first: u64) {
        self.await_index(i, "first", first, || self.replica(i, queue));
    }

    /// The same for the catalog.
    pub fn await_catalog_purge(&self, i: usize, first: u64) {
        self.await_index(i, "first", first, || {
            self.replica_where(i, |replica| replica["kind"] == "catalog")
        });
    }

    fn await_index(
        &self,
        i: usize,
        name: &str,
        at_least: u64,
        replica: impl Fn() -> Option<Value>,
    ) {
        let description = format!("node {}: {name} to be {at_least}", i + 1);
        poll::until(CATCH_UP_TIMEOUT, &description, || {
            let index = replica()?[name].as_u64()?;
            (index >= at_least).then_some(())
        })
        .unwrap_or_else(|reason| panic!("{reason}"));
    }

    /// Waits until every replica of the running nodes has applied all that the cluster knows.
    pub fn await_caught_up(&mut self) {
        let running: Vec<bool> = self.nodes.iter_mut().map(NodeProcess::is_running).collect();
        let first = running.iter().position(|is_running| *is_running).expect("some node runs");
        let expected = running.iter().filter(|is_running| **is_running).count();
        let mut last = Value::Null;
        let caught_up = poll::until(CATCH_UP_TIMEOUT, "all replicas to catch up", || {
            last = self.status(first);
            let groups = last["groups"].as_array()?;
            let level = |group: &Value| {
                let lag = group["lag"].as_object();
                (group["leader"].is_u64() || group["parked"] == true)
                    && lag.is_some_and(|lag| {
                        lag.len() >= expected.min(3) && lag.values().all(|n| *n == 0)
                    })
            };
            (!groups.is_empty() && groups.iter().all(level)).then_some(())
        });
        caught_up.unwrap_or_else(|reason| panic!("{reason}: {last:#}"));
    }
}
