//! The table of settable topic attributes: names and allowed values.

use api_wire::types::AccountId;

use super::super::attribute_error::AttributeError;
use super::super::{feedback, policy};
use super::{archive, delivery};

pub(super) const ARCHIVE_POLICY: &str = "ArchivePolicy";
pub(super) const CONTENT_BASED: &str = "ContentBasedDeduplication";
pub(super) const DELIVERY_POLICY: &str = "DeliveryPolicy";
pub(super) const DISPLAY_NAME: &str = "DisplayName";
pub(super) const FIFO_TOPIC: &str = "FifoTopic";
pub(super) const MESSAGE_SIZE: &str = "MaximumMessageSize";
pub(super) const POLICY: &str = "Policy";
pub(super) const SIGNATURE_VERSION: &str = "SignatureVersion";
pub(super) const THROUGHPUT_SCOPE: &str = "FifoThroughputScope";

const MESSAGE_BYTES_MIN: u32 = 1024;
const MESSAGE_BYTES_MAX: u32 = 1_048_576;

/// One attribute.
#[derive(Debug)]
pub(super) struct TopicAttributeRow {
    pub(super) name: &'static str,
    values: Values,
    /// Whether only FIFO topics have it.
    pub(super) fifo_only: bool,
    /// Whether an empty value removes it.
    clearable: bool,
}

/// The allowed values of an attribute.
#[derive(Debug)]
enum Values {
    Bool,
    /// The choices, and the error message's prefix for any other value.
    OneOf(&'static [&'static str], &'static str),
    SignatureVersion,
    MessageBytes,
    Percent,
    Text {
        length_max: usize,
    },
    /// A role that may write logs of deliveries.
    Role,
    Document(fn(&str) -> Result<String, AttributeError>),
}

const fn standard(name: &'static str, values: Values) -> TopicAttributeRow {
    TopicAttributeRow { name, values, fifo_only: false, clearable: false }
}

const fn clearable(name: &'static str, values: Values) -> TopicAttributeRow {
    TopicAttributeRow { clearable: true, ..standard(name, values) }
}

const fn fifo(name: &'static str, values: Values) -> TopicAttributeRow {
    TopicAttributeRow { fifo_only: true, ..standard(name, values) }
}

/// Attributes and bounds as the API reference of `SetTopicAttributes` has them.
static TABLE: [TopicAttributeRow; 26] = [
    fifo(ARCHIVE_POLICY, Values::Document(archive::canonical)),
    fifo(CONTENT_BASED, Values::Bool),
    clearable(DELIVERY_POLICY, Values::Document(delivery::canonical)),
    clearable(DISPLAY_NAME, Values::Text { length_max: 100 }),
    fifo(
        THROUGHPUT_SCOPE,
        Values::OneOf(&["Topic", "MessageGroup"], "Invalid FifoThroughputScope"),
    ),
    fifo(FIFO_TOPIC, Values::Bool),
    clearable("KmsMasterKeyId", Values::Text { length_max: 2048 }),
    standard(MESSAGE_SIZE, Values::MessageBytes),
    clearable(POLICY, Values::Document(policy::canonical)),
    standard(SIGNATURE_VERSION, Values::SignatureVersion),
    standard(
        "TracingConfig",
        Values::OneOf(&["PassThrough", "Active"], "Invalid tracing config value"),
    ),
    clearable("ApplicationFailureFeedbackRoleArn", Values::Role),
    clearable("ApplicationSuccessFeedbackRoleArn", Values::Role),
    clearable("ApplicationSuccessFeedbackSampleRate", Values::Percent),
    clearable("FirehoseFailureFeedbackRoleArn", Values::Role),
    clearable("FirehoseSuccessFeedbackRoleArn", Values::Role),
    clearable("FirehoseSuccessFeedbackSampleRate", Values::Percent),
    clearable("HTTPFailureFeedbackRoleArn", Values::Role),
    clearable("HTTPSuccessFeedbackRoleArn", Values::Role),
    clearable("HTTPSuccessFeedbackSampleRate", Values::Percent),
    clearable("LambdaFailureFeedbackRoleArn", Values::Role),
    clearable("LambdaSuccessFeedbackRoleArn", Values::Role),
    clearable("LambdaSuccessFeedbackSampleRate", Values::Percent),
    clearable("SQSFailureFeedbackRoleArn", Values::Role),
    clearable("SQSSuccessFeedbackRoleArn", Values::Role),
    clearable("SQSSuccessFeedbackSampleRate", Values::Percent),
];

/// The row of an attribute that topics of the type have.
pub(super) fn row(name: &str, fifo: bool) -> Option<&'static TopicAttributeRow> {
    let mut rows = TABLE.iter();
    rows.find(|row| row.name == name && (fifo || !row.fifo_only))
}

impl TopicAttributeRow {
    /// The canonical form of a value for a topic of that account. An empty one removes the
    /// attribute.
    pub(super) fn canonical(
        &self,
        value: String,
        account: &AccountId,
    ) -> Result<String, AttributeError> {
        let name = self.name;
        let reject = |reason: String| Err(AttributeError::Value(reason));
        match &self.values {
            _ if value.is_empty() && self.clearable => Ok(value),
            Values::Bool => match value.to_ascii_lowercase() {
                value if value == "true" || value == "false" => Ok(value),
                _ => reject(format!("{name}: Invalid value [{value}]. Must be true or false.")),
            },
            Values::OneOf(choices, _) if choices.contains(&value.as_str()) => Ok(value),
            Values::OneOf(_, rejection) => reject(format!("{rejection}: {value}")),
            Values::SignatureVersion if value == "1" || value == "2" => Ok(value),
            Values::SignatureVersion => {
                reject(format!("{name}: Invalid value '[{value}]'. Must be 1 or 2."))
            }
            Values::MessageBytes => {
                let size = number(&value, MESSAGE_BYTES_MIN, MESSAGE_BYTES_MAX);
                size.ok_or_else(|| {
                    AttributeError::Value(format!(
                        "{name}: {value} is not an integer between {MESSAGE_BYTES_MIN} and \
                         {MESSAGE_BYTES_MAX} bytes"
                    ))
                })
            }
            Values::Percent => feedback::percent(name, &value),
            Values::Text { length_max } if value.chars().count() <= *length_max => Ok(value),
            Values::Text { .. } => reject(name.to_owned()),
            Values::Role => feedback::role(name, value, account),
            Values::Document(check) => check(&value),
        }
    }
}

fn number(text: &str, min: u32, max: u32) -> Option<String> {
    let number = text.trim().parse::<u32>().ok();
    let number = number.filter(|number| (min..=max).contains(number));
    number.map(|number| number.to_string())
}
