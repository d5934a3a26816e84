//! A link is this node's outgoing stream to one peer, shared by the calls of all groups.
//!
//! A background task connects, writes the queued calls (`batch.rs`), and hands each reply to its
//! caller (`call.rs`). When the stream breaks, the task fails all pending calls and reconnects with
//! a backoff. It never resends a call, because only the caller knows whether that is safe.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU32, AtomicU64, AtomicUsize, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use rustc_hash::FxHashMap;
use tokio::sync::{Notify, mpsc, oneshot};
use tokio::time::timeout;

use super::address_book::PeerAddresses;
use super::feature_level;
use super::pb::Frame;
use super::pb::frame::Body;
use crate::env::{Backoff, Env};
use crate::feature_level::FeatureLevel;
use crate::peers::pb::{self, Frames};
use crate::peers::{CONNECT_TIMEOUT, direct};
use crate::types::NodeId;

mod batch;
mod call;

use batch::approximate_bytes;
pub(super) use batch::next_batch;
use call::CallCounters;
pub use call::{PeerCallError, UnansweredCalls};

/// The limit on calls that wait for the writer. Further calls fail at once, so memory stays
/// bounded.
const QUEUE_FRAMES_MAX: usize = 8192;
/// The limit on the bytes of those calls. A single call may exceed it.
const QUEUE_BYTES_MAX: usize = 128 << 20;
/// Pauses between connection attempts.
const RECONNECT: Backoff = Backoff::new(Duration::from_millis(20), Duration::from_millis(500));
/// How long a node may take to accept a stream. At a stale address, another server may accept the
/// connection and never answer, such as the node's own API.
const OPEN_TIMEOUT: Duration = Duration::from_secs(3);

/// Identifies the two ends of a link, for its handshake.
pub(super) struct LinkEnds {
    pub(super) node_id: NodeId,
    pub(super) cluster: String,
    /// This node's address.
    pub(super) address: String,
    /// The other node.
    pub(super) node: NodeId,
    /// The feature level that the other node must support.
    pub(super) required: Arc<AtomicU32>,
}

/// A link to one node. Dropping it ends its task.
pub struct PeerLink {
    node: NodeId,
    queue: mpsc::Sender<Frame>,
    shared: Arc<LinkShared>,
}

struct LinkShared {
    address: Arc<Mutex<PeerAddresses>>,
    next_call: AtomicU64,
    connected: AtomicBool,
    /// The bytes of the calls that wait for the writer.
    queued: AtomicUsize,
    pending: Mutex<FxHashMap<u64, oneshot::Sender<Body>>>,
    unanswered: CallCounters,
    /// Ends the pause before the next connection attempt.
    reconnect: Notify,
    /// Notified when an attempt succeeds or fails.
    attempted: Notify,
}

impl LinkShared {
    fn new(address: Arc<Mutex<PeerAddresses>>) -> LinkShared {
        LinkShared {
            address,
            next_call: AtomicU64::new(1),
            connected: AtomicBool::new(false),
            queued: AtomicUsize::new(0),
            pending: Mutex::default(),
            unanswered: CallCounters::default(),
            reconnect: Notify::new(),
            attempted: Notify::new(),
        }
    }

    /// Marks the link as connected after the other node has accepted a stream, unless that node is
    /// too old.
    fn opened(&self, ends: &LinkEnds, known: FeatureLevel) -> Result<(), tonic::Status> {
        feature_level::check(
            ends.node,
            known,
            FeatureLevel(ends.required.load(Ordering::Relaxed)),
        )?;
        self.connected.store(true, Ordering::Relaxed);
        self.attempted.notify_waiters();
        Ok(())
    }

    /// Hands replies to the calls that still wait for them.
    fn answer(&self, replies: Frames) {
        let mut pending = self.pending.lock();
        for Frame { call, body, .. } in replies.frames {
            if let (Some(reply_to), Some(body)) = (pending.remove(&call), body) {
                let _ = reply_to.send(body);
            }
        }
    }
}

impl PeerLink {
    pub(super) fn start(
        env: Env,
        ends: LinkEnds,
        address: Arc<Mutex<PeerAddresses>>,
    ) -> Arc<PeerLink> {
        let node = ends.node;
        let (queue, frames) = mpsc::channel(QUEUE_FRAMES_MAX);
        let shared = Arc::new(LinkShared::new(address));
        tokio::spawn(keep_connected(env, ends, shared.clone(), frames));
        Arc::new(PeerLink { node, queue, shared })
    }

