//! A cluster of `millrace server` processes of this machine, each in a network namespace of its
//! own. The harness is in a sandbox that takes everything with it when it ends, see
//! [`crate::sandbox`].

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::rc::Rc;
use std::time::Duration;

use anyhow::{Context, ensure};

use crate::journal::ChaosLog;
use crate::plan::ChaosPlan;

mod admin;
mod backup;
mod data;
mod disk;
mod lifecycle;
mod net;
mod operators;
mod process;
mod rot;

pub use net::LocalNetwork;
use process::ChaosProcess;

/// Nodes that the network has addresses for.
const NODES_MAX: u64 = 200;

/// The cluster.
pub struct LocalTarget {
    /// What connects the nodes.
    pub net: LocalNetwork,
    directory: PathBuf,
    journal: Rc<ChaosLog>,
    nodes: RefCell<BTreeMap<u64, Rc<ChaosProcess>>>,
    /// What new processes run.
    binary: RefCell<PathBuf>,
    /// What they run after an upgrade.
    upgrade: Option<PathBuf>,
    flags: Vec<String>,
    bootstrap_members: u64,
    small: u64,
    next: Cell<u64>,
    /// Whether the cluster has given numbers itself: then it may have given the next one.
    has_renumbered: Cell<bool>,
}

impl LocalTarget {
    /// Makes the network, starts the nodes and waits until all are ready.
    ///
    /// # Errors
    /// If that does not come about.
    pub async fn launch(
        plan: &ChaosPlan,
        directory: PathBuf,
        journal: Rc<ChaosLog>,
        binary: PathBuf,
        before: Option<PathBuf>,
        more_flags: &[String],
    ) -> anyhow::Result<LocalTarget> {
        let net = LocalNetwork::create(journal.clone())?;
        let mut flags = Vec::new();
        let seeds: Vec<String> =
            (1..=plan.nodes).map(|node| format!("{}:4567", net::address(node))).collect();
        for (flag, value) in [
            ("--seeds", seeds.join(",")),
            ("--bootstrap-expect", plan.nodes.to_string()),
            ("--partitions", plan.partitions.to_string()),
            ("--partitions-max", plan.partitions_max.to_string()),
            ("--fifo-partitions", plan.fifo_partitions.to_string()),
            ("--checkpoint-bytes", plan.checkpoint_bytes.to_string()),
        ] {
            flags.extend([flag.to_owned(), value]);
        }
        flags.extend_from_slice(more_flags);
        let local = LocalTarget {
            net,
            directory,
            journal,
            nodes: RefCell::default(),
            upgrade: before.is_some().then(|| binary.clone()),
            binary: RefCell::new(before.unwrap_or(binary)),
            flags,
            bootstrap_members: plan.nodes,
            small: plan.nodes,
            next: Cell::new(plan.nodes + 1),
            has_renumbered: Cell::new(false),
        };
        for node in 1..=plan.nodes {
            local.found(node)?;
        }
        for node in 1..=plan.nodes {
            let ready =
                tokio::time::timeout(Duration::from_secs(60), local.await_ready(node)).await;
            ready.with_context(|| {
                format!("node {node} did not become ready; see node-{node}.log")
            })?;
        }
        Ok(local)
    }

    /// Where clients find the nodes that found a cluster.
    pub fn endpoints(nodes: u64) -> Vec<String> {
        (1..=nodes).map(|node| format!("http://{}:4566", net::address(node))).collect()
    }

    fn found(&self, node: u64) -> anyhow::Result<()> {
        self.net.add(node)?;
        let data = self.directory.join(format!("node-{node}"));
        std::fs::create_dir_all(&data)?;
        if node == self.small {
            disk::mount(&data)?;
        }
        let address = net::address(node);
        let mut arguments = vec!["server".to_owned()];
        for (flag, value) in [
            ("--node-id", node.to_string()),
            ("--data-dir", data.join("data").display().to_string()),
            ("--listen", format!("{address}:4566")),
            ("--peer-listen", format!("{address}:4567")),
            ("--admin-listen", format!("{address}:4568")),
            ("--advertise", address),
        ] {
            arguments.extend([flag.to_owned(), value]);
        }
        arguments.extend_from_slice(&self.flags);
        let log = self.directory.join(format!("node-{node}.log"));
        let process = ChaosProcess::new(node, arguments, data, log, self.journal.clone());
        if self.has_renumbered.get() {
            process.renumber();
        }
        process.start(&self.binary.borrow())?;
        self.nodes.borrow_mut().insert(node, process);
        Ok(())
    }

    fn node(&self, node: u64) -> anyhow::Result<Rc<ChaosProcess>> {
        let nodes = self.nodes.borrow();
        nodes.get(&node).cloned().with_context(|| format!("there is no node {node}"))
    }

    pub(super) fn members(&self) -> Vec<u64> {
        self.nodes.borrow().keys().copied().collect()
    }

    pub(super) async fn join(&self) -> anyhow::Result<u64> {
        let node = self.next.get();
        ensure!(node <= NODES_MAX, "there are no more addresses");
        self.next.set(node + 1);
        self.found(node)?;
        Ok(node)
    }

    pub(super) async fn cut(&self, from: u64, to: u64) -> anyhow::Result<()> {
        self.net.cut(from, to)
    }

    pub(super) async fn heal(&self, from: u64, to: u64) -> anyhow::Result<()> {
        self.net.heal(from, to)
    }

    /// Ends all nodes politely, and looks into what they said.
    ///
    /// # Errors
    /// If a log cannot be read.
    pub async fn end(&self) -> anyhow::Result<()> {
        futures::future::try_join_all(self.members().into_iter().map(|node| self.stop(node)))
            .await?;
        for node in 1..self.next.get() {
            let log = std::fs::read(self.directory.join(format!("node-{node}.log")))?;
            let log = String::from_utf8_lossy(&log);
            if let Some(line) = log.lines().find(|line| line.contains("panicked at")) {
                self.journal.add_violation("no panic", format!("node {node}: {line}"));
            }
        }
        Ok(())
    }
}
