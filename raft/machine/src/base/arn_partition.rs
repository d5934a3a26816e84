//! The partition in an ARN, such as `aws-cn`. It follows from the region.

use api_arn::{STANDARD, partition_of};

/// The other valid ARN of the same resource, if its region is not in the standard partition.
pub(crate) fn alias(arn: &str) -> Option<String> {
    let (given, rest) = arn.strip_prefix("arn:")?.split_once(':')?;
    let other = match partition_of(rest.split(':').nth(1)?) {
        STANDARD => return None,
        own if given == STANDARD => own,
        own if given == own => STANDARD,
        _ => return None,
    };
    Some(format!("arn:{other}:{rest}"))
}
