//! SMS operations. The catalog stores an account's settings, and a group stores its known phone
//! numbers.
//!
//! The gateway reports opt-outs (`workers/endpoints/gateways/sms.rs`). It is also responsible for
//! origination numbers and the sandbox status.

use std::sync::Arc;

use api_sns::endpoint::DeliveryProtocol;
use api_sns::message::PublishedMessage;
use api_sns::page::AccountListing;
use api_sns::sms::{
    NewSandboxNumber, OnPhoneNumber, PhoneNumber, SandboxNumber, SandboxVerification,
    SmsAttributeUpdate,
};
use api_sns::{
    CheckIfPhoneNumberIsOptedOutInput, CheckIfPhoneNumberIsOptedOutOutput,
    CreateSmsSandboxPhoneNumberOutput, DeleteSmsSandboxPhoneNumberInput,
    DeleteSmsSandboxPhoneNumberOutput, GetSmsAttributesInput, GetSmsAttributesOutput,
    GetSmsSandboxAccountStatusInput, GetSmsSandboxAccountStatusOutput, ListOriginationNumbersInput,
    ListOriginationNumbersOutput, ListPhoneNumbersOptedOutInput, ListPhoneNumbersOptedOutOutput,
    ListSmsSandboxPhoneNumbersInput, ListSmsSandboxPhoneNumbersOutput, OptInPhoneNumberInput,
    OptInPhoneNumberOutput, SetSmsAttributesOutput, VerifySmsSandboxPhoneNumberOutput, errors,
};
use api_wire::error;
use api_wire::types::MessageId;
use node_core::service::fresh_invocation;
use node_shared::items::ItemStore;
use raft::command::items::{PhoneRecord, StoredItem, TextItemKind};

use super::companions::find_or_make;
use super::direct_message::{self, DirectMessage};
use super::publish::attributes;
use super::subscribe::check_gateway;
use super::{Context, Result};
use crate::phones::{change_phone, kind, read_phone};
use crate::view::{TextMessages, TextMessagesView, text_messages_key};

/// AWS's limit on phone numbers in a sandbox.
const NUMBERS_MAX: usize = 10;
/// How long a one-time password is valid.
const PASSWORD_MS: u64 = 15 * 60 * 1000;
const PASSWORD_DIGITS: u64 = 1_000_000;

/// The SMS resource of the caller's account, if it exists.
async fn known_text_messages(context: &Context<'_>) -> Result<Option<Arc<TextMessagesView>>> {
    let caller = &context.call.caller;
    let key = text_messages_key(caller.account.as_str(), caller.region.as_str());
    context.resource::<TextMessages>(&key).await
}

/// Finds or creates the SMS resource of the caller's account.
async fn ensure_text_messages(context: &Context<'_>) -> Result<Arc<TextMessagesView>> {
    let caller = &context.call.caller;
    let key = text_messages_key(caller.account.as_str(), caller.region.as_str());
    find_or_make::<TextMessages>(context, &key).await
}

/// All of the account's known phone numbers, sorted.
async fn read_phones(context: &Context<'_>) -> Result<Vec<(PhoneNumber, PhoneRecord)>> {
    let Some(view) = known_text_messages(context).await? else {
        return Ok(Vec::new());
    };
    let mut items: Vec<StoredItem> = Vec::new();
    loop {
        let after = items.last().map_or(0, |last| last.number);
        let page = ItemStore::of(context, &view).page(after, u32::MAX).await?;
        if page.is_empty() {
            break;
        }
        items.extend(page);
    }
    let phones = items.iter().filter_map(|item| match kind(item)? {
        TextItemKind::Phone(phone) => Some((PhoneNumber::parse(&phone.number)?, phone)),
        TextItemKind::Spend(_) => None,
    });
    let mut phones: Vec<_> = phones.collect();
    phones.sort_by(|(left, _), (right, _)| left.cmp(right));
    Ok(phones)
}

/// The numbers after the end of the previous page.
fn numbers_after(
    phones: Vec<(PhoneNumber, PhoneRecord)>,
    after: Option<&PhoneNumber>,
) -> impl Iterator<Item = (PhoneNumber, PhoneRecord)> {
    phones.into_iter().filter(move |(number, _)| after.is_none_or(|after| number > after))
}

