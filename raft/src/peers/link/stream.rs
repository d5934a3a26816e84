//! Keeps a stream to the other node open, and exchanges frames on it.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::time::timeout;

use super::{Ends, Shared};
use crate::env::{Backoff, Env};
use crate::level::Level;
use crate::peers::pb::{self, Frame, Frames};
use crate::peers::{CONNECT_TIMEOUT, direct, level};

/// Pauses between connection attempts.
const RECONNECT: Backoff = Backoff::new(Duration::from_millis(20), Duration::from_millis(500));
/// How long a node may take to accept a stream. At an old address something else may listen that
/// takes the connection and never answers, such as the node's own API.
const OPEN_TIMEOUT: Duration = Duration::from_secs(3);

type Error = Box<dyn std::error::Error + Send + Sync>;

/// Connects, exchanges frames until the stream breaks, fails what was pending, and begins again.
pub(super) async fn keep_connected(
    env: Env,
    ends: Ends,
    shared: Arc<Shared>,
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
        // What was queued or unanswered fails now: its callers know whether to repeat it.
        while let Ok(frame) = queue.try_recv() {
            shared.has_left(&frame);
        }
        shared.pending.lock().clear();
        if queue.is_closed() {
            return;
        }
        tokio::time::sleep(pause).await;
    }
}

/// Exchanges frames until the stream ends.
async fn exchange(
    env: &Env,
    ends: &Ends,
    address: &str,
    shared: &Shared,
    queue: &mut mpsc::Receiver<Frame>,
) -> Result<(), Error> {
    let stream = timeout(CONNECT_TIMEOUT, env.net.connect_node(address)).await??;
    let (mut reader, mut writer) = direct::split(stream);
    let opening = async {
        writer.open(ends.open(env.level)).await?;
        reader.opening::<pb::Opened>().await
    };
    let opened = timeout(OPEN_TIMEOUT, opening).await??;
    let opened = opened.ok_or("the listener speaks another protocol, or its version is too old")?;
    if !opened.refusal.is_empty() {
        return Err(opened.refusal.into());
    }
    shared.opened(ends, Level(opened.level))?;
    let reading = async {
        loop {
            shared.answer(reader.frames().await?);
        }
    };
    Ok(tokio::select! {
        // The writer yields after each message. The reader could use up each turn of the task.
        biased;
        ended = writer.send_all(queue, |frame| shared.has_left(frame)) => ended,
        broken = reading => broken,
    }?)
}

impl Ends {
    /// How a node that knows `level` introduces itself.
    fn open(&self, level: Level) -> pb::Open {
        pb::Open {
            cluster: self.cluster.clone(),
            node: self.me.0,
            to: self.node.0,
            address: self.address.clone(),
            level: level.0,
        }
    }
}

impl Shared {
    /// The other node has accepted a stream. Calls may use it, unless that node is too old.
    fn opened(&self, ends: &Ends, known: Level) -> Result<(), tonic::Status> {
        level::check(ends.node, known, Level(ends.required.load(Ordering::Relaxed)))?;
        self.level.store(known.0, Ordering::Relaxed);
        self.connected.store(true, Ordering::Relaxed);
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
