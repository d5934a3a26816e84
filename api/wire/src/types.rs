//! Small types that are valid by construction and that every service uses.

use std::fmt;

use base64_simd::STANDARD;
use bytes::Bytes;
use hex::FromHex;
use serde::de::{Deserialize, Deserializer, Error as _, Visitor};
use serde::ser::{Serialize, Serializer};

use crate::base64_text;

/// An AWS account: exactly 12 digits.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AccountId(String);

impl AccountId {
    /// The account if `text` is 12 digits.
    pub fn parse(text: &str) -> Option<AccountId> {
        let valid = text.len() == 12 && text.bytes().all(|b| b.is_ascii_digit());
        valid.then(|| AccountId(text.to_owned()))
    }

    /// The account of callers whose access key names no other one.
    pub fn default_account() -> AccountId {
        AccountId("000000000000".to_owned())
    }

    /// The 12 digits.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// A region such as `us-east-1`: 1 to 32 of `[a-z0-9-]`, beginning with a letter.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Region(String);

impl Region {
    /// The region if `text` is spelled like one. Any such name is served: a cluster is in no
    /// region.
    pub fn parse(text: &str) -> Option<Region> {
        let valid = (1..=32).contains(&text.len())
            && text.as_bytes()[0].is_ascii_lowercase()
            && text.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-');
        valid.then(|| Region(text.to_owned()))
    }

    /// The region of requests without a credential scope.
    pub fn default_region() -> Region {
        Region("us-east-1".to_owned())
    }

    /// Its name.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// Implements `Display` and `Debug` for types that have `as_str`.
#[macro_export]
macro_rules! text {
    ($($name:ident),*) => {$(
        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(self.as_str())
            }
        }
        impl std::fmt::Debug for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(self.as_str())
            }
        }
    )*};
}
pub use text;

text!(AccountId, Region);

/// A message id: 16 bytes, formatted like a UUID.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct MessageId(pub [u8; 16]);

impl MessageId {
    /// The id that is shown as `text`.
    pub fn parse(text: &str) -> Option<MessageId> {
        let id = MessageId(parse_uuid(text)?);
        (id.to_string() == text).then_some(id)
    }
}

/// Reads 32 hexadecimal digits in any letter case, with hyphens anywhere. It does not allocate.
pub(crate) fn parse_uuid(text: &str) -> Option<[u8; 16]> {
    let mut given = text.bytes().filter(|byte| *byte != b'-');
    let digits: [u8; 32] = std::array::from_fn(|_| given.next().unwrap_or_default());
    <[u8; 16]>::from_hex(digits).ok().filter(|_| given.next().is_none())
}

impl fmt::Display for MessageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = [b'-'; 36];
        let groups = [0..4, 4..6, 6..8, 8..10, 10..16];
        for (hyphens, group) in groups.into_iter().enumerate() {
            let digits = &mut text[2 * group.start + hyphens..2 * group.end + hyphens];
            hex::encode_to_slice(&self.0[group], digits).expect("a byte has two digits");
        }
        f.write_str(std::str::from_utf8(&text).expect("hexadecimal digits are ASCII"))
    }
}

impl Serialize for MessageId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// Bytes that travel as they are in CBOR, and as base64 text in JSON, in forms and in XML. See
/// `base64_text.rs` for the accepted syntax.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Blob(pub Bytes);

impl Serialize for Blob {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            serializer.serialize_str(&STANDARD.encode_to_string(&self.0))
        } else {
            serializer.serialize_bytes(&self.0)
        }
    }
}

impl<'de> Deserialize<'de> for Blob {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Blob, D::Error> {
        struct Base64;
        impl Visitor<'_> for Base64 {
            type Value = Blob;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("bytes, or base64 text")
            }
            fn visit_str<E: serde::de::Error>(self, text: &str) -> Result<Blob, E> {
                Ok(Blob(base64_text::decode(text).into()))
            }
            fn visit_byte_buf<E: serde::de::Error>(self, bytes: Vec<u8>) -> Result<Blob, E> {
                Ok(Blob(bytes.into()))
            }
        }
        if deserializer.is_human_readable() {
            deserializer.deserialize_str(Base64).map_err(D::Error::custom)
        } else {
            deserializer.deserialize_byte_buf(Base64)
        }
    }
}
