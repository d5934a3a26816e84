//! The commands that create, confirm, change, list and end a topic's subscriptions.
//!
//! A subscription has an *id*, which clients see, and a *number*, which subscribed queues use.
//!
//! - Each call takes effect once. A partitioned node may deliver a first attempt long after its
//!   retry, and must not undo later changes.
//! - Confirmation requests are rate-limited. Otherwise repeated `Subscribe` calls could flood an
//!   address.
//! - A replay gets a new subscription number and keeps its id, because queues accept each sequence
//!   of a subscription once.

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;
use raft_types::planted::{PlantedBug, planted};

use super::{ApplyContext, Topic};
use crate::base::dedup::OriginalMessage;
use crate::base::message_id::message_id;
use crate::base::sent_ids::SentIds;
use crate::base::{arn_partition, idempotency};
use crate::command::topic::{
    ArchiveReplay, ConfirmSubscription, CreateSubscription, EndSubscription,
    ListTopicSubscriptions, ListedSubscriptions, SUBSCRIPTION_BYTES_MAX, SetSubscription,
    TopicAnswer, TopicDone, TopicRejection, TopicSubscription,
};

/// The highest subscription number. It is bounded because a queue packs it into an origin: see
/// [`origin_of_subscription`](crate::command::queue::origin_of_subscription).
pub(super) const NUMBER_MAX: u64 = (1 << 27) - 1;
/// How often a confirmation request may be repeated before the rate limit applies.
const FREE_REMINDERS: u64 = 10;
/// One more repeat is allowed after each such interval.
const REMINDER_INTERVAL: Millis = Millis(10 * 60 * 1000);

impl Topic {
    /// Creates a subscription, or returns the existing one of the same endpoint.
    pub(super) fn subscribe(
        &mut self,
        context: ApplyContext,
        command: CreateSubscription,
    ) -> TopicAnswer {
        let wanted = command.subscription.unwrap_or_default();
        let of_endpoint =
            |endpoint: &str| self.subscriptions.find_by_endpoint(&wanted.protocol, endpoint);
        let existing = of_endpoint(&wanted.endpoint)
            .or_else(|| of_endpoint(&arn_partition::alias(&wanted.endpoint)?));
        if let Some(existing) = existing {
            let same = |(name, value): (&String, &String)| {
                existing.attributes.get(name).map_or("", String::as_str) == value
            };
            return if command.given.iter().all(same) {
                self.subscribe_again(context.now, (**existing).clone())
            } else {
                rejected(TopicRejection::SubscriptionDiffers)
            };
        }
        let is_full =
            command.quota.is_some_and(|quota| self.subscriptions.count() >= u64::from(quota));
        if is_full || self.subscriptions.last >= NUMBER_MAX {
            return rejected(TopicRejection::TooManySubscriptions);
        }
        if is_too_large(&wanted, 0) {
            return rejected(TopicRejection::SubscriptionTooLarge);
        }
        self.subscriptions.last += 1;
        let number = self.subscriptions.last;
        // The command has an id only if the node had to sign it.
        let id = if wanted.id.is_empty() {
            // The inverted seed keeps the id distinct from the message ids of this batch.
            Bytes::copy_from_slice(&message_id(!context.seed, context.now, number))
        } else {
            wanted.id.clone()
        };
        let subscription = TopicSubscription {
            number,
            id,
            after: if planted(PlantedBug::SubscribedTooEarly) { 0 } else { self.log.last() },
            waits_since_ms: if wanted.is_pending() { context.now.0 } else { 0 },
            ended: false,
            reminders: 0,
            spreads: Vec::new(),
            from_ms: 0,
            ..wanted
        };
        match command.replay {
            Some(replay) => self.replay(subscription, replay),
            None => self.put_subscription(subscription),
        }
    }

