//! Rounds: the next messages go to all subscribers that are not behind.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_sns::delivery_status::StatusLog;
use api_sns::endpoint::DeliveryProtocol;
use api_sns::filter::FilterMismatch;
use api_sns::topic_arn::TopicRef;
use futures::{FutureExt, StreamExt, stream};
use node_core::workers::frame::{WorkNeed, Worker, WorkerBudget, WorkerTurn};
use node_sqs::view::first_sequence_number;
use raft::command::topic::{FinishRound, LaggingSubscriber, TopicOp};
use raft::group::{Group, ProposeError};
use raft::machine::WorkerWake;
use raft::machine::topic::{PendingTopicMessages, Topic};
use raft::planted::{PlantedBug, planted};
use raft::types::{GroupId, Millis};

use super::audience::{AudienceSnapshot, TopicAudience, TopicSubscriber};
use super::deliver::SendingTopic;
use super::message::OutgoingTopicMessage;
use super::{BYTES_MAX, TopicDelivery, bytes_of};
use crate::view::{self, deliveries_key, topic_of};

/// A queue that does not accept its messages within this time is left behind.
const TIMEOUT: Duration = Duration::from_millis(500);
/// Number of queues served concurrently. With 10,000 queues, four times as many cut delivery time
/// by an eighth, but make the next publish four times slower.
const QUEUES_AT_ONCE: usize = 16;
/// Delay before retrying a failed round.
const PAUSE: Duration = Duration::from_millis(500);

/// The worker that runs rounds.
pub(crate) struct DeliveryRoundWorker(pub(crate) Arc<TopicDelivery>);

/// The topic's state at the start of a round.
struct Round {
    number: u64,
    done: u64,
    messages: PendingTopicMessages,
    /// Lagging subscribers and their positions.
    behind: BTreeMap<u64, u64>,
    found: AudienceSnapshot,
}

impl Round {
    fn of(topic: &Topic, sender: &SendingTopic, found: AudienceSnapshot) -> Round {
        let messages_max = sender.messages_max(&found);
        Round {
            number: topic.round(),
            done: topic.done(),
            messages: topic.messages_after(topic.done(), messages_max, BYTES_MAX),
            behind: topic.behind().clone(),
            found,
        }
    }

    /// Whether a round is needed: for new messages, for a subscriber that has caught up and can
    /// rejoin, or for expired archive messages.
    fn is_due(topic: &Topic, now: Millis) -> bool {
        let has_caught_up = topic.behind().values().any(|done| *done >= topic.done());
        topic.has_new() || has_caught_up || topic.has_expired(now)
    }
}

impl Worker for DeliveryRoundWorker {
    const NAME: &'static str = "topic_rounds";
    const TURNS_MAX: usize = 64;
    const BYTES_MAX: usize = 128 << 20;

    fn wakes_on(wake: WorkerWake) -> bool {
        matches!(wake, WorkerWake::NewLeader | WorkerWake::Published)
    }

    fn groups(&self) -> &Arc<raft::groups::Groups> {
        &self.0.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        let has_more = group.replica().read(|machine| {
            let (topic, now) = (machine.as_topic(), group.time(machine));
            topic.is_some_and(|topic| Round::is_due(topic, now))
        });
        if has_more { WorkNeed::Turn } else { WorkNeed::Nothing }
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        while let Some(group) = self.0.led_group(turn.group) {
            match self.0.round(&group, turn.budget()).await {
                Some(true) if turn.is_over() => return Some(Duration::ZERO),
                Some(true) => {}
                Some(false) => return None,
                None => return Some(PAUSE),
            }
        }
        None
    }
}

/// Returns the messages for each subscriber number, and the counts of filtered messages by reason.
async fn share<'a>(
    messages: &'a [OutgoingTopicMessage],
    audience: &TopicAudience,
) -> (BTreeMap<u64, Vec<&'a OutgoingTopicMessage>>, BTreeMap<FilterMismatch, u64>) {
    let mut shares: BTreeMap<u64, Vec<&OutgoingTopicMessage>> = BTreeMap::new();
    let mut filtered: BTreeMap<FilterMismatch, u64> = BTreeMap::new();
    for message in messages {
        let receivers = audience.of_message(message);
        for (reason, count) in receivers.unmatched {
            *filtered.entry(reason).or_default() += count;
        }
        for number in receivers.numbers {
            shares.entry(number).or_default().push(message);
        }
        // With thousands of subscribers, a message takes a millisecond.
        tokio::task::yield_now().await;
    }
    (shares, filtered)
}

