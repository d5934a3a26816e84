//! What happens to the data of nodes: full disks, spoilt files, lost directories.

use anyhow::Context;
use sim_tests::rng::Rng;

use super::life::STOP_LIMIT;
use super::{Local, disk, rot};

impl Local {
    pub(in crate::target) fn small_disk(&self) -> anyhow::Result<u64> {
        Ok(self.small)
    }

    pub(in crate::target) fn fill_disk(&self, node: u64) -> anyhow::Result<()> {
        let process = self.node(node)?;
        process.may_end(true);
        disk::fill(&process.data)
    }

    pub(in crate::target) fn free_disk(&self, node: u64) -> anyhow::Result<()> {
        let process = self.node(node)?;
        disk::free(&process.data)?;
        process.may_end(false);
        Ok(())
    }

    pub(in crate::target) async fn spoil(
        &self,
        node: u64,
        rng: &mut Rng,
    ) -> anyhow::Result<String> {
        let process = self.node(node)?;
        process.number.set(self.number(node).await);
        self.kill(node).await?;
        process.may_end(true);
        rot::harm(&process.data.join("data"), rng)
    }

    pub(in crate::target) async fn replace_disk(&self, node: u64) -> anyhow::Result<String> {
        let process = self.node(node)?;
        let rejection = process.last_words();
        self.kill(node).await?;
        std::fs::remove_dir_all(process.data.join("data"))?;
        process.renumber();
        self.has_renumbered.set(true);
        self.start(node).await?;
        // Whoever has its address by now must be known before the old number can be said to be
        // lost.
        let ready = tokio::time::timeout(STOP_LIMIT, self.await_ready(node)).await;
        ready.with_context(|| format!("node {node} does not join with an empty disk"))?;
        let at = self.members().into_iter().find(|other| *other != node);
        let number = process.number.get().to_string();
        self.cluster(at.unwrap_or(node), &["remove", &number, "--lost"]).await?;
        Ok(rejection)
    }

    pub(in crate::target) fn is_sound(&self, node: u64) -> anyhow::Result<()> {
        self.node(node)?.may_end(false);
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
