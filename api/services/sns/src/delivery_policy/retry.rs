//! Retries in four phases: immediate, at the minimum delay, with back-off, and at the maximum
//! delay.

use std::time::Duration;

use serde::Serialize;

use super::backoff::BackoffFunction;
use super::parse::{InvalidDeliveryPolicy, PolicyInteger, UnreadMembers};
use crate::endpoint::DeliveryProtocol;

const RETRIES_MAX: u32 = 100;
const DELAY_MAX_S: u32 = 3600;
const TOTAL_MAX: Duration = Duration::from_secs(3600);

/// When to retry a failed delivery. Serialized in AWS's order of members.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RetryPolicy {
    /// The minimum delay, in seconds.
    pub min_delay_target: u32,
    /// The maximum delay, in seconds.
    pub max_delay_target: u32,
    /// All retries. Those of no other phase form the back-off phase.
    pub num_retries: u32,
    /// The number of retries in the last phase, at the maximum delay.
    pub num_max_delay_retries: u32,
    /// The number of immediate retries in the first phase.
    pub num_no_delay_retries: u32,
    /// The number of retries in the second phase, at the minimum delay.
    pub num_min_delay_retries: u32,
    /// How delays grow in the third phase.
    pub backoff_function: BackoffFunction,
}

impl Default for RetryPolicy {
    /// HTTP(S) endpoints without a policy: three retries, 20 seconds apart.
    fn default() -> RetryPolicy {
        RetryPolicy {
            min_delay_target: 20,
            max_delay_target: 20,
            num_retries: 3,
            num_max_delay_retries: 0,
            num_no_delay_retries: 0,
            num_min_delay_retries: 0,
            backoff_function: BackoffFunction::Linear,
        }
    }
}

impl RetryPolicy {
    /// AWS's fixed policy for endpoints without delivery policies. AWS-managed services, such as
    /// Lambda, get 100,015 retries in 23 days. External servers get 50 retries in 6 hours.
    pub fn of(protocol: DeliveryProtocol) -> RetryPolicy {
        match protocol {
            DeliveryProtocol::Http | DeliveryProtocol::Https => RetryPolicy::default(),
            DeliveryProtocol::Lambda | DeliveryProtocol::Firehose | DeliveryProtocol::Sqs => {
                RetryPolicy {
                    min_delay_target: 1,
                    max_delay_target: 20,
                    num_retries: 100_015,
                    num_max_delay_retries: 100_000,
                    num_no_delay_retries: 3,
                    num_min_delay_retries: 2,
                    backoff_function: BackoffFunction::Exponential,
                }
            }
            DeliveryProtocol::Application
            | DeliveryProtocol::Email
            | DeliveryProtocol::EmailJson
            | DeliveryProtocol::Sms => RetryPolicy {
                min_delay_target: 10,
                max_delay_target: 600,
                num_retries: 50,
                num_max_delay_retries: 38,
                num_no_delay_retries: 0,
                num_min_delay_retries: 2,
                backoff_function: BackoffFunction::Exponential,
            },
        }
    }

    /// The delay between the failure of the previous attempt and this one. Attempts count from 1,
    /// and the first has no delay. `None`: all retries are used up.
    pub fn delay_before(&self, attempt: u32) -> Option<Duration> {
        let Some(retry) = attempt.checked_sub(2) else {
            return Some(Duration::ZERO);
        };
        if retry >= self.num_retries {
            return None;
        }
        let backoff_begins = self.num_no_delay_retries + self.num_min_delay_retries;
        let backoff_ends = self.num_retries.saturating_sub(self.num_max_delay_retries);
        let seconds = if retry < self.num_no_delay_retries {
            0
        } else if retry < backoff_begins {
            self.min_delay_target
        } else if retry < backoff_ends {
            let (step, last) = (retry - backoff_begins, backoff_ends - backoff_begins - 1);
            let (min, max) = (self.min_delay_target, self.max_delay_target);
            self.backoff_function.delay_s(step, last, min, max)
        } else {
            self.max_delay_target
        };
        Some(Duration::from_secs(seconds.into()))
    }

