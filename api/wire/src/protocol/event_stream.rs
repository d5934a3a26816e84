//! The framing of event streams, `application/vnd.amazon.eventstream`. A message is
//!
//! ```text
//! length of all     4 bytes, as all numbers with the most significant byte first
//! length of headers 4 bytes
//! CRC-32 of these 8 bytes
//! headers           each: length of the name, name, 7 for a text, length of the text (2 bytes), text
//! payload
//! CRC-32 of all before it
//! ```

use std::future::ready;
use std::iter::once;
use std::pin::Pin;

use bytes::{BufMut, Bytes, BytesMut};
use futures::stream::{self, Stream, StreamExt};
use serde::Serialize;

use super::codec::Codec;
use super::framing::Framing;
use super::service::ServiceOperation;
use crate::error::{self, ApiError};

/// The media type of a body of events.
pub(super) const CONTENT_TYPE: &str = "application/vnd.amazon.eventstream";

/// The name of a stream's first message, which holds the operation's output.
const INITIAL: &str = "initial-response";

/// One event of a reply that is a stream.
#[derive(Clone, Debug)]
pub struct StreamEvent<T> {
    /// Its name in the service's model.
    pub name: &'static str,
    /// Its members.
    pub members: T,
}

/// The messages of a response. An error ends them. Returns `None` if the output cannot be encoded,
/// or if the protocol has no initial response. Only protocols with targets have one.
pub(super) fn messages<O: ServiceOperation, T: Serialize, E: Serialize + 'static>(
    framing: Framing,
    first: &T,
    events: impl Stream<Item = Result<StreamEvent<E>, ApiError>> + Send + 'static,
) -> Option<Pin<Box<dyn Stream<Item = Bytes> + Send>>> {
    framing.codec.has_target().then_some(())?;
    let first = event::<O, T>(framing, INITIAL, first)?;
    let events = events.flat_map(move |next| {
        let next = next.and_then(|StreamEvent { name, members }| {
            event::<O, E>(framing, name, &members).ok_or_else(error::internal_failure)
        });
        let end = next.is_err().then_some(None);
        let message = next.unwrap_or_else(|error| exception(framing, &error));
        stream::iter(once(Some(message)).chain(end))
    });
    let until_error = events.scan((), |(), message| ready(message));
    Some(Box::pin(stream::iter([first]).chain(until_error)))
}

fn event<O: ServiceOperation, T: Serialize>(
    framing: Framing,
    name: &str,
    members: &T,
) -> Option<Bytes> {
    let headers = [
        (":message-type", "event"),
        (":event-type", name),
        (":content-type", content_type(framing)),
    ];
    Some(message(&headers, &framing.object::<O, T>(members)?))
}

fn exception(framing: Framing, error: &ApiError) -> Bytes {
    let headers = [
        (":message-type", "exception"),
        (":exception-type", error.spec().shape),
        (":content-type", content_type(framing)),
    ];
    message(&headers, &framing.error_object(error))
}

/// The media type of a message's payload.
fn content_type(framing: Framing) -> &'static str {
    match framing.codec {
        Codec::Cbor | Codec::RpcCbor => "application/cbor",
        _ => "application/json",
    }
}

/// The lengths, and the checksums after them and after the payload.
const FRAMING_BYTES: usize = 16;
/// The overhead of a header beyond its name and value.
const HEADER_BYTES: usize = 4;
/// The type tag of a string header value.
const TEXT: u8 = 7;

/// One message. Names and values of headers are short: all are ours.
pub(super) fn message(headers: &[(&str, &str)], payload: &[u8]) -> Bytes {
    let lengths = headers.iter().map(|(name, value)| HEADER_BYTES + name.len() + value.len());
    let headers_bytes: usize = lengths.sum();
    let bytes = FRAMING_BYTES + headers_bytes + payload.len();
    let mut message = BytesMut::with_capacity(bytes);
    message.put_u32(length(bytes));
    message.put_u32(length(headers_bytes));
    message.put_u32(crc32fast::hash(&message));
    for (name, value) in headers {
        message.put_u8(u8::try_from(name.len()).expect("names of headers are short"));
        message.put_slice(name.as_bytes());
        message.put_u8(TEXT);
        message.put_u16(u16::try_from(value.len()).expect("values of headers are short"));
        message.put_slice(value.as_bytes());
    }
    message.put_slice(payload);
    message.put_u32(crc32fast::hash(&message));
    message.freeze()
}

fn length(bytes: usize) -> u32 {
    u32::try_from(bytes).expect("a payload is far below 4 GiB")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The first two are vectors of the AWS SDKs. The third was read back by botocore.
    #[test]
    fn messages_are_framed_as_sdks_expect() {
        assert_eq!(hex::encode(message(&[], b"")), "000000100000000005c248eb7d98c8ff");
        assert_eq!(
            hex::encode(message(&[], b"{'foo':'bar'}")),
            "0000001d00000000fd528c5a7b27666f6f273a27626172277dc3653936"
        );
        let event = message(&[(":event-type", "Tick"), (":message-type", "event")], b"{}");
        let lengths_and_checksum = "0000003b00000029f161ce92";
        let event_type = "0b3a6576656e742d747970650700045469636b";
        let message_type = "0d3a6d6573736167652d747970650700056576656e74";
        assert_eq!(
            hex::encode(event),
            format!("{lengths_and_checksum}{event_type}{message_type}7b7da4fecf08")
        );
    }
}
