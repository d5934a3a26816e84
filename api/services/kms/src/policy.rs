//! The key policies that KMS writes itself.

use serde_json::{Value, json};

/// The name of a key's only policy.
pub const NAME: &str = "default";

/// The policy of a key that was created without one. It delegates to the account's IAM policies.
pub fn default(account: &str) -> String {
    let statement = json!({
        "Sid": "Enable IAM User Permissions",
        "Effect": "Allow",
        "Principal": {"AWS": root(account)},
        "Action": "kms:*",
        "Resource": "*",
    });
    document("key-default-1", &[statement])
}

/// The policy of an AWS managed key. Only the account's callers use it, and only through `service`.
pub fn managed(account: &str, region: &str, service: &str) -> String {
    let through_service = json!({
        "Sid": "UseThroughTheService",
        "Effect": "Allow",
        "Principal": {"AWS": "*"},
        "Action": ["kms:Decrypt", "kms:GenerateDataKey*"],
        "Resource": "*",
        "Condition": {"StringEquals": {
            "kms:CallerAccount": account,
            "kms:ViaService": via_service(service, region),
        }},
    });
    let metadata = json!({
        "Sid": "ReadMetadata",
        "Effect": "Allow",
        "Principal": {"AWS": root(account)},
        "Action": ["kms:Describe*", "kms:Get*", "kms:List*"],
        "Resource": "*",
    });
    document(&format!("auto-{service}-1"), &[through_service, metadata])
}

/// The policy that has the same effect as grants of one action to these principals.
pub fn policy_for_grants(action: &str, principals: &[&str]) -> String {
    let statement = json!({
        "Effect": "Allow",
        "Principal": {"AWS": principals},
        "Action": action,
        "Resource": "*",
    });
    document("grants", &[statement])
}

/// The value of the condition key `kms:ViaService`.
pub fn via_service(service: &str, region: &str) -> String {
    format!("{service}.{region}.amazonaws.com")
}

/// The principal that stands for a whole account.
pub fn root(account: &str) -> String {
    format!("arn:aws:iam::{account}:root")
}

fn document(id: &str, statements: &[Value]) -> String {
    json!({"Version": "2012-10-17", "Id": id, "Statement": statements}).to_string()
}