    /// How many attempts fall into `span` if the first is made at its start and all fail at once.
    pub fn attempts_within(&self, span: Duration) -> u32 {
        let before_last_phase = self.num_retries.saturating_sub(self.num_max_delay_retries);
        let mut left = span;
        for attempts in 1..=before_last_phase {
            let delay = self.delay_before(attempts + 1);
            match delay.and_then(|delay| left.checked_sub(delay)) {
                Some(rest) => left = rest,
                None => return attempts,
            }
        }
        let more = left.as_secs() / u64::from(self.max_delay_target.max(1));
        let more = u32::try_from(more).unwrap_or(u32::MAX);
        1 + before_last_phase + more.min(self.num_max_delay_retries)
    }

    /// Reads a policy. AWS demands the number of retries and both delays, in this order.
    pub(super) fn read(mut members: UnreadMembers) -> Result<RetryPolicy, InvalidDeliveryPolicy> {
        let [retries, min, max] = ["numRetries", "minDelayTarget", "maxDelayTarget"]
            .map(|name| members.integer(name)?.ok_or_else(|| members.missing(name)));
        let (retries, min, max) = (retries?, min?, max?);
        let phases = ["numNoDelayRetries", "numMinDelayRetries", "numMaxDelayRetries"]
            .map(|name| phase(members.integer(name)?));
        let [no_delay, min_delay, max_delay] = phases;
        let (no_delay, min_delay, max_delay) = (no_delay?, min_delay?, max_delay?);
        let backoff_function = backoff_function(&mut members)?;

        let phases_sum = no_delay + min_delay + max_delay;
        let max_delay_target = max.within(1, DELAY_MAX_S)?;
        let policy = RetryPolicy {
            min_delay_target: min.within(1, max_delay_target)?,
            max_delay_target,
            num_retries: retries.within(phases_sum, RETRIES_MAX)?,
            num_max_delay_retries: max_delay,
            num_no_delay_retries: no_delay,
            num_min_delay_retries: min_delay,
            backoff_function,
        };
        if policy.total() > TOTAL_MAX {
            return Err(
                members.reject("Total policy retry time cannot be greater than 3600 seconds")
            );
        }
        members.finish()?;
        Ok(policy)
    }

    /// All delays together.
    fn total(&self) -> Duration {
        (1..).map_while(|attempt| self.delay_before(attempt)).sum()
    }
}

fn phase(retries: Option<PolicyInteger>) -> Result<u32, InvalidDeliveryPolicy> {
    retries.map_or(Ok(0), |retries| retries.within(0, RETRIES_MAX))
}

fn backoff_function(members: &mut UnreadMembers) -> Result<BackoffFunction, InvalidDeliveryPolicy> {
    let name = "backoffFunction";
    let Some(text) = members.text(name)? else {
        return Ok(BackoffFunction::Linear);
    };
    let unknown = || members.bad_value(name, &text, "is not a valid backoff function");
    BackoffFunction::parse(&text).ok_or_else(unknown)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn attempts_by_time_agree_with_the_delays() {
        for protocol in [DeliveryProtocol::Http, DeliveryProtocol::Lambda, DeliveryProtocol::Sms] {
            let (policy, mut time) = (RetryPolicy::of(protocol), Duration::ZERO);
            for attempt in 2..=policy.num_retries + 1 {
                let delay = policy.delay_before(attempt).unwrap();
                time += delay;
                if !delay.is_zero() {
                    let just_before = time - Duration::from_millis(1);
                    assert_eq!(policy.attempts_within(just_before), attempt - 1);
                    assert_eq!(policy.attempts_within(time), attempt);
                }
            }
            assert_eq!(policy.attempts_within(Duration::MAX), policy.num_retries + 1);
        }
    }
}
