//! Combines the frames that are queued for a peer into one message, to save system calls on both
//! nodes.
//!
//! A frame is one call or reply of any group. It is **deferrable** if no client waits for it, such
//! as an append that carries only a commit index. A deferrable frame goes with the next urgent
//! frame, or after [`DEFERRED_MAX`].

use std::time::Duration;

use tokio::sync::mpsc;

use crate::peers::pb::command_reply::Reply;
use crate::peers::pb::frame::Body;
use crate::peers::pb::{self, Frame, Frames};

/// The limit on the frames of one message.
const BATCH_FRAMES_MAX: usize = 512;
/// A message takes no further frame once its entries, commands and replies have this many bytes.
const BATCH_BYTES_MAX: usize = 1 << 20;
/// How long a deferrable frame can wait.
const DEFERRED_MAX: Duration = Duration::from_millis(10);

/// Waits for a frame, and takes those queued behind it, within the limits of a message. Calls
/// `on_dequeue` for each frame at once, so that the queue's byte count is right even if the future
/// is dropped.
pub(in crate::peers) async fn next_batch(
    queue: &mut mpsc::Receiver<Frame>,
    on_dequeue: impl Fn(&Frame),
) -> Option<Frames> {
    let mut batch = FrameBatch::default();
    batch.add(queue.recv().await?, &on_dequeue);
    if batch.is_deferrable {
        let urgent = async {
            while batch.is_deferrable && !batch.is_full() {
                let Some(frame) = queue.recv().await else { return };
                batch.add(frame, &on_dequeue);
            }
        };
        // After the timeout, the frames so far are sent.
        let _ = tokio::time::timeout(DEFERRED_MAX, urgent).await;
    } else {
        // Lets other tasks that are ready to run queue their frames first.
        tokio::task::yield_now().await;
    }
    while !batch.is_full()
        && let Ok(frame) = queue.try_recv()
    {
        batch.add(frame, &on_dequeue);
    }
    let frames = batch.frames;
    Some(Frames { frames })
}

struct FrameBatch {
    frames: Vec<Frame>,
    bytes: usize,
    /// Whether all frames are deferrable.
    is_deferrable: bool,
}

impl Default for FrameBatch {
    fn default() -> Self {
        FrameBatch { frames: Vec::new(), bytes: 0, is_deferrable: true }
    }
}

impl FrameBatch {
    fn add(&mut self, frame: Frame, on_dequeue: impl Fn(&Frame)) {
        on_dequeue(&frame);
        self.bytes += approximate_bytes(&frame);
        self.is_deferrable &= is_deferrable(&frame);
        self.frames.push(frame);
    }

    fn is_full(&self) -> bool {
        self.frames.len() >= BATCH_FRAMES_MAX || self.bytes >= BATCH_BYTES_MAX
    }
}

fn is_deferrable(frame: &Frame) -> bool {
    match &frame.body {
        Some(Body::Append(append)) => append.deferrable,
        Some(Body::AppendReply(reply)) => reply.deferrable,
        _ => false,
    }
}

/// A frame's approximate size.
pub(super) fn approximate_bytes(frame: &Frame) -> usize {
    match &frame.body {
        Some(Body::Append(append)) => append.entries.iter().map(|e| e.len()).sum(),
        Some(Body::Command(command)) => command.command.len(),
        Some(Body::CommandReply(pb::CommandReply {
            reply: Some(Reply::Answer(bytes)), ..
        })) => bytes.len(),
        Some(
            Body::ServiceCall(pb::ServiceCall { message, .. })
            | Body::ServiceReply(pb::ServiceReply { message, .. }),
        ) => message.as_ref().map_or(0, prost::Message::encoded_len),
        _ => 64,
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::Instant;

    use super::*;

    fn append(deferrable: bool) -> Frame {
        let append = pb::Append { deferrable, ..pb::Append::default() };
        Frame { body: Some(Body::Append(append)), ..Frame::default() }
    }

    #[tokio::test(start_paused = true)]
    async fn deferrable_frames_are_sent_with_the_next_urgent_one() {
        let (sender, mut queue) = mpsc::channel(8);
        let began = Instant::now();
        let send = async {
            for deferrable in [true, true, false] {
                sender.send(append(deferrable)).await.unwrap();
                tokio::time::sleep(DEFERRED_MAX / 4).await;
            }
        };
        let (batch, ()) = tokio::join!(next_batch(&mut queue, |_| ()), send);
        assert_eq!(batch.unwrap().frames.len(), 3);
        assert!(began.elapsed() < DEFERRED_MAX);

        sender.send(append(true)).await.unwrap();
        let began = Instant::now();
        assert_eq!(next_batch(&mut queue, |_| ()).await.unwrap().frames.len(), 1);
        assert_eq!(began.elapsed(), DEFERRED_MAX);
    }

    /// Without this limit, seven replies to reads of shards could exceed the size limit of a
    /// message.
    #[tokio::test(start_paused = true)]
    async fn a_long_reply_closes_its_message() {
        let (sender, mut queue) = mpsc::channel(8);
        let reply = Some(Reply::Answer(vec![0; BATCH_BYTES_MAX].into()));
        let body = Some(Body::CommandReply(pb::CommandReply { reply, waited_us: 0 }));
        sender.send(Frame { body, ..Frame::default() }).await.unwrap();
        sender.send(append(false)).await.unwrap();
        assert_eq!(next_batch(&mut queue, |_| ()).await.unwrap().frames.len(), 1);
    }

    #[tokio::test(start_paused = true)]
    async fn frames_that_have_left_the_queue_are_counted_even_if_they_are_not_sent() {
        let (sender, mut queue) = mpsc::channel(8);
        let on_dequeue = std::cell::Cell::new(0);
        sender.send(append(true)).await.unwrap();
        let batch = next_batch(&mut queue, |_| on_dequeue.set(on_dequeue.get() + 1));
        assert!(tokio::time::timeout(DEFERRED_MAX / 2, batch).await.is_err());
        assert_eq!(on_dequeue.get(), 1);
    }
}
