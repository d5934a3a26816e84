//! Messages with a body for each protocol: `MessageStructure=json`.

use std::collections::BTreeMap;

use api_wire::error::ApiError;
use api_wire::parsing;
use bytes::Bytes;
use serde_json::Value;

use super::endpoint::DeliveryProtocol;
use super::errors::invalid;
use super::platform::PushPlatform;

/// The key of the body for protocols that have none of their own.
const DEFAULT: &str = "default";

/// Bodies by protocol. Push platforms have their own case-sensitive keys, such as `GCM`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ByProtocol {
    default: Bytes,
    others: BTreeMap<String, Bytes>,
}

impl ByProtocol {
    /// Parses a message. The last duplicate member wins, and non-string members are ignored. A
    /// message for a single endpoint needs no default if it has a body under `only_key`.
    pub(super) fn read(message: &[u8], only_key: Option<&str>) -> Result<ByProtocol, ApiError> {
        let reject = |reason: &str| invalid(format_args!("Message Structure - {reason}"));
        let members: BTreeMap<String, Value> =
            parsing::json(message).map_err(|_| reject("JSON message body failed to parse"))?;
        let text = |(name, value): (String, Value)| match value {
            Value::String(text) => Some((name, Bytes::from(text))),
            _ => None,
        };
        let mut texts: BTreeMap<String, Bytes> = members.into_iter().filter_map(text).collect();
        let default = texts.remove(DEFAULT);
        let default = default.or_else(|| texts.get(only_key?).cloned());
        let default = default.ok_or_else(|| match only_key {
            Some(key) => {
                invalid(format_args!("JSON must contain an entry for 'default' or '{key}'."))
            }
            None => reject("No default entry in JSON message body"),
        });
        Ok(ByProtocol { default: default?, others: texts })
    }

    /// The default, and the bodies for single protocols and platforms.
    pub fn into_parts(self) -> (Bytes, BTreeMap<String, String>) {
        let text = |text: Bytes| String::from_utf8_lossy(&text).into_owned();
        let others = self.others.into_iter();
        (self.default, others.map(|(key, other)| (key, text(other))).collect())
    }

    /// The body for a protocol.
    pub fn text(&self, protocol: DeliveryProtocol) -> &Bytes {
        self.text_for(protocol.as_str())
    }

    /// The body for a push platform, and whether it is specific to that platform. If so, it is the
    /// push service's payload.
    pub fn for_platform(&self, platform: PushPlatform) -> (&Bytes, bool) {
        let own = self.others.get(platform.as_str());
        (own.unwrap_or(&self.default), own.is_some())
    }

    /// The body for a key, which may be a push platform.
    pub fn text_for(&self, key: &str) -> &Bytes {
        self.others.get(key).unwrap_or(&self.default)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(message: &str) -> Result<ByProtocol, String> {
        let rejection = |error: ApiError| {
            let text = error.message().strip_prefix("Invalid parameter: Message Structure - ");
            text.unwrap_or_default().to_owned()
        };
        ByProtocol::read(message.as_bytes(), None).map_err(rejection)
    }

    #[test]
    fn a_protocol_without_a_text_gets_the_default() {
        let message = r#"{"default":"a","sqs":"{\"b\":1}","http":5,"default":"c"}"#;
        let texts = read(message).unwrap();
        assert_eq!(texts.text(DeliveryProtocol::Sqs), r#"{"b":1}"#);
        assert_eq!(texts.text(DeliveryProtocol::Http), "c");
        assert_eq!(texts.text_for("GCM"), "c");
    }

    #[test]
    fn a_platform_has_a_text_of_its_own() {
        let message = br#"{"default":"a","GCM":"{}","apns":"b"}"#;
        let texts = ByProtocol::read(message, None).unwrap();
        assert_eq!(texts.for_platform(PushPlatform::Gcm), (&Bytes::from("{}"), true));
        assert_eq!(texts.for_platform(PushPlatform::Apns), (&Bytes::from("a"), false));
    }

    #[test]
    fn a_single_endpoint_needs_no_default() {
        let read = |key| ByProtocol::read(br#"{"GCM":"{}"}"#, Some(key));
        let texts = read("GCM").unwrap();
        assert_eq!(texts.for_platform(PushPlatform::Gcm), (&Bytes::from("{}"), true));
        let rejection = "JSON must contain an entry for 'default' or 'APNS'.";
        assert_eq!(read("APNS"), Err(invalid(rejection)));
    }

    #[test]
    fn there_must_be_a_default() {
        let missing = Err("No default entry in JSON message body".to_owned());
        let broken = Err("JSON message body failed to parse".to_owned());
        assert_eq!(read(r#"{"sqs":"a"}"#), missing);
        assert_eq!(read(r#"{"default":{"a":1}}"#), missing);
        assert_eq!(read("{\"default\": }"), broken);
        assert_eq!(read("plain"), broken);
    }
}
