//! Dispatches the calls that arrive on one peer's stream to the node and its replicas.
//!
//! A group's appends and commands must take effect in the order in which they were sent, but one
//! slow call must not delay the other groups. So each call is polled once in order, which enqueues
//! it, and gets its own task only if it then has to wait. Long polls are cancelled when their
//! caller or the stream goes away.

use std::pin::pin;
use std::sync::Arc;
use std::task::Poll;

use futures::{FutureExt, Stream, StreamExt};
use rustc_hash::FxHashMap;
use tokio::sync::mpsc;
use tokio::task::AbortHandle;

use super::PeerService;
use super::callers::speaks_for;
use crate::env::BoxFuture;
use crate::peers::pb::frame::Body;
use crate::peers::pb::{Frame, Frames};
use crate::types::{GroupId, NodeId};

/// Handles frames in order, and queues their replies. The stream ends if `caller` sends a call in
/// another node's name.
pub(super) async fn read_frames(
    caller: NodeId,
    frames: impl Stream<Item = Frames>,
    inbound: Arc<dyn PeerService>,
    replies: mpsc::Sender<Frame>,
) {
    let mut waiting = CancellableCalls::default();
    let mut frames = pin!(frames);
    while let Some(message) = frames.next().await {
        for Frame { call, group, body } in message.frames {
            let Some(body) = body else { continue };
            if !speaks_for(caller, &body) {
                tracing::warn!(%caller, "a node sent a call with another node's id; closing its stream");
                return;
            }
            if matches!(body, Body::Cancel(_)) {
                waiting.cancel(call);
                continue;
            }
            let may_wait = body.is_cancellable();
            // tokio's cooperative budget could suspend a ready future, and later frames would
            // overtake this one.
            let mut work =
                tokio::task::unconstrained(handle(inbound.as_ref(), GroupId(group), body));
            let reply = move |body| Frame { call, group, body: Some(body) };
            match futures::poll!(&mut work) {
                Poll::Ready(body) => {
                    if replies.send(reply(body)).await.is_err() {
                        return;
                    }
                }
                Poll::Pending => {
                    let replies = replies.clone();
                    let task = tokio::spawn(async move {
                        // If the stream is gone, so is the caller.
                        let _ = replies.send(reply(work.await)).await;
                    });
                    if may_wait {
                        waiting.add(call, task.abort_handle());
                    }
                }
            }
        }
    }
}

/// The cancellable calls of one stream that are still running. They are aborted when the stream
/// ends.
#[derive(Default)]
struct CancellableCalls {
    calls: FxHashMap<u64, AbortHandle>,
    /// Finished calls are removed when the map reaches this size.
    sweep_at: usize,
}

impl CancellableCalls {
    fn add(&mut self, call: u64, task: AbortHandle) {
        if self.calls.len() >= self.sweep_at {
            self.calls.retain(|_, task| !task.is_finished());
            self.sweep_at = self.calls.len() * 2 + 64;
        }
        self.calls.insert(call, task);
    }

    fn cancel(&mut self, call: u64) {
        if let Some(task) = self.calls.remove(&call) {
            task.abort();
        }
    }
}

impl Drop for CancellableCalls {
    fn drop(&mut self) {
        self.calls.values().for_each(AbortHandle::abort);
    }
}

fn handle(inbound: &dyn PeerService, id: GroupId, body: Body) -> BoxFuture<'static, Body> {
    let body = match body {
        Body::Command(command) => {
            return inbound.command(id, command).map(Body::CommandReply).boxed();
        }
        Body::ServiceCall(call) => {
            return inbound.service_call(id, call).map(Body::ServiceReply).boxed();
        }
        Body::Counts(_) => {
            return std::future::ready(Body::CountsReply(inbound.counts(id))).boxed();
        }
        Body::Sizes(request) => {
            return std::future::ready(Body::SizesReply(inbound.sizes(request))).boxed();
        }
        Body::NodeState(_) => {
            return std::future::ready(Body::NodeStateReply(inbound.node_state())).boxed();
        }
        Body::NodeHeartbeat(heartbeat) => {
            let reply = inbound.node_heartbeat(heartbeat);
            return std::future::ready(Body::NodeHeartbeatReply(reply)).boxed();
        }
        Body::Park(request) => {
            return inbound.park(id, request).map(Body::ParkReply).boxed();
        }
        other => other,
    };
    inbound.group(id).answer(body)
}
