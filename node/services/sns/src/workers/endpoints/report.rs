//! Reports delivery outcomes to the topic's metrics and its delivery status log.

use api_sns::delivery_policy::DeliveryOutcome;
use api_sns::delivery_status::DeliveryStatus;
use api_sns::endpoint::hide_password;
use api_wire::foreign;
use api_wire::timestamp::Timestamp;
use api_wire::types::MessageId;
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::command::queue::DeliveredMessage;
use raft::command::topic::DeliveryFields;
use serde_json::json;

use super::EndpointWorker;
use super::gateways::GatewayOutcome;
use super::outbound::is_confirmation;
use super::recipient::DeliveryRecipient;
use super::target::DeliveryTarget;
use crate::metrics::topics::TopicTotals;

/// A message whose delivery, or one attempt at it, has ended.
pub(super) struct DeliveryReport<'a> {
    pub(super) sender: &'a ResourceKey,
    pub(super) target: &'a DeliveryTarget,
    pub(super) fields: &'a DeliveryFields,
    pub(super) message: &'a DeliveredMessage,
    /// The endpoint's response.
    pub(super) response: &'a str,
    pub(super) is_success: bool,
}

impl DeliveryReport<'_> {
    /// A direct message uses the id that its delivery queue assigned.
    pub(super) fn message_id(&self) -> MessageId {
        let own = [&self.fields.message_id, &self.message.message_id];
        MessageId(own.iter().find_map(|id| id.as_ref().try_into().ok()).unwrap_or_default())
    }
}

impl EndpointWorker {
    /// Updates the counters if the sender is a topic.
    pub(super) fn count(&self, ended: &DeliveryReport<'_>, count: impl FnOnce(&mut TopicTotals)) {
        if ended.sender.resource_type() == ResourceType::Topic {
            self.topics.count(ended.sender, count);
        }
    }

    pub(super) fn report(&self, ended: &DeliveryReport<'_>) {
        if is_confirmation(ended.fields) {
            return;
        }
        self.count(ended, |totals| {
            if ended.is_success {
                totals.delivered += 1;
            } else {
                totals.failed += 1;
            }
        });
        let (counts, subscription) = (&self.topics.subscriptions, &ended.fields.subscription);
        if ended.is_success {
            counts.delivered(subscription, 1)
        } else {
            counts.failed(subscription, 1, ended.response)
        }
    }

    /// As on AWS, each failed attempt is logged, also if a retry follows.
    pub(super) fn log(&self, ended: &DeliveryReport<'_>, sent: &GatewayOutcome) {
        let id = ended.message_id();
        let Some(role) = ended.target.log.role(id, ended.is_success) else {
            return;
        };
        let (to, subscribed) = (&ended.target.to, ended.target.subscribed.as_ref());
        let (is_function, delivery_id) =
            (matches!(to, DeliveryRecipient::Function(_)), self.status_lines.new_delivery_id());
        let response = match (to, sent.status.and_then(|status| status.canonical_reason())) {
            (DeliveryRecipient::Function(_), _) => function_response(sent, delivery_id),
            (DeliveryRecipient::Url(_), Some(phrase)) => phrase.to_owned(),
            _ => sent.reason.clone(),
        };
        let time = |millis| Timestamp::from_millis(millis).unwrap_or_default();
        let status = DeliveryStatus {
            message_id: id,
            text: &ended.message.body,
            topic_arn: subscribed.map(|subscribed| subscribed.topic_arn.as_str()),
            published: time(ended.fields.published_ms),
            ended: time(self.internal.catalog.time().0),
            delivery_id,
            destination: &hide_password(&to.address()),
            response: &response,
            attempts: (!is_function).then_some(ended.message.receive_count),
            status_code: sent.status.map(|status| status.as_u16()),
            is_success: ended.is_success,
        };
        self.status_lines.add(ended.sender, role, &status);
    }
}

/// The `providerResponse` of a function. One that is only a URL may give no request id.
fn function_response(sent: &GatewayOutcome, delivery_id: MessageId) -> String {
    if sent.outcome == DeliveryOutcome::Delivered {
        let id = sent.request_id.as_ref().and_then(|id| id.to_str().ok());
        let id = id.map_or_else(|| delivery_id.to_string(), foreign::excerpt);
        return json!({ "lambdaRequestId": id }).to_string();
    }
    let code = match sent.status.map(|status| status.as_u16()) {
        Some(403) => "AccessDeniedException",
        Some(404) => "ResourceNotFoundException",
        Some(413) => "RequestTooLargeException",
        Some(429) => "TooManyRequestsException",
        _ => "ServiceException",
    };
    json!({ "ErrorCode": code, "ErrorMessage": sent.reason, "lambdaRequestId": "Unrecoverable" })
        .to_string()
}
