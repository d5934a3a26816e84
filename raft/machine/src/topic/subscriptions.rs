//! The table of a topic's subscriptions, with an index for each way to find one.
//!
//! Deliveries use a subscription's number, and clients use its id. `CreateSubscription` looks up
//! the endpoint, to avoid duplicates. An ended subscription stays for 48 hours if it has a token
//! that can restore it. The commands that change the table are in `subscribe.rs`.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound::{Excluded, Included, Unbounded};
use std::sync::Arc;

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use crate::base::row::{Delta, LoadError, StateRow, numbered_key};
use crate::command::topic::{ListTopicSubscriptions, ListedSubscriptions, TopicSubscription};
use crate::tables;

/// AWS deletes subscriptions that nobody has confirmed for 48 hours.
const PENDING_MAX: Millis = Millis(48 * 60 * 60 * 1000);
/// The limit on subscriptions in one page of a listing.
const LISTED_MAX: u32 = 1_000;
/// The estimated memory of a subscription, without its contents.
const OVERHEAD_BYTES: u64 = 1_024;

#[derive(Default)]
pub(super) struct SubscriptionTable {
    by_number: BTreeMap<u64, Arc<TopicSubscription>>,
    by_id: BTreeMap<Bytes, u64>,
    by_endpoint: BTreeMap<(String, String), u64>,
    /// The start time and number of each subscription that waits to be confirmed or restored. Ended
    /// ones are not in `by_id` or `by_endpoint`.
    waiting: BTreeSet<(u64, u64)>,
    /// The count of numbers that replays and recoveries used up. They do not count as deletions.
    pub(super) replays: u64,
    /// The last subscription number that was used or skipped.
    pub(super) last: u64,
    /// Rises with each change, so that a reader can cache subscriptions. It is not replicated.
    pub(super) version: u64,
    pub(super) memory_bytes: u64,
    touched: BTreeSet<u64>,
}

impl SubscriptionTable {
    pub(super) fn get(&self, number: u64) -> Option<&Arc<TopicSubscription>> {
        self.by_number.get(&number)
    }

    pub(super) fn find_by_id(&self, id: &[u8]) -> Option<&Arc<TopicSubscription>> {
        self.get(*self.by_id.get(id)?)
    }

    pub(super) fn find_by_endpoint(
        &self,
        protocol: &str,
        endpoint: &str,
    ) -> Option<&Arc<TopicSubscription>> {
        let key = (protocol.to_owned(), endpoint.to_owned());
        self.get(*self.by_endpoint.get(&key)?)
    }

    /// Finds the subscription that waits for this token, or was confirmed by it.
    pub(super) fn find_by_token(&self, token: &str) -> Option<&Arc<TopicSubscription>> {
        let mut all = self.by_number.values();
        all.find(|known| !token.is_empty() && (known.token == token || known.used_token == token))
    }

