//! The header of an *envelope*: a body that a node encrypted under a KMS key before proposing it.
//!
//! State machines never decrypt anything (`node/core/src/sealing` does). But limits must count the
//! bytes that the client sent, so the header states how many bytes the encryption added.

/// The first bytes of an envelope: a byte that starts neither UTF-8 nor a protobuf message, and the
/// format's version. The envelope's overhead follows, in two little-endian bytes.
pub const MARKER: [u8; 2] = [0xff, 1];

/// How much longer an envelope is than its plain body. `None` if it is not an envelope.
pub fn overhead(envelope: &[u8]) -> Option<usize> {
    let bytes = envelope.strip_prefix(&MARKER)?.first_chunk()?;
    Some(usize::from(u16::from_le_bytes(*bytes))).filter(|bytes| *bytes <= envelope.len())
}

/// The size of stored data as its client sent it. Throughput limits count that.
pub fn plain_bytes(data: &[u8], is_envelope: bool) -> usize {
    if is_envelope { data.len() - overhead(data).unwrap_or(0) } else { data.len() }
}
