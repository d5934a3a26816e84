//! Accepts connections on the peer port, and sorts them by protocol.
//!
//! Direct streams (`peers/direct`) and gRPC share this port, so operators need to open only one.
//! After the TLS handshake, the first byte tells them apart. A gRPC connection is handed to tonic.
//! A direct stream is authorised here, and served by its own task (`frames.rs`).

use std::io::{self, ErrorKind, IoSlice};
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;

use futures::stream::{self, Stream, StreamExt};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::sync::mpsc;
use tokio::time::timeout;
use tonic::transport::server::Connected;

use super::frames::read_frames;
use super::{PeerServer, REPLIES_MAX};
use crate::env::{AcceptedConnection, Acceptor, ConnectionCaller, Listener, PortBudget};
use crate::peers::{direct, pb};
use crate::types::NodeId;

/// The limit on connections of peers and operators. It allows several for each node of a large
/// cluster.
const CONNECTIONS_MAX: usize = 1024;
/// How long a client may take for the preface of its protocol.
const PREFACE_TIMEOUT: Duration = Duration::from_secs(10);
/// The timeout for a TLS handshake, which occupies a connection slot.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(5);

/// Returns the stream of authenticated gRPC connections. Direct streams get their own tasks.
/// Handshakes run concurrently, and one extra accept is always pending, so that idle connections
/// are evicted.
pub(super) fn incoming(
    listener: Box<dyn Listener>,
    service: PeerServer,
) -> impl Stream<Item = io::Result<GrpcConnection>> {
    // Only handshakes count, so the smallest budget is enough.
    let acceptor = Acceptor::new(listener, PortBudget::new(CONNECTIONS_MAX, Some(0)));
    let accepted =
        stream::unfold(
            acceptor,
            |acceptor| async move { Some((acceptor.accept().await, acceptor)) },
        );
    let sorted = accepted.map(move |accepted| service.clone().dispatch(accepted));
    sorted.buffer_unordered(CONNECTIONS_MAX + 1).filter_map(async |sorted| {
        let rejected = |error: &io::Error| tracing::debug!(%error, "rejected a connection");
        sorted.inspect_err(rejected).ok().flatten().map(GrpcConnection).map(Ok)
    })
}

impl PeerServer {
    /// Returns the connection if it is gRPC, and serves it otherwise.
    async fn dispatch(
        self,
        accepted: AcceptedConnection,
    ) -> io::Result<Option<AcceptedConnection>> {
        let env = self.peers.env();
        let accepted = accepted.identified(&*env.net, HANDSHAKE_TIMEOUT).await?;
        if matches!(accepted.caller(), ConnectionCaller::Unauthenticated) {
            return Ok(None);
        }
        let mut accepted = accepted.expect_preface(direct::PREFACE.len(), PREFACE_TIMEOUT);
        if accepted.first_byte().await? != Some(direct::PREFACE[0]) {
            return Ok(Some(accepted));
        }
        tokio::spawn(async move {
            if let Some(Err(error)) = self.stop.run_until_cancelled(self.serve(accepted)).await {
                tracing::debug!(%error, "a peer's stream broke");
            }
        });
        Ok(None)
    }

    /// Serves a direct stream until one of its directions ends.
    async fn serve(&self, accepted: AcceptedConnection) -> io::Result<()> {
        let certified = accepted.caller().clone();
        let (mut reader, mut writer) = direct::split(accepted);
        let Some(open) = timeout(PREFACE_TIMEOUT, reader.read_handshake()).await?? else {
            return Ok(());
        };
        let admitted = self.admit(&certified, &open);
        let (level, rejection) = match &admitted {
            Ok(_) => (self.peers.env().level.0, String::new()),
            Err(rejection) => (0, rejection.message().to_owned()),
        };
        writer.open(pb::Opened { level, rejection }).await?;
        let Ok(caller) = admitted else { return Ok(()) };
        let frames = stream::unfold(&mut reader, |reader| async move {
            let frames = reader.frames().await;
            Some((frames.inspect_err(|error| log_stream_end(caller, error)).ok()?, reader))
        });
        let (replies, mut outgoing) = mpsc::channel(REPLIES_MAX);
        tokio::select! {
            // The writer comes first, because a busy reader could starve it. It yields after each
            // message.
            biased;
            ended = writer.send_all(&mut outgoing, |_| ()) => ended,
            () = read_frames(caller, frames, self.inbound.clone(), replies) => Ok(()),
        }
    }
}

/// Logs why a stream ends. A hang-up is normal when the other node stops, so it gets the lowest
/// level.
fn log_stream_end(caller: NodeId, error: &io::Error) {
    match error.kind() {
        ErrorKind::InvalidData => {
            tracing::warn!(%caller, %error, "a node sent an invalid message; closing its stream");
        }
        ErrorKind::TimedOut => tracing::info!(%caller, "a node's stream timed out; closing it"),
        _ => tracing::debug!(%caller, %error, "a node's stream ended"),
    }
}

/// An accepted connection for tonic. It attaches the caller's identity to each request.
pub(super) struct GrpcConnection(pub(super) AcceptedConnection);

impl Connected for GrpcConnection {
    type ConnectInfo = ConnectionCaller;

    fn connect_info(&self) -> ConnectionCaller {
        self.0.caller().clone()
    }
}

impl AsyncRead for GrpcConnection {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_read(cx, buf)
    }
}

impl AsyncWrite for GrpcConnection {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.0).poll_write(cx, buf)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bufs: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.0).poll_write_vectored(cx, bufs)
    }

    fn is_write_vectored(&self) -> bool {
        self.0.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_shutdown(cx)
    }
}
