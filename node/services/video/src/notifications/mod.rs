//! Notifications to a topic, for fragments that their producer has tagged.
//!
//! The command that closes a fragment also stores its notification, so both exist or neither does.

use std::collections::BTreeMap;

use api_video::errors::ensure;
use api_video::*;
use api_wire::arn::Arn;
use api_wire::error::service_unavailable;
use bytes::Bytes;
use node_core::access::Requester;
use node_core::service::Backend;
use node_core::service::destinations::{MessageTransfer, NumberedMessage, TransferError};

use crate::streams::{self, VideoStream, VideoStreamSettings};
use crate::{Context, Result};

mod notifier;

pub(crate) use notifier::{FragmentNotifier, NotificationOutcomes};

/// The Matroska tag that asks for a notification.
const TRIGGER: &str = "AWS_KINESISVIDEO_NOTIFICATION";
/// Tags with this prefix are for the service, and stay out of the message.
const RESERVED: &str = "AWS";
/// Longer tags stay out of the message. These are AWS's limits.
const NAME_BYTES_MAX: usize = 128;
const VALUE_BYTES_MAX: usize = 256;

/// The payload of a fragment's notification, if its tags ask for one and the stream sends them.
pub(crate) fn payload(stream: &VideoStream, tags: &[(String, String)]) -> Option<Bytes> {
    stream.topic().filter(|_| stream.retention_hours > 0)?;
    tags.iter().find(|(name, _)| name == TRIGGER)?;
    let custom = tags.iter().filter(|(name, value)| {
        !name.starts_with(RESERVED)
            && name.len() <= NAME_BYTES_MAX
            && value.len() <= VALUE_BYTES_MAX
    });
    serde_json::to_vec(&BTreeMap::from_iter(custom.cloned())).ok().map(Bytes::from)
}

pub(crate) async fn update_notification_configuration(
    context: &Context<'_>,
    input: UpdateNotificationConfigurationInput,
) -> Result<UpdateNotificationConfigurationOutput> {
    let stream = streams::current(context, &input).await?;
    let wanted = input.notification_configuration.as_ref();
    let notifies = wanted.is_some_and(|wanted| wanted.status == ConfigurationStatus::Enabled);
    let topic = wanted.map(|wanted| &wanted.destination_config.uri);
    ensure!(
        topic.is_none_or(|topic| Arn::parse(topic).is_some_and(|arn| arn.service == "sns")),
        "The destination must be the ARN of a standard SNS topic."
    );
    if let Some(topic) = topic.filter(|_| notifies) {
        stream.check_retention()?;
        let probe = publish(context.backend, &stream, topic, &[]).await;
        probe.map_err(|error| match error {
            TransferError::Unavailable => service_unavailable(),
            _ => errors::invalid(format!("Cannot publish to a standard topic {topic}: {error}.")),
        })?;
    }
    let change = |settings: &mut VideoStreamSettings| {
        (settings.topic_arn, settings.notifies) = (topic.cloned(), notifies);
        Ok(())
    };
    streams::edit(context, &input, &change).await?;
    Ok(UpdateNotificationConfigurationOutput {})
}

pub(crate) async fn describe_notification_configuration(
    context: &Context<'_>,
    input: DescribeNotificationConfigurationInput,
) -> Result<DescribeNotificationConfigurationOutput> {
    let stream = streams::current(context, &input).await?;
    let notification_configuration =
        stream.topic_arn.clone().map(|uri| NotificationConfiguration {
            status: if stream.notifies {
                ConfigurationStatus::Enabled
            } else {
                ConfigurationStatus::Disabled
            },
            destination_config: NotificationDestinationConfig { uri },
        });
    Ok(DescribeNotificationConfigurationOutput { notification_configuration })
}

/// Publishes as the service, and returns how many messages the topic rejected. Without messages it
/// checks only the topic, its policy and its key.
async fn publish(
    backend: &Backend,
    stream: &VideoStream,
    topic: &str,
    messages: &[NumberedMessage],
) -> Result<usize, TransferError> {
    let transfer = MessageTransfer {
        sender: &Requester::service("kinesisvideo.amazonaws.com", &stream.arn),
        to: Arn::parse(topic).ok_or(TransferError::Missing)?,
        partition: 0,
        origin: stream.partition(0).group.0,
        ended_before: 0,
        subject: "Kinesis Video Streams Notification",
        messages,
    };
    backend.destinations.transfer(transfer).await
}
