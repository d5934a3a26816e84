//! The MD5 digests that SQS returns and SDKs compare with their own.

use std::fmt;

use md5::{Digest, Md5};
use serde::{Serialize, Serializer};

use super::message_attributes::{AttributeTransport, MessageAttribute};

/// A digest, shown as 32 hexadecimal digits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Md5Hex([u8; 16]);

impl Md5Hex {
    /// The digest of a body.
    pub fn of_body(body: &[u8]) -> Md5Hex {
        Md5Hex(Md5::digest(body).into())
    }

    /// The digest of attributes sorted by name, or `None` if there are none. It covers each one's
    /// name, full data type, transport byte and value. Strings and values are prefixed with a
    /// 4-byte big-endian length.
    pub fn of_attributes<'a>(
        attributes: impl Iterator<Item = &'a MessageAttribute>,
    ) -> Option<Md5Hex> {
        let mut attributes = attributes.peekable();
        attributes.peek()?;
        let mut digest = Md5::new();
        for attribute in attributes {
            add(&mut digest, attribute.name.as_bytes());
            add(&mut digest, attribute.data_type.as_bytes());
            digest.update([match attribute.transport() {
                AttributeTransport::Text => 1,
                AttributeTransport::Binary => 2,
            }]);
            add(&mut digest, &attribute.value);
        }
        Some(Md5Hex(digest.finalize().into()))
    }
}

fn add(digest: &mut Md5, part: &[u8]) {
    let length = u32::try_from(part.len()).expect("requests are shorter than 4 GiB");
    digest.update(length.to_be_bytes());
    digest.update(part);
}

impl fmt::Display for Md5Hex {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut digits = [0; 32];
        hex::encode_to_slice(self.0, &mut digits).expect("a byte has two digits");
        f.write_str(std::str::from_utf8(&digits).expect("hexadecimal digits are ASCII"))
    }
}

impl Serialize for Md5Hex {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
