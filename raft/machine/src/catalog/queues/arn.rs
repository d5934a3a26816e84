//! ARNs of queues, `arn:<partition>:sqs:<region>:<account>:<name>`: how documents name queues.

use api_arn::STANDARD;

use crate::base::arn_partition;
use crate::command::catalog::ResourceKey;
use crate::feature_level::Level;

/// The ARN of a queue, as clients see it.
pub fn of_queue(key: &ResourceKey) -> String {
    of_queue_at(Level::LATEST, key)
}

/// The ARN of a queue, as a catalog of this level writes it.
pub(super) fn of_queue_at(level: Level, key: &ResourceKey) -> String {
    let partition = arn_partition::of_region(level, &key.region);
    format!("arn:{partition}:sqs:{}:{}:{}", key.region, key.account, key.name)
}

/// The queue of an ARN, if it is one.
pub fn queue(arn: &str) -> Option<ResourceKey> {
    queue_at(Level::LATEST, arn)
}

/// The queue of an ARN, if a catalog of this level accepts the ARN.
pub(super) fn queue_at(level: Level, arn: &str) -> Option<ResourceKey> {
    let parts: Vec<&str> = arn.splitn(7, ':').collect();
    let ["arn", partition, "sqs", region, account, name] = parts[..] else {
        return None;
    };
    let is_valid = [STANDARD, arn_partition::of_region(level, region)].contains(&partition);
    is_valid.then(|| ResourceKey {
        account: account.to_owned(),
        region: region.to_owned(),
        name: name.to_owned(),
        ..ResourceKey::default()
    })
}
