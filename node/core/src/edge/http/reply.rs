//! Charges the memory of a response to its connection until the response is written.
//!
//! Otherwise clients that request large responses and read them slowly could exhaust the node's
//! memory. The charge is tied to the response's bytes, and ends when hyper drops them.

use std::future::ready;

use api_wire::protocol::Body;
use bytes::Bytes;
use futures::StreamExt;
use http::Response;
use raft::env::{ConnectionMeter, MemoryCharge};

use crate::service::ResidentBytes;

/// Charges a response's body to the connection. Returns `None` if the budget has no room for it.
///
/// An event stream ends before an event that does not fit. Its client subscribes again from the
/// last event that it received.
pub(super) fn charge_response(
    response: Response<Body>,
    connection: &ConnectionMeter,
) -> Option<Response<Body>> {
    let (head, body) = response.into_parts();
    let body = match body {
        Body::Whole(bytes) => Body::Whole(charge_bytes(bytes, connection)?),
        Body::Events(events) => {
            let charge_response =
                |connection: &mut ConnectionMeter, event| ready(charge_bytes(event, connection));
            Body::Events(Box::pin(events.scan(connection.clone(), charge_response)))
        }
        Body::Stream(pieces) => match head.extensions.get() {
            Some(&ResidentBytes(bytes)) => {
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
pub fn charge_bytes(reply: Bytes, connection: &ConnectionMeter) -> Option<Bytes> {
    if ConnectionMeter::covers_reply(reply.len()) {
        return Some(reply);
    }
    let _charge = connection.charge_reply(reply.len())?;
    Some(Bytes::from_owner(ChargedReply { reply, _charge }))
}

struct ChargedReply {
    reply: Bytes,
    _charge: MemoryCharge,
}

impl AsRef<[u8]> for ChargedReply {
    fn as_ref(&self) -> &[u8] {
        &self.reply
    }
}
