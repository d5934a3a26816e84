//! The `DeliveryPolicy` of a topic: defaults for its HTTP(S) subscriptions.

use serde::Serialize;

use super::ThrottlePolicy;
use super::content_type::{DeliveryFraming, RequestPolicy};
use super::given::{AbsentStyle, GivenRetryPolicy};
use super::parse::{InvalidDeliveryPolicy, UnreadMembers};

const BAD_TYPE: &str = "Content-Type set at the Topic DeliveryPolicy level can only be \
                        application/json or text/plain.";

/// A topic's settings: the member `http` of the document.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct TopicPolicy {
    /// For subscriptions without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub default_healthy_retry_policy: Option<GivenRetryPolicy>,
    /// Stored and returned, but without effect: AWS does not document it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub default_sickly_retry_policy: Option<GivenRetryPolicy>,
    /// Whether the policies of subscriptions are ignored.
    pub disable_subscription_overrides: bool,
    /// For subscriptions without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub default_throttle_policy: Option<ThrottlePolicy>,
    /// For subscriptions without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub default_request_policy: Option<RequestPolicy>,
}

#[derive(Serialize)]
struct Document<'a> {
    http: &'a TopicPolicy,
}

impl TopicPolicy {
    /// Reads and checks the attribute's value.
    pub fn parse(text: &str) -> Result<TopicPolicy, InvalidDeliveryPolicy> {
        let mut document = UnreadMembers::parse(text)?;
        let http = document.object("http")?;
        document.finish()?;
        http.map_or_else(|| Ok(TopicPolicy::default()), TopicPolicy::read)
    }

    fn read(mut http: UnreadMembers) -> Result<TopicPolicy, InvalidDeliveryPolicy> {
        let healthy = http.object("defaultHealthyRetryPolicy")?;
        let sickly = http.object("defaultSicklyRetryPolicy")?;
        let throttle = http.object("defaultThrottlePolicy")?;
        let request = http.object("defaultRequestPolicy")?;
        let request =
            request.map(|it| RequestPolicy::read(it, DeliveryFraming::Envelope, BAD_TYPE));
        let policy = TopicPolicy {
            default_healthy_retry_policy: GivenRetryPolicy::read(healthy, AbsentStyle::Omitted)?,
            default_sickly_retry_policy: GivenRetryPolicy::read(sickly, AbsentStyle::Omitted)?,
            disable_subscription_overrides: http.boolean("disableSubscriptionOverrides")?,
            default_throttle_policy: throttle.map(ThrottlePolicy::read).transpose()?,
            default_request_policy: request.transpose()?,
        };
        http.finish()?;
        Ok(policy)
    }

    /// The value of `DeliveryPolicy`, as `GetTopicAttributes` shows it.
    pub fn to_json(&self) -> String {
        let document = serde_json::to_string(&Document { http: self });
        document.expect("a policy has only numbers and text")
    }

    /// The value of `EffectiveDeliveryPolicy`: AWS's defaults replace absent settings.
    pub(crate) fn to_effective_json(&self) -> String {
        let mut policy = self.clone();
        let effective = |given: GivenRetryPolicy| given.effective;
        let healthy = self.default_healthy_retry_policy.map(effective);
        let sickly = self.default_sickly_retry_policy.map(effective);
        policy.default_healthy_retry_policy = Some(healthy.unwrap_or_default().into());
        policy.default_sickly_retry_policy = sickly.map(GivenRetryPolicy::from);
        policy.default_request_policy.get_or_insert_default();
        policy.to_json()
    }
}
