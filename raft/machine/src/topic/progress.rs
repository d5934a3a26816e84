//! Records how far each subscriber of a topic has got: the commands `FinishRound` and `CatchUp`.
//!
//! The leader delivers new messages to all subscribers in a *round*, and then proposes
//! `FinishRound`. Subscribers share one position, so a round costs the same state for any number of
//! them. One that failed is *behind*: it gets its own position, which `CatchUp` moves.
//!
//! Only `FinishRound` returns a subscriber to the shared position, and only for the current round.
//! Otherwise an old leader's round, which skipped a subscriber, could mark it as up to date.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use prost::Message as _;

use super::Topic;
use crate::base::ring::NUMBERS_END;
use crate::base::row::{Delta, LoadError, StateRow, numbered_key};
use crate::command::topic::{FinishRound, LaggingSubscriber, TopicAnswer, TopicDone};
use crate::tables;

/// The common position of all subscribers, and one for each that is behind.
#[derive(Default)]
pub(super) struct DeliveryProgress {
    /// The number of rounds that have ended, which is also the number of the current round.
    pub(super) rounds: u64,
    done: u64,
    behind: BTreeMap<u64, u64>,
    touched: BTreeSet<u64>,
}

impl DeliveryProgress {
    /// Returns the last delivered sequence of all subscribers that are not behind.
    pub(super) fn done(&self) -> u64 {
        self.done
    }

    /// Returns the positions of the subscribers that are behind, by subscription number.
    pub(super) fn behind(&self) -> &BTreeMap<u64, u64> {
        &self.behind
    }

    /// Returns the last sequence that every subscriber has.
    pub(super) fn slowest_position(&self) -> u64 {
        self.behind.values().copied().fold(self.done, u64::min)
    }

    pub(super) fn advance(&mut self, to: u64) {
        self.done = self.done.max(to);
    }

    /// Ends the current round, and moves the common position to `to`.
    pub(super) fn end_round(&mut self, to: u64) {
        self.rounds += 1;
        self.advance(to);
    }

    /// Marks a subscriber as behind, or as caught up.
    pub(super) fn put(&mut self, subscriber: LaggingSubscriber) {
        let LaggingSubscriber { subscription, done } = subscriber;
        if done < self.done {
            self.behind.insert(subscription, done)
        } else {
            self.behind.remove(&subscription)
        };
        self.touched.insert(subscription);
    }

    /// Gives a new subscription number its own position, for a replay or after a recovery.
    pub(super) fn begin_behind(&mut self, subscription: u64, done: u64) {
        self.behind.insert(subscription, done);
        self.touched.insert(subscription);
    }

    /// Advances a lagging subscriber, at most to the common position.
    pub(super) fn catch_up(&mut self, subscriber: LaggingSubscriber) {
        if let Some(done) = self.behind.get_mut(&subscriber.subscription) {
            *done = subscriber.done.min(self.done).max(*done);
            self.touched.insert(subscriber.subscription);
        }
    }

    /// Forgets the position of a subscription that has ended.
    pub(super) fn remove(&mut self, subscription: u64) {
        if self.behind.remove(&subscription).is_some() {
            self.touched.insert(subscription);
        }
    }

    pub(super) fn rows(&self, rows: &mut Vec<StateRow>) {
        rows.extend(self.behind.keys().filter_map(|number| self.row(*number)));
    }

    fn row(&self, subscription: u64) -> Option<StateRow> {
        let done = *self.behind.get(&subscription)?;
        Some(StateRow::encoded(key(subscription), &LaggingSubscriber { subscription, done }))
    }

    pub(super) fn take_delta(&mut self, delta: &mut Delta) {
        for number in std::mem::take(&mut self.touched) {
            match self.row(number) {
                Some(row) => delta.puts.push(row),
                None => delta.deletes.push(key(number)),
            }
        }
    }

    /// Restores a subscriber's position from its row.
    ///
    /// # Errors
    /// Fails if the row is invalid.
    pub(super) fn load(&mut self, row: &[u8], value: Bytes) -> Result<(), LoadError> {
        let LaggingSubscriber { subscription, done } = LaggingSubscriber::decode(value)
            .map_err(|error| LoadError::undecodable(tables::SUBSCRIBERS_BEHIND, error))?;
        if *row != key(subscription) {
            let reason =
                format!("the progress of subscription {subscription} is under the wrong key");
            return Err(LoadError::Damaged(reason));
        }
        self.behind.insert(subscription, done);
        Ok(())
    }

    /// Restores the common position, after the rows. `last` is the topic's last sequence.
    ///
    /// # Errors
    /// Fails if a position lies beyond `last`.
    pub(super) fn load_done(&mut self, rounds: u64, done: u64, last: u64) -> Result<(), LoadError> {
        let highest = self.behind.values().copied().fold(done, u64::max);
        if highest > last || rounds >= NUMBERS_END {
            return Err(LoadError::Damaged(format!(
                "{highest} of {last} messages delivered after {rounds} rounds"
            )));
        }
        (self.rounds, self.done) = (rounds, done);
        Ok(())
    }
}

fn key(subscription: u64) -> Bytes {
    numbered_key(tables::SUBSCRIBERS_BEHIND, subscription)
}

impl Topic {
    pub(super) fn advance(&mut self, command: &FinishRound) -> TopicAnswer {
        if command.round == self.progress.rounds {
            self.progress.end_round(command.to.min(self.log.last()));
            for subscriber in &command.subscribers {
                // A subscription that ended during the round must not hold messages back.
                let found = self.subscriptions.get(subscriber.subscription);
                if found.is_some_and(|found| !found.is_pending()) {
                    self.progress.put(*subscriber);
                }
            }
            for grown in &command.grown {
                self.record_spread(*grown);
            }
        }
        TopicAnswer::Done(TopicDone {})
    }

    pub(super) fn catch_up(&mut self, subscriber: LaggingSubscriber) -> TopicAnswer {
        self.progress.catch_up(subscriber);
        TopicAnswer::Done(TopicDone {})
    }
}
