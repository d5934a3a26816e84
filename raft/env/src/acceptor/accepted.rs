//! An accepted connection, with its TLS handshake and its preface timeout.
//!
//! A port has a limited number of connection slots, and a silent client must not hold one forever.
//! So the handshake and the *preface*, the first bytes that the protocol requires, have a timeout.
//! Both also end early when a new connection needs the slot.

use std::future::poll_fn;
use std::io::{self, ErrorKind};
use std::net::IpAddr;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use futures::FutureExt;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::sync::OwnedSemaphorePermit;

use super::EvictionSignal;
use super::connection::{ConnectionMeter, MeteredStream};
use crate::tls::ServerTls;
use crate::{BoxFuture, ConnectionCaller, Net, NetStream};

/// An accepted connection. It holds a connection slot until it is dropped.
pub struct AcceptedConnection {
    stream: Box<dyn NetStream>,
    address: Option<IpAddr>,
    caller: ConnectionCaller,
    connection: ConnectionMeter,
    eviction_signal: EvictionSignal,
    preface: Option<Preface>,
    /// A byte that was peeked, and is returned by the next read.
    first: Option<u8>,
    _slot: OwnedSemaphorePermit,
}

/// The bytes that a client must still send before its connection counts as active.
struct Preface {
    bytes: usize,
    overdue: BoxFuture<'static, ()>,
}

impl AcceptedConnection {
    pub(super) fn new(
        stream: Box<dyn NetStream>,
        address: Option<IpAddr>,
        connection: ConnectionMeter,
        eviction_signal: EvictionSignal,
        slot: OwnedSemaphorePermit,
    ) -> AcceptedConnection {
        AcceptedConnection {
            stream: Box::new(MeteredStream::new(stream, connection.clone())),
            address,
            connection,
            caller: ConnectionCaller::Unauthenticated,
            eviction_signal,
            preface: None,
            first: None,
            _slot: slot,
        }
    }

    /// Signals when this connection's slot is needed.
    pub fn eviction_signal(&self) -> EvictionSignal {
        self.eviction_signal.clone()
    }

    /// The accounting of this connection's memory.
    pub fn connection(&self) -> &ConnectionMeter {
        &self.connection
    }

    /// The client's IP address.
    pub fn address(&self) -> Option<IpAddr> {
        self.address
    }

    /// The caller's identity; unauthenticated before [`AcceptedConnection::identified`].
    pub fn caller(&self) -> &ConnectionCaller {
        &self.caller
    }

    /// Peeks at the client's first byte, without a timeout. `None` if the client closes first.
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

    /// Authenticates the caller. The handshake is aborted after `limit`, or when its slot is
    /// needed.
    ///
    /// # Errors
    /// If the handshake fails.
    pub async fn identified(
        self,
        net: &dyn Net,
        limit: Duration,
    ) -> io::Result<AcceptedConnection> {
        let accepted = self.with_handshake(limit, |stream, _| net.identify(stream)).await?;
        if !matches!(accepted.caller, ConnectionCaller::Unauthenticated) {
            accepted.connection.exempt();
        }
        Ok(accepted)
    }

    /// Performs a TLS handshake with the certificate for clients. It is aborted as in
    /// [`AcceptedConnection::identified`].
    ///
    /// # Errors
    /// If the handshake fails.
    pub async fn encrypted(
        self,
        tls: &ServerTls,
        limit: Duration,
    ) -> io::Result<AcceptedConnection> {
        let handshake = |stream, first| async move {
            let stream = tls.accept(stream, first).await?;
            Ok((stream, ConnectionCaller::Unrestricted))
        };
        self.with_handshake(limit, handshake).await
    }

    /// Runs a handshake on the stream and its peeked byte.
    async fn with_handshake<F>(
        self,
        limit: Duration,
        handshake: impl FnOnce(Box<dyn NetStream>, Option<u8>) -> F,
    ) -> io::Result<AcceptedConnection>
    where
        F: Future<Output = io::Result<(Box<dyn NetStream>, ConnectionCaller)>>,
    {
        let eviction_signal = self.eviction_signal();
        let (stream, caller) = tokio::select! {
            // A completed handshake wins over an eviction.
            biased;
            with_handshake = handshake(self.stream, self.first) => with_handshake?,
            () = self.connection.eviction().cancelled() => return Err(ErrorKind::TimedOut.into()),
            _ = tokio::time::timeout(limit, eviction_signal.evicted()) => {
                return Err(ErrorKind::TimedOut.into());
            }
        };
        Ok(AcceptedConnection {
            stream,
            address: self.address,
            caller,
            connection: self.connection,
            eviction_signal,
            preface: self.preface,
            first: None,
            _slot: self._slot,
        })
    }

    /// Makes reads fail unless the client sends `bytes` within `limit`, and before its slot is
    /// needed.
    #[must_use]
    pub fn expect_preface(mut self, bytes: usize, limit: Duration) -> AcceptedConnection {
        let eviction_signal = self.eviction_signal();
        let overdue = async move {
            // The timeout and an eviction both end the wait.
            let _ = tokio::time::timeout(limit, eviction_signal.evicted()).await;
        };
        self.preface = Some(Preface { bytes, overdue: overdue.boxed() });
        self
    }
}

impl AsyncRead for AcceptedConnection {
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

impl AsyncWrite for AcceptedConnection {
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
