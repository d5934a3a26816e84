//! The `DeliveryPolicy` of an HTTP(S) subscription.

use serde::Serialize;

use super::ThrottlePolicy;
use super::content_type::{DeliveryFraming, RequestPolicy};
use super::given::{AbsentStyle, GivenRetryPolicy};
use super::parse::{InvalidDeliveryPolicy, UnreadMembers};

const BAD_TYPE: &str = "If RawMessageDelivery is disabled the Content-Type can only be set to \
                        application/json or text/plain.";
const BAD_RAW_TYPE: &str = "Content-Type is not supported.";

/// A subscription's settings. The topic's defaults replace absent ones.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct SubscriptionPolicy {
    /// When to retry failed deliveries.
    pub healthy_retry_policy: Option<GivenRetryPolicy>,
    /// Stored and returned, but without effect: AWS does not document it.
    pub sickly_retry_policy: Option<GivenRetryPolicy>,
    /// The rate of deliveries.
    pub throttle_policy: Option<ThrottlePolicy>,
    /// The content type of requests.
    pub request_policy: Option<RequestPolicy>,
    /// Stored and returned, but without effect: AWS does not document it.
    pub guaranteed: bool,
}

impl SubscriptionPolicy {
    /// Reads and checks the attribute's value. Raw deliveries may use more content types.
    pub fn parse(
        text: &str,
        framing: DeliveryFraming,
    ) -> Result<SubscriptionPolicy, InvalidDeliveryPolicy> {
        let rejection = match framing {
            DeliveryFraming::Envelope => BAD_TYPE,
            DeliveryFraming::Raw => BAD_RAW_TYPE,
        };
        let mut members = UnreadMembers::parse(text)?;
        let healthy = members.object("healthyRetryPolicy")?;
        let sickly = members.object("sicklyRetryPolicy")?;
        let throttle = members.object("throttlePolicy")?;
        let request = members.object("requestPolicy")?;
        let request = request.map(|it| RequestPolicy::read(it, framing, rejection));
        let policy = SubscriptionPolicy {
            healthy_retry_policy: GivenRetryPolicy::read(healthy, AbsentStyle::Null)?,
            sickly_retry_policy: GivenRetryPolicy::read(sickly, AbsentStyle::Null)?,
            throttle_policy: throttle.map(ThrottlePolicy::read).transpose()?,
            request_policy: request.transpose()?,
            guaranteed: members.boolean("guaranteed")?,
        };
        members.finish()?;
        Ok(policy)
    }

    /// The value of `DeliveryPolicy`, as `GetSubscriptionAttributes` shows it.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("a policy has only numbers and text")
    }
}
