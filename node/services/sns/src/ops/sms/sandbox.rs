//! CreateSMSSandboxPhoneNumber, VerifySMSSandboxPhoneNumber, ListSMSSandboxPhoneNumbers and
//! DeleteSMSSandboxPhoneNumber.

use api_sns::endpoint::Protocol;
use api_sns::errors;
use api_sns::sms::{
    SandboxNumber, create_sms_sandbox_phone_number as create,
    delete_sms_sandbox_phone_number as delete, list_sms_sandbox_phone_numbers as list,
    verify_sms_sandbox_phone_number as verify,
};
use node_core::service::fresh_invocation;
use raft::command::items::Phone;

use super::super::alone::{self, Alone};
use super::super::{Context, Result, gateways};
use super::{
    behind, change_phone, ensure_text_messages, known_text_messages, read_phone, read_phones,
};

/// AWS: a sandbox has no more numbers.
const NUMBERS_MAX: usize = 10;
/// For how long a password verifies a number.
const PASSWORD_MS: u64 = 15 * 60 * 1000;
const PASSWORD_DIGITS: u64 = 1_000_000;

/// Sends the number a password. One that is there already gets a new one.
pub(in super::super) async fn create_sms_sandbox_phone_number(
    context: &Context<'_>,
    input: create::Input,
) -> Result<create::Output> {
    gateways::check(context, Protocol::Sms)?;
    let view = ensure_text_messages(context).await?;
    if read_phone(context, &view, &input.number).await?.1.opted_out {
        return Err(errors::phone_number_opted_out());
    }
    let known = read_phones(context).await?;
    let others = known
        .iter()
        .filter(|(number, phone)| phone.sandboxed && *number != input.number);
    if others.count() >= NUMBERS_MAX {
        return Err(errors::too_many_sandbox_numbers());
    }
    let random = context.backend.env.random.next_u64();
    let password = format!("{:06}", random % PASSWORD_DIGITS);
    let now = context.backend.env.clock.now().0;
    let change = |phone| {
        Ok(Phone {
            sandboxed: true,
            verified: false,
            password: password.clone(),
            password_sent_ms: now,
            ..phone
        })
    };
    change_phone(context, &view, &input.number, change).await?;
    let message = Alone {
        endpoint: input.number.to_string(),
        text: input.language.password_message(&password).into(),
        structured: false,
        attributes: Default::default(),
    };
    // A repeated call has made a new password, and so it sends a new message.
    let invocation = fresh_invocation(&context.backend.env);
    alone::send(context, invocation, &view, message).await?;
    Ok(create::Output {})
}

pub(in super::super) async fn verify_sms_sandbox_phone_number(
    context: &Context<'_>,
    input: verify::Input,
) -> Result<verify::Output> {
    let view = known_text_messages(context).await?;
    let view = view.ok_or_else(errors::phone_number_not_in_sandbox)?;
    let now = context.backend.env.clock.now().0;
    let change = |phone: Phone| {
        if !phone.sandboxed {
            return Err(errors::phone_number_not_in_sandbox());
        }
        let is_fresh = now.saturating_sub(phone.password_sent_ms) < PASSWORD_MS;
        if !is_fresh || phone.password != input.password.as_str() {
            return Err(errors::wrong_one_time_password());
        }
        Ok(Phone {
            verified: true,
            ..phone
        })
    };
    change_phone(context, &view, &input.number, change).await?;
    Ok(verify::Output {})
}

pub(in super::super) async fn list_sms_sandbox_phone_numbers(
    context: &Context<'_>,
    input: list::Input,
) -> Result<list::Output> {
    let phones = behind(read_phones(context).await?, input.page.after());
    let sandboxed = phones.filter(|(_, phone)| phone.sandboxed);
    let listed = sandboxed.map(|(number, phone)| SandboxNumber {
        number,
        verified: phone.verified,
    });
    Ok(list::Output::new(&input.page, listed))
}

pub(in super::super) async fn delete_sms_sandbox_phone_number(
    context: &Context<'_>,
    input: delete::Input,
) -> Result<delete::Output> {
    let view = known_text_messages(context).await?;
    let view = view.ok_or_else(errors::phone_number_not_in_sandbox)?;
    let change = |phone: Phone| match phone.sandboxed {
        true => Ok(Phone {
            number: phone.number,
            opted_out: phone.opted_out,
            ..Phone::default()
        }),
        false => Err(errors::phone_number_not_in_sandbox()),
    };
    change_phone(context, &view, &input.number, change).await?;
    Ok(delete::Output {})
}
