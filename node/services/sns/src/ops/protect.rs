//! Applies a topic's data protection policy to published messages.

use api_sns::data_protection::Audit;
use api_sns::errors;
use api_sns::message::Published;
use api_wire::error;
use api_wire::types::MessageId;
use node_core::service::Backend;

use super::Result;
use crate::protection::look;
use crate::view::{TopicView, TopicViewExt, topic_of};

/// A message that the policy admits.
pub(super) struct Admitted {
    pub(super) message: Published,
    /// Audit findings, to be logged once the message has an id.
    pub(super) audit: Option<Audit>,
}

/// Removes the data that the publisher may not send.
///
/// # Errors
/// If the policy denies the message. An unreadable policy denies all messages.
pub(super) async fn admit(
    backend: &Backend,
    publisher: &str,
    topic: &TopicView,
    message: Published,
) -> Result<Admitted> {
    let protection = topic.protection().map_err(|error| errors::unreadable_protection(&error))?;
    let Some(protection) = protection else {
        return Ok(Admitted { message, audit: None });
    };
    let name = publisher.to_owned();
    let draw = backend.env.random.next_u64();
    let looked = look(protection, message.text_bytes(), move |protection| {
        let audit = protection.audit(&name, &message, draw);
        let admitted = match protection.for_publisher(&name) {
            Some(rules) => protection.admit(&rules, message),
            None => Some(message),
        };
        (admitted, audit)
    });
    match looked.await {
        Ok((Some(message), audit)) => Ok(Admitted { message, audit }),
        Ok((None, audit)) => {
            note(publisher, topic, None, audit.as_ref());
            Err(errors::denied_by_protection(&arn(topic)))
        }
        Err(_) => Err(error::service_unavailable()),
    }
}

/// Logs audit findings. A rejected message has no id.
pub(super) fn note(
    publisher: &str,
    topic: &TopicView,
    id: Option<MessageId>,
    audit: Option<&Audit>,
) {
    let Some(audit) = audit else {
        return;
    };
    let message = id.map(|id| id.to_string()).unwrap_or_default();
    let identifiers = serde_json::to_string(audit).unwrap_or_default();
    tracing::info!(
        target: "data_protection",
        topic = arn(topic),
        message,
        %publisher,
        data_identifiers = identifiers,
        "audited a message"
    );
}

fn arn(topic: &TopicView) -> String {
    let topic = topic.record.key.as_ref().and_then(topic_of);
    topic.map(|topic| topic.to_string()).unwrap_or_default()
}
