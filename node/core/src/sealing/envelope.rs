//! The envelope: the stored form of a body that is encrypted with AES-256-GCM under a data key.
//! Numbers are little-endian.
//!
//! ```text
//! marker (2) | overhead (2) | key ARN | resource ARN | wrapped data key | counter (8) | text | tag
//! ```
//!
//! Each ARN is preceded by its length (2). Everything before the counter is the header, which is
//! authenticated. An envelope thus names everything needed to decrypt it, even after it has moved
//! to another resource.

use std::sync::atomic::{AtomicU64, Ordering};

use bytes::Bytes;
use raft::command::envelope::{MARKER, overhead};
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};

use crate::keys::DataKey;

const PREFIX_BYTES: usize = MARKER.len() + 2;
const COUNTER_BYTES: usize = 8;
const TAG_BYTES: usize = 16;

/// Whether stored text is an envelope. Text from clients is UTF-8, so it never is. This does not
/// work for binary data.
#[inline]
pub fn is_envelope(text: &[u8]) -> bool {
    text.first() == Some(&MARKER[0])
}

/// A data key that seals bodies. Only the process that generated it seals with it, so a counter
/// gives unique nonces.
pub struct SealingKey {
    cipher: LessSafeKey,
    header: Vec<u8>,
    counter: AtomicU64,
}

impl SealingKey {
    /// Takes a newly generated key. `None` if the header would be too long.
    pub(super) fn new(key_arn: &str, resource: &str, key: &DataKey) -> Option<SealingKey> {
        let mut header = [MARKER, [0; 2]].concat();
        for arn in [key_arn, resource] {
            header.extend(u16::try_from(arn.len()).ok()?.to_le_bytes());
            header.extend(arn.as_bytes());
        }
        header.extend(&key.wrapped);
        let overhead = u16::try_from(header.len() + COUNTER_BYTES + TAG_BYTES).ok()?;
        header[MARKER.len()..PREFIX_BYTES].copy_from_slice(&overhead.to_le_bytes());
        Some(SealingKey { cipher: cipher(key), header, counter: AtomicU64::new(0) })
    }

    /// Encrypts a body into an envelope.
    pub fn seal(&self, body: &[u8]) -> Bytes {
        let counter = self.counter.fetch_add(1, Ordering::Relaxed).to_le_bytes();
        let start = self.header.len() + COUNTER_BYTES;
        let mut sealed = Vec::with_capacity(start + body.len() + TAG_BYTES);
        sealed.extend_from_slice(&self.header);
        sealed.extend_from_slice(&counter);
        sealed.extend_from_slice(body);
        let (header, text) = (Aad::from(&self.header), &mut sealed[start..]);
        let tag = self.cipher.seal_in_place_separate_tag(nonce(counter), header, text);
        sealed.extend_from_slice(tag.expect("a body is far smaller than 64 GiB").as_ref());
        sealed.into()
    }
}

/// The parts of an envelope.
pub(super) struct Envelope<'a> {
    pub(super) header: &'a [u8],
    pub(super) key_arn: &'a str,
    /// The resource that the body was sent to.
    pub(super) resource: &'a str,
    pub(super) wrapped: &'a [u8],
    counter: [u8; COUNTER_BYTES],
    text_and_tag: &'a [u8],
}

impl<'a> Envelope<'a> {
    pub(super) fn parse(sealed: &'a [u8]) -> Option<Envelope<'a>> {
        let header_bytes = overhead(sealed)?.checked_sub(COUNTER_BYTES + TAG_BYTES)?;
        let (header, rest) = sealed.split_at_checked(header_bytes)?;
        let (counter, text_and_tag) = rest.split_first_chunk()?;
        let (key_arn, rest) = split_arn(header.get(PREFIX_BYTES..)?)?;
        let (resource, wrapped) = split_arn(rest)?;
        Some(Envelope { header, key_arn, resource, wrapped, counter: *counter, text_and_tag })
    }

    /// Decrypts the body. Returns `None` if the envelope was altered, or the key is wrong.
    pub(super) fn open(&self, cipher: &LessSafeKey) -> Option<Bytes> {
        let mut body = self.text_and_tag.to_vec();
        let opened = cipher.open_in_place(nonce(self.counter), Aad::from(self.header), &mut body);
        let length = opened.ok()?.len();
        body.truncate(length);
        Some(body.into())
    }
}

pub(super) fn cipher(key: &DataKey) -> LessSafeKey {
    LessSafeKey::new(UnboundKey::new(&AES_256_GCM, &key.plaintext).expect("it has 32 bytes"))
}

fn nonce(counter: [u8; COUNTER_BYTES]) -> Nonce {
    let mut nonce = [0; NONCE_LEN];
    nonce[..COUNTER_BYTES].copy_from_slice(&counter);
    Nonce::assume_unique_for_key(nonce)
}

fn split_arn(bytes: &[u8]) -> Option<(&str, &[u8])> {
    let (length, rest) = bytes.split_first_chunk()?;
    let (arn, rest) = rest.split_at_checked(u16::from_le_bytes(*length).into())?;
    Some((std::str::from_utf8(arn).ok()?, rest))
}

#[cfg(test)]
mod tests {
    use raft::command::envelope::plain_bytes;

    use super::*;

    #[test]
    fn only_an_unchanged_envelope_opens() {
        let data_key = DataKey { plaintext: [7; 32], wrapped: b"wrapped".to_vec() };
        let key = SealingKey::new("key", "queue", &data_key).unwrap();
        let open = |sealed: &[u8]| Envelope::parse(sealed)?.open(&key.cipher);
        for body in [&b""[..], b"a secret"] {
            let sealed = key.seal(body);
            assert_ne!(sealed, key.seal(body), "a nonce was reused");
            assert!(is_envelope(&sealed) && std::str::from_utf8(&sealed).is_err());
            assert_eq!(plain_bytes(&sealed, true), body.len());
            assert_eq!(open(&sealed).unwrap(), body);
            let parts = Envelope::parse(&sealed).unwrap();
            assert_eq!((parts.key_arn, parts.resource), ("key", "queue"));
            assert_eq!(parts.wrapped, b"wrapped");
            for bit in 0..sealed.len() * 8 {
                let mut changed = sealed.to_vec();
                changed[bit / 8] ^= 1 << (bit % 8);
                assert_eq!((open(&changed), open(&sealed[..bit / 8])), (None, None));
            }
        }
    }
}
