//! GetDataProtectionPolicy and PutDataProtectionPolicy. The catalog keeps the policy as an
//! attribute, which GetTopicAttributes does not show.

use api_sns::data_protection::ATTRIBUTE;
use api_sns::{get_data_protection_policy as get, put_data_protection_policy as put};

use super::{Context, Result, change_topic, current_topic};

pub(super) async fn get_data_protection_policy(
    context: &Context<'_>,
    input: get::Input,
) -> Result<get::Output> {
    let topic = current_topic(context, &input.topic).await?;
    Ok(get::Output {
        data_protection_policy: topic.record.attributes.get(ATTRIBUTE).cloned(),
    })
}

pub(super) async fn put_data_protection_policy(
    context: &Context<'_>,
    input: put::Input,
) -> Result<put::Output> {
    change_topic::change(context, &input.topic, |topic| {
        let mut attributes = topic.record.attributes.clone();
        attributes.insert(ATTRIBUTE.to_owned(), input.policy.clone());
        Ok(attributes)
    })
    .await?;
    Ok(put::Output {})
}
