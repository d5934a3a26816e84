//! The link to one other node: a task keeps a stream open and calls travel over it.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU32, AtomicU64, AtomicUsize, Ordering};

use parking_lot::Mutex;
use rustc_hash::FxHashMap;
use tokio::sync::{mpsc, oneshot};

use super::pb::Frame;
use super::pb::frame::Body;
use super::whereabouts::Whereabouts;
use crate::env::Env;
use crate::types::NodeId;

mod batch;
mod call;
mod stream;

pub(super) use batch::next_batch;
use batch::weight;
use call::Counters;
pub use call::{CallError, Unanswered};
use stream::keep_connected;

/// Calls that may wait for the writer; beyond them a call fails at once instead of growing memory.
const QUEUE_FRAMES_MAX: usize = 8192;
/// Likewise for the bytes of their entries and commands. One call may exceed them.
const QUEUE_BYTES_MAX: usize = 128 << 20;

/// The two ends of a link.
pub(super) struct Ends {
    pub(super) me: NodeId,
    pub(super) cluster: String,
    /// Where this node is reached.
    pub(super) address: String,
    /// The other node.
    pub(super) node: NodeId,
    /// The level that it must know.
    pub(super) required: Arc<AtomicU32>,
}

/// A link to one node. Dropping it ends its task.
pub struct Link {
    node: NodeId,
    queue: mpsc::Sender<Frame>,
    shared: Arc<Shared>,
}

struct Shared {
    address: Arc<Mutex<Whereabouts>>,
    next_call: AtomicU64,
    connected: AtomicBool,
    /// The highest level that the node knows, as it said when the stream was opened.
    level: AtomicU32,
    /// Bytes of the calls that wait for the writer.
    queued: AtomicUsize,
    pending: Mutex<FxHashMap<u64, oneshot::Sender<Body>>>,
    unanswered: Counters,
}

impl Shared {
    fn new(address: Arc<Mutex<Whereabouts>>) -> Shared {
        Shared {
            address,
            next_call: AtomicU64::new(1),
            connected: AtomicBool::new(false),
            level: AtomicU32::new(0),
            queued: AtomicUsize::new(0),
            pending: Mutex::default(),
            unanswered: Counters::default(),
        }
    }
}

impl Link {
    pub(super) fn start(env: Env, ends: Ends, address: Arc<Mutex<Whereabouts>>) -> Arc<Link> {
        let node = ends.node;
        let (queue, frames) = mpsc::channel(QUEUE_FRAMES_MAX);
        let shared = Arc::new(Shared::new(address));
        tokio::spawn(keep_connected(env, ends, shared.clone(), frames));
        Arc::new(Link {
            node,
            queue,
            shared,
        })
    }

    /// Whether a stream is open.
    pub fn is_connected(&self) -> bool {
        self.shared.connected.load(Ordering::Relaxed)
    }

    /// How many calls had no reply.
    pub fn unanswered(&self) -> Unanswered {
        let Counters {
            unreachable,
            timeout,
            overloaded,
        } = &self.shared.unanswered;
        Unanswered {
            unreachable: unreachable.load(Ordering::Relaxed),
            timeout: timeout.load(Ordering::Relaxed),
            overloaded: overloaded.load(Ordering::Relaxed),
        }
    }
}