pub(super) async fn get_sms_attributes(
    context: &Context<'_>,
    input: GetSmsAttributesInput,
) -> Result<GetSmsAttributesOutput> {
    context.catch_up().await?;
    let view = known_text_messages(context).await?;
    let attributes = view.map(|view| view.record.attributes.clone());
    Ok(GetSmsAttributesOutput::new(&input, attributes.unwrap_or_default()))
}

pub(super) async fn set_sms_attributes(
    context: &Context<'_>,
    input: SmsAttributeUpdate,
) -> Result<SetSmsAttributesOutput> {
    let view = ensure_text_messages(context).await?;
    let key = view.record.key.clone().unwrap_or_default();
    // The resource is never deleted.
    let missing = error::service_unavailable;
    let change =
        |view: &TextMessagesView| Ok(input.change.clone().apply_to(&view.record.attributes));
    context.update(&key, missing, change).await?;
    Ok(SetSmsAttributesOutput {})
}

pub(super) async fn check_if_phone_number_is_opted_out(
    context: &Context<'_>,
    input: OnPhoneNumber<CheckIfPhoneNumberIsOptedOutInput>,
) -> Result<CheckIfPhoneNumberIsOptedOutOutput> {
    let is_opted_out = match known_text_messages(context).await? {
        Some(view) => {
            read_phone(ItemStore::of(context, &view), input.number.as_str()).await?.opted_out
        }
        None => false,
    };
    Ok(CheckIfPhoneNumberIsOptedOutOutput { is_opted_out: Some(is_opted_out) })
}

pub(super) async fn list_phone_numbers_opted_out(
    context: &Context<'_>,
    input: AccountListing<ListPhoneNumbersOptedOutInput>,
) -> Result<ListPhoneNumbersOptedOutOutput> {
    let phones = numbers_after(read_phones(context).await?, input.page.after());
    let opted_out = phones.filter(|(_, phone)| phone.opted_out);
    Ok(ListPhoneNumbersOptedOutOutput::new(&input.page, opted_out.map(|(number, _)| number)))
}

/// AWS allows this once in 30 days per number. Here, the gateway can report the opt-out again.
pub(super) async fn opt_in_phone_number(
    context: &Context<'_>,
    input: OnPhoneNumber<OptInPhoneNumberInput>,
) -> Result<OptInPhoneNumberOutput> {
    if let Some(view) = known_text_messages(context).await? {
        let change = |phone| Ok(PhoneRecord { opted_out: false, ..phone });
        change_phone(ItemStore::of(context, &view), input.number.as_str(), &change).await?;
    }
    Ok(OptInPhoneNumberOutput {})
}

/// Always empty: the gateway chooses the origination numbers.
pub(super) async fn list_origination_numbers(
    _: &Context<'_>,
    input: AccountListing<ListOriginationNumbersInput>,
) -> Result<ListOriginationNumbersOutput> {
    Ok(ListOriginationNumbersOutput::new(&input.page, std::iter::empty()))
}

/// No account is in the sandbox: the gateway's operator decides who gets messages.
pub(super) async fn get_sms_sandbox_account_status(
    _: &Context<'_>,
    _: GetSmsSandboxAccountStatusInput,
) -> Result<GetSmsSandboxAccountStatusOutput> {
    Ok(GetSmsSandboxAccountStatusOutput { is_in_sandbox: false })
}

