//! The events that a platform application publishes to the topics in its `Event…` attributes.

use api_wire::timestamp::Timestamp;
use api_wire::types::MessageId;
use serde_json::json;

use super::{ApplicationRef, EndpointRef};
use crate::wire::Map;

const SUBJECT_MIDDLE: &str = " event for app ";

/// What happened to an endpoint. The numbers are stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EndpointEventType {
    /// It was added to its application.
    EndpointCreated = 1,
    /// `DeleteEndpoint` removed it.
    EndpointDeleted = 2,
    /// One of its attributes got another value.
    EndpointUpdated = 3,
    /// A notification to it was given up.
    DeliveryFailure = 4,
}

/// The details of [`EndpointEventType::DeliveryFailure`].
#[derive(Clone, Copy, Debug)]
pub struct FailedPush {
    /// The id that `Publish` returned.
    pub message_id: MessageId,
    /// How often it was tried.
    pub attempts: u32,
    /// Why the last attempt failed.
    pub failure: PushFailure,
}

/// Why a notification failed, as a `DeliveryFailure` event says it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PushFailure {
    pub(crate) name: &'static str,
    pub(crate) message: &'static str,
}

impl PushFailure {
    /// The endpoint was disabled before the attempt.
    pub const DISABLED: Self = Self::new("EndpointDisabled", "Endpoint is disabled");
    /// The notification outlived its time to live.
    pub const EXPIRED: Self = Self::new("NotificationTTLExpired", "Notification TTL has expired");
    /// The push service did not answer, or had an error of its own.
    pub const UNAVAILABLE: Self = Self::new("DependencyUnavailable", "Dependency is not available");
    /// Any other permanent failure.
    pub const OTHER: Self = Self::new("DeliveryFailedPerm", "Delivery failed permanently");

    const fn new(name: &'static str, message: &'static str) -> Self {
        PushFailure { name, message }
    }
}

impl EndpointEventType {
    /// All types.
    pub const ALL: [EndpointEventType; 4] = [
        EndpointEventType::EndpointCreated,
        EndpointEventType::EndpointDeleted,
        EndpointEventType::EndpointUpdated,
        EndpointEventType::DeliveryFailure,
    ];

    /// The ARN of the topic that an application with these attributes has for such events.
    pub fn topic(self, attributes: &Map) -> Option<&str> {
        attributes.get(self.attribute()).map(String::as_str)
    }

    /// The subject of the topic's message.
    pub fn subject(self, application: &ApplicationRef) -> String {
        format!("{}{SUBJECT_MIDDLE}{} ({})", self.name(), application.name, application.platform)
    }

    /// Whether such an event of any application has this subject.
    pub fn has_subject(self, subject: &str) -> bool {
        subject.strip_prefix(self.name()).is_some_and(|rest| rest.starts_with(SUBJECT_MIDDLE))
    }

    /// The body of the topic's message. Its members are sorted, as on AWS.
    pub fn body(self, endpoint: &EndpointRef, time: Timestamp, push: Option<FailedPush>) -> String {
        let mut body = json!({
            "EndpointArn": endpoint.to_string(),
            "EventType": self.name(),
            "Resource": endpoint.application.to_string(),
            "Service": "SNS",
            "Time": time.to_string(),
        });
        if let Some(push) = push {
            body["DeliveryAttempts"] = push.attempts.into();
            body["FailureMessage"] = push.failure.message.into();
            body["FailureType"] = push.failure.name.into();
            body["MessageId"] = push.message_id.to_string().into();
        }
        body.sort_all_objects();
        body.to_string()
    }

    pub(super) fn attribute(self) -> &'static str {
        match self {
            EndpointEventType::EndpointCreated => "EventEndpointCreated",
            EndpointEventType::EndpointDeleted => "EventEndpointDeleted",
            EndpointEventType::EndpointUpdated => "EventEndpointUpdated",
            EndpointEventType::DeliveryFailure => "EventDeliveryFailure",
        }
    }

    fn name(self) -> &'static str {
        self.attribute().trim_start_matches("Event")
    }
}
