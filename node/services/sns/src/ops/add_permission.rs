//! AddPermission.

use api_sns::add_permission::{Input, Output};
use api_sns::policy;

use super::{Context, Result, change_topic};

pub(super) async fn add_permission(context: &Context<'_>, input: Input) -> Result<Output> {
    change_topic::change(context, &input.topic, |topic| {
        policy::with_permission(&topic.record.attributes, &input)
    })
    .await?;
    Ok(Output {})
}