/// Sends a one-time password to the number. An existing number gets a new password.
pub(super) async fn create_sms_sandbox_phone_number(
    context: &Context<'_>,
    input: NewSandboxNumber,
) -> Result<CreateSmsSandboxPhoneNumberOutput> {
    check_gateway(context, DeliveryProtocol::Sms)?;
    let view = ensure_text_messages(context).await?;
    if read_phone(ItemStore::of(context, &view), input.number.as_str()).await?.opted_out {
        return Err(errors::phone_number_opted_out());
    }
    let known = read_phones(context).await?;
    let others = known.iter().filter(|(number, phone)| phone.sandboxed && *number != input.number);
    if others.count() >= NUMBERS_MAX {
        return Err(errors::too_many_sandbox_numbers());
    }
    let random = context.backend.env.random.next_u64();
    let password = format!("{:06}", random % PASSWORD_DIGITS);
    let now = context.backend.env.clock.now().0;
    let change = |phone| {
        Ok(PhoneRecord {
            sandboxed: true,
            verified: false,
            password: password.clone(),
            password_sent_ms: now,
            ..phone
        })
    };
    change_phone(ItemStore::of(context, &view), input.number.as_str(), &change).await?;
    let message = DirectMessage {
        endpoint: input.number.to_string(),
        text: input.language.password_message(&password).into(),
        structured: false,
        attributes: Default::default(),
    };
    // A retry generates a new password, so it must send a new message.
    let invocation = fresh_invocation(&context.backend.env);
    direct_message::send(context, invocation, &view, message).await?;
    Ok(CreateSmsSandboxPhoneNumberOutput {})
}

pub(super) async fn verify_sms_sandbox_phone_number(
    context: &Context<'_>,
    input: SandboxVerification,
) -> Result<VerifySmsSandboxPhoneNumberOutput> {
    let view = known_text_messages(context).await?;
    let view = view.ok_or_else(errors::phone_number_not_in_sandbox)?;
    let now = context.backend.env.clock.now().0;
    let change = |phone: PhoneRecord| {
        if !phone.sandboxed {
            return Err(errors::phone_number_not_in_sandbox());
        }
        let is_fresh = now.saturating_sub(phone.password_sent_ms) < PASSWORD_MS;
        if !is_fresh || phone.password != input.password.as_str() {
            return Err(errors::wrong_one_time_password());
        }
        Ok(PhoneRecord { verified: true, ..phone })
    };
    change_phone(ItemStore::of(context, &view), input.number.as_str(), &change).await?;
    Ok(VerifySmsSandboxPhoneNumberOutput {})
}

pub(super) async fn list_sms_sandbox_phone_numbers(
    context: &Context<'_>,
    input: AccountListing<ListSmsSandboxPhoneNumbersInput>,
) -> Result<ListSmsSandboxPhoneNumbersOutput> {
    let phones = numbers_after(read_phones(context).await?, input.page.after());
    let sandboxed = phones.filter(|(_, phone)| phone.sandboxed);
    let listed =
        sandboxed.map(|(number, phone)| SandboxNumber { number, verified: phone.verified });
    Ok(ListSmsSandboxPhoneNumbersOutput::new(&input.page, listed))
}

pub(super) async fn delete_sms_sandbox_phone_number(
    context: &Context<'_>,
    input: OnPhoneNumber<DeleteSmsSandboxPhoneNumberInput>,
) -> Result<DeleteSmsSandboxPhoneNumberOutput> {
    let view = known_text_messages(context).await?;
    let view = view.ok_or_else(errors::phone_number_not_in_sandbox)?;
    let change = |phone: PhoneRecord| {
        if phone.sandboxed {
            Ok(PhoneRecord {
                number: phone.number,
                opted_out: phone.opted_out,
                ..PhoneRecord::default()
            })
        } else {
            Err(errors::phone_number_not_in_sandbox())
        }
    };
    change_phone(ItemStore::of(context, &view), input.number.as_str(), &change).await?;
    Ok(DeleteSmsSandboxPhoneNumberOutput {})
}

/// An opted-out number gets nothing. As on AWS, the publisher sees no error.
pub(super) async fn publish_to_phone(
    context: &Context<'_>,
    number: &PhoneNumber,
    message: PublishedMessage,
) -> Result<MessageId> {
    check_gateway(context, DeliveryProtocol::Sms)?;
    let view = ensure_text_messages(context).await?;
    let direct = DirectMessage {
        endpoint: number.to_string(),
        text: message.text(DeliveryProtocol::Sms).clone(),
        structured: false,
        attributes: attributes(message.attributes, &context.call),
    };
    direct_message::send(context, context.invocation.clone(), &view, direct).await
}
