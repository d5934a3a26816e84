//! The capacity of a table or a global index. It is stored and returned, but not enforced.

use api_wire::error::ApiError;
use serde::{Deserialize, Serialize};

use crate::errors::invalid_parameters;

/// The warm throughput that AWS shows for a new on-demand table: read and write units.
const ON_DEMAND_WARM: (i64, i64) = (12_000, 4_000);
/// A request removes an on-demand maximum with this value.
const NO_MAXIMUM: i64 = -1;

/// Provisioned capacity units.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct ProvisionedCapacity {
    /// For reads.
    pub read_capacity_units: i64,
    /// For writes.
    pub write_capacity_units: i64,
}

/// `OnDemandThroughput`: the most that an on-demand table is to serve.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct OnDemandCapacity {
    #[serde(skip_serializing_if = "Option::is_none")]
    max_read_request_units: Option<i64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    max_write_request_units: Option<i64>,
}

/// `WarmThroughput` as requested: what a table is to serve without scaling first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct WarmCapacity {
    read_units_per_second: Option<i64>,
    write_units_per_second: Option<i64>,
}

impl OnDemandCapacity {
    /// Applies a change. A member that the change omits stays.
    pub(crate) fn change(current: &mut Option<OnDemandCapacity>, change: Option<OnDemandCapacity>) {
        let (old, new) = (current.unwrap_or_default(), change.unwrap_or_default());
        let pick = |new: Option<i64>, old| new.or(old).filter(|units| *units != NO_MAXIMUM);
        let changed = OnDemandCapacity {
            max_read_request_units: pick(new.max_read_request_units, old.max_read_request_units),
            max_write_request_units: pick(new.max_write_request_units, old.max_write_request_units),
        };
        *current = (changed != OnDemandCapacity::default()).then_some(changed);
    }
}

impl WarmCapacity {
    /// Applies a change. A member that the change omits stays.
    pub(crate) fn change(current: &mut Option<WarmCapacity>, change: Option<WarmCapacity>) {
        let (old, Some(new)) = (current.unwrap_or_default(), change) else {
            return;
        };
        *current = Some(WarmCapacity {
            read_units_per_second: new.read_units_per_second.or(old.read_units_per_second),
            write_units_per_second: new.write_units_per_second.or(old.write_units_per_second),
        });
    }
}

/// The warm read and write units of checked settings. They are the requested units, but at least
/// the provisioned ones, or those of an on-demand table.
pub(super) fn warm_units(
    warm: Option<WarmCapacity>,
    provisioned: Option<ProvisionedCapacity>,
) -> (u64, u64) {
    let (read, write) = provisioned
        .map_or(ON_DEMAND_WARM, |units| (units.read_capacity_units, units.write_capacity_units));
    let warm = warm.unwrap_or_default();
    (
        read.max(warm.read_units_per_second.unwrap_or(0)).cast_unsigned(),
        write.max(warm.write_units_per_second.unwrap_or(0)).cast_unsigned(),
    )
}

/// Rejects negative units with a `ValidationException`.
pub(super) fn check(
    provisioned: Option<ProvisionedCapacity>,
    on_demand: Option<OnDemandCapacity>,
    warm: Option<WarmCapacity>,
) -> Result<(), ApiError> {
    let (on_demand, warm) = (on_demand.unwrap_or_default(), warm.unwrap_or_default());
    let maximum = |units: Option<i64>| units.filter(|units| *units != NO_MAXIMUM);
    let all = [
        provisioned.map(|units| units.read_capacity_units),
        provisioned.map(|units| units.write_capacity_units),
        maximum(on_demand.max_read_request_units),
        maximum(on_demand.max_write_request_units),
        warm.read_units_per_second,
        warm.write_units_per_second,
    ];
    match all.into_iter().flatten().find(|units| *units < 0) {
        Some(units) => {
            Err(invalid_parameters(format!("Capacity units must not be negative: {units}")))
        }
        None => Ok(()),
    }
}
