//! Each acknowledged record is in exactly one object, and in exactly one backup. No other record is
//! there twice. Source: `node/services/firehose/README.md`.

use std::collections::BTreeMap;

use api::types::Blob;
use serde::Deserialize;
use serde_json::Value;

use super::FIREHOSE;
use crate::history::{CallHistory, RecordedCall};
use crate::rules::Violation;
use crate::services::RuleAllowance;
use crate::services::s3::{S3, text};

/// Each record belongs under both.
pub(super) const PREFIXES: [&str; 2] = ["data/", "backup/"];
/// The workload makes this call when it has read its bucket for the last time.
pub(super) const LAST_CALL: &str = "DescribeDeliveryStream";

/// The names of the records in a text. A record is a name, a semicolon and any white space.
pub(super) fn names(text: &str) -> impl Iterator<Item = &str> {
    text.split(';').map(str::trim).filter(|name| !name.is_empty())
}

pub(super) fn judge(history: &CallHistory, _: &RuleAllowance) -> Vec<Violation> {
    let mut violations = Vec::new();
    let ends = history.of(FIREHOSE.name).filter(|call| call.operation == LAST_CALL);
    for end in ends.filter(|call| call.outcome.done().is_some()) {
        let is_own = |call: &&RecordedCall| call.resource.label == end.resource.label;
        let reads = history.of(S3.name).filter(is_own).filter(|call| call.operation == "GetObject");
        let objects: BTreeMap<&str, &str> = reads
            .filter_map(|call| {
                Some((
                    text(&call.input["Path"]).split_once('/')?.1,
                    text(&call.outcome.done()?["Body"]),
                ))
            })
            .collect();
        for prefix in PREFIXES {
            let mut places: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
            for (key, body) in objects.iter().filter(|(key, _)| key.starts_with(prefix)) {
                names(body).for_each(|name| places.entry(name).or_default().push(key));
            }
            let mut report = |call: &RecordedCall, description| {
                violations.push(Violation {
                    rule: "delivered".to_owned(),
                    resource: Some(end.resource.clone()),
                    what: description,
                    calls: vec![call.number],
                    at: end.ended,
                });
            };
            for call in history.of(FIREHOSE.name).filter(is_own) {
                for name in names(&sent(&call.input)) {
                    let keys = places.remove(name).unwrap_or_default();
                    if keys.len() > 1 || (keys.is_empty() && call.outcome.done().is_some()) {
                        report(
                            call,
                            format!("{name} is {} times under {prefix}: {keys:?}", keys.len()),
                        );
                    }
                }
            }
            for (name, keys) in places {
                report(end, format!("{name} was never sent, but is in {keys:?}"));
            }
        }
    }
    violations
}

/// The records of a call to any of the three sources.
pub(super) fn sent(input: &Value) -> String {
    let records = input["Records"].as_array().into_iter().flatten().chain([input]);
    let data = records.filter_map(|record| Blob::deserialize(&record["Data"]).ok());
    data.fold(text(&input["Message"]).to_owned(), |all, data| {
        all + &String::from_utf8_lossy(&data.0)
    })
}
