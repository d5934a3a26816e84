//! Nodes that form one cluster, in a directory of their own.

use std::net::SocketAddr;
use std::path::Path;
use std::time::Duration;

use tempfile::TempDir;

use super::ports::PortBlock;
use super::process::{NodeProcess, Release};
use super::status::{self, QueueLeader};
use super::{TestLoad, poll, target};

/// How long a cluster may take to be born, or a restarted node to catch up.
const READY_TIMEOUT: Duration = Duration::from_secs(60);
/// How long a group may be without a leader.
const LEADER_TIMEOUT: Duration = Duration::from_secs(30);
/// Clusters to try when a stranger takes one of our ports before we do.
const ATTEMPTS: usize = 3;
const LOG_LINES: usize = 60;
const PORTS_PER_NODE: usize = 3;

/// A cluster of real processes. Dropping it kills them; if the test is failing, it prints the ends
/// of their logs and leaves their directory in place.
pub struct TestCluster {
    pub(super) nodes: Vec<NodeProcess>,
    /// The peer listeners of those that founded it.
    pub(super) bootstrap_members: Vec<SocketAddr>,
    directory: Option<TempDir>,
    ports: PortBlock,
}

impl TestCluster {
    /// Starts `size` nodes and waits until all are ready.
    pub fn start(size: usize) -> Self {
        Self::start_with(size, &[])
    }

    /// As [`TestCluster::start`], each node with further flags.
    pub fn start_with(size: usize, flags: &[&str]) -> Self {
        Self::start_as(Release::Current, size, flags)
    }

    /// As [`TestCluster::start_with`], in `enforce` mode with the credentials of [`crate::root`].
    pub fn start_enforcing(size: usize, flags: &[&str]) -> Self {
        Self::start_with(size, &[&["--auth", "enforce"], flags].concat())
    }

    /// As [`TestCluster::start_with`], with a version of Millrace.
    pub fn start_as(release: Release, size: usize, flags: &[&str]) -> Self {
        for attempt in 1.. {
            let mut cluster = Self::describe(size, flags);
            cluster.nodes.iter_mut().for_each(|node| node.run_as(release));
            match cluster.bring_up() {
                Ok(()) => return cluster,
                Err(reason) if attempt < ATTEMPTS && cluster.lost_a_port() => {
                    eprintln!("trying other ports: {reason}");
                }
                Err(reason) => panic!("the cluster did not start: {reason}"),
            }
        }
        unreachable!("the last attempt returns or panics")
    }

    /// As [`TestCluster::start_with`], each node on a disk of its own of so many bytes.
    pub fn start_on_disks(size: usize, bytes: u64, flags: &[&str]) -> Self {
        let mut cluster = Self::describe(size, flags);
        let nodes = std::mem::take(&mut cluster.nodes).into_iter();
        cluster.nodes = nodes.map(|node| node.on_disk(bytes)).collect();
        cluster.bring_up().unwrap_or_else(|reason| panic!("the cluster did not start: {reason}"));
        cluster
    }

    /// Nodes that do not run yet.
    pub fn describe_only(size: usize) -> Self {
        Self::describe(size, &[])
    }

    fn describe(size: usize, flags: &[&str]) -> Self {
        TestLoad::Light.reserve();
        let ports = PortBlock::reserve().expect("loopback has free ports");
        let directory = tempfile::Builder::new()
            .prefix("cluster-")
            .tempdir_in(target::tmp())
            .expect("the target directory is writable");
        let address = |node: usize, nth: usize| {
            ports.address(u16::try_from(node * PORTS_PER_NODE + nth).expect("a small number"))
        };
        let peers: Vec<_> = (0..size).map(|node| address(node, 1)).collect();
        let nodes = (0..size)
            .map(|i| {
                let addresses = [address(i, 0), address(i, 1), address(i, 2)];
                NodeProcess::new(i + 1, directory.path(), addresses, &peers).with(flags)
            })
            .collect();
        Self { nodes, bootstrap_members: peers, directory: Some(directory), ports }
    }

    fn bring_up(&mut self) -> Result<(), String> {
        for node in &mut self.nodes {
            node.start().map_err(|e| e.to_string())?;
        }
        (0..self.nodes.len()).try_for_each(|i| self.await_ready(i))
    }

    /// Describes one more node, which is no founder, and gives its number. It does not run yet.
    pub fn add(&mut self, flags: &[&str]) -> usize {
        let i = self.nodes.len();
        let addresses = self.addresses_of(i, 0);
        let directory = self.directory.as_ref().expect("it goes last").path();
        self.nodes.push(
            NodeProcess::new(i + 1, directory, addresses, &self.bootstrap_members).with(flags),
        );
        i
    }

