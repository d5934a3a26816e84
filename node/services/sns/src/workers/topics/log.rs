//! Logs deliveries to queues and delivery streams if the topic enables it.

use api_sns::delivery_status::DeliveryStatus;
use api_wire::timestamp::Timestamp;
use serde_json::json;

use super::TopicDelivery;
use super::audience::TopicSubscriber;
use super::deliver::{NO_QUEUE, SendingTopic};
use super::message::OutgoingTopicMessage;

impl TopicDelivery {
    /// `failure` is the cause if the messages were not delivered.
    pub(super) fn log(
        &self,
        topic: &SendingTopic,
        to: &TopicSubscriber,
        messages: &[&OutgoingTopicMessage],
        failure: Option<&str>,
    ) {
        let (log, id_name) = match to.stream {
            Some(_) => (&topic.stream_log, "firehoseRequestId"),
            None => (&topic.log, "sqsRequestId"),
        };
        let is_success = failure.is_none();
        for message in messages {
            let Some(role) = log.role(message.id(), is_success) else {
                continue;
            };
            let delivery_id = self.status_lines.new_delivery_id();
            let response = match failure {
                None => json!({ id_name: delivery_id.to_string() }),
                Some(cause) => {
                    let code = match (cause, &to.stream) {
                        (NO_QUEUE, _) => "AWS.SimpleQueueService.NonExistentQueue",
                        (_, None) => "InvalidParameterValue",
                        (_, Some(_)) => "400",
                    };
                    json!({ "ErrorCode": code, "ErrorMessage": cause, id_name: "Unrecoverable" })
                }
            };
            let time = |millis| Timestamp::from_millis(millis).unwrap_or_default();
            let status = DeliveryStatus {
                message_id: message.id(),
                text: message.text(),
                topic_arn: Some(&topic.arn),
                published: time(message.published().0),
                ended: time(self.internal.catalog.time().0),
                delivery_id,
                destination: &to.address,
                response: &response.to_string(),
                attempts: Some(1),
                status_code: Some(if is_success { 200 } else { 400 }),
                is_success,
            };
            self.status_lines.add(&topic.key, role, &status);
        }
    }
}
