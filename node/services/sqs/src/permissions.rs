//! The action and the resource of each operation. AWS's messages spell SQS's actions in lower case.

use api_sqs::queue_url::QueueRef;
use api_sqs::*;
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol::OperationInput;
use node_core::access::{ConditionKeys, request_tags, tag_keys};
use node_core::service::ServiceRequest;

use crate::Sqs;
use crate::view::{ParsedQueue, key_of};

type Checked = Result<(), ApiError>;

const SEND: &str = "sqs:sendmessage";
const RECEIVE: &str = "sqs:receivemessage";
const DELETE: &str = "sqs:deletemessage";
const GET_ATTRIBUTES: &str = "sqs:getqueueattributes";

node_core::permissions! { Sqs, |context, input|
    // Batches have no actions of their own.
    SendMessage, SendMessageBatch => shared(context, SEND, input.queue.arn());
    ReceiveMessage => shared(context, RECEIVE, input.queue.arn());
    DeleteMessage, DeleteMessageBatch => shared(context, DELETE, input.queue.arn());
    ChangeMessageVisibility, ChangeMessageVisibilityBatch
        => shared(context, "sqs:changemessagevisibility", input.queue.arn());
    GetQueueAttributes, ListDeadLetterSourceQueues
        => shared(context, &action(context), input.queue.arn());
    GetQueueUrl => queue_url(context, input);
    OnQueue<PurgeQueueInput> => shared(context, &action(context), input.queue.arn());
    OnQueue<DeleteQueueInput>, OnQueue<ListQueueTagsInput>
        => owner_only(context, input, &ConditionKeys::default());
    SetQueueAttributes => if context.is_root_of(input) {
        Ok(())
    } else {
        owner_only(context, input, &ConditionKeys::default())
    };
    AddQueuePermission, RemoveQueuePermission, ListQueues
        => owner_only(context, input, &ConditionKeys::default());
    CreateQueue => create(context, input);
    TagQueue => owner_only(context, input, &request_tags(&input.tags));
    UntagQueue => owner_only(context, input, &tag_keys(&input.keys));
    StartMessageMoveTask => start_move(context, input);
    CancelMessageMoveTask => move_task(context, input, &[RECEIVE, DELETE, GET_ATTRIBUTES]);
    ListMessageMoveTasks => move_task(context, input, &[GET_ATTRIBUTES]);
}

fn action(request: &ServiceRequest<'_>) -> String {
    request.action().to_ascii_lowercase()
}

/// An action that a queue's policy can grant to other accounts, and to unsigned callers.
fn shared(request: &ServiceRequest<'_>, action: &str, queue: Arn<'_>) -> Checked {
    request.authorize_arn(action, queue, &ConditionKeys::default())?;
    if request.requester.account().is_none() && is_encrypted(request, queue) {
        let reason = "because requests to an encrypted queue must be signed";
        return request.deny(action, &queue.to_string(), reason);
    }
    Ok(())
}

fn is_encrypted(request: &ServiceRequest<'_>, queue: Arn<'_>) -> bool {
    let view = request.backend.catalog.resource_at::<ParsedQueue>(queue, queue.resource);
    view.is_some_and(|view| {
        let value = |name| view.record.attributes.get(name).map_or("", String::as_str);
        value("SqsManagedSseEnabled") == "true" || !value("KmsMasterKeyId").is_empty()
    })
}

/// The operation's own action, which no policy can grant to another account.
fn owner_only(
    request: &ServiceRequest<'_>,
    input: &impl OperationInput,
    keys: &ConditionKeys,
) -> Checked {
    let action = action(request);
    request.authorize_input(&action, input, keys)?;
    match input.resource(&request.call.caller) {
        Some(queue) if Some(queue.account) != request.requester.account() => {
            request.deny(&action, &queue.to_string(), "because only the queue's account may do so")
        }
        _ => Ok(()),
    }
}

fn create(request: &ServiceRequest<'_>, input: &CreateQueue) -> Checked {
    let keys = request_tags(&input.tags);
    owner_only(request, input, &keys)?;
    if input.tags.is_empty() {
        Ok(())
    } else {
        request.authorize_input("sqs:tagqueue", input, &keys)
    }
}

/// A caller without permission does not learn that the queue exists.
fn queue_url(request: &ServiceRequest<'_>, input: &GetQueueUrl) -> Checked {
    let mut queue = QueueRef::of(&request.call.caller, input.name.clone());
    queue.account = input.owner.clone().unwrap_or(queue.account);
    shared(request, &action(request), queue.arn()).map_err(|_| errors::queue_is_hidden())
}

fn move_task(
    request: &ServiceRequest<'_>,
    input: &impl OperationInput,
    on_source: &[&str],
) -> Checked {
    let keys = ConditionKeys::default();
    owner_only(request, input, &keys)?;
    on_source.iter().try_for_each(|action| request.authorize_input(action, input, &keys))
}

fn start_move(request: &ServiceRequest<'_>, input: &StartMessageMoveTask) -> Checked {
    move_task(request, input, &[RECEIVE, DELETE, GET_ATTRIBUTES])?;
    if let Some(destination) = &input.destination {
        return shared(request, SEND, destination.0.arn());
    }
    // Each message returns to the queue that it came from.
    let source = &input.source.0;
    let names: Vec<String> = request.backend.catalog.read(|catalog| {
        catalog.dead_letter_sources(&key_of(source), None).map(str::to_owned).collect()
    });
    names.iter().try_for_each(|resource| shared(request, SEND, Arn { resource, ..source.arn() }))
}
