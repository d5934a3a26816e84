//! What happens to the data of nodes: full disks, spoilt files, lost directories.

use anyhow::Context;
use sim_tests::rng::Rng;

use super::lifecycle::STOP_TIMEOUT;
use super::{LocalTarget, disk, rot};

impl LocalTarget {
    pub(in crate::target) fn small_disk(&self) -> anyhow::Result<u64> {
        Ok(self.small)
    }

    pub(in crate::target) fn fill_disk(&self, node: u64) -> anyhow::Result<()> {
        let process = self.node(node)?;
        process.may_exit(true);
        disk::fill(&process.data)
    }

    pub(in crate::target) fn free_disk(&self, node: u64) -> anyhow::Result<()> {
        let process = self.node(node)?;
        disk::free(&process.data)?;
        process.may_exit(false);
        Ok(())
    }

    pub(in crate::target) async fn corrupt(
        &self,
        node: u64,
        rng: &mut Rng,
    ) -> anyhow::Result<String> {
        let process = self.node(node)?;
        process.number.set(self.number(node).await);
        self.kill(node).await?;
        process.may_exit(true);
        rot::corrupt_file(&process.data.join("data"), rng)
    }

    pub(in crate::target) async fn replace_disk(&self, node: u64) -> anyhow::Result<String> {
        let process = self.node(node)?;
        let rejection = process.log_tail();
        self.kill(node).await?;
        std::fs::remove_dir_all(process.data.join("data"))?;
        process.renumber();
        self.has_renumbered.set(true);
        self.start(node).await?;
        // Whoever has its address by now must be known before the old number can be said to be
        // lost.
        let ready = tokio::time::timeout(STOP_TIMEOUT, self.await_ready(node)).await;
        ready.with_context(|| format!("node {node} does not join with an empty disk"))?;
        let at = self.members().into_iter().find(|other| *other != node);
        let number = process.number.get().to_string();
        self.cluster(at.unwrap_or(node), &["remove", &number, "--lost"]).await?;
        Ok(rejection)
    }

    pub(in crate::target) fn expect_healthy(&self, node: u64) -> anyhow::Result<()> {
        self.node(node)?.may_exit(false);
        Ok(())
    }

    pub(in crate::target) async fn wipe(&self, nodes: &[u64]) -> anyhow::Result<()> {
        for node in nodes {
            self.kill(*node).await?;
            std::fs::remove_dir_all(self.node(*node)?.data.join("data"))?;
        }
        Ok(())
    }
}
