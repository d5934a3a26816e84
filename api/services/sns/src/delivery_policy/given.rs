//! A retry policy as its author wrote it. Tools such as Terraform compare what they read back with
//! what they set, so defaults appear in `EffectiveDeliveryPolicy` only.

use serde::Serialize;

use super::backoff::BackoffFunction;
use super::parse::{InvalidDeliveryPolicy, UnreadMembers};
use super::retry::RetryPolicy;

/// How a document shows an optional member that was not given.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AbsentStyle {
    /// As `null`, in a subscription's policy (recorded on AWS).
    Null,
    /// Not at all, like the other optional members of a topic's policy.
    Omitted,
}

/// An optional member: `None` is omitted, `Some(None)` is shown as `null`.
type Member<T> = Option<Option<T>>;

/// A retry policy that is serialized without its defaults, in AWS's order of members.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct GivenRetryPolicy {
    /// The policy with its defaults.
    #[serde(skip)]
    pub effective: RetryPolicy,
    min_delay_target: u32,
    max_delay_target: u32,
    num_retries: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    num_max_delay_retries: Member<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    num_no_delay_retries: Member<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    num_min_delay_retries: Member<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    backoff_function: Member<BackoffFunction>,
}

impl GivenRetryPolicy {
    /// Reads and checks a policy, if there is one.
    pub(super) fn read(
        members: Option<UnreadMembers>,
        absent: AbsentStyle,
    ) -> Result<Option<GivenRetryPolicy>, InvalidDeliveryPolicy> {
        let Some(members) = members else {
            return Ok(None);
        };
        let [max_delay, no_delay, min_delay, backoff] =
            ["numMaxDelayRetries", "numNoDelayRetries", "numMinDelayRetries", "backoffFunction"]
                .map(|name| members.has(name));
        let all = GivenRetryPolicy::from(RetryPolicy::read(members)?);
        Ok(Some(GivenRetryPolicy {
            num_max_delay_retries: absent.unless(max_delay, all.num_max_delay_retries),
            num_no_delay_retries: absent.unless(no_delay, all.num_no_delay_retries),
            num_min_delay_retries: absent.unless(min_delay, all.num_min_delay_retries),
            backoff_function: absent.unless(backoff, all.backoff_function),
            ..all
        }))
    }
}

impl From<RetryPolicy> for GivenRetryPolicy {
    /// Shows every member.
    fn from(effective: RetryPolicy) -> GivenRetryPolicy {
        GivenRetryPolicy {
            effective,
            min_delay_target: effective.min_delay_target,
            max_delay_target: effective.max_delay_target,
            num_retries: effective.num_retries,
            num_max_delay_retries: Some(Some(effective.num_max_delay_retries)),
            num_no_delay_retries: Some(Some(effective.num_no_delay_retries)),
            num_min_delay_retries: Some(Some(effective.num_min_delay_retries)),
            backoff_function: Some(Some(effective.backoff_function)),
        }
    }
}

impl AbsentStyle {
    fn unless<T>(self, is_given: bool, member: Member<T>) -> Member<T> {
        match (is_given, self) {
            (true, _) => member,
            (false, AbsentStyle::Null) => Some(None),
            (false, AbsentStyle::Omitted) => None,
        }
    }
}
