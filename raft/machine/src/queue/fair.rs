//! Implements SQS's fair queues, so that one tenant's backlog does not delay the other tenants.
//!
//! A standard queue delivers the oldest message first, but serves quiet tenants before noisy ones.
//!
//! A tenant is a message group. A message without a group is its own tenant. A tenant is noisy
//! while either holds:
//! - It has over a tenth of the messages in flight, and at least two. SQS starts at 30, which a
//!   small cluster may never reach.
//! - It had over a tenth of the last 100 deliveries. SQS uses processing time here, which a machine
//!   cannot know.
//!
//! A tenant with none of the last 100 deliveries is always quiet, so no tenant starves.
//!
//! Quiet tenants go first, by age. Noisy ones are ranked by messages in flight, then recent
//! deliveries, then age. Each message of a receive is chosen as if the earlier ones were already in
//! flight. At most 18 tenants can be noisy, so a receive examines only a few tenants.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;
use std::sync::Arc;

use raft_types::planted::{PlantedBug, planted};

use super::sequences::{self, SequenceSet};
use super::view::MessageCounts;
use crate::base::message::MessageState;
use crate::base::payload::MessagePayload;

/// A tenant is noisy if its share exceeds one divided by this number.
const NOISY_SHARE_DIVISOR: usize = 10;
/// Fewer messages in flight than this never make a tenant noisy.
const IN_FLIGHT_MIN: usize = 2;
/// The number of recent deliveries that count towards a tenant's share.
const RECENT_DELIVERIES: usize = 100;

/// The ready messages of a standard queue.
#[derive(Default)]
pub(super) struct FairOrder {
    /// The ready messages that have no message group.
    ungrouped: SequenceSet,
    /// The messages that have a group. The first such message allocates this.
    tenants: Option<Box<Tenants>>,
}

impl FairOrder {
    pub(super) fn len(&self) -> usize {
        self.ungrouped.len() + self.tenants.as_ref().map_or(0, |tenants| tenants.ready())
    }

    /// Counts the tenants that have messages.
    pub(super) fn tenants(&self) -> usize {
        self.tenants.as_ref().map_or(0, |tenants| tenants.by_name.len())
    }

    /// Adds a message that is new, or back from the outbox.
    pub(super) fn insert(&mut self, payload: &MessagePayload, sequence: u64, state: MessageState) {
        if !payload.group().is_empty() {
            let tenants = self.tenants.get_or_insert_default();
            tenants.insert(payload.group(), sequence, state);
        } else if state == MessageState::Ready {
            self.ungrouped.insert(sequence);
        }
    }

    /// Adds a range of ready messages that have no group.
    pub(super) fn insert_ungrouped(&mut self, sequences: Range<u64>) {
        self.ungrouped.insert_all(sequences);
    }

    pub(super) fn remove(&mut self, payload: &MessagePayload, sequence: u64, state: MessageState) {
        match &mut self.tenants {
            Some(tenants) if !payload.group().is_empty() => {
                tenants.remove(payload.group(), sequence, state)
            }
            _ => {
                self.ungrouped.remove(sequence);
            }
        }
    }

    pub(super) fn change_state(
        &mut self,
        payload: &MessagePayload,
        sequence: u64,
        from: MessageState,
        to: MessageState,
    ) {
        if let Some(tenants) = &mut self.tenants
            && !payload.group().is_empty()
        {
            tenants.change_state(payload.group(), sequence, from, to);
            return;
        }
        if to == MessageState::Ready {
            self.ungrouped.insert(sequence);
        } else {
            self.ungrouped.remove(sequence);
        }
    }

    /// Counts a delivery towards its tenant's recent share.
    pub(super) fn record_delivery(&mut self, payload: &MessagePayload) {
        if let Some(tenants) = &mut self.tenants {
            tenants.recent.push(payload.group());
        }
    }

    /// Returns whether any message is ready outside the tenants in `skipped_groups`.
    pub(super) fn has_except(&self, skipped_groups: &[String]) -> bool {
        let tenants = self.tenants.as_ref();
        !self.ungrouped.is_empty()
            || tenants.is_some_and(|tenants| tenants.by_age(skipped_groups).next().is_some())
    }

    /// Returns the messages that a receive would get now, in order, except those of
    /// `skipped_groups`. `in_flight` counts the messages that consumers hold.
    pub(super) fn pick(&self, skipped_groups: &[String], max: usize, in_flight: usize) -> Vec<u64> {
        let Some(tenants) = &self.tenants else {
            return self.ungrouped.iter().take(max).collect();
        };
        let mut contenders = vec![Contender::new(&self.ungrouped, None)];
        let mut quiet = 0;
        for (ready, usage) in tenants.by_age(skipped_groups) {
            // No later tenant can win. At each of the `max` choices, one of these quiet tenants
            // still has its older first message.
            if quiet == max {
                break;
            }
            quiet += usize::from(!usage.is_noisy(in_flight));
            contenders.push(Contender::new(ready, Some(usage)));
        }
        let chosen = (in_flight..in_flight + max).map_while(|in_flight| {
            let with_messages = contenders.iter_mut().filter(|contender| contender.next.is_some());
            let first = with_messages.min_by_key(|contender| contender.rank(in_flight));
            first.and_then(Contender::take_next)
        });
        chosen.collect()
    }