    /// Whether a stream is open.
    pub fn is_connected(&self) -> bool {
        self.shared.connected.load(Ordering::Relaxed)
    }

    /// Connects without the usual pause, unless a stream is open. Afterwards
    /// [`PeerLink::is_connected`] is right even about a node that has just restarted.
    pub async fn connect_now(&self) {
        // The first attempt may have begun before the node was back.
        for _ in 0..2 {
            let attempted = self.shared.attempted.notified();
            if self.is_connected() {
                return;
            }
            self.shared.reconnect.notify_one();
            attempted.await;
        }
    }

    /// A number that rises with each call.
    pub(super) fn calls(&self) -> u64 {
        self.shared.next_call.load(Ordering::Relaxed)
    }

    /// Counts of calls without a reply.
    pub fn unanswered(&self) -> UnansweredCalls {
        let CallCounters { unreachable, timeout, overloaded } = &self.shared.unanswered;
        UnansweredCalls {
            unreachable: unreachable.load(Ordering::Relaxed),
            timeout: timeout.load(Ordering::Relaxed),
            overloaded: overloaded.load(Ordering::Relaxed),
        }
    }
}

type Error = Box<dyn std::error::Error + Send + Sync>;

/// The link's task: connects, exchanges frames until the stream breaks, fails the pending calls,
/// and repeats.
async fn keep_connected(
    env: Env,
    ends: LinkEnds,
    shared: Arc<LinkShared>,
    mut queue: mpsc::Receiver<Frame>,
) {
    let mut pause = RECONNECT.pause(0);
    loop {
        let address = shared.address.lock().current().unwrap_or_default().to_owned();
        match exchange(&env, &ends, &address, &shared, &mut queue).await {
            Ok(()) => pause = RECONNECT.pause(0),
            Err(_) if shared.connected.load(Ordering::Relaxed) => pause = RECONNECT.pause(0),
            Err(error) => {
                tracing::debug!(node = %ends.node, %address, %error, "no stream to peer");
                shared.address.lock().failed(&address);
                pause = RECONNECT.next(pause);
            }
        }
        shared.connected.store(false, Ordering::Relaxed);
        shared.attempted.notify_waiters();
        // Fails queued and unanswered calls. Their callers decide whether to retry.
        while let Ok(frame) = queue.try_recv() {
            shared.note_dequeued(&frame);
        }
        shared.pending.lock().clear();
        if queue.is_closed() {
            return;
        }
        let _ = timeout(pause, shared.reconnect.notified()).await;
    }
}

/// Exchanges frames until the stream ends.
async fn exchange(
    env: &Env,
    ends: &LinkEnds,
    address: &str,
    shared: &LinkShared,
    queue: &mut mpsc::Receiver<Frame>,
) -> Result<(), Error> {
    let stream = timeout(CONNECT_TIMEOUT, env.net.connect_node(address)).await??;
    let (mut reader, mut writer) = direct::split(stream);
    let opening = async {
        writer.open(ends.open(env.level)).await?;
        reader.read_handshake::<pb::Opened>().await
    };
    let opened = timeout(OPEN_TIMEOUT, opening).await??;
    let opened = opened.ok_or("the listener speaks another protocol, or its version is too old")?;
    if !opened.rejection.is_empty() {
        return Err(opened.rejection.into());
    }
    shared.opened(ends, FeatureLevel(opened.level))?;
    let reading = async {
        loop {
            shared.answer(reader.frames().await?);
        }
    };
    Ok(tokio::select! {
        // The writer comes first, because a busy reader could starve it. It yields after each
        // message.
        biased;
        ended = writer.send_all(queue, |frame| shared.note_dequeued(frame)) => ended,
        broken = reading => broken,
    }?)
}

impl LinkEnds {
    /// Builds the handshake of a node that supports feature level `level`.
    fn open(&self, level: FeatureLevel) -> pb::Open {
        pb::Open {
            cluster: self.cluster.clone(),
            node: self.node_id.0,
            to: self.node.0,
            address: self.address.clone(),
            level: level.0,
        }
    }
}
