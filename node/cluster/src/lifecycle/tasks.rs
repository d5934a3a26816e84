//! The tasks of one life of a node. If one of them ends or panics, the life ends.

use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

/// Tasks that run until the life ends.
pub(super) struct Tasks {
    all: JoinSet<anyhow::Result<()>>,
    /// Cancelled at the end of the life, after the node has handed over what it leads.
    pub(super) end: CancellationToken,
}

impl Tasks {
    pub(super) fn new(end: CancellationToken) -> Tasks {
        Tasks {
            all: JoinSet::new(),
            end,
        }
    }

    /// Starts a task that can fail.
    pub(super) fn spawn(
        &mut self,
        task: impl Future<Output = anyhow::Result<()>> + Send + 'static,
    ) {
        self.all.spawn(task);
    }

    /// Starts a task that cannot.
    pub(super) fn spawn_safe(&mut self, task: impl Future<Output = ()> + Send + 'static) {
        self.all.spawn(async {
            task.await;
            Ok(())
        });
    }

    /// Why the life ends, once a task has.
    pub(super) async fn failed(&mut self) -> anyhow::Error {
        match self.all.join_next().await {
            Some(Ok(Err(error))) => error,
            Some(Err(panic)) => anyhow::anyhow!("a background task panicked: {panic}"),
            Some(Ok(Ok(()))) | None => anyhow::anyhow!("a background task stopped unexpectedly"),
        }
    }

    /// Waits until all have ended.
    pub(super) async fn shutdown(&mut self) {
        self.all.shutdown().await;
    }
}
