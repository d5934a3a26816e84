//! The XML of a `NotificationConfiguration`, and its validation.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::json::JsonFragment;
use bytes::Bytes;
use serde::{Deserialize, Serialize};

use super::{NAMES, NotificationRule, NotificationTargetKind, covers};
use crate::errors::{invalid_argument, malformed_xml};
use crate::xml;

/// AWS's limits on a bucket's rules, on the bytes of a rule's name, and on those of a filter.
const RULES_MAX: usize = 100;
const ID_BYTES_MAX: usize = 255;
const FILTER_BYTES_MAX: usize = 1024;
/// More than the ARN of any destination has.
const ARN_BYTES_MAX: usize = 400;
/// More than the distinct events that a rule can name.
const EVENTS_MAX: usize = 32;

#[derive(Serialize, Deserialize)]
struct Document {
    #[serde(rename = "$value", default)]
    elements: Vec<Element>,
}

#[derive(Serialize, Deserialize)]
enum Element {
    #[serde(rename = "QueueConfiguration")]
    Queue(RuleWire),
    #[serde(rename = "TopicConfiguration")]
    Topic(RuleWire),
    #[serde(rename = "CloudFunctionConfiguration")]
    Function(RuleWire),
    #[serde(rename = "EventBridgeConfiguration")]
    EventBridge,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", default, deny_unknown_fields)]
struct RuleWire {
    id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    queue: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    topic: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    cloud_function: Option<String>,
    event: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    filter: Option<Filter>,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Filter {
    #[serde(rename = "S3Key", default)]
    key: KeyFilter,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct KeyFilter {
    #[serde(rename = "FilterRule", default)]
    rules: Vec<FilterRule>,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct FilterRule {
    name: String,
    value: String,
}

/// Reads a configuration. `new_id` names the rules that have no name.
///
/// # Errors
/// `MalformedXML`, or `InvalidArgument` for a rule that is invalid, not served or ambiguous.
pub fn parse(
    body: &[u8],
    mut new_id: impl FnMut() -> String,
) -> Result<Vec<NotificationRule>, ApiError> {
    let Document { elements } = xml::parse(body)?;
    if elements.len() > RULES_MAX {
        return Err(invalid_argument(format!("A bucket can have at most {RULES_MAX} rules.")));
    }
    let mut rules = Vec::new();
    for element in elements {
        let (destination, mut wire) = match element {
            Element::Queue(mut wire) => (destination(wire.queue.take(), "Queue", "sqs")?, wire),
            Element::Topic(mut wire) => (destination(wire.topic.take(), "Topic", "sns")?, wire),
            Element::Function(mut wire) => {
                (destination(wire.cloud_function.take(), "CloudFunction", "lambda")?, wire)
            }
            Element::EventBridge => {
                return Err(invalid_argument(
                    "EventBridgeConfiguration is not supported. Millrace sends events only to \
                     queues, topics and functions.",
                ));
            }
        };
        if wire.id.is_empty() {
            wire.id = new_id();
        }
        rules.push(rule(destination, wire)?);
    }
    for (position, rule) in rules.iter().enumerate() {
        rules[..position].iter().try_for_each(|earlier| rule.check_no_conflict(earlier))?;
    }
    Ok(rules)
}

/// The reply to `GetBucketNotificationConfiguration`.
pub fn document(rules: Vec<NotificationRule>) -> Bytes {
    let elements = rules.into_iter().map(|rule| {
        let kind = rule.kind();
        let filters = [("Prefix", rule.prefix), ("Suffix", rule.suffix)].into_iter();
        let rules: Vec<_> = filters
            .filter_map(|(name, value)| Some(FilterRule { name: name.to_owned(), value: value? }))
            .collect();
        let wire = RuleWire {
            id: rule.id,
            queue: (kind == NotificationTargetKind::Queue).then(|| rule.destination.clone()),
            topic: (kind == NotificationTargetKind::Topic).then(|| rule.destination.clone()),
            cloud_function: (kind == NotificationTargetKind::Function)
                .then(|| rule.destination.clone()),
            event: rule.events,
            filter: (!rules.is_empty()).then_some(Filter { key: KeyFilter { rules } }),
        };
        match kind {
            NotificationTargetKind::Queue => Element::Queue(wire),
            NotificationTargetKind::Topic => Element::Topic(wire),
            NotificationTargetKind::Function => Element::Function(wire),
        }
    });
    let elements = elements.collect();
    xml::document("NotificationConfiguration", &Document { elements })
}

fn destination(arn: Option<String>, member: &str, service: &str) -> Result<String, ApiError> {
    let arn = arn.ok_or_else(malformed_xml)?;
    if arn.len() > ARN_BYTES_MAX || Arn::parse(&arn).is_none_or(|arn| arn.service != service) {
        return Err(invalid("The ARN could not be parsed", member, &arn));
    }
    if arn.ends_with(".fifo") {
        Err(invalid("FIFO queues and topics cannot get events.", member, &arn))
    } else {
        Ok(arn)
    }
}

fn rule(destination: String, wire: RuleWire) -> Result<NotificationRule, ApiError> {
    if !(1..=EVENTS_MAX).contains(&wire.event.len()) {
        return Err(malformed_xml());
    }
    if wire.id.len() > ID_BYTES_MAX {
        return Err(invalid("The ID is too long.", "Id", &wire.id));
    }
    let is_unknown = |event: &&String| !NAMES.iter().any(|name| covers(event, name));
    if let Some(event) = wire.event.iter().find(is_unknown) {
        return Err(invalid("The event is not supported for notifications", "Event", event));
    }
    let mut rule = NotificationRule {
        id: wire.id,
        destination,
        events: wire.event,
        ..NotificationRule::default()
    };
    for FilterRule { name, value } in wire.filter.unwrap_or_default().key.rules {
        let reject = |message| Err(invalid(message, "FilterRule.Name", &name));
        let filter = match name.to_ascii_lowercase().as_str() {
            "prefix" => &mut rule.prefix,
            "suffix" => &mut rule.suffix,
            _ => return reject("filter rule name must be either prefix or suffix"),
        };
        if value.len() > FILTER_BYTES_MAX {
            return reject("The value of a filter rule is too long.");
        }
        if filter.replace(value).is_some() {
            return reject("A filter can have only one prefix and one suffix.");
        }
    }
    Ok(rule)
}

fn invalid(message: &'static str, name: &str, value: &str) -> ApiError {
    let members =
        [("ArgumentName", JsonFragment::of(&name)), ("ArgumentValue", JsonFragment::of(&value))];
    invalid_argument(message).with_members(members.into())
}