    /// Confirms a pending subscription, or restores an ended one. It gets messages from now on. A
    /// second confirmation changes nothing.
    pub(super) fn confirm(&mut self, command: &ConfirmSubscription) -> TopicAnswer {
        let Some(found) = self.subscriptions.find_by_token(&command.token).cloned() else {
            return rejected(TopicRejection::NoSuchToken);
        };
        if !found.is_pending() {
            return TopicAnswer::Subscription((*found).clone());
        }
        let of_endpoint = self.subscriptions.find_by_endpoint(&found.protocol, &found.endpoint);
        let newer = of_endpoint.filter(|_| found.ended).cloned();
        if let Some(newer) = newer {
            // The endpoint has subscribed again in the meantime, so the ended one is obsolete.
            self.remove_subscription(found.number);
            return TopicAnswer::Subscription((*newer).clone());
        }
        let confirmed = TopicSubscription {
            token: String::new(),
            used_token: command.token.clone(),
            waits_since_ms: 0,
            ended: false,
            authenticated: command.authenticated,
            after: self.log.last(),
            ..(*found).clone()
        };
        self.put_subscription(confirmed)
    }

    /// Drops subscriptions that were not confirmed or restored in time.
    pub(super) fn drop_unconfirmed(&mut self, now: Millis) {
        while let Some(number) = self.subscriptions.overdue(now) {
            self.remove_subscription(number);
        }
    }

    pub(super) fn set_subscription(&mut self, command: SetSubscription) -> TopicAnswer {
        let Some(subscription) = self.subscriptions.find_by_id(&command.id) else {
            return rejected(TopicRejection::NoSuchSubscription);
        };
        let bytes_before = subscription.encoded_len();
        let mut subscription = (**subscription).clone();
        for (name, value) in command.changes {
            if value.is_empty() {
                subscription.attributes.remove(&name)
            } else {
                subscription.attributes.insert(name, value)
            };
        }
        if is_too_large(&subscription, bytes_before) {
            return rejected(TopicRejection::SubscriptionTooLarge);
        }
        let version = self.subscriptions.version;
        let answer = match command.replay {
            Some(replay) => self.replay(subscription, replay),
            None => self.put_subscription(subscription),
        };
        if planted(PlantedBug::FilterKept) {
            self.subscriptions.version = version;
        }
        answer
    }

    pub(super) fn unsubscribe(
        &mut self,
        context: ApplyContext,
        command: EndSubscription,
    ) -> TopicAnswer {
        let version = self.subscriptions.version;
        if let Some(found) = self.subscriptions.find_by_id(&command.id).cloned() {
            self.progress.remove(found.number);
            if command.token.is_empty() {
                self.subscriptions.remove(found.number)
            } else {
                self.put_subscription(TopicSubscription {
                    token: command.token,
                    used_token: String::new(),
                    waits_since_ms: context.now.0,
                    ended: true,
                    ..(*found).clone()
                });
            }
            if planted(PlantedBug::EndUnnoticed) {
                self.subscriptions.version = version;
            }
        }
        TopicAnswer::Done(TopicDone {})
    }

    /// Removes a subscription, so that it holds back no message.
    pub(super) fn remove_subscription(&mut self, number: u64) {
        self.subscriptions.remove(number);
        self.progress.remove(number);
    }

    pub(super) fn put_subscription(&mut self, subscription: TopicSubscription) -> TopicAnswer {
        let subscription = self.subscriptions.put(subscription);
        TopicAnswer::Subscription((*subscription).clone())
    }

