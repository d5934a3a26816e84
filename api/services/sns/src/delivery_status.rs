//! Delivery status logging for topics, platform applications and SMS: which deliveries are logged,
//! and the format of a log line.

use std::fmt::{self, Display};

use api_sqs::md5::Md5Hex;
use api_wire::timestamp::Timestamp;
use api_wire::types::MessageId;
use serde::Serialize;

use super::endpoint::Protocol;
use super::topic_attributes::Map;

/// The selection of deliveries to log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StatusLog {
    /// The percentage of successful deliveries to log.
    success_percent: u8,
    /// Whether permanent failures are logged.
    failures: bool,
}

impl StatusLog {
    /// A topic's logging settings for a protocol.
    pub fn of_topic(attributes: &Map, protocol: Protocol) -> StatusLog {
        let prefix = match protocol {
            Protocol::Application => "Application",
            Protocol::Firehose => "Firehose",
            Protocol::Http | Protocol::Https => "HTTP",
            Protocol::Lambda => "Lambda",
            Protocol::Sqs => "SQS",
            // AWS has no such logs for email. SMS logging is an account setting.
            Protocol::Email | Protocol::EmailJson | Protocol::Sms => return StatusLog::default(),
        };
        StatusLog::of_feedback(attributes, prefix)
    }

    /// A platform application's logging settings.
    pub fn of_application(attributes: &Map) -> StatusLog {
        StatusLog::of_feedback(attributes, "")
    }

    /// An account's logging settings for SMS.
    pub fn of_text_messages(attributes: &Map) -> StatusLog {
        let has_role = has(attributes, "DeliveryStatusIAMRole");
        let percent = percent(attributes, "DeliveryStatusSuccessSamplingRate");
        StatusLog { success_percent: if has_role { percent } else { 0 }, failures: has_role }
    }

    fn of_feedback(attributes: &Map, prefix: &str) -> StatusLog {
        let name = |rest: &str| format!("{prefix}{rest}");
        let percent = percent(attributes, &name("SuccessFeedbackSampleRate"));
        let logs_successes = has(attributes, &name("SuccessFeedbackRoleArn"));
        StatusLog {
            success_percent: if logs_successes { percent } else { 0 },
            failures: has(attributes, &name("FailureFeedbackRoleArn")),
        }
    }

    /// Whether the delivery of a message is logged. Every node makes the same choice.
    pub fn has(self, message_id: MessageId, is_success: bool) -> bool {
        let draw = || {
            let bytes = message_id.0.iter();
            bytes.fold(0_u32, |sum, byte| sum * 31 % 100 + u32::from(*byte)) % 100
        };
        match is_success {
            true => self.success_percent > 0 && draw() < u32::from(self.success_percent),
            false => self.failures,
        }
    }
}

fn has(attributes: &Map, name: &str) -> bool {
    attributes.get(name).is_some_and(|value| !value.is_empty())
}

/// Without a rate, all are logged.
fn percent(attributes: &Map, name: &str) -> u8 {
    let rate = attributes.get(name).filter(|rate| !rate.is_empty());
    rate.map_or(100, |rate| rate.parse().unwrap_or(100))
}

/// A delivery's log entry: one line of JSON with the same members as on AWS.
#[derive(Clone, Copy, Debug)]
pub struct DeliveryStatus<'a> {
    /// The message that was published.
    pub message_id: MessageId,
    /// The message body. The log line contains its digest.
    pub text: &'a [u8],
    /// The topic, or `None` for a message published directly to an endpoint.
    pub topic_arn: Option<&'a str>,
    /// The publish time.
    pub published: Timestamp,
    /// When its delivery ended.
    pub ended: Timestamp,
    /// The destination's address.
    pub destination: &'a str,
    /// The endpoint's response.
    pub response: &'a str,
    /// The number of attempts.
    pub attempts: u32,
    /// Whether it arrived.
    pub is_success: bool,
}

#[derive(Serialize)]
struct Line<'a> {
    notification: Notification<'a>,
    delivery: Delivery<'a>,
    status: &'static str,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Notification<'a> {
    #[serde(rename = "messageMD5Sum")]
    digest: String,
    message_id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    topic_arn: Option<&'a str>,
    timestamp: String,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Delivery<'a> {
    destination: &'a str,
    provider_response: &'a str,
    dwell_time_ms: u64,
    attempts: u32,
}

impl Display for DeliveryStatus<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let line = Line {
            notification: Notification {
                digest: Md5Hex::of_body(self.text).to_string(),
                message_id: self.message_id.to_string(),
                topic_arn: self.topic_arn,
                timestamp: self.published.to_string(),
            },
            delivery: Delivery {
                destination: self.destination,
                provider_response: self.response,
                dwell_time_ms: self.ended.as_millis().saturating_sub(self.published.as_millis()),
                attempts: self.attempts,
            },
            status: if self.is_success { "SUCCESS" } else { "FAILURE" },
        };
        f.write_str(&serde_json::to_string(&line).map_err(|_| fmt::Error)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ROLE: &str = "arn:aws:iam::000000000000:role/logs";

    fn map(attributes: &[(&str, &str)]) -> Map {
        let attributes = attributes.iter();
        attributes.map(|(name, value)| ((*name).into(), (*value).into())).collect()
    }

    #[test]
    fn a_topic_logs_a_share_of_the_successes() {
        let attributes = map(&[
            ("SQSSuccessFeedbackRoleArn", ROLE),
            ("SQSSuccessFeedbackSampleRate", "30"),
            ("LambdaFailureFeedbackRoleArn", ROLE),
            ("HTTPSuccessFeedbackSampleRate", "100"),
        ]);
        let count = |protocol, is_success| {
            let log = StatusLog::of_topic(&attributes, protocol);
            let ids =
                (0..10_000_u128).map(|n| MessageId((n * 0x9e37_79b9_7f4a_7c15).to_be_bytes()));
            ids.filter(|id| log.has(*id, is_success)).count()
        };
        assert!((2_500..3_500).contains(&count(Protocol::Sqs, true)));
        assert_eq!(count(Protocol::Sqs, false), 0);
        assert_eq!((count(Protocol::Lambda, true), count(Protocol::Lambda, false)), (0, 10_000));
        assert_eq!(count(Protocol::Http, true), 0, "without a role");
    }

    #[test]
    fn a_line_has_the_members_of_aws() {
        let at = |millis| Timestamp::from_millis(millis).unwrap();
        let status = DeliveryStatus {
            message_id: MessageId([0; 16]),
            text: b"hello",
            topic_arn: None,
            published: at(1_000),
            ended: at(1_250),
            destination: "http://example.com",
            response: "it answers 200 OK",
            attempts: 2,
            is_success: true,
        };
        let expected = r#"{"notification":{"messageMD5Sum":"5d41402abc4b2a76b9719d911017c592","messageId":"00000000-0000-0000-0000-000000000000","timestamp":"1970-01-01T00:00:01.000Z"},"delivery":{"destination":"http://example.com","providerResponse":"it answers 200 OK","dwellTimeMs":250,"attempts":2},"status":"SUCCESS"}"#;
        assert_eq!(status.to_string(), expected);
    }
}
