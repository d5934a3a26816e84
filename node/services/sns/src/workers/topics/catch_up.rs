//! Catches up each lagging subscriber independently.

use std::sync::Arc;
use std::time::Duration;

use api_wire::error::data_damaged;
use futures::{FutureExt, StreamExt, stream};
use node_core::workers::frame::{BudgetReservation, WorkNeed, Worker, WorkerTurn};
use raft::command::topic::{LaggingSubscriber, TopicOp};
use raft::group::{Group, ProposeError};
use raft::groups::Groups;
use raft::machine::WorkerWake;

use super::message::OutgoingTopicMessage;
use super::{BYTES_MAX, TopicDelivery, bytes_of};

/// Delay before retrying a queue that did not accept its messages.
const PAUSE: Duration = Duration::from_secs(1);
/// Number of queues served concurrently.
const QUEUES_AT_ONCE: usize = 64;
/// Timeout for delivering one batch to a queue. The other queues' retries wait for it.
const TIMEOUT: Duration = Duration::from_secs(3);

/// The worker for lagging subscribers.
pub(crate) struct CatchUpWorker(pub(crate) Arc<TopicDelivery>);

impl Worker for CatchUpWorker {
    const NAME: &'static str = "topic_catch_ups";
    const TURNS_MAX: usize = 64;
    const BYTES_MAX: usize = 128 << 20;

    fn wakes_on(wake: WorkerWake) -> bool {
        matches!(wake, WorkerWake::NewLeader | WorkerWake::Published)
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.0.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        if behind(group).is_empty() { WorkNeed::Nothing } else { WorkNeed::Turn }
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        let group = self.0.led_group(turn.group)?;
        let tries = behind(&group).into_iter();
        let tries = tries.map(|subscriber| self.0.catch_up(&group, turn, subscriber).boxed());
        let pauses: Vec<_> = stream::iter(tries).buffer_unordered(QUEUES_AT_ONCE).collect().await;
        pauses.into_iter().flatten().min()
    }
}

/// Returns the lagging subscribers.
fn behind(group: &Group) -> Vec<LaggingSubscriber> {
    group.replica().read(|machine| {
        let Some(topic) = machine.as_topic() else {
            return Vec::new();
        };
        let behind = topic.behind().iter().filter(|(_, done)| **done < topic.done());
        let behind = behind.map(|(subscription, done)| LaggingSubscriber {
            subscription: *subscription,
            done: *done,
        });
        behind.collect()
    })
}

impl TopicDelivery {
    /// Delivers a subscriber's backlog in batches. Returns the delay before the next attempt, or
    /// `None` once it has caught up.
    async fn catch_up(
        &self,
        group: &Arc<Group>,
        turn: &WorkerTurn,
        subscriber: LaggingSubscriber,
    ) -> Option<Duration> {
        let LaggingSubscriber { subscription, mut done } = subscriber;
        while self.led_group(group.id()).is_some() {
            let held = turn.budget().reserve(BYTES_MAX).await;
            let Some(to) = self.deliver_batch(group, held, subscription, done).await else {
                return Some(PAUSE);
            };
            if to == done {
                return None;
            }
            done = to;
            let behind = LaggingSubscriber { subscription, done };
            let recorded = self.internal.topic(group.id(), TopicOp::CatchUp(behind)).await;
            if recorded.is_err() {
                return Some(PAUSE);
            }
            if turn.is_over() {
                return Some(Duration::ZERO);
            }
        }
        None
    }

    /// Delivers messages after `done` to a subscriber. Returns its new position, or `None` if its
    /// queue does not answer.
    async fn deliver_batch(
        &self,
        group: &Arc<Group>,
        mut held: BudgetReservation,
        subscription: u64,
        done: u64,
    ) -> Option<u64> {
        let (sender, topic) = self.sender(group.id())?;
        let found = group.replica().read(|machine| {
            let topic = machine.as_topic()?;
            let found = self.audiences.find(group, topic);
            let messages_max = sender.messages_max(&found);
            let messages =
                topic.messages_since(done, topic.start_of(subscription), messages_max, BYTES_MAX);
            Some((found, messages, topic.done()))
        });
        let (found, messages, end) = found?;
        let audience = self.audiences.resolve(group, &topic, &self.endpoint, found).await.ok()?;
        let subscriber = audience.subscribers.get(&subscription);
        let messages = group.read_payloads(messages).await;
        if let (Err(ProposeError::Damaged), Some(to)) = (&messages, subscriber) {
            self.totals.subscriptions.failed(&to.id.0, 0, &data_damaged().to_string());
        }
        let mut messages = messages.ok()?;
        held.keep(bytes_of(&messages));
        // Later messages are left to the rounds.
        messages.retain(|message| message.sequence <= end);
        let is_awaited =
            |message: &OutgoingTopicMessage| subscriber.is_some_and(|to| to.is_for(message));
        let (messages, last) = self.open(&sender, messages, is_awaited).await?;
        let to = last.unwrap_or(end);
        let gets = |message: &&OutgoingTopicMessage| {
            let receivers = audience.of_message(message);
            receivers.numbers.contains(&subscription)
        };
        let own = messages.iter().filter(gets);
        let own: Vec<&OutgoingTopicMessage> = own.collect();
        // An ended subscription gets nothing.
        if let Some(subscriber) = subscriber
            && !own.is_empty()
        {
            self.deliver(&sender, subscriber, &own, TIMEOUT).await.ok()?;
        }
        Some(to.max(done))
    }
}