    /// Returns a subscription that has waited too long to be confirmed or restored.
    pub(super) fn overdue(&self, now: Millis) -> Option<u64> {
        let (since, number) = *self.waiting.first()?;
        (Millis(since).after(PENDING_MAX) <= now).then_some(number)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Arc<TopicSubscription>> {
        self.by_number.values()
    }

    /// Counts the confirmed and pending subscriptions.
    pub(super) fn count(&self) -> u64 {
        self.by_id.len() as u64
    }

    pub(super) fn has_confirmed(&self) -> bool {
        self.by_number.len() > self.waiting.len()
    }

    /// Adds a subscription, or replaces the one with the same number.
    pub(super) fn put(&mut self, subscription: TopicSubscription) -> Arc<TopicSubscription> {
        let subscription = Arc::new(subscription);
        let (number, id) = (subscription.number, subscription.id.clone());
        let endpoint = (subscription.protocol.clone(), subscription.endpoint.clone());
        self.remove(number);
        if subscription.is_pending() {
            self.waiting.insert((subscription.waits_since_ms, number));
        }
        if !subscription.ended {
            self.by_id.insert(id, number);
            self.by_endpoint.insert(endpoint, number);
        }
        self.memory_bytes += memory_bytes(&subscription);
        self.by_number.insert(number, subscription.clone());
        subscription
    }

    pub(super) fn remove(&mut self, number: u64) {
        self.version += 1;
        self.touched.insert(number);
        let Some(gone) = self.by_number.remove(&number) else {
            return;
        };
        self.memory_bytes -= memory_bytes(&gone);
        self.waiting.remove(&(gone.waits_since_ms, number));
        if !gone.ended {
            self.by_id.remove(&gone.id);
            let endpoint = (gone.protocol.clone(), gone.endpoint.clone());
            self.by_endpoint.remove(&endpoint);
        }
    }

    pub(super) fn list(&self, command: &ListTopicSubscriptions) -> ListedSubscriptions {
        let max = command.max.min(LISTED_MAX) as usize;
        let ids = if command.id.is_empty() {
            (Excluded(&command.after), Unbounded)
        } else {
            (Included(&command.id), Included(&command.id))
        };
        let wanted = self.by_id.range::<Bytes, _>(ids).take(max);
        let wanted = wanted.filter_map(|(_, number)| self.get(*number));
        let subscriptions = wanted.map(|subscription| (**subscription).clone()).collect();
        let confirmed = (self.by_number.len() - self.waiting.len()) as u64;
        let live = self.by_id.len() as u64;
        ListedSubscriptions {
            subscriptions,
            confirmed,
            pending: live - confirmed,
            deleted: self.last - self.replays - live,
            archive_begin_ms: 0,
        }
    }

    pub(super) fn rows(&self, rows: &mut Vec<StateRow>) {
        rows.extend(self.by_number.keys().filter_map(|number| self.row(*number)));
    }

    fn row(&self, number: u64) -> Option<StateRow> {
        let subscription = self.by_number.get(&number)?;
        Some(StateRow::encoded(key(number), &**subscription))
    }

    pub(super) fn take_delta(&mut self, delta: &mut Delta) {
        for number in std::mem::take(&mut self.touched) {
            match self.row(number) {
                Some(row) => delta.puts.push(row),
                None => delta.deletes.push(key(number)),
            }
        }
    }

    /// Restores a subscription from its row.
    ///
    /// # Errors
    /// Fails if the row is invalid, or conflicts with another subscription.
    pub(super) fn load(&mut self, row: &[u8], value: Bytes) -> Result<(), LoadError> {
        let subscription = TopicSubscription::decode(value)
            .map_err(|error| LoadError::undecodable(tables::SUBSCRIPTIONS, error))?;
        let (number, endpoint) = (subscription.number, &subscription.endpoint);
        let is_known = self.find_by_id(&subscription.id).is_some()
            || self.find_by_endpoint(&subscription.protocol, endpoint).is_some();
        let problems = [
            (number == 0 || *row != key(number), "is under the wrong key"),
            (self.get(number).is_some(), "is duplicated"),
            (!subscription.ended && is_known, "has the id or the endpoint of another"),
            (subscription.ended && !subscription.is_pending(), "has ended permanently"),
        ];
        if let Some((_, problems)) = problems.iter().find(|(applies, _)| *applies) {
            return Err(LoadError::Damaged(format!("subscription {number} {problems}")));
        }
        self.put(subscription);
        self.touched.clear();
        Ok(())
    }

    /// Restores the counters, after the rows.
    ///
    /// # Errors
    /// Fails if the counters are too low for the loaded subscriptions.
    pub(super) fn load_counts(&mut self, last: u64, replays: u64) -> Result<(), LoadError> {
        let highest = self.by_number.keys().next_back().copied().unwrap_or(0);
        let live = self.by_id.len() as u64;
        if highest > last || last.checked_sub(replays).is_none_or(|taken| taken < live) {
            return Err(LoadError::Damaged(format!(
                "{live} subscriptions up to {highest}, after {last} with {replays} replays"
            )));
        }
        (self.last, self.replays) = (last, replays);
        Ok(())
    }
}

/// Estimates a subscription's memory. The contents count twice, because an index copies the
/// endpoint and the leader parses the policies.
fn memory_bytes(subscription: &TopicSubscription) -> u64 {
    OVERHEAD_BYTES + 2 * subscription.encoded_len() as u64
}

fn key(number: u64) -> Bytes {
    numbered_key(tables::SUBSCRIPTIONS, number)
}
