//! `Publish`.

use std::collections::BTreeMap;

use api_sqs::sequence_number::SequenceNumber;
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::text::Text;
use api_wire::types::MessageId;
use serde::{Deserialize, Serialize};

use crate::endpoint::Protocol;
use crate::errors::{invalid, invalid_because, no_value};
use crate::message::{MessageWire, Published};
use crate::message_attributes::ValueWire;
use crate::platform::EndpointRef;
use crate::sms::PhoneNumber;
use crate::topic_arn::{TopicRef, parts};

/// The recipient of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// All subscribers of a topic.
    Topic(TopicRef),
    /// An app on a device.
    Endpoint(EndpointRef),
    /// A phone, by SMS.
    Phone(PhoneNumber),
}

impl Target {
    /// The key of the only relevant body, if the message has per-protocol bodies.
    fn only_key(&self) -> Option<&'static str> {
        match self {
            Target::Topic(_) => None,
            Target::Endpoint(endpoint) => Some(endpoint.application.platform.as_str()),
            Target::Phone(_) => Some(Protocol::Sms.as_str()),
        }
    }
}

/// The message and its target.
#[derive(Debug)]
pub struct Input {
    /// The target.
    pub target: Target,
    /// The message. One for a topic still has to be [prepared](Published::prepare).
    pub message: Published,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    topic_arn: Option<String>,
    target_arn: Option<String>,
    phone_number: Option<String>,
    message: Option<Text>,
    subject: Option<String>,
    message_structure: Option<String>,
    message_attributes: Option<BTreeMap<String, ValueWire>>,
    message_deduplication_id: Option<String>,
    message_group_id: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let target = (wire.topic_arn, wire.target_arn, wire.phone_number);
        let target = check_target(target, caller)?;
        let message = MessageWire {
            message: wire.message,
            subject: wire.subject,
            structure: wire.message_structure,
            attributes: wire.message_attributes,
            deduplication_id: wire.message_deduplication_id,
            message_group_id: wire.message_group_id,
            only_key: target.only_key(),
        };
        Ok(Input { target, message: Published::check(message, "")? })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        match &self.target {
            Target::Topic(topic) => Some(topic.arn()),
            Target::Endpoint(endpoint) => Some(endpoint.arn()),
            Target::Phone(_) => None,
        }
    }
}

/// A target is named by one of three members. `TargetArn` may name a topic, too.
fn check_target(
    given: (Option<String>, Option<String>, Option<String>),
    caller: &Caller,
) -> Result<Target, ApiError> {
    match given {
        (None, None, None) => Err(no_value("TopicArn or TargetArn")),
        (Some(_), Some(_), _) => Err(invalid_because(
            "TopicArn",
            "Both TopicArn and TargetArn specified. Use only one or the other.",
        )),
        (Some(_), _, Some(_)) | (_, Some(_), Some(_)) => {
            Err(invalid("Only one of TopicArn, TargetArn or PhoneNumber can be specified"))
        }
        (Some(topic), None, None) => {
            TopicRef::parse(Some(&topic), "TopicArn", caller).map(Target::Topic)
        }
        (None, Some(target), None) => {
            let arn = parts(Some(&target), "TargetArn")?;
            if EndpointRef::is_endpoint_arn(&arn) {
                let endpoint = EndpointRef::parse(Some(&target), "TargetArn", caller);
                return endpoint.map(Target::Endpoint);
            }
            TopicRef::parse(Some(&target), "TargetArn", caller).map(Target::Topic)
        }
        (None, None, Some(number)) => {
            let phone = PhoneNumber::parse(&number).map(Target::Phone);
            phone.ok_or_else(|| {
                let reason = format!("{number} is not valid to publish to");
                invalid_because("PhoneNumber", reason)
            })
        }
    }
}

/// A message that was published.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    pub message_id: MessageId,
    /// Its number; on FIFO topics only.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sequence_number: Option<SequenceNumber>,
}

impl Output {
    /// The output for a message that was published directly to an endpoint.
    pub fn alone(message_id: MessageId) -> Output {
        Output { message_id, sequence_number: None }
    }
}
