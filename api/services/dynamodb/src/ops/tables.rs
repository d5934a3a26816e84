//! Creating, describing, listing and deleting tables.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

use crate::errors::{invalid, invalid_parameters, missing, not_in_enum, within};
use crate::table::capacity::{OnDemand, Throughput, Warm};
use crate::table::encryption::SseSpecification;
use crate::table::index::Index;
use crate::table::keys::{AttributeDefinition, KeySchemaElement};
use crate::table::{TableDescription, TableRef, TableSettings};
use crate::tags::{self, Tag, Tags};

/// `CreateTable`.
pub mod create_table {
    use super::*;

    /// A new table.
    #[derive(Debug)]
    pub struct Input {
        pub table: TableRef,
        /// Its schema and settings.
        pub settings: TableSettings,
        pub tags: Tags,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        table_name: Option<String>,
        #[serde(default)]
        attribute_definitions: Vec<AttributeDefinition>,
        key_schema: Option<Vec<KeySchemaElement>>,
        #[serde(default)]
        local_secondary_indexes: Vec<Index>,
        #[serde(default)]
        global_secondary_indexes: Vec<Index>,
        billing_mode: Option<String>,
        provisioned_throughput: Option<Throughput>,
        on_demand_throughput: Option<OnDemand>,
        warm_throughput: Option<Warm>,
        #[serde(rename = "SSESpecification")]
        sse_specification: Option<SseSpecification>,
        stream_specification: Option<StreamSpecification>,
        resource_policy: Option<IgnoredAny>,
        global_table_source_arn: Option<IgnoredAny>,
        global_table_settings_replication_mode: Option<String>,
        vector_indexes: Option<IgnoredAny>,
        table_class: Option<String>,
        deletion_protection_enabled: Option<bool>,
        #[serde(default)]
        tags: Vec<Tag>,
    }

    /// The wire form of a table's stream setting.
    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub(crate) struct StreamSpecification {
        #[serde(default)]
        stream_enabled: bool,
    }

    impl StreamSpecification {
        /// Rejects an enabled stream, because nothing could read it.
        pub(crate) fn check(specification: Option<&Self>) -> Result<(), ApiError> {
            not_served(
                "An enabled StreamSpecification",
                specification.filter(|it| it.stream_enabled),
            )
        }
    }

    /// Rejects a member whose promise would not be kept.
    pub(crate) fn not_served<T>(member: &str, value: Option<T>) -> Result<(), ApiError> {
        value.map_or(Ok(()), |_| Err(invalid_parameters(format!("{member} is not served here"))))
    }

    /// The capacity of a table; `None` if it is billed per request.
    pub(crate) fn throughput(
        billing_mode: Option<&str>,
        throughput: Option<Throughput>,
    ) -> Result<Option<Throughput>, ApiError> {
        match (billing_mode, throughput) {
            (None | Some("PROVISIONED"), Some(units)) => Ok(Some(units)),
            (None | Some("PROVISIONED"), None) => Err(invalid_parameters(
                "ReadCapacityUnits and WriteCapacityUnits must both be specified when BillingMode is PROVISIONED",
            )),
            (Some("PAY_PER_REQUEST"), None) => Ok(None),
            (Some("PAY_PER_REQUEST"), Some(_)) => Err(invalid_parameters(
                "Neither ReadCapacityUnits nor WriteCapacityUnits can be specified when BillingMode is PAY_PER_REQUEST",
            )),
            (Some(other), _) => {
                Err(not_in_enum(other, "billingMode", "PROVISIONED, PAY_PER_REQUEST"))
            }
        }
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            StreamSpecification::check(wire.stream_specification.as_ref())?;
            not_served("ResourcePolicy", wire.resource_policy)?;
            not_served("GlobalTableSourceArn", wire.global_table_source_arn)?;
            let mode = wire.global_table_settings_replication_mode;
            not_served(
                "GlobalTableSettingsReplicationMode",
                mode.filter(|mode| mode != "DISABLED"),
            )?;
            not_served("VectorIndexes", wire.vector_indexes)?;
            let table = TableRef::read(wire.table_name, caller)?;
            let mut settings = TableSettings {
                attribute_definitions: wire.attribute_definitions,
                key_schema: wire.key_schema.ok_or_else(|| missing("keySchema"))?,
                local_secondary_indexes: wire.local_secondary_indexes,
                global_secondary_indexes: wire.global_secondary_indexes,
                provisioned_throughput: throughput(
                    wire.billing_mode.as_deref(),
                    wire.provisioned_throughput,
                )?,
                warm_throughput: wire.warm_throughput,
                has_kms_key: wire
                    .sse_specification
                    .map_or(Ok(false), SseSpecification::asks_for_key)?,
                table_class: wire.table_class,
                deletion_protection_enabled: wire.deletion_protection_enabled == Some(true),
                ..TableSettings::default()
            };
            OnDemand::change(&mut settings.on_demand_throughput, wire.on_demand_throughput);
            settings.check()?;
            let mut definitions = settings.attribute_definitions.iter();
            if definitions.any(|definition| !settings.uses(&definition.attribute_name)) {
                return Err(invalid(
                    "One or more parameter values were invalid: Number of attributes in KeySchema does not exactly match number of attributes defined in AttributeDefinitions",
                ));
            }
            Ok(Input { table, settings, tags: tags::check(wire.tags)? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.table.arn())
        }
    }

    /// The new table.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        /// The table's description.
        pub table_description: TableDescription,
    }
}

/// `DescribeTable`.
pub mod describe_table {
    use super::*;

    /// The table that is to be described.
    #[derive(Debug)]
    pub struct Input {
        pub table: TableRef,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        table_name: Option<String>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            Ok(Input { table: TableRef::read(wire.table_name, caller)? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.table.arn())
        }
    }

    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        /// The table's description.
        pub table: TableDescription,
    }
}

/// `ListTables`.
pub mod list_tables {
    use super::*;

    /// The maximum number of names in a page.
    const PAGE_LENGTH: usize = 100;

    /// The page of tables to list.
    #[derive(Debug)]
    pub struct Input {
        /// The list starts after this name.
        pub after: Option<String>,
        /// The maximum number of tables to return.
        pub limit: usize,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        exclusive_start_table_name: Option<String>,
        limit: Option<Integer>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
            let limit = within(wire.limit, "limit", 1, PAGE_LENGTH as u32)?;
            let limit = limit.map_or(PAGE_LENGTH, |limit| limit as usize);
            Ok(Input { after: wire.exclusive_start_table_name, limit })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            None
        }
    }

    /// Names of tables.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        table_names: Vec<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        last_evaluated_table_name: Option<String>,
    }

    impl Output {
        /// Builds a page. `names` has one extra name if there is a next page.
        pub fn new(input: &Input, mut names: Vec<String>) -> Output {
            let more = names.len() > input.limit;
            names.truncate(input.limit);
            Output {
                last_evaluated_table_name: names.last().filter(|_| more).cloned(),
                table_names: names,
            }
        }
    }
}

/// `DeleteTable`.
pub mod delete_table {
    use super::*;

    pub use crate::describe_table::Input;

    /// The deleted table.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        /// The table's last description.
        pub table_description: TableDescription,
    }
}
