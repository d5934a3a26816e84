//! An accepted connection, with its TLS handshake and its preface timeout.

use std::future::poll_fn;
use std::io::{self, ErrorKind};
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use futures::FutureExt;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::sync::OwnedSemaphorePermit;

use super::EvictionSignal;
use crate::tls::ServerTls;
use crate::{BoxFuture, Caller, Net, Stream};

/// An accepted connection. It has its place until it is dropped.
pub struct Accepted {
    stream: Box<dyn Stream>,
    caller: Caller,
    crowd: EvictionSignal,
    preface: Option<Preface>,
    /// A byte that was read and is to be read again.
    first: Option<u8>,
    _place: OwnedSemaphorePermit,
}

/// What a client has yet to send before its connection counts as used.
struct Preface {
    bytes: usize,
    overdue: BoxFuture<'static, ()>,
}

impl Accepted {
    pub(super) fn new(
        stream: Box<dyn Stream>,
        crowd: EvictionSignal,
        place: OwnedSemaphorePermit,
    ) -> Accepted {
        Accepted {
            stream,
            caller: Caller::Unauthenticated,
            crowd,
            preface: None,
            first: None,
            _place: place,
        }
    }

    /// Tells when the connection's place is needed.
    pub fn eviction_signal(&self) -> EvictionSignal {
        self.crowd.clone()
    }

    /// Who has connected; a stranger before [`Accepted::identified`].
    pub fn caller(&self) -> &Caller {
        &self.caller
    }

    /// Waits for the client's first byte, which is read again by who reads next. None if the client
    /// ends without one. No time limit of its own.
    ///
    /// # Errors
    /// If the connection breaks.
    pub async fn first_byte(&mut self) -> io::Result<Option<u8>> {
        let mut byte = [0];
        let read = poll_fn(|cx| {
            let mut buf = ReadBuf::new(&mut byte);
            ready!(Pin::new(&mut *self).poll_read(cx, &mut buf))?;
            Poll::Ready(io::Result::Ok(buf.filled().len()))
        });
        self.first = (read.await? == 1).then_some(byte[0]);
        Ok(self.first)
    }

    /// Finds out who has connected. A handshake ends when its time is up, or before that when its
    /// place is needed.
    ///
    /// # Errors
    /// If the handshake fails.
    pub async fn identified(self, net: &dyn Net, limit: Duration) -> io::Result<Accepted> {
        self.with_handshake(limit, |stream, _| net.identify(stream)).await
    }

    /// The same connection over TLS, by the certificate for clients. The handshake ends as that of
    /// [`Accepted::identified`].
    ///
    /// # Errors
    /// If the handshake fails.
    pub async fn encrypted(self, tls: &ServerTls, limit: Duration) -> io::Result<Accepted> {
        let handshake = |stream, first| async move {
            let stream = tls.accept(stream, first).await?;
            Ok((stream, Caller::Unrestricted))
        };
        self.with_handshake(limit, handshake).await
    }

    /// The connection with what a handshake made of its stream and first byte.
    async fn with_handshake<F>(
        self,
        limit: Duration,
        handshake: impl FnOnce(Box<dyn Stream>, Option<u8>) -> F,
    ) -> io::Result<Accepted>
    where
        F: Future<Output = io::Result<(Box<dyn Stream>, Caller)>>,
    {
        let crowd = self.eviction_signal();
        let (stream, caller) = tokio::select! {
            // Whoever is known already may stay.
            biased;
            with_handshake = handshake(self.stream, self.first) => with_handshake?,
            _ = tokio::time::timeout(limit, crowd.evicted()) => {
                return Err(ErrorKind::TimedOut.into());
            }
        };
        Ok(Accepted {
            stream,
            caller,
            crowd,
            preface: self.preface,
            first: None,
            _place: self._place,
        })
    }

    /// Reading fails if the client has not sent so many bytes in time, or before its place is
    /// needed.
    #[must_use]
    pub fn expect_preface(mut self, bytes: usize, limit: Duration) -> Accepted {
        let crowd = self.eviction_signal();
        let overdue = async move {
            // An error is the end of the time.
            let _ = tokio::time::timeout(limit, crowd.evicted()).await;
        };
        self.preface = Some(Preface {
            bytes,
            overdue: overdue.boxed(),
        });
        self
    }
}

impl AsyncRead for Accepted {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        if let Some(first) = self.first
            && buf.remaining() > 0
        {
            self.first = None;
            buf.put_slice(&[first]);
            return Poll::Ready(Ok(()));
        }
        let before = buf.filled().len();
        let read = Pin::new(&mut self.stream).poll_read(cx, buf);
        if let Some(preface) = &mut self.preface {
            if read.is_pending() {
                ready!(preface.overdue.poll_unpin(cx));
                return Poll::Ready(Err(ErrorKind::TimedOut.into()));
            }
            preface.bytes = preface.bytes.saturating_sub(buf.filled().len() - before);
            if preface.bytes == 0 {
                self.preface = None;
            }
        }
        read
    }
}

impl AsyncWrite for Accepted {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(cx, buf)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bufs: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write_vectored(cx, bufs)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }
}
