//! RemovePermission.

use api_sns::policy;
use api_sns::remove_permission::{Input, Output};

use super::{Context, Result, change_topic};

pub(super) async fn remove_permission(context: &Context<'_>, input: Input) -> Result<Output> {
    change_topic::change(context, &input.topic, |topic| {
        Ok(policy::without_permission(&topic.record.attributes, &input))
    })
    .await?;
    Ok(Output {})
}