    /// Runs `change`, unless it already succeeded under this invocation id. A retry gets the
    /// current subscription. If that is gone, the retry gets `wanted` with the first reply's id.
    pub(super) fn change_once(
        &mut self,
        context: ApplyContext,
        invocation: &[u8],
        wanted: TopicSubscription,
        change: impl FnOnce(&mut Topic) -> TopicAnswer,
    ) -> TopicAnswer {
        let Some(key) = idempotency::key(invocation) else {
            return change(self);
        };
        let first = self.invocations.get(&key).and_then(|made| made.originals().pop());
        if let Some(OriginalMessage { id, sequence }) = first {
            let (id, number) = (Bytes::copy_from_slice(&id), sequence);
            return TopicAnswer::Subscription(match self.subscriptions.find_by_id(&id) {
                Some(found) => (**found).clone(),
                None => TopicSubscription { id, number, ..wanted },
            });
        }
        let answer = change(self);
        if let TopicAnswer::Subscription(made) = &answer
            && let Ok(id) = made.id[..].try_into()
        {
            let sequence = made.number;
            let remembered = SentIds::Listed(vec![OriginalMessage { id, sequence }]);
            self.invocations.record(key, context.now, &remembered);
        }
        answer
    }

    /// Answers a repeated `Subscribe`. For a pending subscription, it counts against the rate
    /// limit.
    fn subscribe_again(&mut self, now: Millis, found: TopicSubscription) -> TopicAnswer {
        if !found.is_pending() {
            return TopicAnswer::Subscription(found);
        }
        let waited_ms = now.0.saturating_sub(found.waits_since_ms);
        if found.reminders >= FREE_REMINDERS + waited_ms / REMINDER_INTERVAL.0 {
            return rejected(TopicRejection::TooManyReminders);
        }
        self.subscriptions
            .put(TopicSubscription { reminders: found.reminders + 1, ..found.clone() });
        TopicAnswer::Subscription(found)
    }

    /// Starts a replay: the subscription gets a new number, and a position in the past.
    pub(super) fn replay(
        &mut self,
        subscription: TopicSubscription,
        replay: ArchiveReplay,
    ) -> TopicAnswer {
        if self.subscriptions.last >= NUMBER_MAX {
            return rejected(TopicRejection::TooManySubscriptions);
        }
        self.remove_subscription(subscription.number);
        self.subscriptions.last += 1;
        self.subscriptions.replays += u64::from(subscription.number > 0);
        let number = self.subscriptions.last;
        let from = Millis(replay.from_ms);
        let tiered = self.tiered_since(from);
        let after = tiered.unwrap_or(self.log.since(from)) - 1;
        if after < self.log.last() {
            self.progress.begin_behind(number, after);
        }
        self.put_subscription(TopicSubscription {
            number,
            after,
            replayed_until: self.log.last(),
            from_ms: tiered.map_or(0, |_| from.0),
            until_ms: replay.until_ms,
            ..subscription
        })
    }

    pub(super) fn list(&self, command: &ListTopicSubscriptions) -> ListedSubscriptions {
        let mut listed = self.subscriptions.list(command);
        for subscription in &mut listed.subscriptions {
            let done = self.progress.behind().get(&subscription.number);
            subscription.is_replaying =
                done.is_some_and(|done| *done < subscription.replayed_until);
        }
        let begin = self.oldest().filter(|_| self.settings.archive_ms > 0);
        listed.archive_begin_ms =
            begin.map_or(0, |begin| begin.oldest_ms.max(self.objects.kept_since_ms()));
        listed
    }
}

pub(super) fn rejected(reason: TopicRejection) -> TopicAnswer {
    TopicAnswer::Rejected(reason.into())
}

