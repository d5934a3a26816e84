//! Ends, stops and starts nodes, with the binary that they have now or a newer one.

use std::time::Duration;

use rustix::process::Signal;

use super::LocalTarget;
use crate::target::unsupported;

/// How long a node may take to end when it is asked to.
pub(super) const STOP_TIMEOUT: Duration = Duration::from_secs(30);

impl LocalTarget {
    pub(in crate::target) async fn kill(&self, node: u64) -> anyhow::Result<()> {
        let process = self.node(node)?;
        process.forget();
        process.signal(Signal::KILL);
        process.wait_for_exit().await;
        Ok(())
    }

    pub(in crate::target) async fn start(&self, node: u64) -> anyhow::Result<()> {
        self.node(node)?.start(&self.binary.borrow())
    }

    /// Asks a node to end, and waits for it.
    pub(super) async fn stop(&self, node: u64) -> anyhow::Result<()> {
        let process = self.node(node)?;
        process.forget();
        process.signal(Signal::TERM);
        if tokio::time::timeout(STOP_TIMEOUT, process.wait_for_exit()).await.is_err() {
            self.journal.add_violation(
                "nodes end when asked",
                format!("node {node} has not after {STOP_TIMEOUT:?}"),
            );
            process.signal(Signal::KILL);
            process.wait_for_exit().await;
        }
        Ok(())
    }

    pub(in crate::target) async fn restart(&self, node: u64) -> anyhow::Result<()> {
        self.stop(node).await?;
        self.start(node).await
    }

    pub(in crate::target) fn begin_upgrade(&self) -> anyhow::Result<String> {
        match &self.upgrade {
            None => {
                unsupported("there is no other version: --binary-before says which to begin with")
            }
            Some(new) if *self.binary.borrow() == *new => {
                unsupported("all nodes have the new version already")
            }
            Some(new) => Ok(format!(" to {}", new.display())),
        }
    }

    pub(in crate::target) async fn upgrade(&self, nodes: &[u64]) -> anyhow::Result<()> {
        if let Some(new) = &self.upgrade {
            self.binary.borrow_mut().clone_from(new);
        }
        for node in nodes {
            self.restart(*node).await?;
            self.await_ready(*node).await;
        }
        Ok(())
    }

    pub(in crate::target) fn freeze(&self, node: u64) -> anyhow::Result<()> {
        self.node(node)?.signal(Signal::STOP);
        Ok(())
    }

    pub(in crate::target) fn thaw(&self, node: u64) -> anyhow::Result<()> {
        self.node(node)?.signal(Signal::CONT);
        Ok(())
    }
}
