//! The stored form of an SNS delivery to an endpoint other than SQS, such as HTTP or a phone.
//!
//! Such a delivery may need many retries, so it waits as a message in an internal queue. The
//! message's body is the text, and its attributes are the fields defined here.

use bytes::Bytes;

/// A delivery's fields other than its text, encoded into
/// [`IncomingMessage::attributes`](crate::command::queue::IncomingMessage::attributes). The request is built from
/// them when it is sent.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DeliveryFields {
    #[prost(enumeration = "DeliveryKind", tag = "1")]
    pub kind: i32,
    /// The id of the message that was published, 16 bytes.
    #[prost(bytes = "bytes", tag = "2")]
    pub message_id: Bytes,
    /// When the message was published.
    #[prost(uint64, tag = "3")]
    pub published_ms: u64,
    /// The subject, or empty.
    #[prost(string, tag = "4")]
    pub subject: String,
    /// Message attributes, an encoded
    /// [`StoredAttributes`](crate::command::queue::StoredAttributes).
    #[prost(bytes = "bytes", tag = "5")]
    pub attributes: Bytes,
    /// The id of the subscription, 16 bytes.
    #[prost(bytes = "bytes", tag = "6")]
    pub subscription: Bytes,
    /// The destination of a confirmation or a direct publish. Other messages use the subscription's
    /// endpoint.
    #[prost(string, tag = "7")]
    pub endpoint: String,
    /// For confirmations: the token that the endpoint must return.
    #[prost(string, tag = "8")]
    pub token: String,
    /// For confirmations: the content type that the subscription wants.
    #[prost(string, tag = "9")]
    pub content_type: String,
    /// For confirmations: the subscription's protocol. Empty for HTTP and HTTPS.
    #[prost(string, tag = "10")]
    pub protocol: String,
    /// For apps: whether the text was written for their platform, and is its payload.
    #[prost(bool, tag = "11")]
    pub structured: bool,
}

/// The kinds of delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum DeliveryKind {
    /// A message that was published.
    Notification = 0,
    /// A request to confirm a subscription.
    SubscriptionConfirmation = 1,
    /// The notice that a subscription has ended.
    UnsubscribeConfirmation = 2,
}
