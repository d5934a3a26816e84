//! Errors, and the rules that the model does not express.

use api_wire::error::{ApiError, quota_reached};
use api_wire::tags::Tags;

use crate::generated::*;

/// The default and the largest size of a page of groups or streams.
pub const DESCRIBED_MAX: u32 = 50;
const NAME_BYTES_MAX: usize = 512;
const RETENTION_DAYS: [i32; 22] = [
    1, 3, 5, 7, 14, 30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922,
    3288, 3653,
];

impl CreateLogGroupInput {
    /// Rejects reserved names and unsupported options.
    pub fn check(&self) -> Result<(), ApiError> {
        self.tags.iter().try_for_each(check_tags)?;
        let problem = if self.log_group_name.starts_with("aws/") {
            "A log group's name must not start with aws/."
        } else if self.kms_key_id.as_ref().is_some_and(|key| !key.is_empty()) {
            "Millrace does not support kmsKeyId."
        } else if self.deletion_protection_enabled == Some(true) {
            "Millrace does not support deletionProtectionEnabled."
        } else if self.log_group_class == Some(LogGroupClass::Delivery) {
            "Millrace does not support the logGroupClass DELIVERY."
        } else {
            return Ok(());
        };
        Err(invalid(problem))
    }
}

impl PutRetentionPolicyInput {
    /// Rejects periods that AWS does not offer.
    pub fn check(&self) -> Result<(), ApiError> {
        if RETENTION_DAYS.contains(&self.retention_in_days) {
            Ok(())
        } else {
            Err(invalid(format!("retentionInDays must be one of {RETENTION_DAYS:?}.")))
        }
    }
}

impl DescribeLogGroupsInput {
    /// Rejects filters that exclude each other.
    pub fn check(&self) -> Result<(), ApiError> {
        if self.log_group_name_prefix.is_some() && self.log_group_name_pattern.is_some() {
            return Err(invalid(
                "LogGroup name prefix and LogGroup name pattern are mutually exclusive parameters.",
            ));
        }
        Ok(())
    }

    /// Whether a group passes the filters by pattern, class and account. No accounts are linked.
    pub fn selects(&self, account: &str, name: &str, class: LogGroupClass) -> bool {
        let accounts = self.account_identifiers.as_deref().unwrap_or_default();
        let is_any_account = accounts.is_empty() || self.include_linked_accounts != Some(true);
        name.contains(self.log_group_name_pattern.as_deref().unwrap_or_default())
            && self.log_group_class.is_none_or(|wanted| wanted == class)
            && (is_any_account || accounts.iter().any(|one| one == account))
    }
}

/// Rejects the keys that AWS reserves.
pub fn check_tags(tags: &Tags) -> Result<(), ApiError> {
    if tags.keys().any(|key| key.starts_with("aws:")) {
        return Err(invalid("A tag's key must not start with aws:."));
    }
    Ok(())
}

/// Checks names that did not arrive in a request to this service.
pub fn check_names(group: &str, stream: &str) -> Result<(), ApiError> {
    let are_valid = [group, stream].iter().all(|name| (1..=NAME_BYTES_MAX).contains(&name.len()))
        && group.chars().all(|c| c.is_ascii_alphanumeric() || ".-_/#".contains(c))
        && !stream.contains([':', '*']);
    are_valid.then_some(()).ok_or_else(|| invalid("The name of the group or stream is invalid."))
}

/// `InvalidParameterException`.
pub fn invalid(message: impl Into<String>) -> ApiError {
    ApiError::new(&specs::INVALID_PARAMETER, message.into())
}

/// The error for a token that no page has issued.
pub fn invalid_token() -> ApiError {
    invalid("The specified nextToken is invalid.")
}

/// The error for a missing `group` or `stream`.
pub fn not_found(kind: &str) -> ApiError {
    ApiError::new(&specs::RESOURCE_NOT_FOUND, format!("The specified log {kind} does not exist."))
}

/// The error for an account at its quota.
pub fn too_many_groups(limit: u64) -> ApiError {
    ApiError::new(&specs::LIMIT_EXCEEDED, quota_reached(limit, "log groups"))
}

/// The error for a group that can forget none of its streams.
pub fn too_many_streams(limit: usize) -> ApiError {
    let message = format!(
        "The log group has {limit} streams that are empty or have deleted events. Delete empty \
         streams, or shorten the group's retention."
    );
    ApiError::new(&specs::LIMIT_EXCEEDED, message)
}

pub(crate) fn is_tag(text: &str) -> bool {
    let is_allowed = |c: char| c.is_alphanumeric() || c.is_whitespace() || "_.:/=+-@".contains(c);
    text.chars().all(|c| is_allowed(c) && !c.is_control())
}
