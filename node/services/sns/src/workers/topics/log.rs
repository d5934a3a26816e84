//! Logs deliveries to queues and delivery streams if the topic enables it.

use api_sns::delivery_status::DeliveryStatus;
use api_wire::timestamp::Timestamp;

use super::Delivery;
use super::audience::Subscriber;
use super::deliver::Sender;
use super::message::Message;
use crate::workers::status_log;

impl Delivery {
    /// Logs the delivery status of messages.
    pub(super) fn log(
        &self,
        topic: &Sender,
        to: &Subscriber,
        messages: &[&Message],
        is_success: bool,
    ) {
        let (log, kind) = match to.stream {
            Some(_) => (topic.stream_log, "delivery stream"),
            None => (topic.log, "queue"),
        };
        let logged = messages.iter().filter(|message| log.has(message.id(), is_success));
        for message in logged {
            let time = |millis| Timestamp::from_millis(millis).unwrap_or_default();
            status_log::write(&DeliveryStatus {
                message_id: message.id(),
                text: message.text(),
                topic_arn: Some(&topic.arn),
                published: time(message.published().0),
                ended: time(self.internal.catalog.time().0),
                destination: &to.address,
                response: &match is_success {
                    true => format!("accepted by the {kind}"),
                    false => format!("the {kind} does not exist or rejected the message"),
                },
                attempts: 1,
                is_success,
            });
        }
    }
}
