//! GetSMSAttributes and SetSMSAttributes.

use api_sns::sms::{get_sms_attributes as get, set_sms_attributes as set};
use api_wire::error;
use node_core::service::change_attributes;

use super::super::{Context, Result};
use super::{ensure_text_messages, known_text_messages};
use crate::view::TextMessages;

pub(in super::super) async fn get_sms_attributes(
    context: &Context<'_>,
    input: get::Input,
) -> Result<get::Output> {
    context.catch_up().await?;
    let view = known_text_messages(context).await?;
    let attributes = view.map(|view| view.record.attributes.clone());
    Ok(get::Output::new(&input, attributes.unwrap_or_default()))
}

pub(in super::super) async fn set_sms_attributes(
    context: &Context<'_>,
    input: set::Input,
) -> Result<set::Output> {
    let view = ensure_text_messages(context).await?;
    let key = view.record.key.clone().unwrap_or_default();
    // Nobody deletes it.
    let missing = error::service_unavailable;
    change_attributes::change::<TextMessages>(context, &key, missing, |view| {
        Ok(input.change.clone().against(&view.record.attributes))
    })
    .await?;
    Ok(set::Output {})
}
