//! The naive queue model's version of each command, and of the cached replies for retries.
//!
//! The tests in `mod.rs` compare the real queue machine with this model. It restates SQS's rules
//! for sends, deletes, visibility changes and purges on a plain list. Receives are in `receive.rs`.

use bytes::Bytes;
use raft::command::queue::{Outcome, QueueCommand, QueueOp, Receipt, SendEntry, VisibilityEntry};

use super::{Item, Model, Redelay, Told};

impl Model {
    pub(super) fn apply(&mut self, command: &QueueCommand) -> Told {
        let op = command.op.as_ref().expect("an operation");
        match (self.calls.get(&command.invocation), op) {
            (Some((_, Told::Received(first))), QueueOp::Receive(_)) => {
                let held = first.iter().filter(|d| self.holds(d.0, d.1)).cloned();
                let held: Vec<_> = held.collect();
                if !held.is_empty() {
                    self.renew(&command.invocation);
                    return Told::Received(held);
                }
            }
            (Some((_, first)), _) => {
                let first = first.clone();
                self.renew(&command.invocation);
                return first;
            }
            (None, _) => {}
        }
        let told = self.perform(op);
        // These operations are idempotent, so their replies are not cached.
        let again = matches!(op, QueueOp::Delete(_) | QueueOp::Configure(_) | QueueOp::SetLevel(_));
        let nothing = matches!(&told, Told::Received(none) if none.is_empty());
        let rejected = matches!(&told, Told::Rejected(outcome) if *outcome != Outcome::Fenced);
        if !command.invocation.is_empty() && !again && !nothing && !rejected {
            self.calls.insert(command.invocation.clone(), (self.now, told.clone()));
        }
        told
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

    pub(super) fn perform(&mut self, op: &QueueOp) -> Told {
        match op {
            QueueOp::Send(send) => {
                Told::Sent(send.entries.iter().map(|entry| self.send(entry)).collect())
            }
            QueueOp::Receive(receive) if !receive.attempt.is_empty() && self.settings.fifo => {
                self.attempt(receive)
            }
            QueueOp::Receive(receive) if receive.again => Told::Received(Vec::new()),
            QueueOp::Receive(receive) => Told::Received(self.receive(receive)),
            QueueOp::SetLevel(_) => Told::Outcomes(Vec::new()),
            QueueOp::Expire(_) => Told::Outcomes(Vec::new()),
            QueueOp::Fence(_) => Told::Rejected(Outcome::Fenced),
            QueueOp::Delete(delete) => {
                Told::Outcomes(delete.receipts.iter().map(|receipt| self.delete(receipt)).collect())
            }
            QueueOp::ChangeVisibility(change) => {
                Told::Outcomes(change.entries.iter().map(|entry| self.change(entry)).collect())
            }
            QueueOp::Purge(_) if self.purged.is_some_and(|purged| purged + 60_000 > self.now) => {
                Told::Outcomes(vec![Outcome::PurgeInProgress])
            }
            QueueOp::Purge(_) => {
                self.purged = Some(self.now);
                self.items.clear();
                self.redelay = None;
                self.seen.clear();
                self.attempts.clear();
                self.deliveries.clear();
                Told::Outcomes(vec![Outcome::Done])
            }
            QueueOp::Configure(settings) => {
                if settings.version > self.settings.version {
                    self.gone = self.gone.max(self.judged.checked_sub(self.settings.retention_ms));
                    self.settings = settings.clone();
                    self.advance(self.now);
                    self.judged = self.now;
                    if let Some(delay) = settings.delay_ms.filter(|_| settings.fifo) {
                        let timers = self.items.iter().filter(|item| item.is_out);
                        self.redelay = timers.map(|item| item.from).max().map(|last| Redelay {
                            at: self.now,
                            delay,
                            end: self.next,
                            next: (0, 0),
                            last,
                        });
                        self.redelay();
                    }
                }
                Told::Outcomes(Vec::new())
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
        let former = self.seen.get(&former);
        if let Some((_, original)) = self.seen.get(&key).or(former).filter(|_| self.settings.fifo) {
            return *original;
        }
        let sequence = self.next;
        self.next += 1;
        self.items.push(Item {
            sequence,
            body: entry.body.clone(),
            group: entry.group.clone(),
            sent: self.now,
            from: self.now + entry.delay_ms,
            is_out: entry.delay_ms > 0,
            received: false,
            last_received: 0,
            count: 0,
            changed: false,
            turn: (sequence, 0),
        });
        if self.settings.fifo {
            self.seen.insert(key, (self.now, sequence));
        }
        sequence
    }

    fn delete(&mut self, receipt: &Receipt) -> Outcome {
        let item = self.item(receipt.sequence);
        let issued = item.map_or(u32::MAX, |item| item.count);
        let known = receipt.sequence >= 1 && receipt.sequence < self.next;
        if !known || receipt.delivery == 0 || receipt.delivery > issued {
            return Outcome::NoSuchMessage;
        }
        if item.is_some() && self.settings.fifo && !self.holds(receipt.sequence, receipt.delivery) {
            return Outcome::ReceiptExpired;
        }
        self.items.retain(|item| item.sequence != receipt.sequence);
        Outcome::Done
    }

    fn change(&mut self, entry: &VisibilityEntry) -> Outcome {
        let receipt = entry.receipt.expect("a receipt");
        let holds = self.holds(receipt.sequence, receipt.delivery);
        let (now, fifo) = (self.now, self.settings.fifo);
        if self.item(receipt.sequence).is_none() {
            return Outcome::NoSuchMessage;
        }
        let Some(item) = self.items.iter_mut().find(|item| item.sequence == receipt.sequence)
        else {
            return Outcome::NoSuchMessage;
        };
        let until = now + entry.visibility_ms;
        let holds = holds || !fifo;
        match () {
            () if receipt.delivery == 0 || receipt.delivery > item.count => Outcome::NoSuchMessage,
            () if !holds && item.from <= now => Outcome::NotInFlight,
            () if !holds && fifo => Outcome::ReceiptExpired,
            () if !holds => Outcome::NotInFlight,
            () if until > item.last_received + 43_200_000 => Outcome::BeyondTwelveHours,
            () => {
                (item.from, item.changed) = (until, true);
                item.is_out = until > now;
                if !item.is_out {
                    self.came_back(receipt.sequence);
                }
                Outcome::Done
            }
        }
    }
}
