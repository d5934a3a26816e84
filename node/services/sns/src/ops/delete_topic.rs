//! DeleteTopic. One that does not exist is no error.

use api_sns::delete_topic::{Input, Output};
use api_sns::errors;
use raft::command::catalog::{CatalogAnswer, CatalogOp, RefusalReason};

use super::{Context, Result, unexpected_reply};
use crate::view::{Topic, topic_key};

pub(super) async fn delete_topic(context: &Context<'_>, input: Input) -> Result<Output> {
    let key = topic_key(&input.topic);
    let topic = context.resource::<Topic>(&key).await?;
    if topic.is_some_and(|topic| topic.settings.archive_ms.is_some()) {
        return Err(errors::topic_has_archive());
    }
    match context.catalog_answer(CatalogOp::DeleteResource(key)).await? {
        CatalogAnswer::Done(_) => Ok(Output {}),
        CatalogAnswer::Refused(refusal) if refusal.reason() == RefusalReason::NoSuchResource => {
            Ok(Output {})
        }
        other => Err(unexpected_reply(&other)),
    }
}
