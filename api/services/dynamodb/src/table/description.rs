//! A table as clients see it.

use api_wire::timestamp::Timestamp;

use super::capacity::{ProvisionedCapacity, warm_units};
use super::index::SecondaryIndex;
use super::name::TableRef;
use super::settings::TableSettings;
use crate::{
    BillingMode, BillingModeSummary, GlobalSecondaryIndexDescription,
    GlobalSecondaryIndexWarmThroughputDescription, IndexStatus, LocalSecondaryIndexDescription,
    ProvisionedThroughputDescription, SseDescription, TableClassSummary, TableDescription,
    TableStatus, TableWarmThroughputDescription,
};

/// The item count and size of a table.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TableSize {
    pub items: u64,
    pub bytes: u64,
}

impl TableDescription {
    /// Describes a table that was created at `created_ms`, in milliseconds since the Unix epoch.
    pub fn new(
        table: &TableRef,
        settings: TableSettings,
        created_ms: u64,
        contents: TableSize,
    ) -> TableDescription {
        let arn = table.arn().to_string();
        let provisioned = settings.provisioned_throughput;
        let (read, write) = warm_units(settings.warm_throughput, provisioned);
        let local = settings.local_secondary_indexes.into_iter();
        let global = settings.global_secondary_indexes.into_iter();
        TableDescription {
            table_name: Some(table.name().to_owned()),
            table_id: settings.table_id,
            table_status: Some(TableStatus::Active),
            creation_date_time: Timestamp::from_millis(created_ms),
            attribute_definitions: Some(settings.attribute_definitions),
            key_schema: Some(settings.key_schema),
            item_count: Some(contents.items),
            table_size_bytes: Some(contents.bytes),
            provisioned_throughput: Some(throughput(provisioned)),
            on_demand_throughput: settings.on_demand_throughput,
            // Terraform waits for this status.
            warm_throughput: Some(TableWarmThroughputDescription {
                read_units_per_second: Some(read),
                write_units_per_second: Some(write),
                status: Some(TableStatus::Active),
            }),
            sse_description: settings.has_kms_key.then(|| SseDescription::new(table)),
            billing_mode_summary: provisioned.is_none().then(|| BillingModeSummary {
                billing_mode: Some(BillingMode::PayPerRequest),
                ..Default::default()
            }),
            local_secondary_indexes: local.map(|index| local_index(&arn, index)).collect(),
            global_secondary_indexes: global.map(|index| global_index(&arn, index)).collect(),
            table_class_summary: (settings.table_class)
                .map(|class| TableClassSummary { table_class: Some(class), ..Default::default() }),
            deletion_protection_enabled: Some(settings.deletion_protection_enabled),
            table_arn: Some(arn),
            ..Default::default()
        }
    }

    /// Marks the description as that of a table that was just deleted.
    pub fn deleted(self) -> TableDescription {
        TableDescription { table_status: Some(TableStatus::Deleting), ..self }
    }
}

fn local_index(table_arn: &str, index: SecondaryIndex) -> LocalSecondaryIndexDescription {
    LocalSecondaryIndexDescription {
        index_arn: Some(format!("{table_arn}/index/{}", index.index_name)),
        index_name: Some(index.index_name),
        key_schema: Some(index.key_schema),
        projection: Some(index.projection),
        ..Default::default()
    }
}

fn global_index(table_arn: &str, index: SecondaryIndex) -> GlobalSecondaryIndexDescription {
    let (read, write) = warm_units(index.warm_throughput, index.provisioned_throughput);
    GlobalSecondaryIndexDescription {
        index_arn: Some(format!("{table_arn}/index/{}", index.index_name)),
        index_name: Some(index.index_name),
        key_schema: Some(index.key_schema),
        projection: Some(index.projection),
        index_status: Some(IndexStatus::Active),
        provisioned_throughput: Some(throughput(index.provisioned_throughput)),
        on_demand_throughput: index.on_demand_throughput,
        warm_throughput: Some(GlobalSecondaryIndexWarmThroughputDescription {
            read_units_per_second: Some(read),
            write_units_per_second: Some(write),
            status: Some(IndexStatus::Active),
        }),
        ..Default::default()
    }
}

/// The units of checked settings are never negative.
fn throughput(units: Option<ProvisionedCapacity>) -> ProvisionedThroughputDescription {
    let (read, write) =
        units.map_or((0, 0), |units| (units.read_capacity_units, units.write_capacity_units));
    ProvisionedThroughputDescription {
        number_of_decreases_today: Some(0),
        read_capacity_units: Some(read.cast_unsigned()),
        write_capacity_units: Some(write.cast_unsigned()),
        ..Default::default()
    }
}
