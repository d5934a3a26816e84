//! Converts between a queue's catalog key and its ARN, `arn:PARTITION:sqs:REGION:ACCOUNT:NAME`.
//!
//! Redrive policies and access policies name queues by ARN, and the catalog reads and edits those
//! documents. Parsing accepts both the region's own partition and the standard one, `aws`.

use api_arn::{STANDARD, partition_of};

use crate::command::catalog::ResourceKey;

/// The ARN of a queue, as clients see it.
pub fn of_queue(key: &ResourceKey) -> String {
    of_queue_in(partition_of(&key.region), key)
}

pub(super) fn of_queue_in(partition: &str, key: &ResourceKey) -> String {
    format!("arn:{partition}:sqs:{}:{}:{}", key.region, key.account, key.name)
}

/// Parses a queue's ARN. Returns `None` for any other string.
pub fn queue(arn: &str) -> Option<ResourceKey> {
    let parts: Vec<&str> = arn.splitn(7, ':').collect();
    let ["arn", partition, "sqs", region, account, name] = parts[..] else {
        return None;
    };
    let is_valid = [STANDARD, partition_of(region)].contains(&partition);
    is_valid.then(|| ResourceKey {
        account: account.to_owned(),
        region: region.to_owned(),
        name: name.to_owned(),
        ..ResourceKey::default()
    })
}
