//! All filter policies of a topic.

use std::collections::BTreeMap;

use api_sqs::message_attributes::MessageAttribute;

use super::fields::FilterFields;
use super::index::FilterIndex;
use super::policy::FilterPolicy;
use super::scope::FilterScope;
use super::{attributes, body};

/// The parts of a published message that policies inspect.
#[derive(Clone, Copy, Debug)]
pub struct FilterInput<'a> {
    /// Its attributes.
    pub attributes: &'a [MessageAttribute],
    /// Its body, as subscribers would get it.
    pub body: &'a [u8],
}

/// The reason why a policy does not match a message.
///
/// AWS has a metric for each: `NumberOfNotificationsFilteredOut` with one of these endings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FilterMismatch {
    /// `-MessageAttributes`: the attributes do not match the policy.
    ByAttributes,
    /// `-NoMessageAttributes`: there are none.
    NoAttributes,
    /// `-InvalidAttributes`: one that policies name is malformed, such as a `String.Array` that is
    /// not a JSON array.
    InvalidAttributes,
    /// `-MessageBody`: the body does not match the policy.
    ByBody,
    /// `-InvalidMessageBody`: it is not a JSON object.
    InvalidBody,
}

/// The result of filtering a message with a topic's policies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FilterOutcome<T> {
    /// The subscriptions that get it, in ascending order.
    pub matching: Vec<T>,
    /// The number of other subscriptions for each reason. Every count is greater than 0.
    pub unmatched: BTreeMap<FilterMismatch, usize>,
}

/// The filter policies of a topic, compiled together. `T` identifies a subscription.
///
/// Subscriptions with equal policies cost as much as one.
#[derive(Clone, Debug)]
pub struct FilterMatcher<T> {
    by_attributes: Group<T>,
    by_body: Group<T>,
}

/// The policies of one scope.
#[derive(Clone, Debug)]
struct Group<T> {
    index: FilterIndex,
    /// The subscriptions of each policy.
    subscriptions: Vec<Vec<T>>,
    /// How many subscriptions there are.
    size: usize,
}

impl<T: Copy + Ord> FilterMatcher<T> {
    /// Compiles the policies of subscriptions. Each subscription has one.
    pub fn new<'a>(policies: impl IntoIterator<Item = (T, &'a FilterPolicy)>) -> FilterMatcher<T> {
        let (by_attributes, by_body) = policies
            .into_iter()
            .partition::<Vec<_>, _>(|(_, policy)| policy.scope() == FilterScope::MessageAttributes);
        FilterMatcher { by_attributes: Group::new(&by_attributes), by_body: Group::new(&by_body) }
    }

    /// The subscriptions that get a message, in ascending order.
    pub fn matching(&self, message: &FilterInput<'_>) -> Vec<T> {
        self.filter(message).matching
    }

    /// The subscriptions that get a message, and why the others do not.
    ///
    /// The body is parsed once, and only if there is a policy of scope `MessageBody`.
    pub fn filter(&self, message: &FilterInput<'_>) -> FilterOutcome<T> {
        let mut filtered = FilterOutcome { matching: Vec::new(), unmatched: BTreeMap::new() };
        if self.by_attributes.size > 0 {
            let fields = attributes::read(message.attributes, self.by_attributes.index.keys());
            self.by_attributes.filter(fields, &mut filtered);
        }
        if self.by_body.size > 0 {
            let fields = body::read(message.body, self.by_body.index.keys());
            let fields = fields.map(|fields| (fields, FilterMismatch::ByBody));
            self.by_body.filter(fields.ok_or(FilterMismatch::InvalidBody), &mut filtered);
        }
        filtered.matching.sort_unstable();
        filtered
    }
}

impl<T: Copy> Group<T> {
    fn new(policies: &[(T, &FilterPolicy)]) -> Group<T> {
        let mut different = BTreeMap::<_, Vec<T>>::new();
        for (subscription, policy) in policies {
            different.entry(policy.branches()).or_default().push(*subscription);
        }
        let mut index = FilterIndex::default();
        for (id, branches) in different.keys().enumerate() {
            branches.iter().for_each(|branch| index.add(id, branch));
        }
        Group { index, subscriptions: different.into_values().collect(), size: policies.len() }
    }

    /// Adds the results of this scope's policies. A message without fields matches nothing.
    fn filter(
        &self,
        fields: Result<(FilterFields<'_>, FilterMismatch), FilterMismatch>,
        filtered: &mut FilterOutcome<T>,
    ) {
        let (policies, reason) = match fields {
            Ok((fields, reason)) => (self.index.matching(fields), reason),
            Err(reason) => (Vec::new(), reason),
        };
        let before = filtered.matching.len();
        for policy in policies {
            filtered.matching.extend(&self.subscriptions[policy]);
        }
        let unmatched = self.size - (filtered.matching.len() - before);
        if unmatched > 0 {
            filtered.unmatched.insert(reason, unmatched);
        }
    }
}
