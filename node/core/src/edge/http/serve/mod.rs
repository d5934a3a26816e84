//! The connection loop that every HTTP port of a node uses, for HTTP/1 and HTTP/2.
//!
//! hyper speaks the protocol. This module keeps connections from holding resources forever. It
//! charges HTTP/2 streams to the port's memory budget. It closes connections that are idle, that
//! the budget evicts, or that do not read their replies. It also drains connections at shutdown.

use std::convert::Infallible;
use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::task::{Context, Poll};
use std::time::Duration;

use api_wire::endpoint::UrlScheme;
use bytes::Bytes;
use futures::FutureExt;
use futures::future::select;
use http::{Request, Response, Version};
use hyper::body::{Body, Incoming};
use hyper::rt::Executor;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::server::conn::auto;
use raft::env::{AcceptedConnection, BUFFER_BYTES_MAX, ConnectionMeter, MemoryCharge};
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use super::port::{HttpPort, PendingConnection};

mod outgoing;

use outgoing::{OutgoingBody, UnwrittenPieces};

/// A connection with no request in progress is closed after this time, even if it has sent a
/// partial request head. Client pools must time out first, or a request could hit a closed
/// connection. Java and nginx do so after 60 s, Go after 90 s.
pub(super) const IDLE_TIMEOUT: Duration = Duration::from_secs(120);
/// How long a closing connection may take to finish its last response.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(5);
/// The interval between keep-alive pings on an HTTP/2 connection.
const HTTP2_PING_INTERVAL: Duration = Duration::from_secs(20);
/// The most concurrent requests on one HTTP/2 connection.
const HTTP2_STREAMS_MAX: u32 = 256;
/// The memory charged for an HTTP/2 request, and for each header field in addition to its text.
const STREAM_BYTES: usize = 8 << 10;
const FIELD_BYTES: usize = 128;

/// The two stages of shutdown.
#[derive(Clone)]
pub struct ShutdownSignals {
    /// Stops accepting connections, and closes each open one once its requests are answered.
    pub drain: CancellationToken,
    /// Closes all connections immediately.
    pub end: CancellationToken,
}

/// Accepts connections until [`ShutdownSignals::drain`], and serves open ones until
/// [`ShutdownSignals::end`]. Each gets its own service from `service`. Requests carry the client's
/// `IpAddr` as an extension, and over TLS also [`UrlScheme::Https`].
pub async fn serve<S, F, B>(port: &HttpPort, stop: ShutdownSignals, service: impl Fn() -> S)
where
    S: Fn(Request<Incoming>) -> F + Send + Sync + 'static,
    F: Future<Output = Response<B>> + Send + 'static,
    B: Body<Data = Bytes, Error: std::error::Error + Send + Sync> + Send + Unpin + 'static,
{
    while let Some(opening) = stop.drain.run_until_cancelled(port.accept()).await {
        tokio::spawn(open_and_serve(opening, stop.clone(), service()));
    }
}

async fn open_and_serve<S, F, B>(opening: PendingConnection, stop: ShutdownSignals, answer: S)
where
    S: Fn(Request<Incoming>) -> F + Send + Sync + 'static,
    F: Future<Output = Response<B>> + Send + 'static,
    B: Body<Data = Bytes, Error: std::error::Error + Send + Sync> + Send + Unpin + 'static,
{
    let Some((accepted, scheme)) = opening.open(&stop).await else {
        return;
    };
    let address = accepted.address();
    let answer = move |mut request: Request<Incoming>| {
        if let Some(address) = address {
            request.extensions_mut().insert(address);
        }
        if scheme == UrlScheme::Https {
            request.extensions_mut().insert(scheme);
        }
        answer(request)
    };
    converse(accepted, stop, answer).await;
}

