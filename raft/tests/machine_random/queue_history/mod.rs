//! Generates random batches of commands for a queue partition, as input for the other tests here.
//!
//! Purely random commands would mostly be rejected. So the generator reuses receipts from earlier
//! replies, retries recent calls, and moves the clock in steps that hit timeouts and retention. Odd
//! seeds give a FIFO queue. `ops.rs` and `travel.rs` generate the single operations.

use bytes::Bytes;
use prost::Message;
use raft::command::CommandBatch;
use raft::command::queue::{
    DeliveryReceipt, FenceSend, QueueAnswer, QueueCommand, QueueOp, QueueReply, SetLevel,
};
use raft::machine::MachineReply;

use crate::common::random::SplitMix64;

mod ops;
mod travel;

/// A generator of batches, which adapts to the machine's replies.
pub(crate) struct QueueCommandGenerator {
    random: SplitMix64,
    now: u64,
    fifo: bool,
    /// The percentage of a standard queue's messages that have no group.
    ungrouped_percent: u64,
    version: u64,
    receipts: Vec<DeliveryReceipt>,
    last: Vec<QueueCommand>,
    /// Whether messages also move to and from other partitions.
    has_transfers: bool,
    /// Whether some sends have thousands of messages.
    bursts: bool,
    imported: u64,
    /// Whether the next operation changes the delay of a burst that was just sent.
    redelays: bool,
}

impl QueueCommandGenerator {
    pub(crate) fn new(seed: u64) -> QueueCommandGenerator {
        let fifo = seed % 2 == 1;
        let random = SplitMix64(seed);
        QueueCommandGenerator {
            random,
            now: 1_000_000,
            fifo,
            ungrouped_percent: if seed.is_multiple_of(4) { 97 } else { 20 },
            version: 0,
            receipts: Vec::new(),
            last: Vec::new(),
            has_transfers: false,
            bursts: false,
            imported: 0,
            redelays: false,
        }
    }

    /// Creates a history in which messages also move between partitions.
    pub(crate) fn with_transfers(seed: u64) -> QueueCommandGenerator {
        QueueCommandGenerator { has_transfers: true, ..QueueCommandGenerator::new(seed) }
    }

    /// Adds bursts of messages to the history.
    pub(crate) fn with_bursts(self) -> QueueCommandGenerator {
        QueueCommandGenerator { bursts: true, ..self }
    }

    /// Returns the next commands, and the batch that carries them.
    pub(crate) fn next_batch(&mut self) -> (Vec<QueueCommand>, CommandBatch) {
        let step = *self.random.pick(&[0, 1, 500, 1_000, 5_000, 20_000]).expect("not empty");
        self.now = match self.random.below(60) {
            0 => self.now + 130_000,
            3 => self.now + 230_000,
            1 => self.now + 600_000,
            2 => self.now.saturating_sub(3_000),
            _ => self.now + step,
        };
        let retried = self.random.chance(15).then(|| self.random.pick(&self.last).cloned());
        let mut commands: Vec<_> = retried.flatten().into_iter().collect();
        commands.extend(self.fenced());
        for _ in 0..1 + self.random.below(4) {
            let op = if self.version == 0 {
                self.configure()
            } else if self.random.below(200) == 0 {
                let to = *self.random.pick(&[1, 2, 3]).expect("some");
                QueueOp::SetLevel(SetLevel { to })
            } else {
                self.op()
            };
            let bits = self.random.bits();
            let key = [bits.to_be_bytes(), (!bits).to_be_bytes()].concat();
            let invocation = if self.random.chance(70) { key.into() } else { Bytes::new() };
            commands.push(QueueCommand { invocation, op: Some(op) });
        }
        self.last.extend(commands.iter().filter(|c| !c.invocation.is_empty()).cloned());
        let forget = self.last.len().saturating_sub(20);
        self.last.drain(..forget);
        let encoded = commands.iter().map(|command| command.encode_to_vec().into()).collect();
        (commands, CommandBatch { now_ms: self.now, seed: self.random.bits(), commands: encoded })
    }

    /// Sometimes generates a fence, either for an earlier send or for one that may arrive later.
    fn fenced(&mut self) -> Option<QueueCommand> {
        if !self.random.chance(10) || self.version == 0 {
            return None;
        }
        let bits = self.random.bits().to_be_bytes();
        let late = QueueCommand { invocation: [bits, bits].concat().into(), op: Some(self.send()) };
        let sends = self.last.iter().filter(|c| matches!(c.op, Some(QueueOp::Send(_))));
        let sends: Vec<&QueueCommand> = sends.chain([&late]).collect();
        let send = (*self.random.pick(&sends)?).clone();
        self.last.push(send.clone());
        Some(QueueCommand { invocation: send.invocation, op: Some(QueueOp::Fence(FenceSend {})) })
    }

    /// Keeps the latest receipts from a reply, for later deletes and visibility changes.
    pub(crate) fn learn(&mut self, reply: &MachineReply) {
        let answer = reply.message::<QueueReply>().and_then(|reply| reply.answer.as_ref());
        if let Some(QueueAnswer::Received(received)) = answer {
            self.receipts.extend(received.messages.iter().filter_map(|message| message.receipt));
            let forget = self.receipts.len().saturating_sub(40);
            self.receipts.drain(..forget);
        }
    }
}
