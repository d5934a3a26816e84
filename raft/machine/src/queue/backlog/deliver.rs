//! Hands messages out, in the order of the queue's kind.

use raft_types::Millis;

use super::{Backlog, turns_in};
use crate::base::message::MessageState;
use crate::command::queue::Delivered;
use crate::queue::delivery_order::DeliveryOrder;

impl Backlog {
    /// The messages that a receive takes now, in order.
    pub(in crate::queue) fn pick(&self, max: usize) -> Vec<u64> {
        self.pick_beside(&[], max)
    }

    /// The same, on a standard queue without those of some message groups.
    pub(in crate::queue) fn pick_beside(&self, passed_over: &[String], max: usize) -> Vec<u64> {
        let with_consumers = self.in_flight.saturating_sub(self.outbox.under_way());
        let turn = turns_in(&self.messages);
        let is_ready = |sequence| turn(sequence).is_some();
        self.order.pick(passed_over, max, with_consumers, is_ready)
    }

    /// Hands a message out until a time; if that is now, it stays visible.
    pub(in crate::queue) fn deliver(
        &mut self,
        sequence: u64,
        now: Millis,
        until: Millis,
    ) -> Option<Delivered> {
        let message = self.messages.get_mut(sequence)?;
        let delivered = message.deliver(sequence, now);
        if until > now {
            self.order.delivered(message.payload());
            self.put(sequence, MessageState::InFlight(until));
        } else {
            self.put(sequence, MessageState::Ready);
        }
        Some(delivered)
    }

    /// FIFO: whether a receive of enough messages would take this one from its group now, those
    /// before it in the group being `with` it.
    pub(in crate::queue) fn is_first(&self, sequence: u64, with: impl Fn(u64) -> bool) -> bool {
        let DeliveryOrder::Fifo(groups) = &self.order else {
            return false;
        };
        let message = self.messages.get(sequence);
        let group = message.and_then(|message| groups.get(message.payload().group()));
        group.is_some_and(|group| {
            let mut before = group.members().take_while(|member| *member < sequence);
            groups.is_open(group) && before.all(with)
        })
    }

    /// The tenants of the last deliveries, for a row: [`crate::queue::recent`].
    pub(in crate::queue) fn recent(&self) -> Vec<String> {
        match &self.order {
            DeliveryOrder::Standard(ready) => ready.recent(),
            DeliveryOrder::Fifo(_) => Vec::new(),
        }
    }

    /// Takes back what [`Backlog::recent`] gave.
    pub(in crate::queue) fn load_recent(&mut self, names: &[String]) {
        if let DeliveryOrder::Standard(ready) = &mut self.order {
            ready.load_recent(names);
        }
    }
}
