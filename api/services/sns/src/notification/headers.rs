//! The headers of requests to HTTP(S) endpoints.

use api_wire::types::MessageId;
use http::header::{
    ACCEPT_ENCODING, CONNECTION, CONTENT_TYPE, HeaderMap, HeaderValue, InvalidHeaderValue,
    USER_AGENT,
};

const AGENT: &str = "Amazon Simple Notification Service Agent";
const DEFAULT_CONTENT_TYPE: &str = "text/plain; charset=UTF-8";

/// The kind of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageType {
    /// A published message.
    Notification,
    /// A request to confirm a new subscription.
    SubscriptionConfirmation,
    /// A notice that a subscription has ended, with an offer to restore it.
    UnsubscribeConfirmation,
}

impl MessageType {
    /// The value of `Type` and of `x-amz-sns-message-type`.
    pub fn as_str(self) -> &'static str {
        match self {
            MessageType::Notification => "Notification",
            MessageType::SubscriptionConfirmation => "SubscriptionConfirmation",
            MessageType::UnsubscribeConfirmation => "UnsubscribeConfirmation",
        }
    }
}

/// The fields of a request's headers.
#[derive(Clone, Copy, Debug)]
pub struct NotificationHeaders<'a> {
    /// Its kind.
    pub message_type: MessageType,
    /// Its id.
    pub message_id: MessageId,
    /// Its topic.
    pub topic_arn: &'a str,
    /// Absent only for a `SubscriptionConfirmation`.
    pub subscription_arn: Option<&'a str>,
    /// Whether the body is the message without an envelope.
    pub is_raw: bool,
    /// `requestPolicy.headerContentType` of the subscription's effective delivery policy. AWS
    /// sends it with confirmations as well.
    pub content_type: Option<&'a str>,
}

impl NotificationHeaders<'_> {
    /// All headers except `Host` and `Content-Length`. Valid ARNs and checked delivery policies
    /// never fail.
    pub fn to_map(&self) -> Result<HeaderMap, InvalidHeaderValue> {
        let mut map = HeaderMap::with_capacity(10);
        let content_type = self.content_type.unwrap_or(DEFAULT_CONTENT_TYPE);
        let message_type = HeaderValue::from_static(self.message_type.as_str());
        let message_id = HeaderValue::from_str(&self.message_id.to_string())?;
        map.insert("x-amz-sns-message-type", message_type);
        map.insert("x-amz-sns-message-id", message_id);
        map.insert("x-amz-sns-topic-arn", HeaderValue::from_str(self.topic_arn)?);
        if let Some(arn) = self.subscription_arn {
            map.insert("x-amz-sns-subscription-arn", HeaderValue::from_str(arn)?);
        }
        if self.is_raw {
            map.insert("x-amz-sns-rawdelivery", HeaderValue::from_static("true"));
        }
        map.insert(CONTENT_TYPE, HeaderValue::from_str(content_type)?);
        map.insert(USER_AGENT, HeaderValue::from_static(AGENT));
        map.insert(CONNECTION, HeaderValue::from_static("Keep-Alive"));
        // The response body is ignored, so any encoding is acceptable.
        map.insert(ACCEPT_ENCODING, HeaderValue::from_static("gzip,deflate"));
        Ok(map)
    }
}
