//! Reading many items of one table.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::WireInteger;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use crate::errors::{invalid, missing, within};
use crate::item::ItemSearch;
use crate::item::find::ItemSearchMembers;
use crate::table::TableRef;

/// A query for the items of one partition key.
#[derive(Debug)]
pub struct QueryTable {
    pub table: TableRef,
    pub find: ItemSearch,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct QueryRequest {
    table_name: Option<String>,
    scan_index_forward: Option<bool>,
    #[serde(flatten)]
    find: ItemSearchMembers,
}

impl protocol::OperationInput for QueryTable {
    type Wire = QueryRequest;

    fn check(request: Self::Wire, caller: &Caller) -> Result<Self, ApiError> {
        let mut find = request.find.check()?;
        find.is_backward = request.scan_index_forward == Some(false);
        if find.keys.is_none() {
            return Err(missing("keyConditionExpression"));
        }
        Ok(QueryTable { table: TableRef::read(request.table_name, caller)?, find })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}

/// The maximum number of segments in a scan.
const SEGMENTS_MAX: u32 = 1_000_000;

/// A scan of a table or an index.
#[derive(Debug)]
pub struct ScanTable {
    pub table: TableRef,
    pub find: ItemSearch,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct ScanRequest {
    table_name: Option<String>,
    segment: Option<WireInteger>,
    total_segments: Option<WireInteger>,
    #[serde(flatten)]
    find: ItemSearchMembers,
}

impl protocol::OperationInput for ScanTable {
    type Wire = ScanRequest;

    fn check(request: Self::Wire, caller: &Caller) -> Result<Self, ApiError> {
        let mut find = request.find.check()?;
        // Only queries have conditions for keys.
        find.keys = None;
        find.segment = segment(request.segment, request.total_segments)?;
        Ok(ScanTable { table: TableRef::read(request.table_name, caller)?, find })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}

fn segment(
    segment: Option<WireInteger>,
    total: Option<WireInteger>,
) -> Result<Option<(u32, u32)>, ApiError> {
    let segment = within(segment, "segment", 0, SEGMENTS_MAX - 1)?;
    let total = within(total, "totalSegments", 1, SEGMENTS_MAX)?;
    match (segment, total) {
        (None, None) => Ok(None),
        (Some(_), None) => Err(invalid(
            "The TotalSegments parameter is required but was not present in the request when Segment parameter is present",
        )),
        (None, Some(_)) => Err(invalid(
            "The Segment parameter is required but was not present in the request when parameter TotalSegments is present",
        )),
        (Some(segment), Some(total)) if segment >= total => Err(invalid(format!(
            "The Segment parameter is zero-based and must be less than parameter TotalSegments: Segment: {segment} is not less than TotalSegments: {total}"
        ))),
        (Some(segment), Some(total)) => Ok(Some((segment, total))),
    }
}
