//! What operators do with `millrace cluster`: take nodes out, and recover what lost its majority.

use std::time::Duration;

use anyhow::{Context, ensure};
use sim_tests::rng::Rng;

use super::{LocalTarget, net};
use crate::target::unsupported;

/// How long a drained node may take to give away what it has.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(120);
/// Before queues are recovered once more.
const RECOVER_PAUSE: Duration = Duration::from_secs(1);

impl LocalTarget {
    /// Runs `millrace cluster …` on a node that stays.
    pub(super) async fn cluster(&self, at: u64, words: &[&str]) -> anyhow::Result<()> {
        let server = format!("{}:4567", net::address(at));
        self.operate(&[words, &["--server", &server]].concat()).await
    }

    /// Runs `millrace cluster …`.
    async fn operate(&self, words: &[&str]) -> anyhow::Result<()> {
        let mut command = tokio::process::Command::new(self.binary.borrow().as_path());
        command.arg("cluster").args(words).kill_on_drop(true);
        let output = tokio::time::timeout(DRAIN_TIMEOUT, command.output());
        let output =
            output.await.with_context(|| format!("cluster {words:?} takes too long"))??;
        let error = String::from_utf8_lossy(&output.stderr).trim().to_owned();
        ensure!(output.status.success(), "cluster {words:?}: {error}");
        Ok(())
    }

    pub(in crate::target) async fn can_leave(&self) -> anyhow::Result<()> {
        if self.operate(&["--help"]).await.is_err() {
            return unsupported("the binary has no `cluster` command");
        }
        Ok(())
    }

    /// Prefers nodes that joined later, because clients only know the founders. The node with the
    /// small disk stays: that disk is filled again.
    pub(in crate::target) fn node_to_remove(&self, rng: &mut Rng, joined: Option<u64>) -> u64 {
        let members = self.members();
        let may = |node: &&u64| Some(**node) != joined && **node != self.small;
        let later: Vec<u64> = members
            .iter()
            .filter(may)
            .copied()
            .filter(|node| *node > self.bootstrap_members)
            .collect();
        let any: Vec<u64> = members.iter().filter(may).copied().collect();
        *rng.pick(if later.is_empty() { &any } else { &later })
    }

    pub(in crate::target) async fn leave(&self, node: u64) -> anyhow::Result<()> {
        let at = self.members().into_iter().find(|other| *other != node).unwrap_or(node);
        let number = self.number(node).await.to_string();
        self.cluster(at, &["drain", &number, "--wait"]).await?;
        self.cluster(at, &["remove", &number]).await?;
        self.stop(node).await?;
        self.nodes.borrow_mut().remove(&node);
        Ok(())
    }

    pub(in crate::target) async fn can_recover(&self) -> anyhow::Result<()> {
        if self.operate(&["unsafe-recover", "--help"]).await.is_err() {
            return unsupported("the binary has no `unsafe-recover`");
        }
        Ok(())
    }

    pub(in crate::target) async fn recover_catalog(&self, node: u64) -> anyhow::Result<()> {
        let data = self.node(node)?.data.join("data").display().to_string();
        self.operate(&["unsafe-recover", "catalog", "--data-dir", &data, "--yes"]).await
    }

    /// The catalog first takes all groups for unsettled: an order that was decided on before that
    /// is rejected. So it is tried again for a while.
    pub(in crate::target) async fn recover_groups(&self, node: u64) -> anyhow::Result<()> {
        let recover = async {
            while let Err(error) = self.cluster(node, &["unsafe-recover", "all", "--yes"]).await {
                self.journal.note(format!("{error:#}"));
                tokio::time::sleep(RECOVER_PAUSE).await;
            }
        };
        let recovered = tokio::time::timeout(DRAIN_TIMEOUT, recover).await;
        recovered.with_context(|| format!("queues do not go on with node {node} alone"))
    }
}
