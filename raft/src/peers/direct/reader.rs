//! Reads the messages of a direct stream, and notices when the other end falls silent.

use std::io::{self, ErrorKind};
use std::pin::Pin;
use std::time::Duration;

use bytes::{BufMut, Bytes};
use prost::Message;
use tokio::io::{AsyncRead, AsyncReadExt, BufReader};
use tokio::time::{Instant, Sleep};

use super::{OPENING_BYTES_MAX, PREFACE, SILENCE_MAX};
use crate::peers::MESSAGE_BYTES_MAX;
use crate::peers::pb::Frames;

/// What one system call reads at most of short messages. The rest of a longer one is read straight
/// to where it stays.
const BUFFER_BYTES: usize = 64 << 10;
/// The last part of the silence is timed by itself. In a process that was paused, timers end before
/// tokio has seen what came meanwhile.
const GRACE: Duration = Duration::from_millis(100);

/// The receiving direction. No method is safe to cancel.
pub(in crate::peers) struct Reader<R> {
    stream: BufReader<R>,
    silence: Pin<Box<Sleep>>,
}

impl<R: AsyncRead + Unpin> Reader<R> {
    pub(super) fn new(stream: R) -> Reader<R> {
        Reader {
            stream: BufReader::with_capacity(BUFFER_BYTES, stream),
            silence: Box::pin(tokio::time::sleep(SILENCE_MAX)),
        }
    }

    /// The other end's first message. None if that end speaks another protocol, or hangs up.
    pub(in crate::peers) async fn opening<M: Message + Default>(
        &mut self,
    ) -> io::Result<Option<M>> {
        use ErrorKind::{ConnectionReset, UnexpectedEof};
        match self.array().await {
            Ok(preface) if preface == *PREFACE => self.message(OPENING_BYTES_MAX).await.map(Some),
            Err(error) if !matches!(error.kind(), ConnectionReset | UnexpectedEof) => Err(error),
            _ => Ok(None),
        }
    }

    /// The next frames. There are none in a keepalive.
    pub(in crate::peers) async fn frames(&mut self) -> io::Result<Frames> {
        self.message(MESSAGE_BYTES_MAX).await
    }

    async fn message<M: Message + Default>(&mut self, bytes_max: usize) -> io::Result<M> {
        let length = u32::from_be_bytes(self.array().await?) as usize;
        if length > bytes_max {
            let what = format!("a message has {length} bytes, and may have {bytes_max}");
            return Err(io::Error::new(ErrorKind::InvalidData, what));
        }
        // Entries and commands are slices of it, so it has no spare capacity.
        let mut bytes = Vec::with_capacity(length);
        self.fill((&mut bytes).limit(length)).await?;
        Ok(M::decode(Bytes::from(bytes))?)
    }

    async fn array<const N: usize>(&mut self) -> io::Result<[u8; N]> {
        let mut bytes = [0; N];
        self.fill(&mut bytes[..]).await?;
        Ok(bytes)
    }

    /// Each byte is a sign of life, so a long message may take its time on a slow network.
    async fn fill(&mut self, mut room: impl BufMut) -> io::Result<()> {
        while room.has_remaining_mut() {
            if self.stream.buffer().is_empty() {
                self.silence.as_mut().reset(Instant::now() + SILENCE_MAX - GRACE);
            }
            let silent = async {
                self.silence.as_mut().await;
                // Boxed, because it is rare.
                Box::pin(tokio::time::sleep(GRACE)).await;
            };
            let read = tokio::select! {
                // Bytes that have come count, however late it is.
                biased;
                read = self.stream.read_buf(&mut room) => read?,
                () = silent => return Err(ErrorKind::TimedOut.into()),
            };
            if read == 0 {
                return Err(ErrorKind::UnexpectedEof.into());
            }
        }
        Ok(())
    }
}
