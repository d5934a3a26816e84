//! A shard: one part of a stream, an ordered log of records that are kept for up to a year.
//!
//! Invariants:
//! - Memory and rows grow with blocks, not with records. The newest records are an open block
//!   (`open.rs`). Once it is full it is sealed: its records are one payload from then on, which
//!   goes to a file (`blocks.rs`).
//! - Where one block ends and the next begins follows from what was applied, and so does every row.
//!   Where a payload lies is this replica's own business.
//! - A record that was too old once is never read again, whatever the retention becomes
//!   (`expire.rs`).
//! - A call puts its records once, however often it comes (`put.rs`).
//!
//! The leader's node reads records from the state (`view.rs`). Which shard a record belongs to, and
//! what sequence numbers look like, is no business of the machine's.

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use super::base::clock::Clock;
use super::base::idempotency;
use super::base::settings::split_leading;
use super::base::window::Window;
use super::{MachineKind, Reply};
use crate::command::shard::{Configure, Done, ShardAnswer, ShardCommand, ShardOp, ShardReply};
use crate::command::{Batch, need};
use crate::level::Level;

mod blocks;
mod expire;
mod found;
mod machine;
mod open;
mod put;
mod records;
mod remembered;
mod rows;
mod summary;
#[cfg(test)]
mod tests;
mod throughput;
mod view;

pub use found::FoundRecords;

use blocks::Blocks;
use open::OpenBlock;
use remembered::Remembered;
use rows::MetaRecord;
use throughput::Throughput;

/// The state of a shard.
pub struct Shard {
    clock: Clock,
    level: Level,
    settings: Configure,
    is_closed: bool,
    blocks: Blocks,
    open: OpenBlock,
    /// When the last record arrived, whether it is still there or not.
    last_arrived: Millis,
    /// Records that arrived earlier are gone, or hidden until their block goes. Only rises.
    kept_since: Millis,
    throughput: Throughput,
    invocations: Window<Remembered>,
    /// The meta row of the last cut.
    saved_meta: Option<MetaRecord>,
}

impl Shard {
    /// A shard without records.
    pub(crate) fn new() -> Shard {
        Shard {
            clock: Clock::default(),
            level: Level::ZERO,
            settings: Configure::default(),
            is_closed: false,
            blocks: Blocks::new(),
            open: OpenBlock::new(0),
            last_arrived: Millis(0),
            kept_since: Millis(0),
            throughput: Throughput::default(),
            invocations: Window::new(idempotency::limits(idempotency::QUEUE_BYTES)),
            saved_meta: None,
        }
    }

    fn apply_batch(&mut self, batch: &Batch) -> Vec<Reply> {
        let now = self.clock.advance(batch.now_ms);
        let remember_bytes = match batch.remember_bytes {
            0 => idempotency::QUEUE_BYTES,
            bytes => bytes,
        };
        self.invocations.limit(idempotency::limits(remember_bytes));
        self.invocations.expire(now);
        let (kind, configure) = (MachineKind::Shard, ShardCommand::CONFIGURE);
        let (leading, others) = split_leading(kind, &batch.commands, configure);
        let mut replies = Vec::with_capacity(batch.commands.len());
        replies.extend(leading.iter().map(|command| self.reply(now, command)));
        self.expire(now);
        replies.extend(others.iter().map(|command| self.reply(now, command)));
        replies
    }

    fn reply(&mut self, now: Millis, command: &Bytes) -> Reply {
        if !need(MachineKind::Shard, command).is_met_by(self.level) {
            return Reply::Unintelligible;
        }
        let command = ShardCommand::decode(command.clone()).ok();
        let answer =
            command.and_then(|command| self.perform(now, &command.invocation, command.op?));
        answer.map_or(Reply::Unintelligible, |answer| {
            Reply::of(ShardReply {
                answer: Some(answer),
            })
        })
    }

    /// Nothing if the operation does not belong into a log, or makes no sense.
    fn perform(&mut self, now: Millis, invocation: &[u8], op: ShardOp) -> Option<ShardAnswer> {
        Some(match op {
            ShardOp::Put(put) => self.put_once(now, invocation, &put)?,
            ShardOp::Recall(_) => self.recall(now, invocation),
            ShardOp::Close(_) => {
                self.is_closed = true;
                ShardAnswer::Span(self.span(now))
            }
            // What is too old was dropped with the batch.
            ShardOp::Expire(_) => ShardAnswer::Done(Done {}),
            ShardOp::Configure(configure) => {
                self.configure(now, configure);
                ShardAnswer::Done(Done {})
            }
            ShardOp::SetLevel(set) => {
                self.level = self.level.max(Level(set.to));
                ShardAnswer::Done(Done {})
            }
            ShardOp::Read(_) => return None,
        })
    }
}
