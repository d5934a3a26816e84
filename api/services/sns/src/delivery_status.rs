//! Delivery status logging for topics, platform applications and SMS: which deliveries are logged,
//! and the format of a log line.

use std::fmt::{self, Display};

use api_sqs::md5::Md5Hex;
use api_wire::timestamp::{Timestamp, utc};
use api_wire::types::MessageId;
use serde::Serialize;

use super::endpoint::DeliveryProtocol;
use super::topic_attributes::Map;

const SMS_ROLE: &str = "DeliveryStatusIAMRole";

/// The selection of deliveries to log, and the roles that write their logs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StatusLog {
    /// The role for successful deliveries, and the percentage of them to log.
    successes: Option<(String, u8)>,
    /// The role for failed attempts.
    failures: Option<String>,
}

/// The roles that these attributes hand to SNS for its logs.
pub fn roles(attributes: &Map) -> impl Iterator<Item = &str> {
    attributes.iter().filter_map(|(name, role)| {
        let is_role = name.ends_with("FeedbackRoleArn") || name == SMS_ROLE;
        (is_role && !role.is_empty()).then_some(role.as_str())
    })
}

impl StatusLog {
    /// A topic's logging settings for a protocol.
    pub fn of_topic(attributes: &Map, protocol: DeliveryProtocol) -> StatusLog {
        let prefix = match protocol {
            DeliveryProtocol::Application => "Application",
            DeliveryProtocol::Firehose => "Firehose",
            DeliveryProtocol::Http | DeliveryProtocol::Https => "HTTP",
            DeliveryProtocol::Lambda => "Lambda",
            DeliveryProtocol::Sqs => "SQS",
            // AWS has no such logs for email. SMS logging is an account setting.
            DeliveryProtocol::Email | DeliveryProtocol::EmailJson | DeliveryProtocol::Sms => {
                return StatusLog::default();
            }
        };
        StatusLog::of_feedback(attributes, prefix)
    }

    /// A platform application's logging settings.
    pub fn of_application(attributes: &Map) -> StatusLog {
        StatusLog::of_feedback(attributes, "")
    }

    /// An account's logging settings for SMS.
    pub fn of_text_messages(attributes: &Map) -> StatusLog {
        let percent = percent(attributes, "DeliveryStatusSuccessSamplingRate");
        let failures = role(attributes, SMS_ROLE);
        StatusLog { successes: failures.clone().map(|role| (role, percent)), failures }
    }

    fn of_feedback(attributes: &Map, prefix: &str) -> StatusLog {
        if roles(attributes).next().is_none() {
            return StatusLog::default();
        }
        let name = |rest: &str| format!("{prefix}{rest}");
        let percent = percent(attributes, &name("SuccessFeedbackSampleRate"));
        let successes = role(attributes, &name("SuccessFeedbackRoleArn"));
        StatusLog {
            successes: successes.map(|role| (role, percent)),
            failures: role(attributes, &name("FailureFeedbackRoleArn")),
        }
    }

    /// The role that logs the delivery of a message, if it is logged. Every node makes the same
    /// choice.
    pub fn role(&self, message_id: MessageId, is_success: bool) -> Option<&str> {
        if !is_success {
            return self.failures.as_deref();
        }
        let (role, percent) = self.successes.as_ref()?;
        let bytes = message_id.0.iter();
        let draw = bytes.fold(0_u32, |sum, byte| sum * 31 % 100 + u32::from(*byte)) % 100;
        (draw < u32::from(*percent)).then_some(role.as_str())
    }
}

fn role(attributes: &Map, name: &str) -> Option<String> {
    attributes.get(name).filter(|role| !role.is_empty()).cloned()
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
    /// It differs between the attempts and between the destinations of a message.
    pub delivery_id: MessageId,
    /// The destination's address.
    pub destination: &'a str,
    /// The endpoint's response.
    pub response: &'a str,
    /// The number of attempts. AWS leaves it out for functions.
    pub attempts: Option<u32>,
    /// The HTTP status of the response, if there was one.
    pub status_code: Option<u16>,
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
    #[serde(rename = "deliveryId")]
    id: String,
    destination: &'a str,
    provider_response: &'a str,
    dwell_time_ms: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    attempts: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    status_code: Option<u16>,
}

impl Display for DeliveryStatus<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let line = Line {
            notification: Notification {
                digest: Md5Hex::of_body(self.text).to_string(),
                message_id: self.message_id.to_string(),
                topic_arn: self.topic_arn,
                timestamp: utc(self.published.as_millis()).format("%F %T%.3f").to_string(),
            },
            delivery: Delivery {
                id: self.delivery_id.to_string(),
                destination: self.destination,
                provider_response: self.response,
                dwell_time_ms: self.ended.as_millis().saturating_sub(self.published.as_millis()),
                attempts: self.attempts,
                status_code: self.status_code,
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
            ids.filter(|id| log.role(*id, is_success).is_some()).count()
        };
        assert!((2_500..3_500).contains(&count(DeliveryProtocol::Sqs, true)));
        assert_eq!(count(DeliveryProtocol::Sqs, false), 0);
        assert_eq!(
            (count(DeliveryProtocol::Lambda, true), count(DeliveryProtocol::Lambda, false)),
            (0, 10_000)
        );
        assert_eq!(count(DeliveryProtocol::Http, true), 0, "without a role");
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
            delivery_id: MessageId([0x11; 16]),
            destination: "http://example.com",
            response: "OK",
            attempts: Some(2),
            status_code: Some(200),
            is_success: true,
        };
        let expected = r#"{"notification":{"messageMD5Sum":"5d41402abc4b2a76b9719d911017c592","messageId":"00000000-0000-0000-0000-000000000000","timestamp":"1970-01-01 00:00:01.000"},"delivery":{"deliveryId":"11111111-1111-1111-1111-111111111111","destination":"http://example.com","providerResponse":"OK","dwellTimeMs":250,"attempts":2,"statusCode":200},"status":"SUCCESS"}"#;
        assert_eq!(status.to_string(), expected);
    }
}
