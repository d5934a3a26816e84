//! Adds the last error of a function to its dead letters. Nothing is stored for this.
//!
//! The dead letter of an asynchronous invocation contains its error. A queue's dead letter has
//! none, so it gets the last error of that queue's mappings.

use std::collections::BTreeSet;

use api_admin::{FunctionError, Message};
use serde::Deserialize;

use crate::Context;

const MESSAGE_CHARS_MAX: usize = 500;

/// The part of a failure destination's record that has the error.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct InvocationRecord {
    response_payload: Thrown,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Thrown {
    error_message: String,
}

pub(super) async fn add(context: &Context<'_>, messages: &mut [Message]) {
    let sources =
        messages.iter().filter_map(|it| Some(it.dead_letter.as_ref()?.source_arn.clone()));
    let (functions, others): (BTreeSet<String>, BTreeSet<String>) =
        sources.partition(|arn| arn.split(':').nth(2) == Some("lambda"));
    let of_queues = node_lambda::queue_errors(context.backend, &context.requester, &others).await;
    for message in messages {
        let Some(mut dead) = message.dead_letter.take() else { continue };
        dead.function_error = if functions.contains(&dead.source_arn) {
            own_error(message).map(|text| FunctionError {
                function_arn: dead.source_arn.clone(),
                message: text.chars().take(MESSAGE_CHARS_MAX).collect(),
                time: None,
            })
        } else {
            of_queues.get(&dead.source_arn).map(|error| FunctionError {
                function_arn: error.function_arn.clone(),
                message: error.message.clone(),
                time: Some(error.time_ms),
            })
        };
        message.dead_letter = Some(dead);
    }
}

/// Reads only what the caller gets anyway, so an encrypted body reveals nothing.
fn own_error(message: &Message) -> Option<String> {
    match message.attributes.as_ref().and_then(|all| all.get("ErrorMessage")) {
        Some(attribute) => attribute.string_value.clone(),
        None => {
            let record: InvocationRecord = serde_json::from_str(&message.body).ok()?;
            Some(record.response_payload.error_message)
        }
    }
}
