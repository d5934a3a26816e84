//! An account's known phone numbers and its SMS spending.

use api_sns::sms::SmsSettings;
use api_wire::error::{ApiError, service_unavailable};
use node_core::service::Backend;
use node_shared::items::{ItemContent, ItemStore};
use prost::Message;
use raft::command::catalog::ResourceKey;
use raft::command::items::{MonthlySpend, PhoneRecord, StoredItem, TextItem, TextItemKind};
use raft::types::Millis;
use ring::digest::{SHA256, digest};

use crate::view::TextMessages;

/// The name of the item that tracks spending. It cannot clash with a phone number.
const SPEND: &str = "spend";
const MICRO: f64 = 1e6;

type Result<T> = std::result::Result<T, ApiError>;

/// An account's phone numbers, as the SMS gateway uses them.
#[derive(Clone)]
pub(crate) struct AccountPhones(pub(crate) ResourceKey);

impl AccountPhones {
    /// Returns the reason if a number must not get messages.
    pub(crate) async fn check_recipient(
        &self,
        backend: &Backend,
        number: &str,
        settings: &SmsSettings,
    ) -> Result<Option<&'static str>> {
        let Some(store) = self.store(backend) else {
            return Ok(None);
        };
        if read_phone(store, number).await?.opted_out {
            return Ok(Some("the phone number is opted out"));
        }
        let spent = spent_in(month(backend.catalog.time()), store.get(&key(SPEND)).await?.as_ref());
        let is_left = spent < u64::from(settings.spend_limit_usd) * MICRO as u64;
        Ok((!is_left).then_some("the account's monthly spend limit is reached"))
    }

    pub(crate) async fn opt_out(&self, backend: &Backend, number: &str) -> Result<()> {
        let store = self.store(backend).ok_or_else(service_unavailable)?;
        change_phone(store, number, &|phone| Ok(PhoneRecord { opted_out: true, ..phone })).await
    }

    /// Adds a message's cost to this month's spending.
    pub(crate) async fn spend(&self, backend: &Backend, usd: f64) -> Result<()> {
        let more = (usd * MICRO).round() as u64;
        if more == 0 {
            return Ok(());
        }
        let month = month(backend.catalog.time());
        let add = |item: Option<&StoredItem>| {
            let micro_usd = spent_in(month, item).saturating_add(more);
            Ok(Some(content(TextItemKind::Spend(MonthlySpend { month, micro_usd }))))
        };
        let store = self.store(backend).ok_or_else(service_unavailable)?;
        store.update(key(SPEND), &add).await.map(drop)
    }

    /// The group is created before the first message, but this node may not know it yet.
    fn store<'a>(&self, backend: &'a Backend) -> Option<ItemStore<'a>> {
        let view = backend.catalog.local_resource::<TextMessages>(&self.0)?;
        Some(ItemStore::OfGroup(backend, view.partition(0).group))
    }
}

/// Reads a phone number's record. An unknown number has the default one.
pub(crate) async fn read_phone(store: ItemStore<'_>, number: &str) -> Result<PhoneRecord> {
    Ok(phone(number, store.get(&key(number)).await?.as_ref()))
}

/// Updates a phone number's record, unless `change` fails.
pub(crate) async fn change_phone(
    store: ItemStore<'_>,
    number: &str,
    change: &(dyn Fn(PhoneRecord) -> Result<PhoneRecord> + Sync),
) -> Result<()> {
    let change = |item: Option<&StoredItem>| {
        let before = phone(number, item);
        let after = change(before.clone())?;
        Ok((after != before).then(|| content(TextItemKind::Phone(after))))
    };
    store.update(key(number), &change).await.map(drop)
}

/// Decodes an item.
pub(crate) fn kind(item: &StoredItem) -> Option<TextItemKind> {
    TextItem::decode(item.value.clone()).ok()?.kind
}

/// Derives an item's key or alias from a name.
pub(crate) fn key(name: &str) -> [u8; 16] {
    let mut key = [0; 16];
    key.copy_from_slice(&digest(&SHA256, name.as_bytes()).as_ref()[..16]);
    key
}

fn phone(number: &str, item: Option<&StoredItem>) -> PhoneRecord {
    match item.and_then(kind) {
        Some(TextItemKind::Phone(phone)) => phone,
        _ => PhoneRecord { number: number.to_owned(), ..PhoneRecord::default() },
    }
}

fn spent_in(month: u32, item: Option<&StoredItem>) -> u64 {
    match item.and_then(kind) {
        Some(TextItemKind::Spend(spend)) if spend.month == month => spend.micro_usd,
        _ => 0,
    }
}

fn content(kind: TextItemKind) -> ItemContent {
    let value = TextItem { kind: Some(kind) }.encode_to_vec().into();
    ItemContent { value, ..ItemContent::default() }
}

/// The month as `YYYYMM`, such as 202612.
fn month(now: Millis) -> u32 {
    let now = api_wire::timestamp::Timestamp::from_millis(now.0).unwrap_or_default();
    // Such as `2026-12-23T22:35:16.000Z`.
    let text = now.to_string();
    let digits: String = text.chars().take(7).filter(char::is_ascii_digit).collect();
    digits.parse().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn months_have_six_digits() {
        assert_eq!(month(Millis(1_798_000_000_000)), 202_612);
        assert_eq!(month(Millis(0)), 197_001);
    }
}
