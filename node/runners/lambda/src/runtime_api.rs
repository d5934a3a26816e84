//! AWS's Runtime API for one process, on a loopback port of its own.

use std::convert::Infallible;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::time::Duration;

use api_lambda::runner::{FunctionInvocation, InvocationEnd, PAYLOAD_BYTES_MAX};
use bytes::Bytes;
use http::{HeaderValue, Request, StatusCode};
use http_body_util::{BodyExt, Full, LengthLimitError, Limited};
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use node_core::http_client::OUTBOUND_HEADER;
use tokio::net::TcpListener;
use tokio::sync::{mpsc, oneshot};
use tokio::task::{JoinSet, spawn_blocking};

use crate::failure::ProcessFailure;
use crate::sandbox::peer;

const CONNECTIONS_MAX: usize = 8;
const ACCEPT_PAUSE: Duration = Duration::from_millis(100);

type Response = http::Response<Full<Bytes>>;
/// Answers a [`RuntimeCall`]. Dropping it rejects the call.
pub(crate) type RuntimeReply = oneshot::Sender<Response>;

/// A request of the runtime client.
pub(crate) enum RuntimeCall {
    /// It waits for an event.
    Next,
    /// The handler returned or threw.
    Done { request_id: String, ending: InvocationEnd, payload: Bytes },
    /// The process cannot go on.
    Fatal(ProcessFailure),
}

/// A server. Dropping it closes its port and its connections.
pub(crate) struct RuntimeApi {
    pub(crate) calls: mpsc::Receiver<(RuntimeCall, RuntimeReply)>,
    _server: JoinSet<()>,
}

impl RuntimeApi {
    pub(crate) fn bind() -> io::Result<std::net::TcpListener> {
        std::net::TcpListener::bind((Ipv4Addr::LOCALHOST, 0))
    }

    /// With the id of a sandbox's `launcher`, it serves only the processes in that sandbox.
    pub(crate) fn start(
        listener: std::net::TcpListener,
        launcher: Option<u32>,
    ) -> io::Result<RuntimeApi> {
        listener.set_nonblocking(true)?;
        let address = listener.local_addr()?;
        let (sender, calls) = mpsc::channel(1);
        let mut server = JoinSet::new();
        server.spawn(serve(TcpListener::from_std(listener)?, address, launcher, sender));
        Ok(RuntimeApi { calls, _server: server })
    }
}

async fn serve(
    listener: TcpListener,
    address: SocketAddr,
    launcher: Option<u32>,
    calls: mpsc::Sender<(RuntimeCall, RuntimeReply)>,
) {
    let mut connections = JoinSet::new();
    loop {
        if connections.len() == CONNECTIONS_MAX {
            connections.join_next().await;
        }
        let Ok((stream, from)) = listener.accept().await else {
            tokio::time::sleep(ACCEPT_PAUSE).await;
            continue;
        };
        if let Some(launcher) = launcher {
            let is_own = spawn_blocking(move || peer::is_within(launcher, from, address));
            if !is_own.await.unwrap_or_default() {
                continue;
            }
        }
        let _ = stream.set_nodelay(true);
        let calls = calls.clone();
        let service = service_fn(move |request| answer(request, calls.clone()));
        // Shell scripts look for the headers as AWS spells them.
        let mut http = http1::Builder::new();
        connections
            .spawn(http.title_case_headers(true).serve_connection(TokioIo::new(stream), service));
    }
}

async fn answer(
    request: Request<Incoming>,
    calls: mpsc::Sender<(RuntimeCall, RuntimeReply)>,
) -> Result<Response, Infallible> {
    let Some(call) = parse(request).await else {
        return Ok(json(StatusCode::NOT_FOUND, r#"{"errorType":"NotFound"}"#));
    };
    let (reply, response) = oneshot::channel();
    let _ = calls.send((call, reply)).await;
    let rejection = r#"{"errorMessage":"Invalid request ID","errorType":"InvalidRequestID"}"#;
    Ok(response.await.unwrap_or_else(|_| json(StatusCode::BAD_REQUEST, rejection)))
}

async fn parse(request: Request<Incoming>) -> Option<RuntimeCall> {
    let (head, body) = request.into_parts();
    // Web pages can reach loopback ports, directly or under a host name of their own.
    let host = head.headers.get("host").and_then(|host| host.to_str().ok()?.split(':').next());
    if head.headers.contains_key("sec-fetch-site") || host.is_some_and(|host| host != "127.0.0.1") {
        return None;
    }
    // A subscriber can make a node on this machine post to any port.
    if head.headers.contains_key(OUTBOUND_HEADER) {
        return None;
    }
    let path = Vec::from_iter(head.uri.path().strip_prefix("/2018-06-01/runtime/")?.split('/'));
    let payload = match Limited::new(body, PAYLOAD_BYTES_MAX).collect().await {
        Ok(body) => body.to_bytes(),
        Err(error) => {
            return error
                .is::<LengthLimitError>()
                .then(|| RuntimeCall::Fatal(ProcessFailure::result_too_large()));
        }
    };
    let (id, ending) = match (head.method.as_str(), &path[..]) {
        ("GET", ["invocation", "next"]) => return Some(RuntimeCall::Next),
        ("POST", ["init", "error"]) => {
            return Some(RuntimeCall::Fatal(ProcessFailure::Init(payload)));
        }
        ("POST", ["invocation", id, "response"]) => (*id, InvocationEnd::Succeeded),
        ("POST", ["invocation", id, "error"]) => (*id, InvocationEnd::Failed),
        _ => return None,
    };
    Some(RuntimeCall::Done { request_id: id.to_owned(), ending, payload })
}

/// The answer to [`RuntimeCall::Next`].
pub(crate) fn event(invocation: &FunctionInvocation, deadline_ms: u64) -> Response {
    let mut response = json(StatusCode::OK, invocation.payload.clone());
    // JSON may have line breaks between its tokens, but a header may not.
    let context = invocation.client_context.as_ref().map(|json| json.replace(['\r', '\n'], " "));
    for (name, value) in [
        ("lambda-runtime-aws-request-id", Some(&invocation.request_id)),
        ("lambda-runtime-deadline-ms", Some(&deadline_ms.to_string())),
        ("lambda-runtime-invoked-function-arn", Some(&invocation.invoked_arn)),
        ("lambda-runtime-client-context", context.as_ref()),
        ("lambda-runtime-trace-id", Some(&invocation.trace)),
    ] {
        if let Some(Ok(value)) = value.map(HeaderValue::try_from) {
            response.headers_mut().insert(name, value);
        }
    }
    response
}

/// The answer to [`RuntimeCall::Done`].
pub(crate) fn accepted() -> Response {
    json(StatusCode::ACCEPTED, r#"{"status":"OK"}"#)
}

fn json(status: StatusCode, body: impl Into<Bytes>) -> Response {
    let mut response = Response::new(Full::new(body.into()));
    *response.status_mut() = status;
    response.headers_mut().insert("content-type", HeaderValue::from_static("application/json"));
    response
}
