//! The state machine of an SNS topic: its messages, its subscriptions, and their progress.
//!
//! # The problem
//!
//! A topic passes each message on to every subscriber, and may have ten thousand of them. A copy
//! for each would be too costly, and one unreachable subscriber must not delay the others. The
//! subscribers are outside this Raft group, so delivery cannot be part of applying a command.
//!
//! # The data structure
//!
//! The topic stores each message once, in a log (`log.rs`), under a rising *sequence*. All
//! subscribers share one position in that log. Only a subscriber that has fallen *behind* has a
//! position of its own (`progress.rs`).
//!
//! ```text
//!   sequence:     1     2  |  3     4     5  |  6     7
//!                 dropped  |   kept for B    |  not yet delivered
//!                          ^                 ^
//!                   behind[B] = 2        done = 5, for all other subscribers
//! ```
//!
//! The machine delivers nothing, and neither filters nor formats. The leader works in *rounds*. It
//! reads the messages after `done` (`view.rs`), delivers them, and proposes `Advance` with the
//! result. A new leader repeats an unfinished round. A subscribed queue remembers the last sequence
//! that it accepted from each subscription, so it ignores the repeats.
//!
//! - A subscriber gets the messages that are published between its subscription and its end.
//! - A message stays until every subscriber has it, or for at most 23 days. An *archive* keeps it
//!   for the archive's period as well, so that a subscriber can replay it.
//! - The queue partitions that a message may go to are fixed when it is published (`spread.rs`).
//!
//! # An example
//!
//! Queues A and B subscribe to a topic without an archive. Messages 1 to 5 are published.
//!
//! 1. In round 0, the leader delivers all five to A. B takes 1 and 2, and then becomes unreachable.
//! 2. The leader proposes `Advance`: round 0 is done up to 5, except that B is at 2. The machine
//!    drops messages 1 and 2. After two more are published, it is in the state shown above.
//! 3. Round 1 delivers 6 and 7 to A, without waiting for B. Now `done` is 7.
//! 4. B returns and takes 3 to 7. `CatchUp` moves its position to 7, and the log becomes empty.
//! 5. A later round includes B again, and its `Advance` removes B's own position.

use std::collections::BTreeSet;

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use super::base::clock::MachineClock;
use super::base::dedup::Deduplication;
use super::base::idempotency;
use super::base::inbox::Inbox;
use super::base::sent_ids::SentIds;
use super::base::settings::split_leading;
use super::base::window::ExpiringWindow;
use super::{MachineKind, MachineReply, WorkerWake};
use crate::base::payload::StoredPayload;
use crate::command::CommandBatch;
use crate::command::topic::{
    ConfigureTopic, TopicAnswer, TopicCommand, TopicDone, TopicOp, TopicReply,
};
use crate::feature_level::FeatureLevel;
use crate::tier::{TierObjects, TieredMachine};
use crate::{
    DeferredRows, Delta, LogPolicy, ParkedMessages, RecoverySkip, ScanCursor, StateMachine,
    StateRow, WindowStats,
};

mod log;
mod progress;
mod publish;
mod recover;
mod rows;
mod spread;
mod subscribe;
mod subscriptions;
#[cfg(test)]
mod tests;
mod tier;
mod view;

pub use view::{PendingTopicMessages, TopicMessage};

use log::TopicLog;
use progress::DeliveryProgress;
use rows::TopicMetaRecord;
use subscriptions::SubscriptionTable;

/// The replicated state of a topic.
pub struct Topic {
    clock: MachineClock,
    level: FeatureLevel,
    settings: ConfigureTopic,
    log: TopicLog,
    /// The oldest archived messages, which have moved from the log to a bucket (`tier.rs`).
    objects: TierObjects,
    subscriptions: SubscriptionTable,
    progress: DeliveryProgress,
    deduplication: Deduplication,
    inbox: Inbox,
    /// Cached replies, for SDK retries. A call that created or changed a subscription leaves that
    /// subscription's id and number here.
    invocations: ExpiringWindow<SentIds>,
    /// The last saved meta row. A delta omits the row if it is unchanged.
    saved_meta: Option<TopicMetaRecord>,
    /// The background workers to wake, until `take_wakes` collects them.
    wakes: BTreeSet<WorkerWake>,
}

