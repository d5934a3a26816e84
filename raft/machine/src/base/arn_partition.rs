//! The partition in an ARN, such as `aws-cn`. It follows from the region.

use api_arn::{STANDARD, partition_of};

use crate::feature_level::Level;

/// The partition of a region. Below level 9, every region is in the standard partition.
pub(crate) fn of_region(level: Level, region: &str) -> &'static str {
    if level >= Level::NINE { partition_of(region) } else { STANDARD }
}

/// The other valid ARN of the same resource, if its region is not in the standard partition.
pub(crate) fn alias(level: Level, arn: &str) -> Option<String> {
    let (given, rest) = arn.strip_prefix("arn:")?.split_once(':')?;
    let other = match of_region(level, rest.split(':').nth(1)?) {
        STANDARD => return None,
        own if given == STANDARD => own,
        own if given == own => STANDARD,
        _ => return None,
    };
    Some(format!("arn:{other}:{rest}"))
}