    /// The ports of node `i`, so many behind its first ones.
    pub(super) fn addresses_of(&self, i: usize, behind: u16) -> [SocketAddr; 3] {
        let nth = |n: usize| u16::try_from(i * PORTS_PER_NODE + n).expect("a small number");
        [0, 1, 2].map(|n| self.ports.address(nth(n) + behind))
    }

    pub(super) fn await_ready(&mut self, i: usize) -> Result<(), String> {
        let node = &mut self.nodes[i];
        let description = format!("node {} to be ready", i + 1);
        poll::until(READY_TIMEOUT, &description, || {
            if node.is_ready() {
                return Some(Ok(()));
            }
            (!node.is_running()).then(|| Err(format!("node {} ended", i + 1)))
        })?
    }

    pub(crate) fn print_logs(&self) {
        for (i, node) in self.nodes.iter().enumerate() {
            let tail = node.log_tail(LOG_LINES);
            eprintln!("--- the end of node {}'s log ---\n{tail}", i + 1);
        }
    }

    fn lost_a_port(&self) -> bool {
        self.nodes.iter().any(|node| node.log_tail(LOG_LINES).contains("ddress already in use"))
    }

    /// The directory that the nodes' own are in.
    pub fn directory(&self) -> &Path {
        self.directory.as_ref().expect("it goes last").path()
    }

    /// The admin listener of node `i`.
    pub fn admin(&self, i: usize) -> SocketAddr {
        self.nodes[i].admin
    }

    /// The URL of node `i`'s AWS API; nodes count from 0 here.
    pub fn endpoint(&self, i: usize) -> String {
        format!("http://{}", self.nodes[i].api)
    }

    /// The URLs of all nodes.
    pub fn endpoints(&self) -> Vec<String> {
        (0..self.nodes.len()).map(|i| self.endpoint(i)).collect()
    }

    /// An address that no node listens on and that nobody else takes.
    pub fn spare_address(&self) -> SocketAddr {
        self.ports
            .address(u16::try_from(self.nodes.len() * PORTS_PER_NODE).expect("a small number"))
    }

    /// The addresses of the nodes' AWS APIs.
    pub fn addresses(&self) -> Vec<SocketAddr> {
        self.nodes.iter().map(|node| node.api).collect()
    }

    /// The node that leads the queue's group, asked of each running node in turn until one names a
    /// running node; for a while after a death, some still name the dead. A queue that nobody uses
    /// has no leader until somebody gives it something to do, which this does.
    pub fn leader_of(&mut self, queue: &str) -> usize {
        let nodes = &mut self.nodes;
        poll::until(LEADER_TIMEOUT, &format!("a leader of {queue}"), || {
            let running: Vec<bool> = nodes.iter_mut().map(NodeProcess::is_running).collect();
            let running_nodes = nodes.iter().zip(&running).filter(|(_, runs)| **runs);
            let mut is_parked = true;
            for (node, _) in running_nodes.clone() {
                match status::leader_of(node.admin, queue) {
                    Some(QueueLeader::Node(id)) if running.get(id - 1) == Some(&true) => {
                        return Some(id - 1);
                    }
                    reported => is_parked &= reported == Some(QueueLeader::Parked),
                }
            }
            if let Some((node, _)) = running_nodes.clone().next().filter(|_| is_parked) {
                status::purge(node.api, queue);
            }
            None
        })
        .unwrap_or_else(|reason| panic!("{reason}"))
    }

    /// Kills node `i` with SIGKILL.
    pub fn kill(&mut self, i: usize) {
        assert!(self.nodes[i].is_running(), "node {} ended by itself", i + 1);
        self.nodes[i].kill().expect("our own child can be killed");
    }

    /// Stops node `i` with SIGTERM, which it obeys with success.
    pub fn terminate(&mut self, i: usize) {
        let status = self.nodes[i].terminate().unwrap_or_else(|reason| panic!("{reason}"));
        assert!(status.success(), "node {} answered SIGTERM with {status}", i + 1);
    }

    /// Starts nodes again on their old directories and addresses and waits until they are ready.
    pub fn restart(&mut self, which: &[usize]) {
        for &i in which {
            self.nodes[i].start().expect("the binary can be started");
        }
        for &i in which {
            self.await_ready(i).unwrap_or_else(|reason| panic!("{reason}"));
        }
    }
}

impl Drop for TestCluster {
    fn drop(&mut self) {
        for node in &mut self.nodes {
            // A node that cannot be killed is reported by its own drop.
            let _ = node.kill();
        }
        if std::thread::panicking() {
            self.print_logs();
            if let Some(directory) = self.directory.take() {
                eprintln!("--- data and logs are kept in {} ---", directory.keep().display());
            }
        }
    }
}