/// The time and random seed of a batch. All its commands share them, on every replica.
#[derive(Clone, Copy)]
struct ApplyContext {
    now: Millis,
    seed: u64,
}

impl Topic {
    pub(crate) fn new() -> Topic {
        Topic {
            clock: MachineClock::default(),
            level: FeatureLevel::FIRST,
            settings: ConfigureTopic::default(),
            log: TopicLog::new(),
            objects: TierObjects::default(),
            subscriptions: SubscriptionTable::default(),
            progress: DeliveryProgress::default(),
            deduplication: Deduplication::empty(),
            inbox: Inbox::default(),
            invocations: ExpiringWindow::new(idempotency::LIMITS),
            saved_meta: None,
            wakes: BTreeSet::new(),
        }
    }

    fn apply_batch(&mut self, batch: &CommandBatch) -> Vec<MachineReply> {
        let now = self.clock.advance(batch.now_ms);
        self.invocations.expire(now);
        self.deduplication.expire(now);
        let context = ApplyContext { now, seed: batch.seed };
        let (kind, configure) = (MachineKind::Topic, TopicCommand::CONFIGURE);
        let (leading, others) = split_leading(kind, &batch.commands, configure);
        let mut replies = Vec::with_capacity(batch.commands.len());
        replies.extend(leading.iter().map(|command| self.reply(context, command)));
        self.expire_objects(now);
        self.log.expire(now, Millis(self.settings.archive_ms));
        self.drop_unconfirmed(now);
        replies.extend(others.iter().map(|command| self.reply(context, command)));
        self.trim(now);
        if self.has_undelivered() {
            self.wakes.insert(WorkerWake::Published);
        }
        replies
    }

    fn reply(&mut self, context: ApplyContext, command: &Bytes) -> MachineReply {
        match TopicCommand::decode(command.clone()) {
            Ok(TopicCommand { invocation, op: Some(op) }) => MachineReply::of(TopicReply {
                answer: Some(self.apply_op(context, &invocation, op)),
            }),
            Ok(TopicCommand { op: None, .. }) | Err(_) => MachineReply::Unintelligible,
        }
    }

    /// Applies an operation. Only `Publish`, `Subscribe` and `SetSubscription` cache their replies,
    /// because the other operations are safe to repeat.
    fn apply_op(&mut self, context: ApplyContext, invocation: &[u8], op: TopicOp) -> TopicAnswer {
        match op {
            TopicOp::Publish(publish) => self.publish_once(context, invocation, &publish),
            TopicOp::Accept(accept) => self.accept(context, &accept),
            TopicOp::Advance(advance) => self.advance(&advance),
            TopicOp::CatchUp(subscriber) => self.catch_up(subscriber),
            TopicOp::Subscribe(subscribe) => {
                let wanted = subscribe.subscription.clone().unwrap_or_default();
                let change = |topic: &mut Topic| topic.subscribe(context, subscribe);
                self.change_once(context, invocation, wanted, change)
            }
            TopicOp::Confirm(confirm) => self.confirm(&confirm),
            TopicOp::SetSubscription(set) => {
                let change = |topic: &mut Topic| topic.set_subscription(set);
                self.change_once(context, invocation, Default::default(), change)
            }
            TopicOp::Unsubscribe(unsubscribe) => self.unsubscribe(context, unsubscribe),
            TopicOp::List(list) => TopicAnswer::Listed(self.list(&list)),
            TopicOp::Configure(configure) => {
                if configure.version > self.settings.version {
                    self.settings = configure;
                }
                TopicAnswer::Done(TopicDone {})
            }
            TopicOp::Tier(tier) => {
                self.tier(tier);
                TopicAnswer::Done(TopicDone {})
            }
            TopicOp::SetLevel(set) => {
                self.level = self.level.max(FeatureLevel(set.to));
                TopicAnswer::Done(TopicDone {})
            }
        }
    }

