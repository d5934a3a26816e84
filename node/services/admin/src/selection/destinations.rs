//! Chooses where each redriven message goes, and prepares its edited body.

use api_admin::parse_arn;
use api_sqs::errors::message_too_long;
use api_sqs::message::{OutgoingMessage, UncheckedMessage};
use api_wire::error::{ApiError, service_unavailable};
use api_wire::text::SharedText;
use node_core::access::ConditionKeys;
use node_core::keys::KeyError;
use node_sqs::view::{ParsedQueue, QueueView, QueueViewExt};
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::command::queue::{BodyEdit, MessageDescription, SelectEntry};

use super::share::SelectionShare;
use crate::{Context, resources};

const NEXT_STEP: &str = "Name a queue as the destination (DestinationArn, or --to).";

enum Failure {
    /// This message is rejected, for this reason.
    Message(String),
    /// The whole call fails.
    Call(ApiError),
}

/// Gives each message that still exists a target or an objection.
pub(super) async fn choose(
    share: &mut SelectionShare<'_>,
    from: &QueueView,
) -> Result<(), ApiError> {
    let messages = share.describe().await?;
    for item in &mut share.items {
        let Some(message) = messages.iter().find(|m| m.sequence == item.entry.sequence) else {
            continue;
        };
        let to = share.input.destination_arn.as_ref().unwrap_or(&message.source);
        let body = share.input.messages[item.position].body.as_deref();
        match entry(share.context, from, to, message, body).await {
            Ok(entry) => item.entry = entry,
            Err(Failure::Message(reason)) => item.objection = Some(reason),
            Err(Failure::Call(error)) => return Err(error),
        }
    }
    Ok(())
}

async fn entry(
    context: &Context<'_>,
    from: &QueueView,
    arn: &str,
    message: &MessageDescription,
    body: Option<&str>,
) -> Result<SelectEntry, Failure> {
    let reject = |reason| Err(Failure::Message(reason));
    if arn.is_empty() {
        return reject(format!("It has no known source. {NEXT_STEP}"));
    }
    let Some(key) = queue_key(arn) else {
        return reject(format!("Its source {arn} is not a queue. {NEXT_STEP}"));
    };
    // Authorization comes first, or the reasons would reveal which queues exist.
    let authorize = |arn| context.authorize_arn("sqs:SendMessage", arn, &ConditionKeys::default());
    parse_arn(arn).and_then(authorize).map_err(Failure::Call)?;
    let Some(to) = context.backend.catalog.local_resource::<ParsedQueue>(&key) else {
        return reject(format!("{arn} does not exist. Create it, or name another destination."));
    };
    if to.record.key == from.record.key {
        return reject("It is already in this queue. Name another destination.".to_owned());
    }
    if to.settings.fifo != from.settings.fifo {
        return reject("Only one of the queues is FIFO. Name another destination.".to_owned());
    }
    let partition = if to.settings.fifo {
        &to.partitions[to.share(&message.group)]
    } else {
        to.partition(message.sequence)
    };
    Ok(SelectEntry {
        sequence: message.sequence,
        target: Some(partition.group.0),
        edit: match body {
            Some(body) => Some(edit(context, &to, message, body).await?),
            None => None,
        },
    })
}

/// Validates and seals a body as a send to the destination would.
async fn edit(
    context: &Context<'_>,
    to: &QueueView,
    message: &MessageDescription,
    body: &str,
) -> Result<BodyEdit, Failure> {
    let rejection = |error: ApiError| Failure::Message(error.message().to_owned());
    let wire = UncheckedMessage {
        body: Some(SharedText(body.to_owned().into())),
        ..UncheckedMessage::default()
    };
    OutgoingMessage::check(wire).map_err(rejection)?;
    let bytes_max = to.settings.message_bytes_max;
    if body.len().saturating_add(message.attribute_bytes as usize) > bytes_max {
        return Err(rejection(message_too_long(bytes_max, false)));
    }
    let key = context.backend.sealer.key(to.encryption.as_ref(), Some(&context.requester));
    let key = key.await.map_err(|error| match error {
        KeyError::Unavailable(_) => Failure::Call(service_unavailable()),
        error => Failure::Message(error.to_string()),
    })?;
    Ok(BodyEdit {
        body: key.map_or_else(|| body.into(), |key| key.seal(body.as_bytes()).into()),
        sender_id: context.sender_id(),
    })
}

/// The catalog's key, if the ARN is that of a queue.
pub(super) fn queue_key(arn: &str) -> Option<ResourceKey> {
    resources::key_of(arn).filter(|key| key.resource_type() == ResourceType::Queue)
}
