//! Filter patterns of mappings. They have the syntax of SNS's filter policies, and use its engine.
//!
//! That engine allows five keys in a policy, and Lambda has no such limit. So each member of a
//! record or of its payload gets a policy of its own, and a pattern matches if all of them do.

use std::ops::Range;

use api_lambda::ensure;
use api_lambda::errors::invalid;
use api_sns::filter::{FilterPolicy, Matcher, Published, Scope};
use api_wire::error::ApiError;
use serde::de::IgnoredAny;
use serde_json::{Map, Value, json};

/// AWS allows 5, and up to 10 on request.
const PATTERNS_MAX: usize = 10;
/// The members that have the payload, in records of queues and of streams.
const PAYLOADS: [&str; 2] = ["body", "data"];

/// The compiled patterns of a mapping.
#[derive(Default)]
pub(crate) struct Filters {
    /// `None` if there are no patterns.
    matcher: Option<Matcher<usize>>,
    patterns: Vec<Pattern>,
}

struct Pattern {
    /// Its policies in the matcher.
    policies: Range<usize>,
    /// Whether it looks into the payload, which must then be a JSON object.
    needs_json: bool,
}

impl Filters {
    pub(super) fn parse(texts: &[String]) -> Result<Filters, ApiError> {
        ensure!(texts.len() <= PATTERNS_MAX, "A mapping can have at most {PATTERNS_MAX} filters.");
        let (mut policies, mut patterns) = (Vec::new(), Vec::new());
        for text in texts {
            let pattern = Pattern::parse(text, &mut policies);
            patterns.push(pattern.ok_or_else(|| invalid("Invalid filter pattern definition."))?);
        }
        let matcher = (!texts.is_empty()).then(|| Matcher::new(policies.iter().enumerate()));
        Ok(Filters { matcher, patterns })
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.patterns.is_empty()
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
        let mut document = match is_json {
            true => format!("{{\"{field}\":{payload}"),
            false => format!("{{\"{field}\":{}", json!(payload)),
        };
        let members = record.as_object().into_iter().flatten();
        for (name, value) in members.filter(|(name, _)| *name != field) {
            document += &format!(",\"{name}\":{value}");
        }
        document.push('}');
        let matching = matcher.matching(&Published { attributes: &[], body: document.as_bytes() });
        self.patterns.iter().any(|pattern| {
            (is_json || !pattern.needs_json)
                && pattern.policies.clone().all(|id| matching.binary_search(&id).is_ok())
        })
    }
}

impl Pattern {
    fn parse(text: &str, policies: &mut Vec<FilterPolicy>) -> Option<Pattern> {
        let (mut parts, mut needs_json, first) = (Vec::new(), false, policies.len());
        for (name, value) in api_wire::parsing::json::<Map<String, Value>>(text).ok()? {
            match value {
                Value::Object(inner) if PAYLOADS.contains(&name.as_str()) && !inner.is_empty() => {
                    needs_json = true;
                    parts.extend(inner.iter().map(|(key, value)| json!({ &name: { key: value } })));
                }
                value => parts.push(json!({ name: value })),
            }
        }
        for part in parts {
            policies.push(FilterPolicy::parse(&part.to_string(), Scope::MessageBody).ok()?);
        }
        Some(Pattern { policies: first..policies.len(), needs_json })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patterns_match_payloads_and_metadata() {
        let wide = r#"{"body":{"a":[1],"b":[1],"c":[1],"d":[1],"e":[1],"f":[1]}}"#;
        for (pattern, payload, expected) in [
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
            let filters = Filters::parse(&[r#"{"never":[1]}"#.into(), pattern.into()]).unwrap();
            let record = json!({"id": "own", "body": payload});
            let found = filters.matches(&record, "body", payload.as_bytes());
            assert_eq!(found, expected, "{pattern} on {payload}");
        }
    }
}
