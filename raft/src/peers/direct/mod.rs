//! A direct stream carries protobuf messages between two nodes, on its own connection and without
//! HTTP/2.
//!
//! All Raft messages and forwarded commands travel this way. gRPC would copy each message once
//! more, and pass it between tasks. A direct stream has one task on each node.
//!
//! Each end starts with [`PREFACE`]. Every message has a 32-bit big-endian length prefix. The
//! caller first sends `Open` and gets `Opened`; all later messages are `Frames`. An idle end sends
//! an empty keepalive each second, so the reader can detect a dead peer.

use std::io::{self, ErrorKind};
use std::pin::{Pin, pin};
use std::time::Duration;

use bytes::{BufMut, Bytes};
use prost::Message;
use tokio::io::{
    AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader, ReadHalf, WriteHalf,
};
use tokio::sync::mpsc;
use tokio::time::{Instant, Sleep};

use crate::env::NetStream;
use crate::peers::MESSAGE_BYTES_MAX;
use crate::peers::link::next_batch;
use crate::peers::pb::{Frame, Frames};
use long_reply::MessageTail;

mod long_reply;
#[cfg(test)]
mod tests;

/// The first bytes of a stream. They have the length of HTTP/2's preface and another first byte, so
/// both protocols can share a port.
pub(super) const PREFACE: &[u8; 24] = b"MILLRACE PEER FRAMES 1\r\n";
/// The size limit on `Open` and `Opened`.
const HANDSHAKE_BYTES_MAX: usize = 4 << 10;
/// The longest time that an end stays silent.
const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(1);
/// A peer from which no byte has come for this long is considered gone.
const SILENCE_MAX: Duration = Duration::from_secs(3);
/// The read size for short messages. The rest of a longer one is read directly into its final
/// buffer.
const BUFFER_BYTES: usize = 64 << 10;
/// The last part of the timeout has its own timer. After a pause of the process, a single timer
/// would fire before tokio sees the bytes that have arrived.
const GRACE: Duration = Duration::from_millis(100);
const LENGTH_BYTES: usize = size_of::<u32>();

/// Splits a connection into its two directions.
pub(super) fn split<S: NetStream>(
    stream: S,
) -> (DirectReader<ReadHalf<S>>, DirectWriter<WriteHalf<S>>) {
    let (read, write) = tokio::io::split(stream);
    (DirectReader::new(read), DirectWriter::new(write))
}

/// The receiving direction. No method is safe to cancel.
pub(in crate::peers) struct DirectReader<R> {
    stream: BufReader<R>,
    silence: Pin<Box<Sleep>>,
}

impl<R: AsyncRead + Unpin> DirectReader<R> {
    fn new(stream: R) -> DirectReader<R> {
        DirectReader {
            stream: BufReader::with_capacity(BUFFER_BYTES, stream),
            silence: Box::pin(tokio::time::sleep(SILENCE_MAX)),
        }
    }

    /// Reads the peer's preface and first message. Returns `None` if the peer speaks another
    /// protocol, or hangs up.
    pub(in crate::peers) async fn read_handshake<M: Message + Default>(
        &mut self,
    ) -> io::Result<Option<M>> {
        use ErrorKind::{ConnectionReset, UnexpectedEof};
        match self.array().await {
            Ok(preface) if preface == *PREFACE => self.message(HANDSHAKE_BYTES_MAX).await.map(Some),
            Err(error) if !matches!(error.kind(), ConnectionReset | UnexpectedEof) => Err(error),
            _ => Ok(None),
        }
    }

    /// Reads the next message, which has no frames if it is a keepalive.
    pub(in crate::peers) async fn frames(&mut self) -> io::Result<Frames> {
        self.message(MESSAGE_BYTES_MAX).await
    }

    async fn message<M: Message + Default>(&mut self, bytes_max: usize) -> io::Result<M> {
        let length = u32::from_be_bytes(self.array().await?) as usize;
        if length > bytes_max {
            let what = format!("a message has {length} bytes, but the limit is {bytes_max}");
            return Err(io::Error::new(ErrorKind::InvalidData, what));
        }
        // Entries and commands keep slices of this buffer alive, so it gets no spare capacity.
        let mut bytes = Vec::with_capacity(length);
        self.fill((&mut bytes).limit(length)).await?;
        Ok(M::decode(Bytes::from(bytes))?)
    }

