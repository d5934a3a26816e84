//! The periods in which a queue was subscribed, and its filter in each.
//!
//! A call takes effect at some moment between its start and its end. A call with an unknown outcome
//! may take effect later, or never.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::Value;

use crate::history::{CallOutcome, RecordedCall};
use crate::services::published::endpoint;
use crate::services::sqs::facts::{CallResult, SendFact};

/// One subscription of a queue, from `Subscribe` to `Unsubscribe`.
#[derive(Clone, Debug, Default)]
pub(in crate::services::sns) struct SubscriptionFacts {
    /// The queue's name.
    pub(in crate::services::sns) queue: String,
    /// Known once the subscription was acknowledged.
    pub(in crate::services::sns) arn: String,
    /// When a call first asked for it.
    pub(in crate::services::sns) began: Duration,
    /// When it was acknowledged.
    pub(in crate::services::sns) there: Option<Duration>,
    /// When a call first asked for its end.
    pub(in crate::services::sns) ending: Option<Duration>,
    /// When its end was acknowledged.
    pub(in crate::services::sns) ended: Option<Duration>,
    /// The calls that made it and ended it.
    pub(in crate::services::sns) calls: Vec<usize>,
    pub(in crate::services::sns) filters: Vec<FilterFact>,
}

/// A filter policy, and the call that set it.
#[derive(Clone, Debug)]
pub(in crate::services::sns) struct FilterFact {
    /// None lets everything pass.
    kinds: Option<BTreeSet<String>>,
    began: Duration,
    ended: Duration,
    is_done: bool,
}

/// Takes down a call that subscribes a queue. Until one is answered, all calls for a queue are for
/// one subscription.
pub(super) fn begin(all: &mut Vec<SubscriptionFacts>, call: &RecordedCall) {
    let queue = endpoint(call);
    let is_open = |one: &SubscriptionFacts| one.queue == queue && one.there.is_none();
    let mut subscription = match all.iter().position(is_open) {
        Some(place) => all.remove(place),
        None => SubscriptionFacts { queue, began: call.began, ..SubscriptionFacts::default() },
    };
    subscription.calls.push(call.number);
    let policy = &call.input["Attributes"]["FilterPolicy"];
    subscription.filters.push(FilterFact::of(policy, call));
    if let CallOutcome::Done(reply) = &call.outcome {
        subscription.arn = reply["SubscriptionArn"].as_str().unwrap_or_default().to_owned();
        subscription.there = Some(call.ended);
    }
    all.push(subscription);
}

impl SubscriptionFacts {
    /// Takes down a call that ends it or sets an attribute.
    pub(in crate::services::sns) fn change(&mut self, call: &RecordedCall) {
        self.calls.push(call.number);
        let is_done = matches!(call.outcome, CallOutcome::Done(_));
        if call.operation == "Unsubscribe" {
            self.ending.get_or_insert(call.began);
            self.ended = self.ended.or(is_done.then_some(call.ended));
        } else if call.input["AttributeName"] == "FilterPolicy" {
            self.filters.push(FilterFact::of(&call.input["AttributeValue"], call));
        }
    }

    /// Whether a message may have been published while it was there.
    pub(in crate::services::sns) fn may_get(&self, send: &SendFact) -> bool {
        let is_later = send.result != CallResult::Done || send.ended >= self.began;
        is_later && self.ended.is_none_or(|ended| send.began <= ended)
    }

    /// Whether a message surely was published while it was there. What is not delivered yet when
    /// it ends may be left out.
    pub(in crate::services::sns) fn must_get(&self, began: Duration) -> bool {
        self.there.is_some_and(|there| there < began) && self.ending.is_none()
    }

    /// The filters that a message may meet that was published from then on: filters are asked when
    /// it is delivered.
    fn filters_from(&self, began: Duration) -> impl Iterator<Item = &FilterFact> {
        let is_over = move |old: &FilterFact| {
            let mut newer = self.filters.iter().filter(|new| new.is_done);
            newer.any(|new| new.began >= old.ended && new.ended < began)
        };
        self.filters.iter().filter(move |filter| !is_over(filter))
    }

    /// Whether a filter lets a kind pass that may be asked.
    pub(in crate::services::sns) fn may_want(&self, kind: &str, began: Duration) -> bool {
        self.filters_from(began).any(|filter| filter.passes(kind))
    }

    /// Whether all filters let a kind pass that may be asked.
    pub(in crate::services::sns) fn must_want(&self, kind: &str, began: Duration) -> bool {
        self.filters_from(began).all(|filter| filter.passes(kind))
    }
}

impl FilterFact {
    /// The policies of workloads ask for nothing but the kind.
    fn of(policy: &Value, call: &RecordedCall) -> FilterFact {
        let policy = policy.as_str().and_then(|text| serde_json::from_str(text).ok());
        let kinds = policy.map(|policy: Value| {
            let kinds = policy["kind"].as_array().into_iter().flatten();
            kinds.filter_map(|kind| kind.as_str().map(str::to_owned)).collect()
        });
        FilterFact {
            kinds,
            began: call.began,
            ended: call.ended,
            is_done: matches!(call.outcome, CallOutcome::Done(_)),
        }
    }

    fn passes(&self, kind: &str) -> bool {
        self.kinds.as_ref().is_none_or(|kinds| kinds.contains(kind))
    }
}
