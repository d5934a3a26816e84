//! The KMS key of a table. No KMS key encrypts items, so a table may only name the key that AWS
//! manages, which nobody can revoke.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use serde::{Deserialize, Serialize};

use super::name::TableRef;
use crate::errors::invalid_parameters;

/// The key that AWS manages for DynamoDB.
const DEFAULT_KEY: &str = "alias/aws/dynamodb";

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
    /// Whether the table is to have a KMS key.
    pub(crate) fn asks_for_key(self) -> Result<bool, ApiError> {
        if self.kind.is_some_and(|kind| kind != "KMS" && self.enabled == Some(true)) {
            return Err(invalid_parameters("SSEType must be KMS"));
        }
        let key = self.key.unwrap_or_default();
        let name = Arn::parse(&key).map_or(key.as_str(), |arn| arn.resource);
        if !["", DEFAULT_KEY].contains(&name) {
            return Err(invalid_parameters(format!(
                "A KMSMasterKeyId other than {DEFAULT_KEY} is not served here"
            )));
        }
        Ok(self.enabled == Some(true))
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
    /// The reply has the ARN of the alias, because the key does not exist.
    pub(super) fn new(table: &TableRef) -> SseDescription {
        let (region, account) = (table.region.as_str(), table.account.as_str());
        let key_arn = Arn::new("kms", region, account, DEFAULT_KEY).to_string();
        SseDescription { status: "ENABLED", kind: "KMS", key_arn }
    }
}
