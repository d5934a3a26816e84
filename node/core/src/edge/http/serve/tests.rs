//! Tests the timeouts of the connection loop: stalled and silent clients are disconnected, but slow
//! clients and quiet streams are not. Clients use an in-memory pipe and paused tokio time.
//!
use std::io;

use api_wire::protocol::Body;
use futures::{FutureExt, StreamExt, stream};
use http_body_util::{BodyExt, Empty};
use hyper::client::conn::{http1, http2};
use hyper_util::rt::TokioExecutor;
use parking_lot::Mutex;
use raft::env::tls::ServerTls;
use raft::env::{Acceptor, BoxFuture, Listener, NetStream, PortBudget};
use tokio::io::DuplexStream;

use super::outgoing::WRITE_TIMEOUT;
use super::*;
use crate::http_client::get;

/// A listener that accepts a single connection.
struct SingleUseListener(Mutex<Option<DuplexStream>>);

impl Listener for SingleUseListener {
    fn accept<'a>(&'a self) -> BoxFuture<'a, io::Result<(Box<dyn NetStream>, String)>> {
        let stream = self.0.lock().take();
        match stream {
            Some(stream) => {
                let stream: Box<dyn NetStream> = Box::new(stream);
                async { Ok((stream, "a client".to_owned())) }.boxed()
            }
            None => std::future::pending().boxed(),
        }
    }

    fn local_address(&self) -> io::Result<String> {
        Err(io::ErrorKind::Unsupported.into())
    }
}

/// Returns the client's end of a connection, and the port that it is connected to.
fn connected(tls: Option<Arc<ServerTls>>) -> (DuplexStream, HttpPort) {
    let (near, far) = tokio::io::duplex(1 << 10);
    let acceptor =
        Acceptor::new(Box::new(SingleUseListener(Mutex::new(Some(far)))), PortBudget::new(1, None));
    (near, HttpPort::new(acceptor, tls))
}

/// The response that a client receives when the server answers with `body`.
async fn served(body: Body) -> Response<Bytes> {
    serving(body, async |near| get(near, "localhost", "/", &[]).await.unwrap()).await
}

/// Runs a client whose first request is answered with this body.
async fn serving<T>(body: Body, client: impl AsyncFnOnce(DuplexStream) -> T) -> T {
    let (near, port) = connected(None);
    let body = Arc::new(Mutex::new(Some(body)));
    let service = || {
        let body = body.clone();
        move |_| std::future::ready(Response::new(body.lock().take().unwrap_or_default()))
    };
    let end = CancellationToken::new();
    let stop = ShutdownSignals { drain: end.clone(), end };
    tokio::select! {
        biased;
        () = serve(&port, stop, service) => unreachable!("nobody stops it"),
        result = client(near) => result,
    }
}

/// Sends a request and returns the reply's unread body. An HTTP/2 client keeps answering pings.
async fn unread(near: DuplexStream, is_http2: bool) -> Incoming {
    let request = Request::get("http://localhost/").body(Empty::<Bytes>::new()).unwrap();
    let response = if is_http2 {
        let handshake = http2::handshake(TokioExecutor::new(), TokioIo::new(near));
        let (mut sender, connection) = handshake.await.unwrap();
        tokio::spawn(connection);
        sender.send_request(request).await
    } else {
        let (mut sender, connection) = http1::handshake(TokioIo::new(near)).await.unwrap();
        tokio::spawn(connection);
        sender.send_request(request).await
    };
    response.unwrap().into_body()
}

/// A whole body and a stream, each with these bytes. They exceed an HTTP/2 client's window.
fn large_bodies(bytes: &Bytes) -> [(Body, bool); 4] {
    let events = || {
        let events = stream::iter([bytes.clone()]).chain(stream::pending());
        Body::Events(Box::pin(events))
    };
    let whole = || Body::Whole(bytes.clone());
    [(whole(), false), (whole(), true), (events(), false), (events(), true)]
}

#[tokio::test(start_paused = true)]
async fn a_client_that_does_not_read_is_disconnected() {
    let bytes = Bytes::from(vec![0; 4 << 20]);
    for (body, is_http2) in large_bodies(&bytes) {
        let client = async |near| {
            let body = unread(near, is_http2).await;
            sleep(WRITE_TIMEOUT + Duration::from_secs(1)).await;
            let rest = tokio::time::timeout(Duration::from_secs(1), body.collect()).await;
            assert!(matches!(rest, Ok(Err(_))), "HTTP/2: {is_http2}");
        };
        serving(body, client).await;
    }
    assert!(bytes.is_unique(), "a reply is still in memory");
}

#[tokio::test(start_paused = true)]
async fn a_slow_client_gets_all_of_its_reply() {
    let bytes = Bytes::from(vec![0; 4 << 20]);
    for (body, is_http2) in large_bodies(&bytes) {
        let client = async |near| {
            let (mut body, mut left) = (unread(near, is_http2).await, bytes.len());
            while left > 0 {
                let frame = body.frame().await.unwrap().unwrap().into_data().unwrap();
                left -= frame.len();
                // The client reads 50 kB a second.
                sleep(Duration::from_micros(20 * frame.len() as u64)).await;
            }
        };
        serving(body, client).await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_stream_may_be_silent_for_longer_than_an_idle_connection() {
    let events = stream::iter(["first ", "second"]).then(|event| async move {
        tokio::time::sleep(2 * (IDLE_TIMEOUT + CLOSE_TIMEOUT)).await;
        Bytes::from_static(event.as_bytes())
    });
    let response = served(Body::Events(Box::pin(events))).await;
    assert_eq!(response.body().as_ref(), b"first second");
    assert_eq!(response.headers()["transfer-encoding"], "chunked");
}

#[tokio::test(start_paused = true)]
async fn a_whole_body_is_sent_with_its_length() {
    let response = served(Body::Whole(Bytes::from_static(b"all"))).await;
    assert_eq!(response.body().as_ref(), b"all");
    assert_eq!(response.headers()["content-length"], "3");
    assert_eq!(served(Body::default()).await.headers()["content-length"], "0");
}

/// The client has sent no byte, so the port is still waiting to detect TLS.
#[tokio::test(start_paused = true)]
async fn a_silent_connection_ends_with_the_node_or_when_its_time_is_up() {
    let made = rcgen::generate_simple_self_signed(["localhost".to_owned()]).unwrap();
    let tls = ServerTls::new(&made.cert.pem(), &made.signing_key.serialize_pem());
    let tls = Arc::new(tls.unwrap());
    for (drains, ends) in [(true, false), (false, true), (false, false)] {
        let (_near, port) = connected(Some(tls.clone()));
        let stop =
            ShutdownSignals { drain: CancellationToken::new(), end: CancellationToken::new() };
        if drains {
            stop.drain.cancel();
        }
        if ends {
            stop.end.cancel();
        }
        assert!(port.accept().await.open(&stop).await.is_none());
    }
}
