//! Builds requests in each push service's format, and interprets the responses.
//!
//! Nothing here connects or signs.

use api_wire::error::ApiError;
use api_wire::parsing;
use serde_json::{Map, Value};

use super::errors::invalid_because;
use super::message_attributes::MessageAttribute;
use super::platform::{PushFailure, PushPlatform};

pub mod apns;
pub mod fcm;
#[cfg(test)]
mod nonsense;

/// Apple's and Google's limit of a payload.
const PAYLOAD_BYTES_MAX: usize = 4_096;
const VOIP_PAYLOAD_BYTES_MAX: usize = 5_120;

/// A message for the endpoints of one platform.
#[derive(Clone, Copy, Debug)]
pub struct PushMessage<'a> {
    /// The body for the platform.
    pub text: &'a str,
    /// Whether the body is specific to the platform. If so, it is the push service's payload.
    pub structured: bool,
    /// The message's attributes, some of which are for push services.
    pub attributes: &'a [MessageAttribute],
}

/// The result of sending a notification.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PushOutcome {
    /// The push service accepted it.
    Delivered,
    /// The push service may accept it later, for this reason.
    Retry(String),
    /// The push service will never accept it. The endpoint is not to blame.
    Rejected(String),
    /// The device's token is no longer valid: the endpoint gets nothing until it has another one.
    Gone(String),
}

impl PushOutcome {
    /// The failure, if this was the last attempt. Reasons start with the push service's code.
    pub fn failure(&self) -> PushFailure {
        let (name, message) = match self {
            PushOutcome::Delivered => return PushFailure::OTHER,
            PushOutcome::Gone(_) => {
                ("InvalidPlatformToken", "Platform token associated with the endpoint is not valid")
            }
            PushOutcome::Retry(reason) | PushOutcome::Rejected(reason) => {
                match reason.split(':').next().unwrap_or_default() {
                    "THIRD_PARTY_AUTH_ERROR"
                    | "UNAUTHENTICATED"
                    | "InvalidProviderToken"
                    | "ExpiredProviderToken"
                    | "BadCertificate"
                    | "BadCertificateEnvironment" => {
                        ("InvalidCredentials", "Platform application credentials are not valid")
                    }
                    "QUOTA_EXCEEDED" => ("Throttled", "Request throttled by [gcm]"),
                    "TooManyRequests" => ("Throttled", "Request throttled by [apns]"),
                    _ if matches!(self, PushOutcome::Retry(_)) => return PushFailure::UNAVAILABLE,
                    _ => ("InvalidNotification", "Notification body is invalid"),
                }
            }
        };
        PushFailure { name, message }
    }
}

impl<'a> PushMessage<'a> {
    /// Checks the size of the payload that the push service would get.
    ///
    /// # Errors
    /// `InvalidParameter` with AWS's text, on which programs match.
    pub fn check_size(&self, platform: PushPlatform) -> Result<(), ApiError> {
        let (bytes, reason) = match platform {
            PushPlatform::Gcm => (fcm::payload_bytes(self), "data is larger than allowed limit"),
            _ => (apns::body(self, self.payload().is_some()).len(), "is too long"),
        };
        let bytes_max = match platform {
            PushPlatform::ApnsVoip | PushPlatform::ApnsVoipSandbox => VOIP_PAYLOAD_BYTES_MAX,
            _ => PAYLOAD_BYTES_MAX,
        };
        if bytes <= bytes_max {
            return Ok(());
        }
        let reason = format!("Invalid notification for protocol {platform}: Notification {reason}");
        Err(invalid_because("Message", reason))
    }

    /// How long a push service is to keep trying, counted from the publication. After that AWS does
    /// not send it at all.
    pub fn ttl_seconds(&self, platform: PushPlatform) -> Option<u64> {
        let own = self.attribute(&format!("AWS.SNS.MOBILE.{platform}.TTL"));
        let legacy = || match platform {
            PushPlatform::Gcm => self.attribute("AWS.SNS.MOBILE.FCM.TTL"),
            _ => None,
        };
        own.or_else(legacy)?.trim().parse().ok()
    }

    fn attribute(&self, name: &str) -> Option<&'a str> {
        let mut attributes = self.attributes.iter();
        let attribute = attributes.find(|attribute| attribute.name == name)?;
        std::str::from_utf8(&attribute.value).ok()
    }

    /// The text as the platform's payload, if it is one.
    fn payload(&self) -> Option<Map<String, Value>> {
        let own = self.structured.then_some(self.text);
        own.and_then(|text| parsing::json(text).ok())
    }
}

/// Whether a request that failed with this status may succeed later.
fn is_retryable(status: u16) -> bool {
    matches!(status, 408 | 429 | 500..)
}

#[cfg(test)]
fn attribute(name: &str, value: &'static str) -> MessageAttribute {
    MessageAttribute {
        name: format!("AWS.SNS.MOBILE.{name}"),
        data_type: "String".to_owned(),
        value: bytes::Bytes::from_static(value.as_bytes()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_platform_has_a_time_to_live_of_its_own() {
        let attributes = [
            attribute("APNS.TTL", "60"),
            attribute("APNS_SANDBOX.TTL", "soon"),
            attribute("FCM.TTL", "30"),
        ];
        let message = PushMessage { text: "a", structured: false, attributes: &attributes };
        for (platform, ttl) in [
            (PushPlatform::Apns, Some(60)),
            (PushPlatform::ApnsSandbox, None),
            (PushPlatform::ApnsVoip, None),
            (PushPlatform::Gcm, Some(30)),
        ] {
            assert_eq!(message.ttl_seconds(platform), ttl, "{platform}");
        }
        let both = [attribute("FCM.TTL", "30"), attribute("GCM.TTL", "20")];
        let message = PushMessage { attributes: &both, ..message };
        assert_eq!(message.ttl_seconds(PushPlatform::Gcm), Some(20));
    }
}
