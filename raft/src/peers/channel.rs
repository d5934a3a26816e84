//! Opens gRPC connections to peers, for handshakes, snapshots and operators' calls.
//!
//! tonic would open its own TCP sockets. This connector uses the environment's network instead, so
//! gRPC also runs in the simulation. The file also has the HTTP/2 settings that client and server
//! share.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use hyper_util::rt::TokioIo;
use tonic::transport::{Channel, Endpoint, Uri};

use crate::env::{Net, NetStream};

/// The flow-control window of a connection and of each of its streams.
pub(super) const WINDOW_BYTES: u32 = 8 << 20;
/// The HTTP/2 frame size. The default of 16 KiB would cost many system calls per batch.
pub(super) const HTTP_FRAME_BYTES_MAX: u32 = 1 << 20;
/// A peer that answers no HTTP/2 ping for this long is considered gone.
const KEEPALIVE_TIMEOUT: Duration = Duration::from_secs(2);
const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(1);

/// Connects to a peer's gRPC service at `host:port`.
///
/// # Errors
/// If the address is invalid, or no connection is made within a second.
pub async fn connect(net: Arc<dyn Net>, address: &str) -> Result<Channel, tonic::transport::Error> {
    let endpoint = Endpoint::try_from(format!("http://{address}"))?
        .connect_timeout(super::CONNECT_TIMEOUT)
        .tcp_nodelay(true)
        .initial_stream_window_size(WINDOW_BYTES)
        .initial_connection_window_size(WINDOW_BYTES)
        .max_frame_size(HTTP_FRAME_BYTES_MAX)
        .http2_keep_alive_interval(KEEPALIVE_INTERVAL)
        .keep_alive_timeout(KEEPALIVE_TIMEOUT)
        .keep_alive_while_idle(true);
    endpoint.connect_with_connector(Connector { net, address: address.to_owned() }).await
}

#[derive(Clone)]
struct Connector {
    net: Arc<dyn Net>,
    address: String,
}

impl tower_service::Service<Uri> for Connector {
    type Response = TokioIo<Box<dyn NetStream>>;
    type Error = io::Error;
    type Future = Pin<Box<dyn Future<Output = Result<Self::Response, io::Error>> + Send>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), io::Error>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, _: Uri) -> Self::Future {
        let Connector { net, address } = self.clone();
        Box::pin(async move {
            tokio::time::timeout(super::CONNECT_TIMEOUT, net.connect_node(&address))
                .await
                .map_err(|_| io::Error::from(io::ErrorKind::TimedOut))?
                .map(TokioIo::new)
        })
    }
}
