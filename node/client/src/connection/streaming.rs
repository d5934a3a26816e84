//! Calls whose bodies are streamed. They are not retried.

use std::convert::Infallible;

use bytes::Bytes;
use futures::{Stream, StreamExt};
use http::{Request, Response, request};
use http_body_util::StreamBody;
use hyper::body::{Frame, Incoming};
use hyper::client::conn::http1::handshake;
use hyper_util::rt::TokioIo;
use node_core::http_client::{RESPONSE_BODY_BYTES_MAX, read_body};
use raft::env::Env;
use tokio::task::JoinSet;

use super::signer::PAYLOAD_HEADER;
use super::{ApiConnection, ApiTarget, ServiceError};

impl ApiConnection {
    /// Returns the body of a successful response, still to be read.
    pub async fn download(
        &mut self,
        service: &str,
        request: Request<Bytes>,
    ) -> anyhow::Result<Incoming> {
        let response = self.sign_and_send(service, request).await?;
        body_of(service, self.region(), response).await
    }
}

impl ApiTarget {
    /// Sends `chunks` while the response arrives. Returns the response's body, and the task of the
    /// connection. Dropping the task breaks the request off: only an empty chunk ends it cleanly.
    pub async fn duplex(
        &self,
        env: &Env,
        service: &str,
        request: request::Builder,
        chunks: impl Stream<Item = Bytes> + Send + 'static,
    ) -> anyhow::Result<(Incoming, JoinSet<hyper::Result<()>>)> {
        let (stream, host, mut signer) = self.dial(env).await?;
        let request = request.header("host", host).header(PAYLOAD_HEADER, "UNSIGNED-PAYLOAD");
        let mut request = request.body(Bytes::new())?;
        signer.sign(service, &mut request)?;
        let frames = chunks
            .chain(futures::stream::pending())
            .take_while(|chunk| std::future::ready(!chunk.is_empty()))
            .map(|chunk| Ok::<_, Infallible>(Frame::data(chunk)));
        let (mut sender, connection) = handshake(TokioIo::new(stream)).await?;
        let task = JoinSet::from_iter([connection]);
        let response = sender.send_request(request.map(|_| StreamBody::new(frames))).await?;
        Ok((body_of(service, &signer.region, response).await?, task))
    }
}

async fn body_of(
    service: &str,
    region: &str,
    response: Response<Incoming>,
) -> anyhow::Result<Incoming> {
    let (head, body) = response.into_parts();
    if head.status.is_success() {
        return Ok(body);
    }
    let response = Response::from_parts(head, read_body(body, RESPONSE_BODY_BYTES_MAX).await?);
    Err(ServiceError::parse(service, region, &response).into())
}
