//! Errors for invalid dead-letter targets. Validity depends on the target queue, which only the
//! catalog knows.

use api_wire::error::{ApiError, invalid_value};

use super::attributes::{QueueRedrivePolicy, REDRIVE_POLICY};

macro_rules! rejections {
    ($($(#[$doc:meta])* $name:ident = $reason:literal;)*) => {
        $($(#[$doc])* pub fn $name(redrive_policy: &str) -> ApiError {
            invalid_value(redrive_policy, REDRIVE_POLICY, $reason)
        })*
    };
}

rejections! {
    /// There is no such queue.
    target_does_not_exist = "Dead letter target does not exist.";
    /// The target belongs to another account.
    target_of_other_account = "Dead-letter target owner should be same as the source.";
    /// The target is in another region.
    target_of_other_region = "Dead-letter target must be in same region as the source.";
    /// The target must have the same type as the source, FIFO or standard. AWS's message also ends
    /// in two dots.
    target_of_other_type = "Dead-letter queue must be same type of queue as the source..";
}

/// Its redrive allow policy does not admit the source. AWS shows the policy in another form here.
pub fn target_denies(redrive_policy: &str) -> ApiError {
    let policy = QueueRedrivePolicy::read(redrive_policy).map_or_else(
        || redrive_policy.to_owned(),
        |policy| {
            let QueueRedrivePolicy { receives_max, target } = policy;
            format!("RedrivePolicy(maxReceiveCount={receives_max}, deadLetterTargetArn={target})")
        },
    );
    let reason = "The value for the dead-letter queue's RedriveAllowPolicy attribute prevents you from completing \
                  this request.";
    invalid_value(policy, REDRIVE_POLICY, reason)
}
