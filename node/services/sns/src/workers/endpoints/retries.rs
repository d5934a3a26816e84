//! Counts attempts in cases where the receive count is not enough.

use std::time::Duration;

use api_sns::delivery_policy::RetryPolicy;
use node_core::workers::frame::lanes::TargetOutage;

/// A message is abandoned after this many failures that it caused itself: function errors or
/// panics. Lambda also runs a function three times for an event.
pub(super) const STRIKES_MAX: u32 = 3;
/// Lambda waits one minute after a function's first error, and two after the second.
pub(super) const FUNCTION_PAUSE: Duration = Duration::from_secs(60);
/// A leader knows only the part of an outage that it has seen. A message this old has outlasted
/// every retry policy, and must become a dead letter before its queue drops it after 24 days.
const AGE_MAX: Duration = Duration::from_secs(47 * 12 * 60 * 60);

/// The attempts that a message of this age would have had while its endpoint was seen failing.
/// Time before the outage does not count, because the message may have waited in a backlog. Time
/// after the latest failure does not count, because the endpoint may be back.
pub(super) fn attempts_during(outage: &TargetOutage, policy: &RetryPolicy, age: Duration) -> u32 {
    let Some(age_at_failure) = age.checked_sub(outage.last.elapsed()) else {
        return 0;
    };
    let span = if age < AGE_MAX {
        age_at_failure.min(outage.last.duration_since(outage.first))
    } else {
        age_at_failure
    };
    policy.attempts_within(span)
}

#[cfg(test)]
mod tests {
    use api_sns::endpoint::DeliveryProtocol;
    use tokio::time::{Instant, sleep};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn only_the_time_in_which_an_endpoint_was_seen_failing_counts() {
        let (seconds, first) = (Duration::from_secs, Instant::now());
        let outage = TargetOutage {
            first,
            last: first + seconds(45),
            reason: String::new(),
            next_probe: first,
        };
        sleep(seconds(55)).await;
        // Retries are 20 seconds apart.
        let attempts = |age| attempts_during(&outage, &RetryPolicy::default(), seconds(age));
        assert_eq!([5, 10, 29, 30, 50, 3_600].map(attempts), [0, 1, 1, 2, 3, 3]);
        let policy = RetryPolicy::of(DeliveryProtocol::Lambda);
        assert!(attempts_during(&outage, &policy, AGE_MAX) > policy.num_retries);
    }
}
