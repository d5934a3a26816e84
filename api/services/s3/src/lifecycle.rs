//! A bucket's lifecycle rules. The gateway only reads and rewrites them, and the store runs them.

use api_wire::error::ApiError;
use api_wire::protocol::Body;
use api_wire::tags::WireTag;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::errors::malformed_xml;
use crate::xml;

/// S3's limit.
const RULES_MAX: usize = 1000;

/// The body of `PutBucketLifecycleConfiguration`.
#[derive(Serialize, Deserialize)]
pub struct Lifecycle {
    #[serde(rename = "Rule")]
    rules: Vec<Rule>,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", deny_unknown_fields)]
struct Rule {
    #[serde(rename = "ID")]
    id: Option<String>,
    status: String,
    prefix: Option<String>,
    filter: Option<Filter>,
    expiration: Option<Action>,
    noncurrent_version_expiration: Option<Action>,
    abort_incomplete_multipart_upload: Option<Action>,
    #[serde(default)]
    transition: Vec<Action>,
    #[serde(default)]
    noncurrent_version_transition: Vec<Action>,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", deny_unknown_fields)]
struct Filter {
    prefix: Option<String>,
    tag: Option<WireTag>,
    object_size_greater_than: Option<u64>,
    object_size_less_than: Option<u64>,
    and: Option<AllOf>,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", deny_unknown_fields)]
struct AllOf {
    prefix: Option<String>,
    #[serde(default)]
    tag: Vec<WireTag>,
    object_size_greater_than: Option<u64>,
    object_size_less_than: Option<u64>,
}

/// The members of all kinds of actions.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", deny_unknown_fields)]
struct Action {
    date: Option<String>,
    days: Option<u32>,
    days_after_initiation: Option<u32>,
    expired_object_delete_marker: Option<bool>,
    newer_noncurrent_versions: Option<u32>,
    noncurrent_days: Option<u32>,
    storage_class: Option<String>,
}

impl Lifecycle {
    /// Reads it.
    ///
    /// # Errors
    /// `MalformedXML`.
    pub fn parse(document: &[u8]) -> Result<Lifecycle, ApiError> {
        let lifecycle: Lifecycle = xml::parse(document)?;
        let has_status = |rule: &Rule| matches!(rule.status.as_str(), "Enabled" | "Disabled");
        let is_valid = lifecycle.rules.len() <= RULES_MAX && lifecycle.rules.iter().all(has_status);
        is_valid.then_some(lifecycle).ok_or_else(malformed_xml)
    }

    /// Whether a store's document has a rule, of whatever kind. `None` if it is malformed.
    pub fn has_rules(document: &[u8]) -> Option<bool> {
        #[derive(Deserialize)]
        struct Any {
            #[serde(rename = "Rule", default)]
            rules: Vec<IgnoredAny>,
        }
        Some(!xml::parse::<Any>(document).ok()?.rules.is_empty())
    }

    /// The prefixes of all rules. Stores make paths of them.
    pub fn prefixes(&self) -> Vec<&str> {
        let of_rules = self.rules.iter().flat_map(|rule| {
            let filter = rule.filter.as_ref();
            let all_of = filter.and_then(|filter| filter.and.as_ref()?.prefix.as_deref());
            [rule.prefix.as_deref(), filter.and_then(|filter| filter.prefix.as_deref()), all_of]
        });
        of_rules.flatten().collect()
    }

    /// Writes it.
    pub fn body(&self) -> Body {
        xml::reply("LifecycleConfiguration", json!(self)).into_body()
    }
}