    /// Counts a tenant's messages in all states.
    pub(super) fn count_of(&self, name: &str) -> usize {
        let tenant = self.tenants.as_ref().and_then(|tenants| tenants.by_name.get(name));
        tenant.map_or(0, |tenant| tenant.ready.len() + tenant.in_flight + tenant.delayed)
    }

    /// Returns the noisy tenants and their message counts, or `None` if no message has had a group.
    pub(super) fn noisy(&self, in_flight: usize) -> Option<(Vec<String>, MessageCounts)> {
        let tenants = self.tenants.as_ref()?;
        let (mut names, mut counts) = (Vec::new(), MessageCounts::default());
        for (name, recent) in &tenants.recent.counts {
            let Some(tenant) = tenants.by_name.get(name) else {
                continue;
            };
            let usage = TenantUsage { in_flight: tenant.in_flight, recent: *recent };
            if usage.is_noisy(in_flight) {
                names.push(name.to_string());
                counts.visible += tenant.ready.len() as u64;
                counts.in_flight += tenant.in_flight as u64;
                counts.delayed += tenant.delayed as u64;
            }
        }
        Some((names, counts))
    }

    /// Returns the tenants of the last deliveries, to be saved in the meta row.
    pub(super) fn recent_tenants(&self) -> Vec<String> {
        self.tenants.as_ref().map_or_else(Vec::new, |tenants| tenants.recent.names())
    }

    /// Restores the result of `recent_tenants`.
    pub(super) fn load_recent_tenants(&mut self, names: &[String]) {
        if !names.is_empty() {
            let recent = &mut self.tenants.get_or_insert_default().recent;
            names.iter().for_each(|name| recent.push(name));
        }
    }
}

/// A tenant that competes in one receive. One more contender, which has no usage and is always
/// quiet, stands for all messages without a group.
struct Contender<'a> {
    next: Option<u64>,
    later: sequences::Iter<'a>,
    usage: Option<TenantUsage>,
}

impl<'a> Contender<'a> {
    fn new(ready: &'a SequenceSet, usage: Option<TenantUsage>) -> Contender<'a> {
        let mut later = ready.iter();
        Contender { next: later.next(), later, usage }
    }

    /// Returns the sort key; the lowest wins. It compares noisiness, then usage, then age.
    fn rank(&self, in_flight: usize) -> (bool, usize, usize, Option<u64>) {
        match self.usage {
            Some(usage) if usage.is_noisy(in_flight) => {
                (true, usage.in_flight, usage.recent, self.next)
            }
            _ => (false, 0, 0, self.next),
        }
    }

    /// Takes the next message, and counts it as delivered for the rest of this receive.
    fn take_next(&mut self) -> Option<u64> {
        if let Some(usage) = &mut self.usage {
            usage.in_flight += 1;
            usage.recent += 1;
        }
        std::mem::replace(&mut self.next, self.later.next())
    }
}

/// All tenants that have messages.
#[derive(Default)]
pub(super) struct Tenants {
    by_name: BTreeMap<Arc<str>, Tenant>,
    /// The tenants that have ready messages, keyed by the sequence of the oldest one.
    heads: BTreeMap<u64, Arc<str>>,
    /// The number of ready messages of all tenants.
    ready: usize,
    pub(super) recent: RecentDeliveries,
}

#[derive(Default)]
struct Tenant {
    ready: SequenceSet,
    in_flight: usize,
    delayed: usize,
}

/// How much of the consumers' capacity a tenant uses.
#[derive(Clone, Copy)]
pub(super) struct TenantUsage {
    pub(super) in_flight: usize,
    /// The tenant's number of recent deliveries.
    pub(super) recent: usize,
}

impl TenantUsage {
    /// Returns whether the tenant is noisy. `in_flight` counts the messages of all tenants.
    fn is_noisy(self, in_flight: usize) -> bool {
        let holds_much =
            self.in_flight >= IN_FLIGHT_MIN && self.in_flight * NOISY_SHARE_DIVISOR > in_flight;
        let got_much = self.recent * NOISY_SHARE_DIVISOR > RECENT_DELIVERIES;
        self.recent > 0 && (holds_much || got_much) && !planted(PlantedBug::NoiseUnheard)
    }
}

impl Tenants {
    pub(super) fn ready(&self) -> usize {
        self.ready
    }

