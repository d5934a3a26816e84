//! Event stream replies. The reply consists of the events received before the client left or the
//! connection broke.

use std::pin::pin;
use std::time::Duration;

use api::protocol::{EventMessage, EventReader};
use http_body_util::BodyExt;
use hyper::body::Incoming;
use serde_json::{Value, json};

/// Whether the body of a reply is one.
pub(super) fn is_event_stream<B>(reply: &http::Response<B>) -> bool {
    let content_type = reply.headers().get("content-type");
    content_type.is_some_and(|named| named == "application/vnd.amazon.eventstream")
}

/// The events that come in this time, in `Events`, and the error that ended them, in `Error`.
pub(super) async fn listen(mut body: Incoming, time: Duration) -> anyhow::Result<Value> {
    let mut end = pin!(tokio::time::sleep(time));
    let mut reader = EventReader::default();
    let mut reply = json!({"Events": []});
    loop {
        let frame = tokio::select! {
            frame = body.frame() => frame,
            () = &mut end => None,
        };
        let Some(Ok(frame)) = frame else {
            return Ok(reply);
        };
        reader.add(frame.data_ref().map_or(&[][..], |data| data));
        while let Some(message) = reader.next_message()? {
            note(&mut reply, &message)?;
        }
    }
}

fn note(reply: &mut Value, message: &EventMessage) -> anyhow::Result<()> {
    let mut members: Value = serde_json::from_slice(&message.payload)?;
    if let Some(kind) = message.header(":exception-type") {
        members["__type"] = kind.into();
        reply["Error"] = members;
    } else if message.header(":event-type") != Some("initial-response")
        && let Some(events) = reply["Events"].as_array_mut()
    {
        events.push(members);
    }
    Ok(())
}
