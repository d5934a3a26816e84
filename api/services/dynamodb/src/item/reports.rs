//! What a reply tells beside the items: the capacity that the call would consume on AWS, and the
//! sizes of the item collections that it wrote. Millrace does not enforce capacity.

use std::collections::BTreeMap;

use api_wire::error::ApiError;
use serde::{Deserialize, Serialize};

use crate::errors::not_in_enum;
use crate::table::{TableRef, TableSettings};
use crate::value::{ItemAttributes, item_bytes};

/// The wire form of [`RequestedReports`].
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub(crate) struct CapacityReportMembers {
    return_consumed_capacity: Option<String>,
    return_item_collection_metrics: Option<String>,
}

/// The reports that the caller requested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestedReports {
    capacity: bool,
    collections: bool,
}

/// The reports on one read or write, as members of a reply.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct CapacityReport {
    #[serde(skip_serializing_if = "Option::is_none")]
    consumed_capacity: Option<ConsumedCapacity>,
    #[serde(skip_serializing_if = "Option::is_none")]
    item_collection_metrics: Option<ItemCollectionMetrics>,
}

/// The reports on a batch or a transaction, by table.
#[derive(Debug, Default, PartialEq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct CapacityTotals {
    #[serde(skip_serializing_if = "Vec::is_empty")]
    consumed_capacity: Vec<ConsumedCapacity>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    item_collection_metrics: BTreeMap<String, Vec<ItemCollectionMetrics>>,
}

#[derive(Debug, PartialEq, Serialize)]
#[serde(rename_all = "PascalCase")]
struct ConsumedCapacity {
    table_name: String,
    capacity_units: f64,
}

/// The items that have one partition key.
#[derive(Debug, PartialEq, Serialize)]
struct ItemCollectionMetrics {
    #[serde(rename = "ItemCollectionKey")]
    key: ItemAttributes,
    /// Always from 0 to 1, because a whole table is smaller than that.
    #[serde(rename = "SizeEstimateRangeGB")]
    gigabytes: [f64; 2],
}

impl CapacityReportMembers {
    pub(crate) fn check(self) -> Result<RequestedReports, ApiError> {
        let capacity = match self.return_consumed_capacity.as_deref() {
            None | Some("NONE") => false,
            Some("TOTAL" | "INDEXES") => true,
            Some(other) => {
                return Err(not_in_enum(other, "returnConsumedCapacity", "INDEXES, TOTAL, NONE"));
            }
        };
        let collections = match self.return_item_collection_metrics.as_deref() {
            None | Some("NONE") => false,
            Some("SIZE") => true,
            Some(other) => {
                return Err(not_in_enum(other, "returnItemCollectionMetrics", "SIZE, NONE"));
            }
        };
        Ok(RequestedReports { capacity, collections })
    }
}

impl RequestedReports {
    /// A read consumes half a unit for each 4 KiB.
    pub(crate) fn of_read(self, table: &TableRef, bytes: usize) -> CapacityReport {
        self.of(table, 0.5 * bytes.div_ceil(4 << 10).max(1) as f64)
    }

    /// A write consumes one unit for each KiB of the larger of the old and the new item. As on AWS,
    /// only tables with local indexes report their collections.
    pub fn of_write(
        self,
        table: &TableRef,
        settings: &TableSettings,
        [before, after]: [Option<&ItemAttributes>; 2],
    ) -> CapacityReport {
        let bytes = before.into_iter().chain(after).map(item_bytes).max();
        let collection = |item: &ItemAttributes| {
            let name = &settings.key_schema.first()?.attribute_name;
            let key = ItemAttributes::from([(name.clone(), item.get(name)?.clone())]);
            Some(ItemCollectionMetrics { key, gigabytes: [0.0, 1.0] })
        };
        let is_shown = self.collections && !settings.local_secondary_indexes.is_empty();
        CapacityReport {
            item_collection_metrics: after.or(before).filter(|_| is_shown).and_then(collection),
            ..self.of(table, bytes.unwrap_or_default().div_ceil(1 << 10).max(1) as f64)
        }
    }

    fn of(self, table: &TableRef, capacity_units: f64) -> CapacityReport {
        let consumed = || ConsumedCapacity { table_name: table.name().to_owned(), capacity_units };
        CapacityReport {
            consumed_capacity: self.capacity.then(consumed),
            item_collection_metrics: None,
        }
    }
}

impl CapacityReport {
    /// Multiplies the capacity, as AWS does in transactions.
    #[must_use]
    pub fn times(mut self, factor: f64) -> CapacityReport {
        if let Some(consumed) = &mut self.consumed_capacity {
            consumed.capacity_units *= factor;
        }
        self
    }
}

impl CapacityTotals {
    /// Adds the report on one item of a table.
    pub fn add(&mut self, table: &TableRef, report: CapacityReport) {
        if let Some(new) = report.consumed_capacity {
            match self.consumed_capacity.iter_mut().find(|sum| sum.table_name == new.table_name) {
                Some(sum) => sum.capacity_units += new.capacity_units,
                None => self.consumed_capacity.push(new),
            }
        }
        if let Some(new) = report.item_collection_metrics {
            let known = self.item_collection_metrics.entry(table.name().to_owned()).or_default();
            if !known.contains(&new) {
                known.push(new);
            }
        }
    }
}
