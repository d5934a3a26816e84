//! HTTP connections, by one set of rules on every port of a node: a bound on how many there are,
//! and an end for those that are idle or do not take their replies.

use std::convert::Infallible;
use std::future::poll_fn;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::task::Poll;
use std::time::Duration;

use api_wire::endpoint::Scheme;
use bytes::Bytes;
use futures::FutureExt;
use futures::future::select;
use http::{Request, Response};
use hyper::body::{Body, Incoming};
use hyper::service::service_fn;
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use hyper_util::server::conn::auto;
use raft::env::Accepted;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use super::port::{Opening, Port};

mod outgoing;

use outgoing::{Outgoing, Unwritten};

/// A connection without a request under way is closed after this time, whether it has sent nothing
/// at all, half of a request's head, or a thousand requests. Clients' own pools must give up first,
/// or a request meets a closed connection: those of Java and nginx do so after 60 s, Go's after 90
/// s.
pub(super) const IDLE_TIMEOUT: Duration = Duration::from_secs(120);
/// How long a connection that was asked to end may take to send what is left of its last answer.
const GOODBYE_TIMEOUT: Duration = Duration::from_secs(5);
/// How often an HTTP/2 connection is asked whether its client is there.
const HTTP2_PING_INTERVAL: Duration = Duration::from_secs(20);
/// Concurrent requests on one HTTP/2 connection.
const HTTP2_STREAMS_MAX: u32 = 256;

/// When to stop.
#[derive(Clone)]
pub struct Stop {
    /// From then on, no connection comes in, and each ends once its requests are answered.
    pub drain: CancellationToken,
    /// Then all end at once.
    pub end: CancellationToken,
}

/// Serves connections until [`Stop::drain`]; those that are open then go on until [`Stop::end`].
/// Each gets a service of its own from `service`. Requests that came over TLS have
/// [`Scheme::Https`] as an extension.
pub async fn serve<S, F, B>(port: &Port, stop: Stop, service: impl Fn() -> S)
where
    S: Fn(Request<Incoming>) -> F + Send + Sync + 'static,
    F: Future<Output = Response<B>> + Send + 'static,
    B: Body<Data = Bytes, Error: std::error::Error + Send + Sync> + Send + Unpin + 'static,
{
    while let Some(opening) = stop.drain.run_until_cancelled(port.accept()).await {
        tokio::spawn(welcome(opening, stop.clone(), service()));
    }
}

async fn welcome<S, F, B>(opening: Opening, stop: Stop, answer: S)
where
    S: Fn(Request<Incoming>) -> F + Send + Sync + 'static,
    F: Future<Output = Response<B>> + Send + 'static,
    B: Body<Data = Bytes, Error: std::error::Error + Send + Sync> + Send + Unpin + 'static,
{
    let Some((accepted, scheme)) = opening.open(&stop).await else {
        return;
    };
    let answer = move |mut request: Request<Incoming>| {
        if scheme == Scheme::Https {
            request.extensions_mut().insert(scheme);
        }
        answer(request)
    };
    converse(accepted, stop, answer).await;
}

/// Serves one connection until it ends, or has to.
pub async fn converse<S, F, B>(accepted: Accepted, stop: Stop, answer: S)
where
    S: Fn(Request<Incoming>) -> F + Send + Sync + 'static,
    F: Future<Output = Response<B>> + Send + 'static,
    B: Body<Data = Bytes, Error: std::error::Error + Send + Sync> + Send + Unpin + 'static,
{
    let under_way = Arc::new(AtomicUsize::new(0));
    let unwritten = Arc::new(Unwritten::default());
    let service = service_fn(|request| {
        let (counted, unwritten) = (Counted::new(&under_way), unwritten.clone());
        // An `async` block would hold the future twice: as its capture, and while it awaits it.
        answer(request).map(move |answer| {
            Ok::<_, Infallible>(answer.map(|body| Outgoing::new(body, counted, unwritten)))
        })
    });
    let server = server();
    let crowd = accepted.eviction_signal();
    let mut connection = pin!(server.serve_connection(TokioIo::new(accepted), service));
    // A timer that is moved costs less than a new one after each request.
    let (mut overdue, mut crowded) = (pin!(sleep(IDLE_TIMEOUT)), pin!(crowd.evicted()));
    let (mut is_idle, mut is_ending) = (true, false);
    let (mut end, mut drain) = (pin!(stop.end.cancelled()), pin!(stop.drain.cancelled()));
    let mut stalled = pin!(unwritten.stalled());
    let ended = loop {
        tokio::select! {
            // The connection comes first: only then is it known whether it is idle.
            biased;
            ended = connection.as_mut() => break ended,
            () = end.as_mut() => return,
            () = stalled.as_mut(), if !is_idle || !unwritten.is_empty() => {
                tracing::debug!("closing the connection of a client that does not read");
                return;
            }
            () = becomes(&under_way, !is_idle) => {
                is_idle = !is_idle;
                if is_idle {
                    overdue.as_mut().reset(Instant::now() + IDLE_TIMEOUT);
                    crowded.set(crowd.evicted());
                }
            }
            _ = select(crowded.as_mut(), overdue.as_mut()), if is_idle => {
                if is_ending {
                    return;
                }
                is_ending = true;
                connection.as_mut().graceful_shutdown();
                overdue.as_mut().reset(Instant::now() + GOODBYE_TIMEOUT);
                crowded.set(crowd.evicted());
            }
            () = drain.as_mut(), if !is_ending => {
                is_ending = true;
                connection.as_mut().graceful_shutdown();
            }
        }
    };
    if let Err(error) = ended {
        tracing::debug!(%error, "a client's connection broke");
    }
}

fn server() -> auto::Builder<TokioExecutor> {
    let mut server = auto::Builder::new(TokioExecutor::new());
    // hyper's `pipeline_flush` stays off: it copies replies into a buffer that has no bound.
    server.http1().timer(TokioTimer::new());
    // `IDLE_TIMEOUT` holds for heads, too.
    server.http1().header_read_timeout(None::<Duration>);
    server
        .http2()
        .timer(TokioTimer::new())
        .keep_alive_interval(HTTP2_PING_INTERVAL)
        .max_concurrent_streams(HTTP2_STREAMS_MAX);
    server
}

/// Ends when there are no requests under way, or when there are some. It needs no waker: each
/// change comes with work for the connection, which the same task does.
async fn becomes(under_way: &AtomicUsize, idle: bool) {
    poll_fn(|_| match (under_way.load(Ordering::Relaxed) == 0) == idle {
        true => Poll::Ready(()),
        false => Poll::Pending,
    })
    .await;
}

/// A request under way.
struct Counted(Arc<AtomicUsize>);

impl Counted {
    fn new(under_way: &Arc<AtomicUsize>) -> Counted {
        under_way.fetch_add(1, Ordering::Relaxed);
        Counted(under_way.clone())
    }
}

impl Drop for Counted {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests;
