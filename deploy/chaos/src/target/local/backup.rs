//! Backs the cluster up, and replaces it with a restored one.

use std::time::Duration;

use anyhow::{Context, ensure};

use super::{LocalTarget, net};

/// How long a backup or a restore may take.
const LIMIT: Duration = Duration::from_secs(600);

impl LocalTarget {
    /// Takes a backup through node 1.
    pub(crate) async fn backup(&self) -> anyhow::Result<()> {
        self.with_backups("backup", &["--keep", "1"]).await
    }

    /// Kills a node, and starts it again.
    pub(crate) async fn crash(&self, node: u64) -> anyhow::Result<()> {
        self.journal.note(format!("node {node} is killed"));
        self.kill(node).await?;
        self.start(node).await
    }

    /// Kills all nodes, and deletes their data directories.
    pub(crate) async fn destroy(&self) -> anyhow::Result<()> {
        self.journal.note("all nodes lose their data");
        self.wipe(&self.members()).await
    }

    /// Starts a new cluster, restores the last backup, and resumes the cluster.
    pub(crate) async fn restore(&self) -> anyhow::Result<()> {
        for node in self.members() {
            self.node(node)?.awaits_restore.set(true);
            self.start(node).await?;
        }
        for node in self.members() {
            let ready = tokio::time::timeout(LIMIT, self.await_ready(node)).await;
            ready.with_context(|| format!("node {node} does not become ready"))?;
        }
        self.with_backups("restore", &[]).await?;
        self.cluster(1, &["resume"]).await
    }

    async fn with_backups(&self, verb: &str, flags: &[&str]) -> anyhow::Result<()> {
        self.journal.note(format!("millrace {verb}"));
        let mut command = tokio::process::Command::new(self.binary.borrow().as_path());
        command.arg(verb).arg(self.directory.join("backups")).args(flags);
        command.arg(format!("--server={}:4567", net::address(1)));
        let output = tokio::time::timeout(LIMIT, command.kill_on_drop(true).output()).await??;
        let error = String::from_utf8_lossy(&output.stderr);
        ensure!(output.status.success(), "{verb}: {error}");
        self.journal.note(String::from_utf8_lossy(&output.stdout).trim());
        Ok(())
    }
}
