//! Text messages. The catalog has an account's settings, and a group the phone numbers that the
//! account knows something of.

use std::sync::Arc;

use api_sns::sms::PhoneNumber;
use api_wire::error;
use raft::command::items::{Phone, ReadItems, TextItemKind};

use super::companions::find_or_make;
use super::items::{ATTEMPTS_MAX, all_items, put_item, read_items};
use super::{Context, Result};
use crate::phones::{key, kind, put};
use crate::view::{TextMessages, TextMessagesView, text_messages_key};

pub(super) mod opted_out;
pub(super) mod origination;
pub(super) mod publish;
pub(super) mod sandbox;
pub(super) mod settings;

/// What the caller's account has for text messages, if it has used any.
async fn known_text_messages(context: &Context<'_>) -> Result<Option<Arc<TextMessagesView>>> {
    let caller = &context.call.caller;
    let key = text_messages_key(caller.account.as_str(), caller.region.as_str());
    context.resource::<TextMessages>(&key).await
}

/// The same, made if need be.
pub(super) async fn ensure_text_messages(context: &Context<'_>) -> Result<Arc<TextMessagesView>> {
    let caller = &context.call.caller;
    let key = text_messages_key(caller.account.as_str(), caller.region.as_str());
    find_or_make::<TextMessages>(context, &key).await
}

/// What the account knows of a number, and the version of that.
async fn read_phone(
    context: &Context<'_>,
    view: &TextMessagesView,
    number: &PhoneNumber,
) -> Result<(u64, Phone)> {
    let read = ReadItems {
        key: key(number.as_str()),
        max: 1,
        ..ReadItems::default()
    };
    let found = read_items(context, view, read).await?.pop();
    let phone = found.as_ref().and_then(kind);
    let phone = match phone {
        Some(TextItemKind::Phone(phone)) => phone,
        _ => Phone {
            number: number.to_string(),
            ..Phone::default()
        },
    };
    Ok((found.map_or(0, |item| item.version), phone))
}

/// Changes what the account knows of a number, unless `change` refuses.
async fn change_phone(
    context: &Context<'_>,
    view: &TextMessagesView,
    number: &PhoneNumber,
    change: impl Fn(Phone) -> Result<Phone>,
) -> Result<()> {
    for _ in 0..ATTEMPTS_MAX {
        let (version, before) = read_phone(context, view, number).await?;
        let after = change(before.clone())?;
        if after == before && version > 0 {
            return Ok(());
        }
        let put = put(number.as_str(), version, TextItemKind::Phone(after));
        if put_item(context, view, put).await?.is_ok() {
            return Ok(());
        }
    }
    Err(error::service_unavailable())
}

/// All numbers that the account knows something of, in order.
async fn read_phones(context: &Context<'_>) -> Result<Vec<(PhoneNumber, Phone)>> {
    let Some(view) = known_text_messages(context).await? else {
        return Ok(Vec::new());
    };
    let items = all_items(context, &view).await?;
    let phones = items.iter().filter_map(|item| match kind(item)? {
        TextItemKind::Phone(phone) => Some((PhoneNumber::parse(&phone.number)?, phone)),
        TextItemKind::Spend(_) => None,
    });
    let mut phones: Vec<_> = phones.collect();
    phones.sort_by(|(left, _), (right, _)| left.cmp(right));
    Ok(phones)
}

/// The numbers behind the last one of the page before.
fn behind(
    phones: Vec<(PhoneNumber, Phone)>,
    after: Option<&PhoneNumber>,
) -> impl Iterator<Item = (PhoneNumber, Phone)> {
    phones
        .into_iter()
        .filter(move |(number, _)| after.is_none_or(|after| number > after))
}
