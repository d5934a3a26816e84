//! A process's control over a node that it runs.

use std::sync::{Arc, Weak};

use node_core::edge::http::ApiFrontend;
use parking_lot::Mutex;
use tokio_util::sync::CancellationToken;

/// Stops a node, and gives access to its frontend. Clones share the node.
#[derive(Clone)]
pub struct NodeHandle {
    /// Stops the node after it has transferred its leaderships and finished its requests.
    pub stop: CancellationToken,
    pub(super) abort: CancellationToken,
    pub(super) frontend: Arc<Mutex<(Weak<ApiFrontend>, CancellationToken)>>,
}

impl NodeHandle {
    /// A handle for a node that runs until `stop`.
    pub fn new(stop: CancellationToken) -> NodeHandle {
        NodeHandle { stop, abort: CancellationToken::new(), frontend: Arc::default() }
    }

    /// Stops the node without transferring leaderships or finishing requests.
    pub fn abort(&self) {
        self.abort.cancel();
        self.stop.cancel();
    }

    /// The frontend of a node that serves and is not stopping, and the end of its incarnation.
    pub fn frontend(&self) -> Option<(Arc<ApiFrontend>, CancellationToken)> {
        let (frontend, end) = self.frontend.lock().clone();
        let frontend = frontend.upgrade().filter(|it| it.serving().is_some())?;
        (!self.stop.is_cancelled() && !end.is_cancelled()).then_some((frontend, end))
    }
}
