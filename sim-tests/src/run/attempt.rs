//! One attempt at a call: a request and its reply on their own connection. It works over the
//! simulated network or a real one.

use std::time::Duration;

use bytes::Bytes;
use http_body_util::{BodyExt, Full};
use hyper::body::Incoming;
use hyper_util::rt::TokioIo;
use serde_json::Value;
use tokio::io::{AsyncRead, AsyncWrite};

use super::{events, wire};
use crate::history::CallOutcome;
use crate::services::{ClientRequest, SimService};

/// A call, written as its service reads it. Nodes know it by its invocation's id.
pub struct EncodedCall {
    service: &'static SimService,
    operation: &'static str,
    invocation: String,
    path: String,
    /// From the member `HttpHeaders` of the input, which nodes ignore in the body.
    headers: Value,
    body: Bytes,
    listens: Duration,
}

impl EncodedCall {
    /// Writes a call.
    pub fn new(request: &ClientRequest<'_>, invocation: String) -> EncodedCall {
        EncodedCall {
            service: request.service,
            operation: request.operation,
            invocation,
            path: format!("/{}", request.input["Path"].as_str().unwrap_or_default()),
            headers: request.input["HttpHeaders"].clone(),
            body: wire::body(request.service.wire, request.operation, &request.input),
            listens: Duration::ZERO,
        }
    }

    /// The client listens for so long if the reply is a stream of events.
    pub fn listening(self, listens: Duration) -> EncodedCall {
        EncodedCall { listens, ..self }
    }

    /// Makes the attempt with this number at a host: its status, and the reply as JSON.
    ///
    /// # Errors
    /// If there was no reply, or none that can be read.
    pub async fn send<S>(
        &self,
        stream: S,
        host: &str,
        number: usize,
    ) -> anyhow::Result<(u16, Value)>
    where
        S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
    {
        let mut request = http::Request::post(&self.path)
            .header("host", host)
            .header("amz-sdk-invocation-id", &self.invocation)
            .header("amz-sdk-request", format!("attempt={number}; max=6"));
        for (name, value) in self.headers.as_object().into_iter().flatten() {
            request = request.header(name, value.as_str().unwrap_or_default());
        }
        let request = wire::head(self.service.wire, self.operation, request);
        let reply = exchange(stream, request.body(Full::new(self.body.clone()))?).await?;
        let status = reply.status().as_u16();
        if events::is_event_stream(&reply) {
            return Ok((status, events::listen(reply.into_body(), self.listens).await?));
        }
        let body = reply.into_body().collect().await?.to_bytes();
        let reply = wire::reply(self.service.wire, self.operation, &body)?;
        Ok((status, reply))
    }
}

/// What an attempt that had so much time says about its call; or why there has to be another one.
///
/// # Errors
/// SDKs repeat what the server could not do, what it had no time for, and what got no answer.
pub async fn conclude(
    limit: Duration,
    attempt: impl Future<Output = anyhow::Result<(u16, Value)>>,
) -> Result<CallOutcome, String> {
    match tokio::time::timeout(limit, attempt).await {
        Ok(Ok((200..300, reply))) => Ok(CallOutcome::Done(reply)),
        Ok(Ok((status, reply))) if is_final(status, &reply) => Ok(CallOutcome::Rejected(reply)),
        Ok(Ok((status, reply))) => Err(format!("{status} {reply}")),
        Ok(Err(error)) => Err(format!("{error:#}")),
        Err(_) => Err("no answer in time".to_owned()),
    }
}

fn is_final(status: u16, reply: &Value) -> bool {
    let throttled = reply["__type"]
        .as_str()
        .is_some_and(|code| code.contains("Throttl") || code.contains("ThroughputExceeded"));
    // A bucket that lies several times in a row causes 424, which passes when the bucket heals.
    status < 500 && status != 424 && status != 429 && !throttled
}

/// One request on a new connection.
pub(super) async fn exchange<S>(
    stream: S,
    request: http::Request<Full<Bytes>>,
) -> anyhow::Result<http::Response<Incoming>>
where
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    let (mut sender, connection) =
        hyper::client::conn::http1::handshake(TokioIo::new(stream)).await?;
    tokio::spawn(connection);
    Ok(sender.send_request(request).await?)
}
