//! The messages that SNS sends to subscribers: envelopes, confirmations and headers.
//!
//! A message is signed once. Each subscriber then receives its own body, because `UnsubscribeURL`
//! differs:
//!
//! ```text
//! notification.envelope(signer)  -> Envelope           one signature
//!   envelope.for_subscriber(unsubscribe_url) -> Bytes  one allocation for each subscriber
//! ```
//!
//! SQS, HTTP(S) and `email-json` receive the same text. Its layout, spaces included, matches bodies
//! that AWS sent to queues and to HTTPS endpoints.
//!
//! This module has no I/O, clocks, randomness or keys. The caller passes a signing function.

mod confirmation;
mod email;
mod envelope;
mod headers;
mod json;
mod lambda;
mod signature;
mod urls;

pub use confirmation::{ConfirmationKind, SubscriptionConfirmation};
pub use email::NotificationEmail;
pub use envelope::NotificationEnvelope;
pub use headers::{MessageType, NotificationHeaders};
pub use signature::{NotificationSigner, SignatureVersion};
pub use urls::{subscribe_url, unsubscribe_url};

use api_sqs::message_attributes::MessageAttribute;
use api_sqs::sequence_number::SequenceNumber;
use api_wire::timestamp::Timestamp;
use api_wire::types::MessageId;

/// A published message, as subscribers of one protocol see it.
#[derive(Clone, Copy, Debug)]
pub struct TopicNotification<'a> {
    /// The message id, which is the same for all subscribers and retries.
    pub message_id: MessageId,
    /// The topic that it was published to.
    pub topic_arn: &'a str,
    /// The publisher's `Subject`.
    pub subject: Option<&'a str>,
    /// The body for this protocol. `MessageStructure=json` may choose it.
    pub message: &'a str,
    /// The publish time.
    pub timestamp: Timestamp,
    /// Present for FIFO topics, whose messages AWS does not sign.
    pub sequence_number: Option<SequenceNumber>,
    /// Whether it comes from the topic's archive.
    pub is_replayed: bool,
    /// Written in this order. AWS has no fixed order.
    pub attributes: &'a [MessageAttribute],
}

#[cfg(test)]
mod tests;
