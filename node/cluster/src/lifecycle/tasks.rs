//! The tasks of one incarnation of a node. If one exits or panics, the incarnation ends.

use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

/// Tasks that run until the incarnation ends.
pub(super) struct NodeTasks {
    all: JoinSet<anyhow::Result<()>>,
    /// Cancelled at the end of the incarnation, after the node has transferred its leaderships.
    pub(super) end: CancellationToken,
}

impl NodeTasks {
    pub(super) fn new(end: CancellationToken) -> NodeTasks {
        NodeTasks { all: JoinSet::new(), end }
    }

    /// Starts a task that can fail.
    pub(super) fn spawn(
        &mut self,
        task: impl Future<Output = anyhow::Result<()>> + Send + 'static,
    ) {
        self.all.spawn(task);
    }

    /// Starts a task that cannot fail.
    pub(super) fn spawn_safe(&mut self, task: impl Future<Output = ()> + Send + 'static) {
        self.all.spawn(async {
            task.await;
            Ok(())
        });
    }

    /// Waits for a task to exit, and returns the reason.
    pub(super) async fn failed(&mut self) -> anyhow::Error {
        match self.all.join_next().await {
            Some(Ok(Err(error))) => error,
            // The journal gets this text, and a panic's message can quote stored data.
            Some(Err(_)) => anyhow::anyhow!("a background task panicked; see the node's log"),
            Some(Ok(Ok(()))) | None => anyhow::anyhow!("a background task stopped unexpectedly"),
        }
    }

    /// Aborts all tasks and waits for them to end.
    pub(super) async fn shutdown(&mut self) {
        self.all.shutdown().await;
    }
}
