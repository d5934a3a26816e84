//! All outbound HTTP. Workers use [`HttpClient`], which pools connections. Commands and status
//! checks use a single [`HttpConnection`], because they choose its TLS and must not have a request
//! retried.
//!
//! Clients choose some of the URLs, such as a subscription's endpoint. So a node connects only to
//! public addresses, unless its operator allows others. Like AWS, it follows no redirect. No list
//! of addresses could cover every route to the cluster's own ports, such as load balancers. So
//! [`HttpClient`] marks each request with [`OUTBOUND_HEADER`], and those ports reject such
//! requests.

use std::error::Error;
use std::sync::Arc;
use std::time::Duration;

use api_wire::foreign::UserPassword;
use bytes::Bytes;
use futures::future::BoxFuture;
use http::header::{AUTHORIZATION, HeaderMap, HeaderValue, USER_AGENT};
use http::{Method, Request, StatusCode, Uri};
use http_body_util::Full;
use hyper_util::client::legacy::{Builder, Client as Pool, ResponseFuture};
use hyper_util::rt::{TokioExecutor, TokioTimer};
use raft::env::Net;
use ring::rand::SystemRandom;
use tokio_rustls::rustls::RootCertStore;

mod addresses;
mod connect;
mod connection;
mod functions;
mod kubernetes;
mod link;
mod streaming;

pub use connect::ClientCertificate;
use connect::{ClientTlsOptions, HttpConnector};
pub use connection::{HttpConnection, get, read_body};
pub use functions::{CallLimit, FunctionEndpoints, InvocationMode};
pub use kubernetes::KubernetesApi;
pub use streaming::StreamingClient;

/// Every request of an [`HttpClient`] has this header. The peer port need not check for it, because
/// that port does not speak HTTP/1.1, and callers choose no URL of an HTTP/2 client.
pub const OUTBOUND_HEADER: http::HeaderName = http::HeaderName::from_static("x-millrace-outbound");
/// How long an endpoint may take to answer, as on AWS.
pub const TIMEOUT: Duration = Duration::from_secs(15);
/// The pool's idle timeout, and its limit of idle connections per host.
const IDLE_TIMEOUT: Duration = Duration::from_secs(20);
const IDLE_MAX: usize = 32;
/// The default limit on a response's body. A longer body is dropped, and its connection closed.
pub const RESPONSE_BODY_BYTES_MAX: usize = 64 << 10;

/// An HTTP client with a connection pool. Clones share the pool.
#[derive(Clone)]
pub struct HttpClient(Pool<HttpConnector, Full<Bytes>>);

/// An endpoint's response. It is untrusted: read it with [`api_wire::foreign`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EndpointResponse {
    pub status: StatusCode,
    pub headers: HeaderMap,
    /// The body. Empty if it was too long or cut off.
    pub body: Bytes,
}

/// How long a response may take, and how large it may be.
#[derive(Clone, Copy, Debug)]
pub struct ResponseLimits {
    /// The timeout of the whole exchange.
    pub timeout: Duration,
    /// A longer body is dropped.
    pub bytes_max: usize,
}

impl ResponseLimits {
    const DEFAULT: ResponseLimits =
        ResponseLimits { timeout: TIMEOUT, bytes_max: RESPONSE_BODY_BYTES_MAX };
}

impl HttpClient {
    /// A client for HTTP/1.1.
    pub fn new(net: Arc<dyn Net>, allows_private: bool) -> HttpClient {
        let connect = HttpConnector::new(net, allows_private, ClientTlsOptions::default());
        HttpClient(pool().build(connect))
    }

    /// A client for HTTP/2-only services at any address, with an optional client certificate.
    pub fn http2(net: Arc<dyn Net>, identity: Option<ClientCertificate>) -> HttpClient {
        let tls = ClientTlsOptions { http2: true, identity, roots: None };
        let connect = HttpConnector::new(net, true, tls);
        HttpClient(pool().http2_only(true).build(connect))
    }

    /// A client for HTTP/1.1 at any address. It trusts `roots`, or else the machine's CAs.
    pub fn trusting(net: Arc<dyn Net>, roots: Option<RootCertStore>) -> HttpClient {
        let tls = ClientTlsOptions { roots, ..ClientTlsOptions::default() };
        HttpClient(pool().build(HttpConnector::new(net, true, tls)))
    }

    /// Sends a GET, with a bearer token if one is given.
    ///
    /// # Errors
    /// If there is no response, with a human-readable reason.
    pub async fn get(&self, url: &str, token: Option<&str>) -> Result<EndpointResponse, String> {
        let mut request = Request::get(parse(url)?).header(USER_AGENT, "millrace");
        if let Some(token) = token {
            request = request.header(AUTHORIZATION, format!("Bearer {token}"));
        }
        let request = request.body(Full::default()).map_err(|error| reason(&error))?;
        self.exchange(request, ResponseLimits::DEFAULT).await
    }

