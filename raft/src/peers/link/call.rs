//! The caller's side of one call on a [`PeerLink`]: queues the frame, and waits for its reply.
//!
//! All groups share the link, so each call has a number that its reply repeats. A call never waits
//! for a connection or for space in the queue, but fails at once, so a slow peer cannot exhaust
//! memory. If the caller of a long poll leaves, a cancel frame ends the call on the other node.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use tokio::sync::{mpsc, oneshot};

use super::{LinkShared, PeerLink, QUEUE_BYTES_MAX, approximate_bytes};
use crate::peers::pb::frame::Body;
use crate::peers::pb::{self, Frame};
use crate::types::{GroupId, NodeId};

/// Why a call has no reply.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PeerCallError {
    /// There is no connection, or it broke: the call may or may not have arrived.
    #[error("node {0} cannot be reached")]
    Unreachable(NodeId),
    /// No reply in time; the call may or may not have arrived.
    #[error("node {0} did not answer in time")]
    Timeout(NodeId),
    /// Too many calls are waiting to be sent. The call was not sent.
    #[error("too many calls are waiting for node {0}")]
    Overloaded(NodeId),
    /// The other node could not handle the call.
    #[error("node {0} failed: {1}")]
    Failed(NodeId, String),
    /// The group has moved to this epoch, without the calling replica.
    #[error("node {0} reports that the group has moved to epoch {1}")]
    Superseded(NodeId, u64),
}

#[derive(Default)]
pub(super) struct CallCounters {
    pub(super) unreachable: AtomicU64,
    pub(super) timeout: AtomicU64,
    pub(super) overloaded: AtomicU64,
}

/// Counts the calls to a node that got no reply, since this node started.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct UnansweredCalls {
    /// Calls that found no connection, or whose connection broke.
    pub unreachable: u64,
    /// Calls whose deadline passed.
    pub timeout: u64,
    /// Calls that were not sent, because the queue was full.
    pub overloaded: u64,
}

impl UnansweredCalls {
    pub(in crate::peers) fn add(&mut self, other: UnansweredCalls) {
        self.unreachable += other.unreachable;
        self.timeout += other.timeout;
        self.overloaded += other.overloaded;
    }
}

impl PeerLink {
    /// Queues a call at once, and returns a future of its reply. So calls are sent in the order in
    /// which this method is called.
    pub fn call(
        &self,
        group: GroupId,
        body: Body,
        deadline: Duration,
    ) -> impl Future<Output = Result<Body, PeerCallError>> + Send + use<> {
        let node = self.node;
        // A receive whose caller has left must be cancelled, or it would take a message.
        let cancel = body.is_cancellable().then(|| self.queue.clone());
        let started = self.start_call(group, body);
        let shared = self.shared.clone();
        async move {
            let (call, reply) = started.inspect_err(|error| shared.unanswered.count(error))?;
            let _given_up = CancelOnDrop { call, shared: shared.clone(), cancel };
            let answer = match tokio::time::timeout(deadline, reply).await {
                Ok(Ok(Body::Failure(pb::Failure { epoch: 0, reason }))) => {
                    Err(PeerCallError::Failed(node, reason))
                }
                Ok(Ok(Body::Failure(failure))) => {
                    Err(PeerCallError::Superseded(node, failure.epoch))
                }
                Ok(Ok(body)) => Ok(body),
                Ok(Err(_)) => Err(PeerCallError::Unreachable(node)),
                Err(_) => Err(PeerCallError::Timeout(node)),
            };
            answer.inspect_err(|error| shared.unanswered.count(error))
        }
    }

    fn start_call(
        &self,
        group: GroupId,
        body: Body,
    ) -> Result<(u64, oneshot::Receiver<Body>), PeerCallError> {
        if !self.is_connected() {
            return Err(PeerCallError::Unreachable(self.node));
        }
        let call = self.shared.next_call.fetch_add(1, Ordering::Relaxed);
        let (reply_to, reply) = oneshot::channel();
        self.shared.pending.lock().insert(call, reply_to);
        let frame = Frame { call, group: group.0, body: Some(body) };
        if !self.shared.queue(&self.queue, frame) {
            self.shared.pending.lock().remove(&call);
            return Err(PeerCallError::Overloaded(self.node));
        }
        Ok((call, reply))
    }
}

impl LinkShared {
    /// Queues a frame for the writer. Returns whether there was room.
    fn queue(&self, queue: &mpsc::Sender<Frame>, frame: Frame) -> bool {
        let bytes = approximate_bytes(&frame);
        let before = self.queued.fetch_add(bytes, Ordering::Relaxed);
        let has_room = before == 0 || before + bytes <= QUEUE_BYTES_MAX;
        let is_queued = has_room && queue.try_send(frame).is_ok();
        if !is_queued {
            self.queued.fetch_sub(bytes, Ordering::Relaxed);
        }
        is_queued
    }

    /// Subtracts a frame that has left the queue from the queued bytes.
    pub(super) fn note_dequeued(&self, frame: &Frame) {
        self.queued.fetch_sub(approximate_bytes(frame), Ordering::Relaxed);
    }
}

impl CallCounters {
    fn count(&self, error: &PeerCallError) {
        let counter = match error {
            PeerCallError::Unreachable(_) => &self.unreachable,
            PeerCallError::Timeout(_) => &self.timeout,
            PeerCallError::Overloaded(_) => &self.overloaded,
            // These calls did get a reply.
            PeerCallError::Failed(..) | PeerCallError::Superseded(..) => return,
        };
        counter.fetch_add(1, Ordering::Relaxed);
    }
}

/// Cancels a call whose caller was dropped or timed out.
struct CancelOnDrop {
    call: u64,
    shared: Arc<LinkShared>,
    cancel: Option<mpsc::Sender<Frame>>,
}

impl Drop for CancelOnDrop {
    fn drop(&mut self) {
        let unanswered = self.shared.pending.lock().remove(&self.call).is_some();
        if let Some(queue) = self.cancel.take().filter(|_| unanswered) {
            let frame =
                Frame { call: self.call, group: 0, body: Some(Body::Cancel(pb::Cancel {})) };
            // If the queue is full, the call ends by its own timeout.
            let _ = self.shared.queue(&queue, frame);
        }
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use parking_lot::Mutex;

    use super::*;

    #[test]
    fn calls_wait_only_within_their_bytes() {
        let shared = Arc::new(LinkShared::new(Arc::<Mutex<_>>::default()));
        shared.connected.store(true, Ordering::Relaxed);
        let (queue, mut frames) = mpsc::channel(8192);
        let node = NodeId(2);
        let link = PeerLink { node, queue, shared };
        let call = |bytes: usize| {
            let body = Body::Command(pb::Command {
                command: Bytes::from(vec![0; bytes]),
                ..Default::default()
            });
            link.start_call(GroupId(1), body).map(drop)
        };
        // In an empty queue, a call may have any size.
        assert_eq!(call(QUEUE_BYTES_MAX + 1), Ok(()));
        assert_eq!(call(1), Err(PeerCallError::Overloaded(node)));
        link.shared.note_dequeued(&frames.try_recv().unwrap());
        for _ in 0..4 {
            assert_eq!(call(QUEUE_BYTES_MAX / 4), Ok(()));
        }
        assert_eq!(call(1), Err(PeerCallError::Overloaded(node)));
        while let Ok(frame) = frames.try_recv() {
            link.shared.note_dequeued(&frame);
        }
        assert_eq!(link.shared.queued.load(Ordering::Relaxed), 0);
        assert_eq!(call(1), Ok(()));
    }
}
