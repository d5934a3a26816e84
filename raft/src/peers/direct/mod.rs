//! A direct stream: protobuf messages on a connection of their own, without HTTP/2.
//!
//! gRPC copies each message once more, and hands it from one task to another on both nodes. A
//! direct stream has one task on each node.
//!
//! Each end begins with [`PREFACE`]. Every message after it has its length before it: 32 bits,
//! big-endian. The caller's first message is `Open`, the other end's is `Opened`, and all others
//! are `Frames`. An end that has nothing to say sends an empty message each second.

use std::time::Duration;

use tokio::io::{ReadHalf, WriteHalf};

use crate::env::Stream;

mod reader;
#[cfg(test)]
mod tests;
mod writer;

pub(super) use reader::Reader;
pub(super) use writer::Writer;

/// It has the length of HTTP/2's preface and another first byte, so both share a port.
pub(super) const PREFACE: &[u8; 24] = b"MILLRACE PEER FRAMES 1\r\n";
/// The longest `Open` or `Opened`.
const OPENING_BYTES_MAX: usize = 4 << 10;
/// How long an end stays silent at most.
const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(1);
/// An end from which no byte has come for this long is gone.
const SILENCE_MAX: Duration = Duration::from_secs(3);

/// Both directions of a connection.
pub(super) fn split<S: Stream>(stream: S) -> (Reader<ReadHalf<S>>, Writer<WriteHalf<S>>) {
    let (read, write) = tokio::io::split(stream);
    (Reader::new(read), Writer::new(write))
}