    /// Sends a POST. Credentials in the URL are sent preemptively, as Basic authentication.
    ///
    /// # Errors
    /// If there is no response, with a human-readable reason.
    pub async fn post(
        &self,
        url: &str,
        headers: HeaderMap,
        body: Bytes,
    ) -> Result<EndpointResponse, String> {
        self.post_within(url, headers, body, ResponseLimits::DEFAULT).await
    }

    /// Like [`HttpClient::post`], with other limits.
    ///
    /// # Errors
    /// If there is no response, with a human-readable reason.
    pub async fn post_within(
        &self,
        url: &str,
        headers: HeaderMap,
        body: Bytes,
        limits: ResponseLimits,
    ) -> Result<EndpointResponse, String> {
        let uri = parse(url)?;
        let authorization = UserPassword::of(&uri).and_then(|credentials| credentials.basic());
        self.send(uri, headers, authorization, body, limits).await
    }

    /// Sends a POST without the URL's credentials. Repeats it with them if the endpoint answers
    /// with a Basic or Digest challenge. AWS's SNS, for example, behaves this way.
    ///
    /// # Errors
    /// If there is no response, with a human-readable reason.
    pub async fn post_to_subscriber(
        &self,
        url: &str,
        headers: &HeaderMap,
        body: Bytes,
    ) -> Result<EndpointResponse, String> {
        let uri = parse(url)?;
        let limits = ResponseLimits::DEFAULT;
        let answer = self.send(uri.clone(), headers.clone(), None, body.clone(), limits).await?;
        let is_challenge = answer.status == StatusCode::UNAUTHORIZED;
        let Some(credentials) = UserPassword::of(&uri).filter(|_| is_challenge) else {
            return Ok(answer);
        };
        let nonce = ring::rand::generate::<[u8; 16]>(&SystemRandom::new());
        let nonce = nonce.map_err(|_| "cannot get random numbers")?.expose();
        match credentials.answer(&answer.headers, &uri, &body, u128::from_le_bytes(nonce)) {
            Some(proof) => self.send(uri, headers.clone(), Some(proof), body, limits).await,
            None => Ok(answer),
        }
    }

    async fn send(
        &self,
        uri: Uri,
        mut headers: HeaderMap,
        authorization: Option<HeaderValue>,
        body: Bytes,
        limits: ResponseLimits,
    ) -> Result<EndpointResponse, String> {
        headers.extend(authorization.map(|value| (AUTHORIZATION, value)));
        let mut request = Request::new(Full::new(body));
        *request.method_mut() = Method::POST;
        *request.uri_mut() = uri;
        *request.headers_mut() = headers;
        self.exchange(request, limits).await
    }

    /// Sends any request, and adds only [`OUTBOUND_HEADER`].
    ///
    /// # Errors
    /// If there is no response, with a human-readable reason.
    pub fn exchange(
        &self,
        request: Request<Full<Bytes>>,
        limits: ResponseLimits,
    ) -> BoxFuture<'_, Result<EndpointResponse, String>> {
        Box::pin(async move {
            let answered = tokio::time::timeout(limits.timeout, async {
                let response = self.start(request).await.map_err(|error| reason(&error))?;
                let (head, body) = response.into_parts();
                // The connection can be reused only after its body is read.
                let body = read_body(body, limits.bytes_max).await;
                Ok(EndpointResponse {
                    status: head.status,
                    headers: head.headers,
                    body: body.unwrap_or_default(),
                })
            });
            let too_late = || Err(format!("no response within {} s", limits.timeout.as_secs()));
            answered.await.unwrap_or_else(|_| too_late())
        })
    }

    /// Starts a request. This is separate from `exchange` because an async function is compiled in
    /// each crate that awaits it, together with all of hyper's client.
    #[inline(never)]
    fn start(&self, mut request: Request<Full<Bytes>>) -> ResponseFuture {
        request.headers_mut().insert(OUTBOUND_HEADER, HeaderValue::from_static("1"));
        self.0.request(request)
    }
}

/// Whether a string is an HTTP or HTTPS URL with a host.
pub fn is_http(url: &str) -> bool {
    parse(url)
        .is_ok_and(|uri| matches!(uri.scheme_str(), Some("http" | "https")) && uri.host().is_some())
}

fn parse(url: &str) -> Result<Uri, String> {
    url.parse().map_err(|error| format!("the URL is malformed: {error}"))
}

fn pool() -> Builder {
    let mut pool = Pool::builder(TokioExecutor::new());
    pool.pool_timer(TokioTimer::new())
        .pool_idle_timeout(IDLE_TIMEOUT)
        .pool_max_idle_per_host(IDLE_MAX);
    pool
}

/// Formats an error with its causes. The last cause is the most specific.
fn reason(error: &dyn Error) -> String {
    let (mut text, mut cause) = (error.to_string(), error.source());
    while let Some(error) = cause {
        text = format!("{text}: {error}");
        cause = error.source();
    }
    text
}
