//! The two spellings of an ARN outside the standard AWS partition.
//!
//! An ARN names a partition, such as `aws-cn`, which follows from the region. Clients may also
//! write the standard `aws` for any region. Machines that compare ARNs must treat both as equal.

use api_arn::{STANDARD, partition_of};

/// Returns the other valid ARN of the same resource, if its region is not in the standard
/// partition.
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
