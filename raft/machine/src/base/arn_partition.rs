//! The partition in an ARN, such as `aws-cn`. It follows from the region.
//!
//! `api` has the same table. This copy decides what commands do, so a new line needs a new level.

use crate::level::Level;

/// The partition of all other regions. Below level 9 it is the partition of every region, so ARNs
/// with it stay valid everywhere.
pub(in crate::machine) const STANDARD: &str = "aws";

/// Partitions by the prefix of their regions.
const PARTITIONS: &[(&str, &str)] = &[
    ("cn-", "aws-cn"),
    ("eu-isoe-", "aws-iso-e"),
    ("eusc-", "aws-eusc"),
    ("us-gov-", "aws-us-gov"),
    ("us-iso-", "aws-iso"),
    ("us-isob-", "aws-iso-b"),
    ("us-isof-", "aws-iso-f"),
];

/// The partition of a region, for a machine of this level.
pub(in crate::machine) fn of_region(level: Level, region: &str) -> &'static str {
    let found = PARTITIONS.iter().find(|(prefix, _)| region.starts_with(prefix));
    let found = found.filter(|_| level >= Level::NINE);
    found.map_or(STANDARD, |(_, partition)| partition)
}

/// The other valid ARN of the same resource, if its region is not in the standard partition.
pub(in crate::machine) fn alias(level: Level, arn: &str) -> Option<String> {
    let (given, rest) = arn.strip_prefix("arn:")?.split_once(':')?;
    let other = match of_region(level, rest.split(':').nth(1)?) {
        STANDARD => return None,
        own if given == STANDARD => own,
        own if given == own => STANDARD,
        _ => return None,
    };
    Some(format!("arn:{other}:{rest}"))
}
