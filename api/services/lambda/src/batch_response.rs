//! The response of a function whose mapping has `ReportBatchItemFailures`.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde::Deserialize;
use serde::de::IgnoredAny;

/// A response that fails its whole batch, because it does not say which items failed.
#[derive(Debug, PartialEq, Eq)]
pub struct MalformedResponse;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Response {
    batch_item_failures: Option<Vec<Failure>>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Failure {
    item_identifier: String,
}

/// The indexes in `ids` of the items that failed. A response without a list reports none.
///
/// # Errors
/// If the response is not JSON, or an entry of its list names no item of the batch.
pub fn failed_items(payload: &[u8], ids: &[&str]) -> Result<BTreeSet<usize>, MalformedResponse> {
    let failures = match payload.trim_ascii_start().first() {
        None => Ok(None),
        Some(b'{') => serde_json::from_slice(payload).map(|r: Response| r.batch_item_failures),
        Some(_) => serde_json::from_slice(payload).map(|_: IgnoredAny| None),
    };
    let failures = failures.map_err(|_| MalformedResponse)?.unwrap_or_default();
    let mut is_reported: BTreeMap<&str, bool> = ids.iter().map(|id| (*id, false)).collect();
    for failure in failures {
        *is_reported.get_mut(failure.item_identifier.as_str()).ok_or(MalformedResponse)? = true;
    }
    Ok((0..ids.len()).filter(|index| is_reported[ids[*index]]).collect())
}

impl fmt::Display for MalformedResponse {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("The function's batchItemFailures are malformed, or name an unknown item.")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn failed(payload: &str) -> Option<Vec<usize>> {
        failed_items(payload.as_bytes(), &["a", "b", "a"]).ok().map(Vec::from_iter)
    }

    fn listed(list: &str) -> Option<Vec<usize>> {
        failed(&format!(r#"{{"batchItemFailures": {list}}}"#))
    }

    #[test]
    fn a_response_without_failures_is_a_success() {
        for payload in ["", r#""""#, "[]", "null", "{}", r#"{"statusCode": 500}"#] {
            assert_eq!(failed(payload), Some(vec![]), "{payload}");
        }
        assert_eq!([listed("null"), listed("[]")], [Some(vec![]), Some(vec![])]);
    }

    #[test]
    fn every_copy_of_a_reported_item_fails() {
        assert_eq!(listed(r#"[{"itemIdentifier": "a"}]"#), Some(vec![0, 2]));
    }

    #[test]
    fn an_unclear_response_fails_the_batch() {
        for id in [r#""""#, "null", r#""c""#, "1"] {
            assert_eq!(listed(&format!(r#"[{{"itemIdentifier": {id}}}]"#)), None, "{id}");
        }
        assert_eq!([listed(r#"[{"id": "a"}]"#), listed("1"), failed("oops")], [None, None, None]);
    }
}
