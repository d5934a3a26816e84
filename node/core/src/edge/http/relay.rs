//! Lets a port outlive the nodes behind it.
//!
//! `millrace dev` restarts nodes inside its process, and its clients must keep their connections.
//! So it owns the port itself, and relays each request to the frontend of a running node.

use std::sync::Arc;

use api_wire::error;
use api_wire::protocol::Body;
use futures::future::BoxFuture;
use futures::{StreamExt, stream};
use http::Response;
use hyper::body::Incoming;
use tokio_util::sync::CancellationToken;

use super::{ApiFrontend, HttpPort, ShutdownSignals};
use crate::service::{Backend, PendingResponse, random_id};

/// A request whose body has not been read.
pub type RelayedRequest = http::Request<Incoming>;

/// The name of the operation, as an extension of an error response.
#[derive(Clone, Copy)]
pub struct FailedOperation(pub &'static str);

/// Like [`super::serve`], but compiled in this crate.
pub fn serve(
    port: HttpPort,
    stop: ShutdownSignals,
    answer: Arc<dyn Fn(RelayedRequest) -> PendingResponse<'static> + Send + Sync>,
) -> BoxFuture<'static, ()> {
    let service = move || {
        let answer = answer.clone();
        move |request| answer(request)
    };
    Box::pin(async move { super::serve(&port, stop, service).await })
}

impl ApiFrontend {
    /// The node's backend, once the node serves operations.
    pub fn serving(&self) -> Option<&Backend> {
        (self.may_serve)().then(|| self.services.backend())
    }

    /// Answers a request from another port. When `end` is cancelled, waiting calls fail and streams
    /// end.
    pub fn relay(
        self: Arc<Self>,
        request: RelayedRequest,
        end: CancellationToken,
    ) -> PendingResponse<'static> {
        Box::pin(async move {
            let (head, body) = request.into_parts();
            let framing = self.registry.framing_of(&head);
            let answer = self.answer(RelayedRequest::from_parts(head, body));
            let response: Response<Body> =
                end.run_until_cancelled(answer).await.unwrap_or_else(|| {
                    let request_id = random_id(&self.services.backend().env).to_string();
                    framing.fail(&error::service_unavailable(), &request_id)
                });
            response.map(|body| match body {
                Body::Events(all) => Body::Events(Box::pin(all.take_until(end.cancelled_owned()))),
                Body::Stream(all) => {
                    let ended = end.clone();
                    let abort = stream::once(async move {
                        stream::iter(
                            ended.is_cancelled().then(|| Err(error::service_unavailable())),
                        )
                    });
                    let pieces = all.take_until(end.cancelled_owned());
                    Body::Stream(pieces.chain(abort.flatten()).boxed())
                }
                whole => whole,
            })
        })
    }
}
