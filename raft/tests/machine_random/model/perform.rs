//! The naive queue model's version of each command, and of the cached replies for retries.
//!
//! The tests in `mod.rs` compare the real queue machine with this model. It restates SQS's rules
//! for sends, deletes, visibility changes and purges on a plain list. Receives are in `receive.rs`.

use bytes::Bytes;
use raft::command::queue::{
    DeliveryReceipt, QueueCommand, QueueOp, QueueOutcome, SendEntry, VisibilityEntry,
};

use super::{ComparableReply, ModelMessage, ModelRedelay, QueueModel};

impl QueueModel {
    pub(super) fn apply(&mut self, command: &QueueCommand) -> ComparableReply {
        let op = command.op.as_ref().expect("an operation");
        match (self.calls.get(&command.invocation), op) {
            (Some((_, ComparableReply::Received(first))), QueueOp::Receive(_)) => {
                let held = first.iter().filter(|d| self.holds(d.0, d.1)).cloned();
                let held: Vec<_> = held.collect();
                if !held.is_empty() {
                    self.renew(&command.invocation);
                    return ComparableReply::Received(held);
                }
            }
            (Some((_, first)), _) => {
                let first = first.clone();
                self.renew(&command.invocation);
                return first;
            }
            (None, _) => {}
        }
        let reply = self.apply_op(op);
        // These operations are idempotent, so their replies are not cached.
        let is_idempotent =
            matches!(op, QueueOp::Delete(_) | QueueOp::Configure(_) | QueueOp::SetLevel(_));
        let nothing = matches!(&reply, ComparableReply::Received(none) if none.is_empty());
        let rejected = matches!(&reply, ComparableReply::Rejected(outcome) if *outcome != QueueOutcome::Fenced);
        if !command.invocation.is_empty() && !is_idempotent && !nothing && !rejected {
            self.calls.insert(command.invocation.clone(), (self.now, reply.clone()));
        }
        reply
    }

    /// Extends the life of a cached reply after a retry, unless the reply is under 15 seconds old.
    fn renew(&mut self, invocation: &Bytes) {
        let now = self.now;
        if let Some((at, _)) = self.calls.get_mut(invocation)
            && *at + 15_000 <= now
        {
            *at = now;
        }
    }

    pub(super) fn apply_op(&mut self, op: &QueueOp) -> ComparableReply {
        match op {
            QueueOp::Send(send) => {
                ComparableReply::Sent(send.entries.iter().map(|entry| self.send(entry)).collect())
            }
            QueueOp::Receive(receive) if !receive.attempt.is_empty() && self.settings.fifo => {
                self.attempt(receive)
            }
            QueueOp::Receive(receive) if receive.again => ComparableReply::Received(Vec::new()),
            QueueOp::Receive(receive) => ComparableReply::Received(self.receive(receive)),
            QueueOp::SetLevel(_) => ComparableReply::Outcomes(Vec::new()),
            QueueOp::Expire(_) => ComparableReply::Outcomes(Vec::new()),
            QueueOp::Fence(_) => ComparableReply::Rejected(QueueOutcome::Fenced),
            QueueOp::Delete(delete) => ComparableReply::Outcomes(
                delete.receipts.iter().map(|receipt| self.delete(receipt)).collect(),
            ),
            QueueOp::ChangeVisibility(change) => ComparableReply::Outcomes(
                change.entries.iter().map(|entry| self.change(entry)).collect(),
            ),
            QueueOp::Purge(_) if self.purged.is_some_and(|purged| purged + 60_000 > self.now) => {
                ComparableReply::Outcomes(vec![QueueOutcome::PurgeInProgress])
            }
            QueueOp::Purge(_) => {
                self.purged = Some(self.now);
                self.items.clear();
                self.redelay = None;
                self.deduplication.clear();
                self.attempts.clear();
                self.deliveries.clear();
                ComparableReply::Outcomes(vec![QueueOutcome::Done])
            }
            QueueOp::Configure(settings) => {
                if settings.version > self.settings.version {
                    self.saved_cutoff = self
                        .saved_cutoff
                        .max(self.expiry_checked_at.checked_sub(self.settings.retention_ms));
                    self.settings = settings.clone();
                    self.advance(self.now);
                    self.expiry_checked_at = self.now;
                    if let Some(delay) = settings.delay_ms.filter(|_| settings.fifo) {
                        let timers = self.items.iter().filter(|item| item.is_hidden);
                        self.redelay = timers.map(|item| item.visible_at).max().map(|last| {
                            ModelRedelay { at: self.now, delay, end: self.next, next: (0, 0), last }
                        });
                        self.redelay();
                    }
                }
                ComparableReply::Outcomes(Vec::new())
            }
            QueueOp::Describe(_) | QueueOp::Select(_) => unreachable!("nothing is selected"),
            QueueOp::UndoReceive(_) => unreachable!("no receive is undone here"),
            QueueOp::Accept(_) | QueueOp::Acknowledge(_) | QueueOp::Move(_) | QueueOp::Claim(_) => {
                unreachable!("messages do not travel here")
            }
        }
    }

