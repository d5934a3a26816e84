//! Replays: a subscription gets messages of the archive.
//!
//! Queues take each message of a subscription once, by its sequence. A replay therefore is a new
//! subscription to them: it gets a number of its own, and keeps its id.

use raft_types::Millis;

use super::Topic;
use super::subscribe::{NUMBER_MAX, refused};
use crate::command::topic::{List, Listed, Replay, Subscription, TopicAnswer, TopicRefusal};

impl Topic {
    /// Begins a replay.
    pub(super) fn replay(&mut self, subscription: Subscription, replay: Replay) -> TopicAnswer {
        if self.subscriptions.last >= NUMBER_MAX {
            return refused(TopicRefusal::TooManySubscriptions);
        }
        self.remove(subscription.number);
        self.subscriptions.last += 1;
        self.subscriptions.replays += u64::from(subscription.number > 0);
        let number = self.subscriptions.last;
        let after = self.log.since(Millis(replay.from_ms)) - 1;
        if after < self.log.last() {
            self.progress.begin_behind(number, after);
        }
        self.put(Subscription {
            number,
            after,
            replayed_until: self.log.last(),
            until_ms: replay.until_ms,
            ..subscription
        })
    }

    pub(super) fn list(&self, command: &List) -> Listed {
        let mut listed = self.subscriptions.list(command);
        for subscription in &mut listed.subscriptions {
            let done = self.progress.behind().get(&subscription.number);
            subscription.is_replaying =
                done.is_some_and(|done| *done < subscription.replayed_until);
        }
        let begin = self.log.begin().filter(|_| self.settings.archive_ms > 0);
        listed.archive_begin_ms = begin.unwrap_or_default().0;
        listed
    }
}
