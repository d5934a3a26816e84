//! CheckIfPhoneNumberIsOptedOut, ListPhoneNumbersOptedOut and OptInPhoneNumber. The gateway for
//! text messages says who has opted out (`workers/endpoints/gateways/texts.rs`).

use api_sns::sms::{
    check_if_phone_number_is_opted_out as check, list_phone_numbers_opted_out as list,
    opt_in_phone_number as opt_in,
};
use raft::command::items::Phone;

use super::super::{Context, Result};
use super::{behind, change_phone, known_text_messages, read_phone, read_phones};

pub(in super::super) async fn check_if_phone_number_is_opted_out(
    context: &Context<'_>,
    input: check::Input,
) -> Result<check::Output> {
    let is_opted_out = match known_text_messages(context).await? {
        Some(view) => read_phone(context, &view, &input.number).await?.1.opted_out,
        None => false,
    };
    Ok(check::Output { is_opted_out })
}

pub(in super::super) async fn list_phone_numbers_opted_out(
    context: &Context<'_>,
    input: list::Input,
) -> Result<list::Output> {
    let phones = behind(read_phones(context).await?, input.page.after());
    let opted_out = phones.filter(|(_, phone)| phone.opted_out);
    Ok(list::Output::new(
        &input.page,
        opted_out.map(|(number, _)| number),
    ))
}

/// AWS allows this once in 30 days for a number. Here, the gateway may say again that its owner
/// wants no messages.
pub(in super::super) async fn opt_in_phone_number(
    context: &Context<'_>,
    input: opt_in::Input,
) -> Result<opt_in::Output> {
    if let Some(view) = known_text_messages(context).await? {
        let change = |phone| {
            Ok(Phone {
                opted_out: false,
                ..phone
            })
        };
        change_phone(context, &view, &input.number, change).await?;
    }
    Ok(opt_in::Output {})
}