    async fn array<const N: usize>(&mut self) -> io::Result<[u8; N]> {
        let mut bytes = [0; N];
        self.fill(&mut bytes[..]).await?;
        Ok(bytes)
    }

    /// Fills `buffer`. Each read restarts the timeout, so a long message may take its time on a
    /// slow network.
    async fn fill(&mut self, mut buffer: impl BufMut) -> io::Result<()> {
        while buffer.has_remaining_mut() {
            if self.stream.buffer().is_empty() {
                self.silence.as_mut().reset(Instant::now() + SILENCE_MAX - GRACE);
            }
            let silent = async {
                self.silence.as_mut().await;
                // Boxed, because it is rare.
                Box::pin(tokio::time::sleep(GRACE)).await;
            };
            let read = tokio::select! {
                // Bytes that have arrived count, even after the timeout.
                biased;
                read = self.stream.read_buf(&mut buffer) => read?,
                () = silent => return Err(ErrorKind::TimedOut.into()),
            };
            if read == 0 {
                return Err(ErrorKind::UnexpectedEof.into());
            }
        }
        Ok(())
    }
}

/// The sending direction. No method is safe to cancel.
pub(in crate::peers) struct DirectWriter<W> {
    stream: W,
    /// The encoding buffer. It is empty between messages, and keeps its capacity while the stream
    /// is busy.
    buffer: Vec<u8>,
}

impl<W: AsyncWrite + Unpin> DirectWriter<W> {
    fn new(stream: W) -> DirectWriter<W> {
        let buffer = Vec::new();
        DirectWriter { stream, buffer }
    }

    /// Sends this end's first message.
    pub(in crate::peers) async fn open(&mut self, message: impl Message) -> io::Result<()> {
        self.buffer.extend_from_slice(PREFACE);
        self.send(message, MessageTail::default()).await
    }

    /// Sends the frames of `queue` until it is closed. Calls `on_dequeue` for each frame that it
    /// takes.
    pub(in crate::peers) async fn send_all(
        &mut self,
        queue: &mut mpsc::Receiver<Frame>,
        on_dequeue: impl Fn(&Frame),
    ) -> io::Result<()> {
        let mut keepalive = pin!(tokio::time::sleep(KEEPALIVE_INTERVAL));
        loop {
            // This future may already hold frames, so a keepalive must not drop it.
            let mut batch = pin!(next_batch(queue, &on_dequeue));
            let frames = loop {
                keepalive.as_mut().reset(Instant::now() + KEEPALIVE_INTERVAL);
                tokio::select! {
                    // Frames make a keepalive unnecessary.
                    biased;
                    frames = batch.as_mut() => break frames,
                    () = keepalive.as_mut() => {
                        // An idle stream gives back the memory of its longest message.
                        self.buffer = Vec::new();
                        self.send(Frames::default(), MessageTail::default()).await?;
                    }
                }
            };
            let Some(mut frames) = frames else { return Ok(()) };
            let tail = long_reply::split_off(&mut frames).unwrap_or_default();
            self.send(frames, tail).await?;
        }
    }

    async fn send(&mut self, message: impl Message, tail: MessageTail) -> io::Result<()> {
        let start = self.buffer.len() + LENGTH_BYTES;
        self.buffer.resize(start, 0);
        message.encode(&mut self.buffer)?;
        drop(message);
        self.buffer.extend_from_slice(&tail.head);
        let length = self.buffer.len() - start + tail.reply.len();
        let length = u32::try_from(length).map_err(io::Error::other)?;
        self.buffer[start - LENGTH_BYTES..start].copy_from_slice(&length.to_be_bytes());
        self.stream.write_all(&self.buffer).await?;
        self.buffer.clear();
        self.stream.write_all(&tail.reply).await?;
        self.stream.flush().await
    }
}
