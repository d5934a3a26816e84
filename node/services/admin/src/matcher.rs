//! What all peeks share: the conditions on a message's content, and how that content is shown.

use std::sync::Arc;

use api_admin::{Attribute, Format, Message, Peek, Unwrapped, invalid};
use api_firehose::records::DeliveryRecord;
use api_firehose::records::aggregates::split_kpl;
use api_sns::filter::{self, FilterInput, FilterPolicy, FilterScope};
use api_sqs::message_attributes::{AttributeTransport, MessageAttribute};
use api_wire::error::ApiError;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use bytes::Bytes;
use serde::Deserialize;

/// A peek's `Contains`, `BodyFilter` and `AttributeFilter`.
pub(crate) struct PeekMatcher {
    contains: Option<String>,
    body: Option<filter::FilterMatcher<()>>,
    attributes: Option<filter::FilterMatcher<()>>,
}

impl PeekMatcher {
    pub(crate) fn new(peek: &Peek) -> Result<PeekMatcher, ApiError> {
        let compile = |name, text: &Option<String>, scope| {
            let policy = text.as_ref().map(|text| FilterPolicy::parse(text, scope));
            match policy.transpose() {
                Ok(policy) => Ok(policy.map(|policy| filter::FilterMatcher::new([((), &policy)]))),
                Err(error) => Err(invalid(format!("{name} is not valid. {error}"))),
            }
        };
        Ok(PeekMatcher {
            contains: peek.contains.clone(),
            body: compile("BodyFilter", &peek.body_filter, FilterScope::MessageBody)?,
            attributes: compile(
                "AttributeFilter",
                &peek.attribute_filter,
                FilterScope::MessageAttributes,
            )?,
        })
    }

    /// Whether the peek has any of these conditions.
    pub(crate) fn reads_content(&self) -> bool {
        self.contains.is_some() || self.body.is_some() || self.attributes.is_some()
    }

    /// Adds its content to a message, if that matches. An unreadable body matches no condition on
    /// bodies, because the selection may be deleted next.
    pub(crate) fn select(
        &self,
        mut message: Message,
        body: Result<Bytes, String>,
        attributes: &[MessageAttribute],
    ) -> Option<Message> {
        message.error = body.as_ref().err().cloned();
        let body = body.unwrap_or_default();
        let inner = unwrap_sns(&body).or_else(|| unwrap_kpl(&body));
        let mut parts = inner.iter().flat_map(|inner| &inner.bodies);
        // Filters skip the wrapper, or `exists: false` would match every envelope.
        let body_matches = match &inner {
            None => self.is_in(&body) && matches_filters(&self.body, &body, &[]),
            Some(inner) => parts.any(|part| {
                let is_in = self.is_in(part) || inner.format == Format::Sns && self.is_in(&body);
                is_in && matches_filters(&self.body, part, &[])
            }),
        };
        let enclosed = inner.iter().flat_map(|inner| &inner.attributes);
        let all: Vec<_> = attributes.iter().chain(enclosed).cloned().collect();
        if !body_matches || !matches_filters(&self.attributes, &[], &all) {
            return None;
        }
        message.body = text(&body);
        message.is_base64 = str::from_utf8(&body).is_err().then_some(true);
        message.attributes =
            (!attributes.is_empty()).then(|| attributes.iter().map(shown).collect());
        message.unwrapped = inner.map(|inner| Unwrapped {
            format: inner.format,
            bodies: inner.bodies.iter().map(|body| text(body)).collect(),
        });
        Some(message)
    }

    fn is_in(&self, body: &[u8]) -> bool {
        self.contains.as_ref().is_none_or(|text| String::from_utf8_lossy(body).contains(text))
    }
}

/// Rejects the options that only queues have, and the option `name` if it is given.
pub(crate) fn reject_options(
    peek: &Peek,
    noun: &str,
    (name, is_given): (&str, bool),
) -> Result<(), ApiError> {
    let options = [
        (name, is_given),
        ("State", peek.state.is_some()),
        ("SourceArn", peek.source_arn.is_some()),
        ("Cause", peek.cause.is_some()),
        ("DeadStartTime", peek.dead_start_time.is_some()),
        ("DeadEndTime", peek.dead_end_time.is_some()),
    ];
    match options.iter().find(|(_, is_given)| *is_given) {
        Some((name, _)) => Err(invalid(format!("{name} does not apply to a {noun}."))),
        None => Ok(()),
    }
}

/// Whether a message has the peek's `Group` and one of its `MessageIds`.
pub(crate) fn is_named(peek: &Peek, message: &Message) -> bool {
    (peek.group.is_none() || peek.group == message.group)
        && peek.message_ids.as_ref().is_none_or(|ids| ids.contains(&message.id))
}

/// The error for a token that this resource did not issue.
pub(crate) fn foreign_token() -> ApiError {
    invalid("NextToken is not valid for this resource. Start again without it.")
}

fn matches_filters(
    filter: &Option<filter::FilterMatcher<()>>,
    body: &[u8],
    attributes: &[MessageAttribute],
) -> bool {
    filter
        .as_ref()
        .is_none_or(|filter| !filter.matching(&FilterInput { attributes, body }).is_empty())
}

/// The contents of an envelope or an aggregate.
struct Inner {
    format: Format,
    bodies: Vec<Bytes>,
    attributes: Vec<MessageAttribute>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Envelope {
    r#type: String,
    topic_arn: String,
    message: String,
    #[serde(default)]
    message_attributes: std::collections::BTreeMap<String, EnvelopeAttribute>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct EnvelopeAttribute {
    r#type: String,
    value: String,
}

fn unwrap_sns(body: &[u8]) -> Option<Inner> {
    let envelope: Envelope = serde_json::from_slice(body).ok()?;
    let attributes = envelope.message_attributes.into_iter().map(|(name, given)| {
        MessageAttribute { name, data_type: given.r#type, value: given.value.into() }
    });
    (envelope.r#type == "Notification" && envelope.topic_arn.starts_with("arn:")).then(|| Inner {
        format: Format::Sns,
        bodies: vec![envelope.message.into()],
        attributes: attributes.collect(),
    })
}

fn unwrap_kpl(body: &Bytes) -> Option<Inner> {
    let record = DeliveryRecord {
        data: body.clone(),
        kinesis: Some(Arc::default()),
        ..DeliveryRecord::default()
    };
    Some(Inner {
        format: Format::Kpl,
        bodies: split_kpl(&record)?.into_iter().map(|part| part.data).collect(),
        attributes: Vec::new(),
    })
}

/// The bytes as text, or else in base64.
fn text(bytes: &[u8]) -> String {
    str::from_utf8(bytes).map_or_else(|_| BASE64_STANDARD.encode(bytes), str::to_owned)
}

fn shown(attribute: &MessageAttribute) -> (String, Attribute) {
    let is_text = attribute.transport() == AttributeTransport::Text;
    let shown = Attribute {
        data_type: attribute.data_type.clone(),
        string_value: is_text.then(|| text(&attribute.value)),
        binary_value: (!is_text).then(|| BASE64_STANDARD.encode(&attribute.value)),
    };
    (attribute.name.clone(), shown)
}
