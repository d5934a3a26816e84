//! Filter patterns of mappings. They use the engine of SNS's filter policies.

use std::ops::Range;

use api_lambda::ensure;
use api_lambda::errors::invalid;
use api_sns::filter::{EventPattern, FilterInput, FilterMatcher};
use api_wire::error::ApiError;
use serde::de::IgnoredAny;
use serde_json::{Value, json};

/// AWS allows 5, and up to 10 on request.
const PATTERNS_MAX: usize = 10;
/// The starts of paths into the payload, in records of queues and of streams.
const PAYLOADS: [&str; 2] = ["body.", "data."];
/// Comparing a payload with this many values can cost as much as encoding it.
const VALUES_PER_PASS: usize = 16;

/// The compiled patterns of a mapping.
#[derive(Default)]
pub(crate) struct MappingFilters {
    /// `None` if every record matches.
    matcher: Option<FilterMatcher<usize>>,
    /// The alternatives of all patterns.
    alternatives: Vec<Compiled>,
    values: usize,
}

struct Compiled {
    /// Its policies in the matcher.
    policies: Range<usize>,
    /// Whether it looks into the payload, which must then be a JSON object.
    needs_json: bool,
}

impl MappingFilters {
    pub(super) fn parse(texts: &[String]) -> Result<MappingFilters, ApiError> {
        ensure!(texts.len() <= PATTERNS_MAX, "A mapping can have at most {PATTERNS_MAX} filters.");
        let (mut filters, mut policies, mut matches_all) =
            (MappingFilters::default(), Vec::new(), false);
        for (number, text) in (1_usize..).zip(texts) {
            if text.split_whitespace().collect::<String>() == "{}" {
                matches_all = true;
                continue;
            }
            let pattern = EventPattern::parse(text).map_err(|reason| {
                invalid(format!("Invalid filter pattern definition. Filter {number}: {reason}"))
            })?;
            filters.values += pattern.values;
            for alternative in pattern.alternatives {
                let is_inside = |path: &String| PAYLOADS.iter().any(|it| path.starts_with(*it));
                let (first, needs_json) = (policies.len(), alternative.paths.iter().any(is_inside));
                policies.extend(alternative.policies);
                filters.alternatives.push(Compiled { policies: first..policies.len(), needs_json });
            }
        }
        if !matches_all && !policies.is_empty() {
            filters.matcher = Some(FilterMatcher::new(policies.iter().enumerate()));
        }
        Ok(filters)
    }

    /// The most work to filter and encode payloads of this size, in bytes that are only encoded.
    pub(crate) fn cost(&self, bytes: usize) -> usize {
        bytes.saturating_mul(1 + self.values.div_ceil(VALUES_PER_PASS))
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.matcher.is_none()
    }

    /// Whether the function gets a record. `payload` stands in for the record's member `field`.
    pub(crate) fn matches(&self, record: &Value, field: &str, payload: &[u8]) -> bool {
        let Some(matcher) = &self.matcher else {
            return true;
        };
        let payload = String::from_utf8_lossy(payload);
        let is_json = payload.trim_start().starts_with('{')
            && serde_json::from_str::<IgnoredAny>(&payload).is_ok();
        // The payload stays text: as a tree it could take a hundred times its size.
        let mut document = if is_json {
            format!("{{\"{field}\":{payload}")
        } else {
            format!("{{\"{field}\":{}", json!(payload))
        };
        let members = record.as_object().into_iter().flatten();
        for (name, value) in members.filter(|(name, _)| *name != field) {
            document += &format!(",\"{name}\":{value}");
        }
        document.push('}');
        let matching =
            matcher.matching(&FilterInput { attributes: &[], body: document.as_bytes() });
        self.alternatives.iter().any(|alternative| {
            (is_json || !alternative.needs_json)
                && alternative.policies.clone().all(|id| matching.binary_search(&id).is_ok())
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patterns_match_payloads_and_metadata() {
        let wide = r#"{"body":{"a":[1],"b":[1],"c":[1],"d":[1],"e":[1],"f":[1]}}"#;
        let items = r#"{"body":{"a":[1],"b":[1],"c":[1],"d":[1],"i":{"x":[1],"y":[1]}}}"#;
        for (pattern, payload, expected) in [
            ("{ }", "text", true),
            (items, r#"{"a":1,"b":1,"c":1,"d":1,"i":[{"x":2},{"x":1,"y":1}]}"#, true),
            (items, r#"{"a":1,"b":1,"c":1,"d":1,"i":[{"x":1},{"y":1}]}"#, false),
            (r#"{"body":{"a":{"b":[{"numeric":[">",1]}]}}}"#, r#" {"a":{"b":2}}"#, true),
            (r#"{"body":{"$or":[{"a":[1]},{"b":[1]}]}}"#, r#"{"b":1}"#, true),
            (r#"{"body":{"a":[{"exists":false}]}}"#, r#"{"b":1}"#, true),
            (r#"{"body":{"a":[{"exists":false}]}}"#, "text", false),
            (r#"{"body":[{"prefix":"te"}]}"#, "text", true),
            (r#"{"body":[{"prefix":"{"}]}"#, "{}", false),
            (r#"{"body":{"a":[1]},"id":["own"]}"#, r#"{"a":1}"#, true),
            (r#"{"body":{"a":[1]},"id":["other"]}"#, r#"{"a":1}"#, false),
            (r#"{"id":["forged"]}"#, r#"{},"id":"forged""#, false),
            (wide, r#"{"a":1,"b":1,"c":1,"d":1,"e":1,"f":1}"#, true),
            (wide, r#"{"a":1,"b":1,"c":1,"d":1,"e":1,"f":2}"#, false),
        ] {
            let filters =
                MappingFilters::parse(&[r#"{"never":[1]}"#.into(), pattern.into()]).unwrap();
            let record = json!({"id": "own", "body": payload});
            let found = filters.matches(&record, "body", payload.as_bytes());
            assert_eq!(found, expected, "{pattern} on {payload}");
        }
    }
}