    fn send(&mut self, entry: &SendEntry) -> u64 {
        let mut scopes = [String::new(), format!("in {}", entry.group)];
        if self.settings.deduplicate_by_group {
            scopes.reverse();
        }
        let [key, former] = scopes.map(|scope| (scope, entry.deduplication_id.clone()));
        let former = self.deduplication.get(&former);
        if let Some((_, original)) =
            self.deduplication.get(&key).or(former).filter(|_| self.settings.fifo)
        {
            return *original;
        }
        let sequence = self.next;
        self.next += 1;
        self.items.push(ModelMessage {
            sequence,
            body: entry.body.clone(),
            group: entry.group.clone(),
            sent: self.now,
            visible_at: self.now + entry.delay_ms,
            is_hidden: entry.delay_ms > 0,
            received: false,
            last_received: 0,
            count: 0,
            changed: false,
            turn: (sequence, 0),
        });
        if self.settings.fifo {
            self.deduplication.insert(key, (self.now, sequence));
        }
        sequence
    }

    fn delete(&mut self, receipt: &DeliveryReceipt) -> QueueOutcome {
        let item = self.item(receipt.sequence);
        let issued = item.map_or(u32::MAX, |item| item.count);
        let known = receipt.sequence >= 1 && receipt.sequence < self.next;
        if !known || receipt.delivery == 0 || receipt.delivery > issued {
            return QueueOutcome::NoSuchMessage;
        }
        if item.is_some() && self.settings.fifo && !self.holds(receipt.sequence, receipt.delivery) {
            return QueueOutcome::ReceiptExpired;
        }
        self.items.retain(|item| item.sequence != receipt.sequence);
        QueueOutcome::Done
    }

    fn change(&mut self, entry: &VisibilityEntry) -> QueueOutcome {
        let receipt = entry.receipt.expect("a receipt");
        let holds = self.holds(receipt.sequence, receipt.delivery);
        let (now, fifo) = (self.now, self.settings.fifo);
        if self.item(receipt.sequence).is_none() {
            return QueueOutcome::NoSuchMessage;
        }
        let Some(item) = self.items.iter_mut().find(|item| item.sequence == receipt.sequence)
        else {
            return QueueOutcome::NoSuchMessage;
        };
        let until = now + entry.visibility_ms;
        let holds = holds || !fifo;
        match () {
            () if receipt.delivery == 0 || receipt.delivery > item.count => {
                QueueOutcome::NoSuchMessage
            }
            () if !holds && item.visible_at <= now => QueueOutcome::NotInFlight,
            () if !holds && fifo => QueueOutcome::ReceiptExpired,
            () if !holds => QueueOutcome::NotInFlight,
            () if until > item.last_received + 43_200_000 => QueueOutcome::BeyondTwelveHours,
            () => {
                (item.visible_at, item.changed) = (until, true);
                item.is_hidden = until > now;
                if !item.is_hidden {
                    self.move_to_back(receipt.sequence);
                }
                QueueOutcome::Done
            }
        }
    }
}
