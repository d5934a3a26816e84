//! Charges the memory of a response to its connection until the response is written.
//!
//! Otherwise clients that request large responses and read them slowly could exhaust the node's
//! memory. The charge is tied to the response's bytes, and ends when hyper drops them.

use std::future::ready;

use api_wire::protocol::Body;
use bytes::Bytes;
use futures::StreamExt;
use http::Response;
use raft::env::{Charge, Connection};

use crate::service::Resident;

/// Charges a response's body to the connection. Returns `None` if the budget has no room for it.
///
/// An event stream ends before an event that does not fit. Its client subscribes again from the
/// last event that it received.
pub(super) fn hold(response: Response<Body>, connection: &Connection) -> Option<Response<Body>> {
    let (head, body) = response.into_parts();
    let body = match body {
        Body::Whole(bytes) => Body::Whole(held(bytes, connection)?),
        Body::Events(events) => {
            let hold = |connection: &mut Connection, event| ready(held(event, connection));
            Body::Events(Box::pin(events.scan(connection.clone(), hold)))
        }
        Body::Stream(pieces) => match head.extensions.get() {
            Some(&Resident(bytes)) => {
                let charge = connection.charge_reply(bytes)?;
                Body::Stream(pieces.scan(charge, |_, piece| ready(Some(piece))).boxed())
            }
            // This stream is not held in memory. Its service bounds the number of such transfers.
            None => Body::Stream(pieces),
        },
    };
    Some(Response::from_parts(head, body))
}

/// Charges a reply until its last slice is dropped, which is when it has been written. Returns
/// `None` if the budget has no room for it.
pub fn held(reply: Bytes, connection: &Connection) -> Option<Bytes> {
    if Connection::covers_reply(reply.len()) {
        return Some(reply);
    }
    let _charge = connection.charge_reply(reply.len())?;
    Some(Bytes::from_owner(HeldReply { reply, _charge }))
}

struct HeldReply {
    reply: Bytes,
    _charge: Charge,
}

impl AsRef<[u8]> for HeldReply {
    fn as_ref(&self) -> &[u8] {
        &self.reply
    }
}