/// Returns whether a subscription exceeds the size limit. One that has not grown is accepted.
fn is_too_large(subscription: &TopicSubscription, bytes_before: usize) -> bool {
    subscription.encoded_len() > SUBSCRIPTION_BYTES_MAX.max(bytes_before)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::topic::{
        ConfirmSubscription, CreateSubscription, EndSubscription, ListTopicSubscriptions,
        SetSubscription, TopicOp,
    };
    use crate::topic::tests::{apply, subscribe};
    use crate::{Machine, MachineKind};

    #[test]
    fn a_subscription_does_not_grow_beyond_the_bound() {
        let mut topic = Machine::new(MachineKind::Topic);
        let id = subscribe(&mut topic, "queue").id;
        let mut set = |name: &str| {
            let set = SetSubscription {
                id: id.clone(),
                changes: [(name.into(), "x".repeat(SUBSCRIPTION_BYTES_MAX / 2))].into(),
                ..SetSubscription::default()
            };
            apply(&mut topic, 1_000, b"", TopicOp::SetSubscription(set))
        };
        assert!(matches!(set("First"), TopicAnswer::Subscription(_)));
        assert!(set("Second") == rejected(TopicRejection::SubscriptionTooLarge));
    }

    #[test]
    fn the_principal_is_kept() {
        let mut topic = Topic::new();
        let subscribe = CreateSubscription {
            subscription: Some(TopicSubscription {
                principal: "user".to_owned(),
                ..TopicSubscription::default()
            }),
            ..CreateSubscription::default()
        };
        let context = ApplyContext { now: Millis(1), seed: 1 };
        topic.apply_op(context, b"", TopicOp::Subscribe(subscribe));
        assert_eq!(topic.subscriptions.get(1).unwrap().principal, "user");
    }

    const FIRST: &[u8] = &[1; 16];

    fn all(topic: &mut Machine) -> Vec<TopicSubscription> {
        let list = ListTopicSubscriptions { max: 10, ..ListTopicSubscriptions::default() };
        match apply(topic, 1_000, b"", TopicOp::List(list)) {
            TopicAnswer::Listed(listed) => listed.subscriptions,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn a_late_attempt_brings_no_subscription_back() {
        let mut topic = Machine::new(MachineKind::Topic);
        let call = TopicOp::Subscribe(CreateSubscription::default());
        let answer = apply(&mut topic, 1_000, FIRST, call.clone());
        let end =
            EndSubscription { id: all(&mut topic)[0].id.clone(), ..EndSubscription::default() };
        apply(&mut topic, 1_000, b"", TopicOp::Unsubscribe(end));
        assert_eq!(apply(&mut topic, 1_000, FIRST, call), answer);
        assert_eq!(all(&mut topic), []);
    }

    #[test]
    fn a_late_attempt_brings_no_attribute_back() {
        let mut topic = Machine::new(MachineKind::Topic);
        let id = subscribe(&mut topic, "queue").id;
        for (invocation, raw) in [(FIRST, "true"), (&[2; 16], "false"), (FIRST, "true")] {
            let set = SetSubscription {
                id: id.clone(),
                changes: [("RawMessageDelivery".into(), raw.into())].into(),
                ..SetSubscription::default()
            };
            apply(&mut topic, 1_000, invocation, TopicOp::SetSubscription(set));
        }
        assert_eq!(all(&mut topic)[0].attributes["RawMessageDelivery"], "false");
    }

    /// Calls `Subscribe` 20 times, and counts the calls that succeed.
    fn accepted(topic: &mut Machine, now_ms: u64) -> usize {
        let subscribe = TopicOp::Subscribe(CreateSubscription {
            subscription: Some(TopicSubscription {
                token: "token".into(),
                ..TopicSubscription::default()
            }),
            ..CreateSubscription::default()
        });
        let answers = (0..20).map(|_| apply(topic, now_ms, b"", subscribe.clone()));
        let too_many = rejected(TopicRejection::TooManyReminders);
        answers.filter(|answer| *answer != too_many).count()
    }

    #[test]
    fn an_endpoint_is_reminded_ten_times_and_then_every_ten_minutes() {
        let mut topic = Machine::new(MachineKind::Topic);
        assert_eq!(accepted(&mut topic, 1_000), 11);
        assert_eq!(accepted(&mut topic, 600_999), 0);
        assert_eq!(accepted(&mut topic, 601_000), 1);
        let confirm =
            ConfirmSubscription { token: "token".into(), ..ConfirmSubscription::default() };
        apply(&mut topic, 601_000, b"", TopicOp::Confirm(confirm));
        assert_eq!(accepted(&mut topic, 601_000), 20);
    }
}
