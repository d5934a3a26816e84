//! `DeliveryPolicy` and `EffectiveDeliveryPolicy`: retries, throttling and content types.
//!
//! They apply to HTTP(S) subscriptions.
//!
//! ```text
//! TopicPolicy::parse(text), SubscriptionPolicy::parse(text, framing)   reads and checks
//!   EffectivePolicy::of(topic, subscription)                           merges both
//!     .healthy_retry_policy.delay_before(attempt)
//! ```

mod backoff;
mod content_type;
mod effective;
mod given;
mod outcome;
mod parse;
mod retry;
mod subscription;
mod topic;

pub use backoff::BackoffFunction;
pub use content_type::{DeliveryFraming, RequestPolicy};
pub use effective::EffectivePolicy;
pub use given::GivenRetryPolicy;
pub use outcome::DeliveryOutcome;
pub use parse::InvalidDeliveryPolicy;
pub use retry::RetryPolicy;
pub use subscription::SubscriptionPolicy;
pub use topic::TopicPolicy;

use serde::Serialize;

use parse::UnreadMembers;

/// Limits the rate of deliveries to a subscription.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ThrottlePolicy {
    /// The average rate, at least 1.
    pub max_receives_per_second: u32,
}

impl ThrottlePolicy {
    fn read(mut members: UnreadMembers) -> Result<ThrottlePolicy, InvalidDeliveryPolicy> {
        let name = "maxReceivesPerSecond";
        let rate = members.integer(name)?.ok_or_else(|| members.missing(name))?;
        if rate.value < 1 {
            return Err(rate.reject("must be >= 1"));
        }
        members.finish()?;
        Ok(ThrottlePolicy { max_receives_per_second: rate.within(1, u32::MAX)? })
    }
}

#[cfg(test)]
mod tests;
