//! An account's known phone numbers and its SMS spending.

use api_sns::sms::SmsSettings;
use bytes::Bytes;
use node_core::routing::internal_client::InternalClient;
use node_core::routing::router::RouteError;
use prost::Message;
use raft::command::catalog::ResourceKey;
use raft::command::items::{
    Item, ItemsAnswer, ItemsOp, Phone, PutItem, ReadItems, Spend, TextItem, TextItemKind,
};
use raft::types::{GroupId, Millis};
use ring::digest::{SHA256, digest};

use crate::view::TextMessages;

/// Maximum number of attempts when an item is modified concurrently.
const ATTEMPTS_MAX: usize = 16;
/// The name of the item that tracks spending. It cannot clash with a phone number.
const SPEND: &str = "spend";
const MICRO: f64 = 1e6;

/// An account's phone numbers.
#[derive(Clone)]
pub(crate) struct Phones(pub(crate) ResourceKey);

impl Phones {
    /// Returns the reason if a number must not get messages.
    ///
    /// # Errors
    /// If the numbers cannot be read now.
    pub(crate) async fn may_get(
        &self,
        client: &InternalClient,
        number: &str,
        settings: &SmsSettings,
    ) -> Result<Option<&'static str>, RouteError> {
        let Some(group) = self.group(client) else {
            return Ok(None);
        };
        let (_, phone) = read(client, group, number).await?;
        if let Some(TextItemKind::Phone(Phone { opted_out: true, .. })) = phone {
            return Ok(Some("the phone number is opted out"));
        }
        let (_, spent) = read(client, group, SPEND).await?;
        let month = month(client.catalog.time());
        let spent = match spent {
            Some(TextItemKind::Spend(spend)) if spend.month == month => spend.micro_usd,
            _ => 0,
        };
        let is_left = spent < u64::from(settings.spend_limit_usd) * MICRO as u64;
        Ok((!is_left).then_some("the account's monthly spend limit is reached"))
    }

    /// Marks a number as opted out.
    ///
    /// # Errors
    /// If the write fails.
    pub(crate) async fn opt_out(
        &self,
        client: &InternalClient,
        number: &str,
    ) -> Result<(), RouteError> {
        let change = |before| {
            let before = match before {
                Some(TextItemKind::Phone(phone)) => phone,
                _ => Phone::default(),
            };
            TextItemKind::Phone(Phone { number: number.to_owned(), opted_out: true, ..before })
        };
        self.change(client, number, change).await
    }

    /// Adds a message's cost to this month's spending.
    ///
    /// # Errors
    /// If the write fails.
    pub(crate) async fn spend(&self, client: &InternalClient, usd: f64) -> Result<(), RouteError> {
        let more = (usd * MICRO).round() as u64;
        if more == 0 {
            return Ok(());
        }
        let month = month(client.catalog.time());
        let change = |before| {
            let before = match before {
                Some(TextItemKind::Spend(spend)) if spend.month == month => spend.micro_usd,
                _ => 0,
            };
            TextItemKind::Spend(Spend { month, micro_usd: before.saturating_add(more) })
        };
        self.change(client, SPEND, change).await
    }

    async fn change(
        &self,
        client: &InternalClient,
        name: &str,
        change: impl Fn(Option<TextItemKind>) -> TextItemKind,
    ) -> Result<(), RouteError> {
        // The group is created before the first message.
        let group = self.group(client).ok_or(RouteError::Unavailable(GroupId::CATALOG))?;
        for _ in 0..ATTEMPTS_MAX {
            let (version, before) = read(client, group, name).await?;
            let put = put(name, version, change(before));
            if let ItemsAnswer::Written(_) = client.items(group, ItemsOp::Put(put)).await? {
                return Ok(());
            }
        }
        Err(RouteError::Busy(group))
    }

    fn group(&self, client: &InternalClient) -> Option<GroupId> {
        let view = client.catalog.resource_here::<TextMessages>(&self.0)?;
        Some(view.partition(0).group)
    }
}

/// Reads an item, and its version.
async fn read(
    client: &InternalClient,
    group: GroupId,
    name: &str,
) -> Result<(u64, Option<TextItemKind>), RouteError> {
    let read = ReadItems { key: key(name), max: 1, ..ReadItems::default() };
    match client.items(group, ItemsOp::Read(read)).await? {
        ItemsAnswer::Found(mut found) => Ok(found.items.pop().map_or((0, None), |item| {
            let kind = kind(&item);
            (item.version, kind)
        })),
        _ => Err(RouteError::Unavailable(group)),
    }
}

/// Decodes an item.
pub(crate) fn kind(item: &Item) -> Option<TextItemKind> {
    TextItem::decode(item.value.clone()).ok()?.kind
}

/// The command that writes an item.
pub(crate) fn put(name: &str, version: u64, kind: TextItemKind) -> PutItem {
    let item = TextItem { kind: Some(kind) };
    PutItem { key: key(name), value: item.encode_to_vec().into(), version, ..PutItem::default() }
}

/// Derives an item's key from its name.
pub(crate) fn key(name: &str) -> Bytes {
    let digest = digest(&SHA256, name.as_bytes());
    Bytes::copy_from_slice(&digest.as_ref()[..16])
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
