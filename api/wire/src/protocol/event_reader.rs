//! Reads event streams, as clients do. The framing is described in `event_stream.rs`. A TCP
//! connection protects the bytes: checksums are not compared.

use std::io;

use bytes::{Buf, Bytes, BytesMut};

/// The size of a message's prelude: total length, header length, and a checksum of both.
const PRELUDE_BYTES: usize = 12;
const CHECKSUM_BYTES: usize = 4;
/// The type tag of a string header value.
const TEXT: u8 = 7;
/// Longer than any message of AWS: they have at most 16 MiB.
const MESSAGE_BYTES_MAX: usize = 64 << 20;

/// A buffer of event stream bytes that were received but not yet parsed.
#[derive(Debug, Default)]
pub struct EventReader(BytesMut);

/// One message of an event stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventMessage {
    /// Names and values of the headers that are strings.
    pub headers: Vec<(String, String)>,
    /// The members of the event, in the protocol's form.
    pub payload: Bytes,
}

impl EventMessage {
    /// The value of a header.
    pub fn header(&self, name: &str) -> Option<&str> {
        let header = self.headers.iter().find(|(other, _)| other == name);
        header.map(|(_, value)| &**value)
    }
}

impl EventReader {
    /// Appends received bytes.
    pub fn add(&mut self, bytes: &[u8]) {
        self.0.extend_from_slice(bytes);
    }

    /// The next message, once it is complete.
    ///
    /// # Errors
    /// `InvalidData` if this is not an event stream.
    pub fn next_message(&mut self) -> io::Result<Option<EventMessage>> {
        let mut prelude = &self.0[..];
        if prelude.len() < PRELUDE_BYTES {
            return Ok(None);
        }
        let (length, headers) = (prelude.get_u32() as usize, prelude.get_u32() as usize);
        let is_message =
            (PRELUDE_BYTES + CHECKSUM_BYTES + headers..MESSAGE_BYTES_MAX).contains(&length);
        if !is_message {
            return Err(damaged());
        }
        if self.0.len() < length {
            return Ok(None);
        }
        let mut message = self.0.split_to(length).freeze();
        message.advance(PRELUDE_BYTES);
        message.truncate(message.len() - CHECKSUM_BYTES);
        let headers = headers_of(message.split_to(headers)).ok_or_else(damaged)?;
        Ok(Some(EventMessage { headers, payload: message }))
    }
}

/// Returns `None` if the headers are truncated or have non-string values.
fn headers_of(mut bytes: Bytes) -> Option<Vec<(String, String)>> {
    let mut headers = Vec::new();
    let text = |bytes: &mut Bytes, length: usize| {
        let text = (bytes.len() >= length).then(|| bytes.split_to(length))?;
        String::from_utf8(text.to_vec()).ok()
    };
    while !bytes.is_empty() {
        let length = bytes.get_u8().into();
        let name = text(&mut bytes, length)?;
        if bytes.len() < 3 || bytes.get_u8() != TEXT {
            return None;
        }
        let length = bytes.get_u16().into();
        headers.push((name, text(&mut bytes, length)?));
    }
    Some(headers)
}

fn damaged() -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, "the event stream is damaged")
}

#[cfg(test)]
mod tests {
    use super::super::event_stream::message;
    use super::*;

    #[test]
    fn messages_are_read_once_they_are_whole() {
        let headers = [(":event-type", "Tick"), (":message-type", "event")];
        let all = [message(&headers, b"{}"), message(&[], b"")].concat();
        let mut reader = EventReader::default();
        let mut read = Vec::new();
        for byte in &all {
            reader.add(&[*byte]);
            read.extend(reader.next_message().unwrap());
        }
        assert_eq!(read.len(), 2);
        assert_eq!((read[0].header(":event-type"), &*read[0].payload), (Some("Tick"), &b"{}"[..]));
        assert_eq!((read[1].header(":event-type"), read[1].payload.len()), (None, 0));
    }

    #[test]
    fn what_is_no_event_stream_is_rejected() {
        let mut reader = EventReader::default();
        reader.add(b"HTTP/1.1 200 OK\r\n");
        assert_eq!(reader.next_message().unwrap_err().kind(), io::ErrorKind::InvalidData);
        // A header that is longer than all headers.
        let mut reader = EventReader::default();
        let mut cut = message(&[("name", "text")], b"").to_vec();
        cut[PRELUDE_BYTES] = 200;
        reader.add(&cut);
        assert!(reader.next_message().is_err());
    }
}
