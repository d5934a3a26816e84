//! A history grouped by lease: its writes and reads.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::Value;

use super::DYNAMODB;
use crate::history::{CallHistory, CallOutcome, RecordedCall};

/// What somebody knows of a lease after a call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct LeaseObservation {
    pub(super) call: usize,
    pub(super) began: Duration,
    pub(super) ended: Duration,
    /// The counter, or 0 without a lease.
    pub(super) counter: u64,
    /// Who wrote that counter; empty without a lease.
    pub(super) owner: String,
    /// Whether this call wrote it.
    pub(super) is_write: bool,
}

/// A table and a lease in it.
pub(super) type LeaseKey = (String, String);

/// What was seen of each lease, by calls that were done.
pub(super) fn of(history: &CallHistory) -> BTreeMap<LeaseKey, Vec<LeaseObservation>> {
    let mut all: BTreeMap<LeaseKey, Vec<LeaseObservation>> = BTreeMap::new();
    for call in history.of(DYNAMODB.name) {
        if let Some((lease, seen)) = seen(call) {
            let table = call.resource.label.clone();
            all.entry((table, lease)).or_default().push(seen);
        }
    }
    all
}

fn seen(call: &RecordedCall) -> Option<(String, LeaseObservation)> {
    let CallOutcome::Done(reply) = &call.outcome else {
        return None;
    };
    let input = &call.input;
    let values = &input["ExpressionAttributeValues"];
    let (lease, counter, owner) = match call.operation {
        "GetItem" => {
            let item = &reply["Item"];
            (&input["Key"], &item["leaseCounter"], &item["leaseOwner"])
        }
        "PutItem" => {
            let item = &input["Item"];
            (item, &item["leaseCounter"], &item["leaseOwner"])
        }
        "UpdateItem" => (&input["Key"], &values[":next"], &values[":owner"]),
        _ => return None,
    };
    let seen = LeaseObservation {
        call: call.number,
        began: call.began,
        ended: call.ended,
        counter: text(&counter["N"]).parse().unwrap_or(0),
        owner: text(&owner["S"]),
        is_write: call.operation != "GetItem",
    };
    Some((text(&lease["leaseKey"]["S"]), seen))
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}
