//! Keeps reading a request's body while its response is streamed.
//!
//! Normally the frontend takes a body back once the service has returned the response. Operations
//! such as `PutMedia` acknowledge parts of an upload while it continues, so their reader needs a
//! task of its own.

use std::pin::Pin;
use std::sync::Arc;

use api_wire::error;
use futures::{FutureExt, StreamExt, stream};

use super::body::LentBody;
use super::{ShutdownSignals, early};
use crate::metrics::RequestMetrics;
use crate::service::BodyReader;

/// Runs `reader` in a task, so that it can finish its work after the client has left. The request
/// counts as in progress until then, and a node that stops waits for it.
pub(super) async fn spawn(
    reader: BodyReader,
    body: LentBody,
    stop: ShutdownSignals,
    metrics: Arc<RequestMetrics>,
) {
    let lent = body.clone();
    let pieces = stream::poll_fn(move |context| lent.poll_data(context));
    let mut pieces = pieces.map(|piece| piece.map_err(|()| error::request_timeout())).peekable();
    // hyper sends `100 Continue` only if it sees the body polled before it gets the response.
    Pin::new(&mut pieces).peek().now_or_never();
    tokio::task::yield_now().await;
    let reading = reader(pieces.boxed(), stop.drain);
    tokio::spawn(stop.end.run_until_cancelled_owned(async move {
        let _started = metrics.started();
        reading.await;
        if let Some(rest) = body.take_back() {
            early::drain(rest);
        }
    }));
}
