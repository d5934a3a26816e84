//! Replies count against the body budget until they are written.

use std::future::ready;
use std::sync::Arc;

use api_wire::protocol::Body;
use futures::StreamExt;
use http::Response;

use crate::admission::bodies::{BodyBudget, Resident};

/// The response with its body counted. `None` if the body is large and there is no room for it.
///
/// An event stream ends before an event that does not fit. Its client subscribes again from the
/// last event that it received.
pub(super) fn hold(response: Response<Body>, room: &Arc<BodyBudget>) -> Option<Response<Body>> {
    let (head, body) = response.into_parts();
    let body = match body {
        Body::Whole(bytes) => Body::Whole(room.hold(bytes)?),
        Body::Events(events) => {
            let held = events.scan(room.clone(), |room, event| ready(room.hold(event)));
            Body::Events(Box::pin(held))
        }
        Body::Stream(pieces) => match head.extensions.get() {
            Some(&Resident(bytes)) => {
                let counted = room.count_reply(bytes)?;
                Body::Stream(pieces.scan(counted, |_, piece| ready(Some(piece))).boxed())
            }
            // Its service bounds the number of transfers.
            None => Body::Stream(pieces),
        },
    };
    Some(Response::from_parts(head, body))
}
