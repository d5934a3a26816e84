//! The event that a subscribed function gets. Its members are spelled differently than in
//! envelopes: `SigningCertUrl`, `UnsubscribeUrl`.

use std::collections::BTreeMap;

use api_sqs::message_attributes::{AttributeTransport, MessageAttribute};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use serde::Serialize;

use super::{MessageType, NotificationSigner, TopicNotification};

#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct Event<'a> {
    records: [Record<'a>; 1],
}

#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct Record<'a> {
    event_source: &'static str,
    event_version: &'static str,
    event_subscription_arn: &'a str,
    sns: Sns<'a>,
}

#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct Sns<'a> {
    #[serde(rename = "Type")]
    message_type: &'static str,
    message_id: String,
    topic_arn: &'a str,
    /// `null` for a message without a subject.
    subject: Option<&'a str>,
    message: &'a str,
    timestamp: String,
    signature_version: &'static str,
    signature: String,
    signing_cert_url: &'a str,
    unsubscribe_url: &'a str,
    message_attributes: BTreeMap<&'a str, Attribute<'a>>,
}

#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct Attribute<'a> {
    #[serde(rename = "Type")]
    data_type: &'a str,
    value: String,
}

impl TopicNotification<'_> {
    /// The event for a function that has subscribed, as JSON.
    pub fn lambda_event(
        &self,
        signer: &NotificationSigner<'_>,
        subscription_arn: &str,
        unsubscribe_url: &str,
    ) -> Bytes {
        let attributes = self.attributes.iter();
        let event = Event {
            records: [Record {
                event_source: "aws:sns",
                event_version: "1.0",
                event_subscription_arn: subscription_arn,
                sns: Sns {
                    message_type: MessageType::Notification.as_str(),
                    message_id: self.message_id.to_string(),
                    topic_arn: self.topic_arn,
                    subject: self.subject,
                    message: self.message,
                    timestamp: self.timestamp.to_string(),
                    signature_version: signer.version.as_str(),
                    signature: (signer.sign)(&self.string_to_sign()),
                    signing_cert_url: signer.certificate_url,
                    unsubscribe_url,
                    message_attributes: attributes.map(attribute).collect(),
                },
            }],
        };
        let text = serde_json::to_vec(&event).expect("an event has only texts");
        text.into()
    }
}

fn attribute(attribute: &MessageAttribute) -> (&str, Attribute<'_>) {
    let value = match attribute.transport() {
        AttributeTransport::Text => String::from_utf8_lossy(&attribute.value).into_owned(),
        AttributeTransport::Binary => STANDARD.encode(&attribute.value),
    };
    let data_type = &attribute.data_type;
    (&attribute.name, Attribute { data_type, value })
}
