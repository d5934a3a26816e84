//! A page of the items that a query or a scan finds.

use std::collections::BTreeMap;

use api_wire::error::ApiError;
use api_wire::json::JsonFragment;
use serde::Serialize;

use super::find::ItemSearch;
use super::reports::CapacityReport;
use crate::expression::path::DocumentPath;
use crate::expression::projection::project;
use crate::table::{ItemPosition, KeyAttributes, TableRef, TableSettings};
use crate::value::number::DecimalNumber;
use crate::value::{AttributeValue, ItemAttributes, item_bytes};

/// `Query` and `Scan` stop after reading 1 MiB of items, as on AWS.
const BYTES_MAX: usize = 1 << 20;
/// They also stop at this much JSON, which only items of many tiny values reach first.
const JSON_BYTES_MAX: usize = 4 << 20;

/// The output of `Query` and `Scan`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct ItemPage {
    /// None if only their number was asked for.
    #[serde(skip_serializing_if = "Option::is_none")]
    items: Option<Vec<JsonFragment>>,
    count: usize,
    scanned_count: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    last_evaluated_key: Option<JsonFragment>,
    #[serde(flatten)]
    report: CapacityReport,
}

/// Builds a page from items that come one at a time, in any order. It keeps only those that are
/// first in the page's order, and none of them decoded.
#[derive(Debug)]
pub struct ItemPageBuilder<'a> {
    find: &'a ItemSearch,
    settings: &'a TableSettings,
    now_seconds: u64,
    /// The keys of the index, or else of the table.
    keys: KeyAttributes,
    table_keys: KeyAttributes,
    /// The attributes that the index has. None for all.
    projected: Option<Vec<DocumentPath>>,
    entries: BTreeMap<PageOrder, Entry>,
    /// The sums of [`Entry::bytes`] and [`Entry::json_bytes`].
    bytes: usize,
    json_bytes: usize,
    /// Whether an item was left for a later page.
    is_truncated: bool,
}

/// A query is ordered by the sort key, then by the place in the table. A scan has no sort key.
type PageOrder = (Option<SortKey>, ItemPosition);

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
enum SortKey {
    String(String),
    Number(DecimalNumber),
    Binary(Vec<u8>),
}

/// An item that counts toward the limits of a page.
#[derive(Debug)]
struct Entry {
    /// Its `LastEvaluatedKey`.
    key: JsonFragment,
    /// Its size as AWS counts it.
    bytes: usize,
    is_scanned: bool,
    is_match: bool,
    /// None if it is not returned.
    returned: Option<JsonFragment>,
}

impl Entry {
    fn json_bytes(&self) -> usize {
        self.key.bytes() + self.returned.as_ref().map_or(0, JsonFragment::bytes)
    }
}

impl ItemSearch {
    /// Begins a page. `now_seconds` is the time since the Unix epoch.
    ///
    /// # Errors
    /// If the request does not fit the table.
    pub fn page_builder<'a>(
        &'a self,
        settings: &'a TableSettings,
        now_seconds: u64,
    ) -> Result<ItemPageBuilder<'a>, ApiError> {
        let (keys, table_keys) = (self.keys_in(settings)?, settings.keys()?);
        let projected = match &self.index {
            Some(name) => {
                settings.index(name)?.projected_paths(table_keys.names().chain(keys.names()))
            }
            None => None,
        };
        Ok(ItemPageBuilder {
            find: self,
            settings,
            now_seconds,
            keys,
            table_keys,
            projected,
            entries: BTreeMap::new(),
            bytes: 0,
            json_bytes: 0,
            is_truncated: false,
        })
    }
}

impl ItemPageBuilder<'_> {
    /// Whether it has no item yet, from which the next page could continue.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Takes an item, which may have expired. Each item is added at most once.
    pub fn add(&mut self, item: ItemAttributes) {
        let position = self.position(&item);
        if self.matches_key_condition(&item, &position) {
            let entry = self.entry(item);
            self.bytes += entry.bytes;
            self.json_bytes += entry.json_bytes();
            self.entries.insert(position, entry);
            self.trim();
        }
    }

    /// The page. `more` says whether there are items after those that were added.
    pub fn finish(self, table: &TableRef, more: bool) -> ItemPage {
        let mut entries: Vec<Entry> = self.entries.into_values().collect();
        if self.find.is_backward {
            entries.reverse();
        }
        let last = entries.last().filter(|_| more || self.is_truncated);
        ItemPage {
            count: entries.iter().filter(|entry| entry.is_match).count(),
            scanned_count: entries.iter().filter(|entry| entry.is_scanned).count(),
            last_evaluated_key: last.map(|last| last.key.clone()),
            report: self.find.reports.of_read(table, self.bytes),
            items: (!self.find.only_counts)
                .then(|| entries.into_iter().filter_map(|entry| entry.returned).collect()),
        }
    }

    fn position(&self, item: &ItemAttributes) -> PageOrder {
        let name = self.keys.sort().filter(|_| self.find.keys.is_some());
        let sort_key = match name.and_then(|name| item.get(name)) {
            Some(AttributeValue::S(text)) => Some(SortKey::String(text.clone())),
            Some(AttributeValue::N(number)) => Some(SortKey::Number(number.clone())),
            Some(AttributeValue::B(bytes)) => Some(SortKey::Binary(bytes.clone())),
            _ => None,
        };
        (sort_key, self.table_keys.position(item))
    }

    /// A scan asks for every item at its places, a query only for some.
    fn matches_key_condition(&self, item: &ItemAttributes, position: &PageOrder) -> bool {
        let Some(condition) = &self.find.keys else {
            return true;
        };
        let is_behind = |after: &ItemAttributes| {
            if self.find.is_backward {
                *position < self.position(after)
            } else {
                *position > self.position(after)
            }
        };
        self.keys.of_item(item).is_some()
            && condition.holds(item)
            && self.find.after.as_ref().is_none_or(is_behind)
    }

    fn entry(&self, item: ItemAttributes) -> Entry {
        let index_key = self.keys.of_item(&item);
        // An index does not have the items that lack its keys.
        let is_scanned = index_key.is_some() && !self.settings.has_expired(&item, self.now_seconds);
        let filter = self.find.filter.as_ref();
        let is_match = is_scanned && filter.is_none_or(|filter| filter.holds(&item));
        let mut key = self.table_keys.of_item(&item).unwrap_or_default();
        key.extend(index_key.unwrap_or_default());
        let projections = [&self.projected, &self.find.projection].into_iter().flatten();
        Entry {
            key: JsonFragment::of(&key),
            bytes: item_bytes(&item),
            is_scanned,
            is_match,
            returned: (is_match && !self.find.only_counts).then(|| {
                JsonFragment::of(&projections.fold(item, |item, paths| project(&item, paths)))
            }),
        }
    }

    /// Drops the last entry for as long as the page is full without it.
    fn trim(&mut self) {
        loop {
            let others = self.entries.len().saturating_sub(1);
            let last = if self.find.is_backward {
                self.entries.first_entry()
            } else {
                self.entries.last_entry()
            };
            let Some(last) = last else { return };
            let bytes = self.bytes - last.get().bytes;
            let json_bytes = self.json_bytes - last.get().json_bytes();
            let is_within_limit = self.find.limit.is_none_or(|limit| others < limit);
            if is_within_limit && bytes < BYTES_MAX && json_bytes < JSON_BYTES_MAX {
                return;
            }
            last.remove();
            (self.bytes, self.json_bytes, self.is_truncated) = (bytes, json_bytes, true);
        }
    }
}
