//! Writes the messages of a direct stream, and keepalives between them.

use std::io;
use std::pin::pin;

use prost::Message;
use tokio::io::{AsyncWrite, AsyncWriteExt};
use tokio::sync::mpsc;
use tokio::time::Instant;

use super::{KEEPALIVE_INTERVAL, PREFACE};
use crate::peers::link::next_batch;
use crate::peers::pb::{Frame, Frames};

const LENGTH_BYTES: usize = size_of::<u32>();

/// The sending direction. No method is safe to cancel.
pub(in crate::peers) struct Writer<W> {
    stream: W,
    /// Empty between messages. A busy stream keeps its capacity.
    buffer: Vec<u8>,
}

impl<W: AsyncWrite + Unpin> Writer<W> {
    pub(super) fn new(stream: W) -> Writer<W> {
        let buffer = Vec::new();
        Writer { stream, buffer }
    }

    /// Sends this end's first message.
    pub(in crate::peers) async fn open(&mut self, message: impl Message) -> io::Result<()> {
        self.buffer.extend_from_slice(PREFACE);
        self.send(message).await
    }

    /// Sends the frames of `queue` until it is closed. Calls `left` for each as it leaves.
    pub(in crate::peers) async fn send_all(
        &mut self,
        queue: &mut mpsc::Receiver<Frame>,
        left: impl Fn(&Frame),
    ) -> io::Result<()> {
        let mut keepalive = pin!(tokio::time::sleep(KEEPALIVE_INTERVAL));
        loop {
            // It may hold frames, so it has to outlive a keepalive.
            let mut batch = pin!(next_batch(queue, &left));
            let frames = loop {
                keepalive.as_mut().reset(Instant::now() + KEEPALIVE_INTERVAL);
                tokio::select! {
                    // Frames are a sign of life, too.
                    biased;
                    frames = batch.as_mut() => break frames,
                    () = keepalive.as_mut() => {
                        // An idle stream gives back the memory of its longest message.
                        self.buffer = Vec::new();
                        self.send(Frames::default()).await?;
                    }
                }
            };
            let Some(frames) = frames else { return Ok(()) };
            self.send(frames).await?;
        }
    }

    async fn send(&mut self, message: impl Message) -> io::Result<()> {
        let start = self.buffer.len() + LENGTH_BYTES;
        self.buffer.resize(start, 0);
        message.encode(&mut self.buffer)?;
        drop(message);
        let length = u32::try_from(self.buffer.len() - start).map_err(io::Error::other)?;
        self.buffer[start - LENGTH_BYTES..start].copy_from_slice(&length.to_be_bytes());
        self.stream.write_all(&self.buffer).await?;
        self.buffer.clear();
        self.stream.flush().await
    }
}
