//! The KMS key of a table. It is stored and returned, but changes nothing on disk.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use serde::{Deserialize, Serialize};

use super::name::TableRef;
use crate::errors::invalid_parameters;

/// The key that AWS manages for DynamoDB.
const DEFAULT_KEY: &str = "alias/aws/dynamodb";
/// KMS's limit for the id of a key.
const KEY_BYTES_MAX: usize = 2_048;

/// The wire form of `SSESpecification`.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct SseSpecification {
    #[serde(rename = "Enabled")]
    enabled: Option<bool>,
    #[serde(rename = "SSEType")]
    kind: Option<String>,
    #[serde(rename = "KMSMasterKeyId")]
    key: Option<String>,
}

impl SseSpecification {
    /// The id, alias or ARN of the key. None if the table is to have no KMS key.
    pub(crate) fn key(self) -> Result<Option<String>, ApiError> {
        if self.enabled != Some(true) {
            return Ok(None);
        }
        if self.kind.is_some_and(|kind| kind != "KMS") {
            return Err(invalid_parameters("SSEType must be KMS"));
        }
        let key = self.key.filter(|key| !key.is_empty());
        match key.unwrap_or_else(|| DEFAULT_KEY.to_owned()) {
            key if key.len() <= KEY_BYTES_MAX => Ok(Some(key)),
            _ => Err(invalid_parameters(format!(
                "KMSMasterKeyId is longer than {KEY_BYTES_MAX} bytes"
            ))),
        }
    }
}

/// `SSEDescription`.
#[derive(Debug, Serialize)]
pub(super) struct SseDescription {
    #[serde(rename = "Status")]
    status: &'static str,
    #[serde(rename = "SSEType")]
    kind: &'static str,
    #[serde(rename = "KMSMasterKeyArn")]
    key_arn: String,
}

impl SseDescription {
    /// Describes a table's key. An alias stays an alias, because the key is never used.
    pub(super) fn new(table: &TableRef, key: String) -> SseDescription {
        let arn = |name: &str| {
            Arn::new("kms", table.region.as_str(), table.account.as_str(), name).to_string()
        };
        let key_arn = match key {
            key if key.starts_with("arn:") => key,
            key if key.starts_with("alias/") => arn(&key),
            key => arn(&format!("key/{key}")),
        };
        SseDescription { status: "ENABLED", kind: "KMS", key_arn }
    }
}
