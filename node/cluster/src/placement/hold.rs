//! Holds a restored cluster still until an operator resumes it.
//!
//! The catalog has the stage, so it survives restarts. A node takes it over before it opens a
//! replica. While it is held, the time of all groups but the catalog stands still, they accept no
//! new data, and the services' workers do not run.

use std::sync::Arc;

use futures::future::BoxFuture;
use node_core::clock::AgreedClock;
use raft::command::catalog::RestoreStage;
use raft::machine::catalog::Catalog;
use tokio::sync::watch;

/// This node's view of the restore. Clones share it.
#[derive(Clone)]
pub(crate) struct RestoreHold {
    /// `--await-restore`.
    awaits: bool,
    clock: Arc<AgreedClock>,
    stage: watch::Sender<RestoreStage>,
}

impl RestoreHold {
    pub(crate) fn new(awaits: bool, clock: Arc<AgreedClock>) -> RestoreHold {
        RestoreHold { awaits, clock, stage: watch::Sender::new(RestoreStage::None) }
    }

    /// Takes over the catalog's stage. Waiting for a restore counts as loading.
    pub(crate) fn update(&self, catalog: &Catalog) {
        let stage = if self.awaits && catalog.is_unused() {
            RestoreStage::Loading
        } else {
            catalog.restore_stage()
        };
        self.clock.hold(is_held(&stage));
        self.stage.send_if_modified(|old| std::mem::replace(old, stage) != stage);
    }

    /// Whether clients must be rejected, and replicas must stay closed.
    pub(crate) fn is_loading(&self) -> bool {
        *self.stage.borrow() == RestoreStage::Loading
    }

    /// The stage as `millrace status` reports it.
    pub(crate) fn name(&self) -> &'static str {
        let stage = *self.stage.borrow();
        match stage {
            RestoreStage::Loading => "loading",
            RestoreStage::Held => "held",
            RestoreStage::None | RestoreStage::Resumed => "",
        }
    }

    /// Runs a worker, except while the cluster is held.
    pub(crate) async fn run(self, mut worker: BoxFuture<'static, ()>) {
        let mut stage = self.stage.subscribe();
        loop {
            tokio::select! {
                // The worker is not polled once the hold is known.
                biased;
                _ = stage.wait_for(is_held) => {}
                () = &mut worker => return,
            }
            drop(stage.wait_for(|stage| !is_held(stage)).await);
        }
    }
}

fn is_held(stage: &RestoreStage) -> bool {
    matches!(stage, RestoreStage::Loading | RestoreStage::Held)
}
