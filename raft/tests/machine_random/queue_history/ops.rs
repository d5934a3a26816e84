//! Generates the random operations of a queue's clients: sends, receives, deletes and settings.
//!
//! Group names, deduplication ids and attempt ids come from small ranges, so that they repeat. A
//! *burst* sends thousands of messages, to exceed the work that one batch may do. `mod.rs` packs
//! the operations into batches for the randomised queue tests.

use bytes::Bytes;
use raft::command::queue::{
    ChangeVisibility, ConfigureQueue, DeleteMessages, DeliveryReceipt, ExpireMessages,
    PurgeMessages, QueueOp, ReceiveMessages, SendEntry, SendMessages, VisibilityEntry,
};

use super::QueueCommandGenerator;

impl QueueCommandGenerator {
    pub(super) fn op(&mut self) -> QueueOp {
        if self.has_transfers && self.random.chance(20) {
            return self.transfer_op();
        }
        if std::mem::take(&mut self.redelays) {
            self.version += 1;
            return QueueOp::Configure(ConfigureQueue {
                version: self.version,
                fifo: true,
                retention_ms: 300_000,
                delay_ms: Some(self.random.below(9_000)),
                ..ConfigureQueue::default()
            });
        }
        if self.bursts && self.random.chance(8) {
            return self.burst();
        }
        match self.random.below(100) {
            0..35 => self.send(),
            35..65 => {
                let visibility = *self.random.pick(&[0, 1_000, 5_000, 30_000]).expect("some");
                let max = self.random.below(10) as u32 + 1;
                QueueOp::Receive(ReceiveMessages {
                    max,
                    visibility_ms: visibility,
                    attempt: self.attempt(),
                    again: self.random.chance(10),
                    ..ReceiveMessages::default()
                })
            }
            65..85 => {
                let count = self.random.below(4);
                QueueOp::Delete(DeleteMessages {
                    receipts: (0..count).map(|_| self.receipt()).collect(),
                })
            }
            85..97 => self.change_visibility(),
            97..99 => self.configure(),
            _ => QueueOp::Purge(PurgeMessages::default()),
        }
    }

    /// Picks a receive attempt id or none. There are few ids, so that they repeat.
    pub(super) fn attempt(&mut self) -> String {
        if self.random.chance(50) {
            return String::new();
        }
        format!("a{}", self.random.below(12))
    }

    /// Picks a message group. Low numbers are more likely, so that groups differ in size. On a
    /// standard queue, some messages get no group.
    pub(super) fn group(&mut self) -> String {
        if !self.fifo && self.random.chance(self.ungrouped_percent) {
            return String::new();
        }
        let most = *self.random.pick(&[1, 3, 12]).expect("some");
        format!("g{}", self.random.below(most))
    }

    pub(super) fn send(&mut self) -> QueueOp {
        let entries = (0..1 + self.random.below(3)).map(|_| SendEntry {
            body: self.random.bits().to_string().into(),
            attributes: Bytes::from_static(b"attributes"),
            delay_ms: if self.random.chance(20) { self.random.below(8_000) } else { 0 },
            group: self.group(),
            deduplication_id: format!("d{}", self.random.below(200)),
        });
        QueueOp::Send(SendMessages { entries: entries.collect() })
    }

    /// Usually sends about as many messages as one batch can expire or make visible.
    fn burst(&mut self) -> QueueOp {
        if self.random.chance(30) {
            return QueueOp::Expire(ExpireMessages {});
        }
        let (count, group, id) =
            (3_000 + self.random.below(3_000), self.group(), self.random.bits());
        if self.random.chance(20) {
            return self.configure();
        }
        // The delays decrease, so the last message becomes visible first.
        let is_delayed = self.random.chance(50);
        self.redelays = self.fifo && is_delayed && self.random.chance(60);
        let entries = (0..count).map(|number| SendEntry {
            body: number.to_string().into(),
            group: group.clone(),
            delay_ms: u64::from(is_delayed) * (3_000 + (count - number) / 4),
            deduplication_id: format!("b{id}-{number}"),
            ..SendEntry::default()
        });
        QueueOp::Send(SendMessages { entries: entries.collect() })
    }

    fn change_visibility(&mut self) -> QueueOp {
        let entries = (0..self.random.below(4)).map(|_| {
            let visibility = *self.random.pick(&[0, 2_000, 40_000, 43_200_000]).expect("some");
            VisibilityEntry { receipt: Some(self.receipt()), visibility_ms: visibility }
        });
        QueueOp::ChangeVisibility(ChangeVisibility { entries: entries.collect() })
    }

    pub(super) fn configure(&mut self) -> QueueOp {
        self.version += self.random.below(2);
        QueueOp::Configure(ConfigureQueue {
            version: self.version,
            fifo: self.fifo,
            retention_ms: *self.random.pick(&[60_000, 300_000, 345_600_000]).expect("some"),
            deduplicate_by_group: self.random.chance(30),
            delay_ms: self.random.chance(20).then(|| self.random.below(9_000)),
            partitions: self.random.below(4) as u32,
        })
    }

    /// Picks a receipt. Most were really issued, and a few are invented.
    pub(super) fn receipt(&mut self) -> DeliveryReceipt {
        let invented = DeliveryReceipt {
            sequence: self.random.below(30),
            delivery: self.random.below(3) as u32,
        };
        let given = self.random.pick(&self.receipts).copied();
        given.filter(|_| self.random.chance(95)).unwrap_or(invented)
    }
}