    /// Returns each tenant's ready messages and usage, ordered by its oldest ready message. Tenants
    /// in `skipped_groups` are left out.
    pub(super) fn by_age(
        &self,
        skipped_groups: &[String],
    ) -> impl Iterator<Item = (&SequenceSet, TenantUsage)> {
        let names = self.heads.values();
        let names = names.filter(|name| !skipped_groups.iter().any(|passed| **passed == ***name));
        names.map(|name| {
            let tenant = self.by_name.get(name).expect("a tenant at the head has messages");
            let usage =
                TenantUsage { in_flight: tenant.in_flight, recent: self.recent.count(name) };
            (&tenant.ready, usage)
        })
    }

    pub(super) fn insert(&mut self, name: &str, sequence: u64, state: MessageState) {
        self.change(name, |tenant| tenant.put(sequence, state));
    }

    pub(super) fn remove(&mut self, name: &str, sequence: u64, state: MessageState) {
        self.change(name, |tenant| tenant.take(sequence, state));
    }

    pub(super) fn change_state(
        &mut self,
        name: &str,
        sequence: u64,
        from: MessageState,
        to: MessageState,
    ) {
        self.change(name, |tenant| {
            tenant.take(sequence, from);
            tenant.put(sequence, to);
        });
    }

    fn change(&mut self, name: &str, change: impl FnOnce(&mut Tenant)) {
        let tenant = match self.by_name.get_mut(name) {
            Some(tenant) => tenant,
            None => self.by_name.entry(name.into()).or_default(),
        };
        let (head, ready) = (tenant.ready.first(), tenant.ready.len());
        change(tenant);
        self.ready = self.ready + tenant.ready.len() - ready;
        let new_head = tenant.ready.first();
        let is_gone = tenant.ready.is_empty() && tenant.in_flight + tenant.delayed == 0;
        if head != new_head {
            let known = head.and_then(|head| self.heads.remove(&head));
            if let Some(sequence) = new_head {
                let name = known.or_else(|| Some(self.by_name.get_key_value(name)?.0.clone()));
                self.heads.extend(name.map(|name| (sequence, name)));
            }
        }
        if is_gone {
            self.by_name.remove(name);
        }
    }
}

impl Tenant {
    /// Counts a message in this state. Leaving messages do not count.
    fn put(&mut self, sequence: u64, state: MessageState) {
        match state {
            MessageState::Ready => {
                self.ready.insert(sequence);
            }
            MessageState::InFlight(_) => self.in_flight += 1,
            MessageState::Delayed(_) => self.delayed += 1,
            MessageState::Leaving => {}
        }
    }

    /// Stops counting a message in this state.
    fn take(&mut self, sequence: u64, state: MessageState) {
        match state {
            MessageState::Ready => {
                self.ready.remove(sequence);
            }
            MessageState::InFlight(_) => self.in_flight -= 1,
            MessageState::Delayed(_) => self.delayed -= 1,
            MessageState::Leaving => {}
        }
    }
}

/// The tenants of the last deliveries.
#[derive(Default)]
pub(super) struct RecentDeliveries {
    /// Oldest first; `None` for a message without a group. Leading `None`s are dropped, so equal
    /// states give equal, small rows.
    deliveries: VecDeque<Option<Arc<str>>>,
    counts: BTreeMap<Arc<str>, usize>,
}

impl RecentDeliveries {
    /// Counts a tenant's recent deliveries.
    pub(super) fn count(&self, name: &str) -> usize {
        self.counts.get(name).copied().unwrap_or_default()
    }

    /// Records a delivery. An empty name stands for a message without a group.
    pub(super) fn push(&mut self, name: &str) {
        let delivery = (!name.is_empty()).then(|| match self.counts.get_key_value(name) {
            Some((name, _)) => name.clone(),
            None => name.into(),
        });
        if let Some(name) = &delivery {
            *self.counts.entry(name.clone()).or_default() += 1;
        }
        self.deliveries.push_back(delivery);
        if self.deliveries.len() > RECENT_DELIVERIES {
            self.forget_oldest();
        }
        while self.deliveries.front().is_some_and(Option::is_none) {
            self.forget_oldest();
        }
    }

    fn forget_oldest(&mut self) {
        let Some(Some(name)) = self.deliveries.pop_front() else {
            return;
        };
        if let Some(count) = self.counts.get_mut(&name) {
            *count -= 1;
            if *count == 0 {
                self.counts.remove(&name);
            }
        }
    }

    /// Returns the tenant of each delivery, oldest first. An empty name means no group.
    pub(super) fn names(&self) -> Vec<String> {
        let names = self.deliveries.iter().map(|name| name.as_deref());
        names.map(|name| name.unwrap_or_default().to_owned()).collect()
    }
}
