//! `requestPolicy`: the content type of requests to HTTP(S) endpoints.

use serde::Serialize;

use super::parse::{InvalidDeliveryPolicy, UnreadMembers};

const ANY_FRAMING: [&str; 2] = ["application/json", "text/plain"];
const RAW_ONLY: [&str; 10] = [
    "application/atom+xml",
    "application/octet-stream",
    "application/soap+xml",
    "application/x-www-form-urlencoded",
    "application/xhtml+xml",
    "application/xml",
    "text/css",
    "text/csv",
    "text/html",
    "text/xml",
];

/// Whether a delivery has an envelope.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeliveryFraming {
    /// The body is JSON that contains the message.
    Envelope,
    /// The body is the message: `RawMessageDelivery` is on.
    Raw,
}

/// The content type of requests.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RequestPolicy {
    /// Sent unchanged, also with confirmations.
    pub header_content_type: String,
}

impl Default for RequestPolicy {
    fn default() -> RequestPolicy {
        RequestPolicy { header_content_type: "text/plain; charset=UTF-8".to_owned() }
    }
}

impl RequestPolicy {
    /// `rejection` is the error text for a type that is not allowed.
    pub(super) fn read(
        mut members: UnreadMembers,
        framing: DeliveryFraming,
        rejection: &str,
    ) -> Result<RequestPolicy, InvalidDeliveryPolicy> {
        let name = "headerContentType";
        let text = members.text(name)?.ok_or_else(|| members.missing(name))?;
        // Parameters may follow, such as a character set. They go into a header, too.
        let essence = text.split(';').next().unwrap_or_default().trim();
        let is_one_of = |types: &[&str]| types.iter().any(|t| t.eq_ignore_ascii_case(essence));
        let is_known =
            is_one_of(&ANY_FRAMING) || framing == DeliveryFraming::Raw && is_one_of(&RAW_ONLY);
        if !is_known || text.bytes().any(|byte| !matches!(byte, b' '..=b'~')) {
            return Err(members.reject(rejection));
        }
        members.finish()?;
        Ok(RequestPolicy { header_content_type: text })
    }
}