/// Serves one connection until it ends or must be closed. Requests carry its [`ConnectionMeter`] as
/// an extension.
pub async fn converse<S, F, B>(accepted: AcceptedConnection, stop: ShutdownSignals, answer: S)
where
    S: Fn(Request<Incoming>) -> F + Send + Sync + 'static,
    F: Future<Output = Response<B>> + Send + 'static,
    B: Body<Data = Bytes, Error: std::error::Error + Send + Sync> + Send + Unpin + 'static,
{
    let in_progress = Arc::new(AtomicUsize::new(0));
    let unwritten = Arc::new(UnwrittenPieces::default());
    let memory = accepted.connection().clone();
    let service = service_fn(|mut request| {
        let (counted, unwritten) =
            (RequestGuard::new(&in_progress, &memory, &request), unwritten.clone());
        request.extensions_mut().insert(memory.clone());
        // An `async` block would hold the future twice: as its capture, and while it awaits it.
        answer(request).map(move |answer| {
            Ok::<_, Infallible>(answer.map(|body| OutgoingBody::new(body, counted, unwritten)))
        })
    });
    let server = server(memory.eviction());
    let eviction_signal = accepted.eviction_signal();
    let mut connection = pin!(server.serve_connection(TokioIo::new(accepted), service));
    // Resetting a timer is cheaper than creating one after each request.
    let room_needed = || async {
        select(pin!(eviction_signal.evicted()), pin!(memory.account_over_limit())).await;
    };
    let (mut overdue, mut crowded) = (pin!(sleep(IDLE_TIMEOUT)), pin!(room_needed()));
    let (mut is_idle, mut is_ending) = (true, false);
    let (mut end, mut drain) = (pin!(stop.end.cancelled()), pin!(stop.drain.cancelled()));
    let (mut stalled, mut evicted) =
        (pin!(unwritten.stalled()), pin!(memory.eviction().cancelled()));
    // `select!` in a loop would poll everything again each time that a request begins or ends.
    let ended = poll_fn(|context| {
        loop {
            // Poll the connection first: only then do we know whether it is idle.
            if let Poll::Ready(ended) = connection.as_mut().poll(context) {
                return Poll::Ready(ended);
            }
            if is_ready(&mut end, context) || is_ready(&mut evicted, context) {
                return Poll::Ready(Ok(()));
            }
            // The counter needs no waker, because each change comes with work for the connection.
            let was_idle =
                std::mem::replace(&mut is_idle, in_progress.load(Ordering::Relaxed) == 0);
            if (!is_idle || !unwritten.is_empty()) && is_ready(&mut stalled, context) {
                tracing::debug!("closing the connection of a client that does not read");
                return Poll::Ready(Ok(()));
            }
            if is_idle && !was_idle {
                overdue.as_mut().reset(Instant::now() + IDLE_TIMEOUT);
                crowded.set(room_needed());
            }
            if is_idle && (is_ready(&mut crowded, context) || is_ready(&mut overdue, context)) {
                if is_ending {
                    return Poll::Ready(Ok(()));
                }
                overdue.as_mut().reset(Instant::now() + CLOSE_TIMEOUT);
                crowded.set(room_needed());
            } else if is_ending || !is_ready(&mut drain, context) {
                return Poll::Pending;
            }
            is_ending = true;
            connection.as_mut().graceful_shutdown();
        }
    })
    .await;
    if let Err(error) = ended {
        tracing::debug!(%error, "a client's connection broke");
    }
}

fn server(eviction: &CancellationToken) -> auto::Builder<StreamExecutor> {
    let mut server = auto::Builder::new(StreamExecutor(eviction.clone()));
    // hyper's `pipeline_flush` stays off: it copies replies into a buffer that has no bound.
    server.http1().timer(TokioTimer::new()).max_buf_size(BUFFER_BYTES_MAX);
    // `IDLE_TIMEOUT` also covers request heads.
    server.http1().header_read_timeout(None::<Duration>);
    server
        .http2()
        .timer(TokioTimer::new())
        .keep_alive_interval(HTTP2_PING_INTERVAL)
        .max_concurrent_streams(HTTP2_STREAMS_MAX);
    server
}

fn is_ready<F: Future>(future: &mut Pin<&mut F>, context: &mut Context<'_>) -> bool {
    future.as_mut().poll(context).is_ready()
}

/// Spawns the streams of an HTTP/2 connection until the connection is evicted. hyper starts all
/// streams that have arrived before it yields, so only the executor can drop them in time.
#[derive(Clone)]
struct StreamExecutor(CancellationToken);

impl<F: Future<Output: Send> + Send + 'static> Executor<F> for StreamExecutor {
    fn execute(&self, stream: F) {
        if !self.0.is_cancelled() {
            tokio::spawn(stream);
        }
    }
}

/// Counts a request as in progress until it is dropped.
struct RequestGuard {
    in_progress: Arc<AtomicUsize>,
    memory: ConnectionMeter,
    _stream: Option<MemoryCharge>,
}

impl RequestGuard {
    /// An HTTP/2 head is charged at its decoded size, because one byte can encode a whole field.
    fn new(
        in_progress: &Arc<AtomicUsize>,
        memory: &ConnectionMeter,
        head: &Request<Incoming>,
    ) -> RequestGuard {
        in_progress.fetch_add(1, Ordering::Relaxed);
        let mut stream = None;
        if head.version() == Version::HTTP_2 {
            let fields =
                head.headers().iter().map(|(name, value)| name.as_str().len() + value.len());
            let path = head.uri().path_and_query().map_or(0, |path| path.as_str().len());
            let fields: usize = fields.map(|bytes| FIELD_BYTES + bytes).sum();
            stream = memory.charge(STREAM_BYTES + path + fields);
            if stream.is_none() {
                memory.eviction().cancel();
            }
        } else {
            memory.begin_body();
        }
        RequestGuard { in_progress: in_progress.clone(), memory: memory.clone(), _stream: stream }
    }
}

impl Drop for RequestGuard {
    fn drop(&mut self) {
        self.in_progress.fetch_sub(1, Ordering::Relaxed);
        self.memory.end_request();
    }
}

#[cfg(test)]
mod tests;
