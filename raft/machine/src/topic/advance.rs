//! Advance and CatchUp: what the leader's node has got delivered.
//!
//! Only a round decides who is behind, and rounds exclude each other: one that knows less than the
//! last one changes nothing. Otherwise a round that left out a subscriber could say of it that it
//! has everything.

use super::Topic;
use crate::command::topic::{Advance, Behind, Done, TopicAnswer};

impl Topic {
    pub(super) fn advance(&mut self, command: &Advance) -> TopicAnswer {
        if command.round == self.progress.rounds {
            self.progress.end_round(command.to.min(self.log.last()));
            for subscriber in &command.subscribers {
                // One that has ended since needs nothing any more.
                let found = self.subscriptions.get(subscriber.subscription);
                if found.is_some_and(|found| !found.is_pending()) {
                    self.progress.put(*subscriber);
                }
            }
            for grown in &command.grown {
                self.spread(*grown);
            }
        }
        TopicAnswer::Done(Done {})
    }

    pub(super) fn catch_up(&mut self, subscriber: Behind) -> TopicAnswer {
        self.progress.catch_up(subscriber);
        TopicAnswer::Done(Done {})
    }
}
