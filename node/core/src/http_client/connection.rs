//! A single HTTP/1.1 connection, outside the pool.
//!
//! It is for callers that open the stream themselves, for example with their own TLS settings. It
//! has no retries and no timeout, so the caller must set its own deadline.

use anyhow::Context;
use bytes::Bytes;
use http::{Request, Response};
use http_body_util::{BodyExt, Full, Limited};
use hyper::body::Incoming;
use hyper::client::conn::http1::{SendRequest, handshake};
use hyper_util::rt::TokioIo;
use raft::env::NetStream;

/// The largest response that [`get`] expects: the status of a node with many replicas.
const RESPONSE_BYTES_MAX: usize = 64 << 20;

/// Sends one request at a time over a stream that the caller has connected.
pub struct HttpConnection(SendRequest<Full<Bytes>>);

impl HttpConnection {
    /// Speaks HTTP on `stream` until the connection is dropped.
    ///
    /// # Errors
    /// If the stream breaks.
    pub async fn open(stream: impl NetStream + 'static) -> anyhow::Result<HttpConnection> {
        let (sender, connection) = handshake(TokioIo::new(stream)).await?;
        // A connection error also fails the request in progress.
        tokio::spawn(connection);
        Ok(HttpConnection(sender))
    }

    /// Sends a request, whose headers must name the host. The response's body is still to be read.
    ///
    /// # Errors
    /// If the connection breaks, or the response is not HTTP.
    pub async fn send(&mut self, request: Request<Bytes>) -> anyhow::Result<Response<Incoming>> {
        self.0.ready().await?;
        Ok(self.0.send_request(request.map(Full::new)).await?)
    }
}

/// Reads a whole body.
///
/// # Errors
/// If the body breaks off, or is longer than `bytes_max`.
pub async fn read_body(body: Incoming, bytes_max: usize) -> anyhow::Result<Bytes> {
    let body = Limited::new(body, bytes_max).collect().await;
    let body = body.map_err(|error| anyhow::anyhow!(error));
    Ok(body.context("the answer broke off")?.to_bytes())
}

/// Sends one GET request over `stream`, and reads the whole response, whatever its status.
///
/// # Errors
/// If the request is malformed, the connection breaks, or the response is not HTTP or too long.
pub async fn get(
    stream: impl NetStream + 'static,
    host: &str,
    path: &str,
    headers: &[(&str, &str)],
) -> anyhow::Result<Response<Bytes>> {
    let mut request = Request::get(path).header(http::header::HOST, host);
    for (name, value) in headers {
        request = request.header(*name, *value);
    }
    let request = request.body(Bytes::new())?;
    let mut connection = HttpConnection::open(stream).await?;
    let (head, body) = connection.send(request).await?.into_parts();
    Ok(Response::from_parts(head, read_body(body, RESPONSE_BYTES_MAX).await?))
}