impl TopicDelivery {
    /// Delivers the next messages. Returns whether there were any, or `None` if the round must be
    /// retried.
    async fn round(&self, group: &Arc<Group>, budget: &WorkerBudget) -> Option<bool> {
        let (sender, topic) = self.sender(group.id())?;
        let mut held = budget.reserve(BYTES_MAX).await;
        let round = group.replica().read(|machine| {
            let topic = machine.as_topic()?;
            let is_due = Round::is_due(topic, group.time(machine));
            let found = || self.audiences.find(group, topic);
            is_due.then(|| Round::of(topic, &sender, found()))
        });
        let Some(round) = round else {
            return Some(false);
        };
        let audience =
            self.audiences.resolve(group, &topic, &self.endpoint, round.found).await.ok()?;
        let messages = group.read_payloads(round.messages).await;
        if matches!(messages, Err(ProposeError::Damaged)) {
            let error = api_wire::error::data_damaged().to_string();
            for to in audience.subscribers.values() {
                self.totals.subscriptions.failed(&to.id.0, 0, &error);
            }
        }
        let messages = messages.ok()?;
        held.keep(bytes_of(&messages));
        let is_awaited = |message: &OutgoingTopicMessage| {
            audience.subscribers.values().any(|to| to.is_for(message))
        };
        let (messages, last) = self.open(&sender, messages, is_awaited).await?;
        let to = last.unwrap_or(round.done);

        let is_left_out = |number: &u64| {
            let done = round.behind.get(number);
            done.is_some_and(|done| *done < round.done)
        };
        let (mut shares, filtered) = share(&messages, &audience).await;
        let rejections = audience.rejections(&messages, &shares);
        let receivers = shares.keys().map(|number| &audience.subscribers[number]);
        let grown = receivers.filter_map(|to| self.grown(to)).collect();
        shares.retain(|number, _| !is_left_out(number));
        self.sign_ahead(&sender, &audience, &shares).await;
        let deliveries = shares.into_iter().map(|(number, messages)| {
            let subscriber = &audience.subscribers[&number];
            self.deliver_soon(&sender, subscriber, messages).boxed()
        });
        let deliveries: Vec<_> = deliveries.collect();
        let deliveries = stream::iter(deliveries).buffer_unordered(QUEUES_AT_ONCE);
        let late: Vec<Option<u64>> = deliveries.collect().await;
        let late = late.into_iter().flatten();
        let late: Vec<u64> = late.filter(|_| !planted(PlantedBug::LateForgotten)).collect();

        let back = round.behind.keys().filter(|number| !is_left_out(number));
        let back = back.filter(|number| !late.contains(number));
        let back = back.map(|number| (*number, to));
        let subscribers = late.iter().map(|number| (*number, round.done)).chain(back);
        let subscribers =
            subscribers.map(|(subscription, done)| LaggingSubscriber { subscription, done });
        let advance =
            FinishRound { round: round.number, to, subscribers: subscribers.collect(), grown };
        self.internal.topic(group.id(), TopicOp::Advance(advance)).await.ok()?;
        for (reason, count) in filtered {
            self.totals.filtered(&sender.key, reason, count);
        }
        for (id, count) in rejections {
            self.totals.subscriptions.filtered(&id.0, count);
        }
        Some(true)
    }

    /// Delivers messages to a subscriber. Returns its number if that fails or times out.
    async fn deliver_soon(
        &self,
        topic: &SendingTopic,
        to: &TopicSubscriber,
        messages: Vec<&OutgoingTopicMessage>,
    ) -> Option<u64> {
        let delivered = self.deliver(topic, to, &messages, TIMEOUT).await;
        delivered.is_err().then_some(to.number)
    }

    /// Looks up the topic details for a group.
    pub(super) fn sender(&self, group: GroupId) -> Option<(SendingTopic, TopicRef)> {
        let record = self.internal.catalog.read(|c| c.group(group).cloned())?;
        let key = record.resource?;
        let topic = topic_of(&key)?;
        let view = self.internal.catalog.local_resource::<view::TopicResource>(&key)?;
        let sender = SendingTopic {
            key,
            group,
            arn: topic.to_string(),
            fifo: topic.name.is_fifo(),
            first_number: first_sequence_number(&view.record),
            deliveries: deliveries_key(&topic),
            signature: self.signing.for_queues(&view.settings),
            log: StatusLog::of_topic(&view.record.attributes, DeliveryProtocol::Sqs),
            stream_log: StatusLog::of_topic(&view.record.attributes, DeliveryProtocol::Firehose),
        };
        Some((sender, topic))
    }
}