    /// Drops the messages that every subscriber has, unless the archive still keeps them.
    fn trim(&mut self, now: Millis) {
        if !self.subscriptions.has_confirmed() {
            self.progress.advance(self.log.last());
        }
        self.advance_over_gap();
        let archive = Millis(self.settings.archive_ms);
        self.expire_objects(now);
        self.log.remove_until(self.progress.slowest_position(), now, archive);
    }
}

impl StateMachine for Topic {
    fn kind(&self) -> MachineKind {
        MachineKind::Topic
    }

    fn now(&self) -> Millis {
        self.clock.now()
    }

    fn log_policy(&self) -> LogPolicy {
        LogPolicy { has_backlog: true, ..LogPolicy::default() }
    }

    fn level(&self) -> FeatureLevel {
        self.level
    }

    fn apply(&mut self, batch: &CommandBatch) -> Vec<MachineReply> {
        self.apply_batch(batch)
    }

    fn adds_bytes(&self, command: &Bytes) -> bool {
        let Ok(TopicCommand { invocation, op }) = TopicCommand::decode(command.clone()) else {
            return false;
        };
        op.is_some_and(|op| match op {
            TopicOp::Publish(_) | TopicOp::Subscribe(_) => !self.knows_invocation(&invocation),
            TopicOp::Accept(_) => true,
            TopicOp::Advance(_)
            | TopicOp::Confirm(_)
            | TopicOp::SetSubscription(_)
            | TopicOp::Unsubscribe(_)
            | TopicOp::List(_)
            | TopicOp::Configure(_)
            | TopicOp::CatchUp(_)
            | TopicOp::Tier(_)
            | TopicOp::SetLevel(_) => false,
        })
    }

    fn adds_reply(&self, command: &Bytes) -> bool {
        let command = TopicCommand::decode(command.clone()).unwrap_or_default();
        matches!(command.op, Some(TopicOp::SetSubscription(_)))
            && !self.knows_invocation(&command.invocation)
    }

    fn stored_bytes(&self) -> u64 {
        self.message_bytes()
    }

    fn skip_numbers(&mut self, skip: RecoverySkip) {
        self.objects.skip(skip);
        self.recover(skip);
    }

    fn take_delta_deferred(&mut self) -> (Delta, DeferredRows) {
        (self.take_changes(), DeferredRows::default())
    }

    fn take_partial_delta(&mut self, rows_max: usize) -> Option<Delta> {
        if self.log.new_messages() <= rows_max {
            return None;
        }
        let mut delta = Delta::default();
        self.log.take_some(rows_max, &mut delta);
        Some(delta)
    }

    fn rows(&self) -> Vec<StateRow> {
        self.all_rows()
    }

    fn scan(&self) -> ScanCursor {
        self.cursor()
    }

    fn next_rows(&self, cursor: &mut ScanCursor, bytes_max: usize) -> Vec<StateRow> {
        self.read_rows(cursor, bytes_max)
    }

    fn reply_cache_stats(&self) -> WindowStats {
        self.invocations.stats()
    }

    /// A topic may be parked once its subscribers have all messages.
    fn parked_messages(&self, now: Millis) -> Option<ParkedMessages> {
        self.messages_to_park(now)
    }

    fn take_wakes(&mut self) -> BTreeSet<WorkerWake> {
        std::mem::take(&mut self.wakes)
    }

    fn evict_payloads(&mut self, stored: Vec<(u64, StoredPayload)>, front: u64) {
        self.log.evict_payloads(stored, front);
    }

    fn tiered(&self) -> Option<&dyn TieredMachine> {
        Some(self)
    }

    fn message_bytes(&self) -> u64 {
        self.log.bytes()
    }

    fn memory_bytes(&self) -> u64 {
        let windows = self.reply_cache_stats().bytes + self.deduplication.stats().bytes;
        self.log.memory_bytes()
            + self.objects.memory_bytes()
            + self.subscriptions.memory_bytes
            + windows
    }
}
