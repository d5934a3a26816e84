//! Measures the memory of a queue partition's reply cache, which makes retries take effect once.
//!
//! A busy queue caches millions of replies, and its node throttles by their estimated size. This
//! prints the real and the estimated bytes for each reply. It also prints the slowest batch, which
//! shows whether a growing index causes pauses.
//!
//!     cargo bench -p raft-machine --bench window_memory

use std::fs;
use std::time::{Duration, Instant};

use bytes::Bytes;
use prost::Message;
use raft_machine::command::CommandBatch;
use raft_machine::command::queue::{ChangeVisibility, QueueCommand, QueueOp};
use raft_machine::{Machine, MachineKind};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const BATCH: u64 = 1_000;

fn main() {
    let mut machine = Machine::new(MachineKind::Queue);
    let before = resident_bytes();
    let mut cached = 0;
    for millions in [1, 2, 4] {
        let mut longest = Duration::ZERO;
        while cached < millions * 1_000_000 {
            // A command without entries leaves only its cached reply.
            let ops = (0..BATCH).map(|_| QueueOp::ChangeVisibility(ChangeVisibility::default()));
            longest = longest.max(apply(&mut machine, cached, ops));
            cached += BATCH;
        }
        let resident = resident_bytes().saturating_sub(before);
        println!(
            "{millions} million calls: {} bytes resident and {} by its own account for each, longest batch {longest:?}",
            resident / cached,
            machine.reply_cache_stats().bytes / cached,
        );
    }
}

/// Applies operations as one batch, each with its own idempotency key. Returns the elapsed time.
fn apply(machine: &mut Machine, first: u64, ops: impl Iterator<Item = QueueOp>) -> Duration {
    let commands = (first..).zip(ops).map(|(number, op)| {
        let command = QueueCommand {
            invocation: Bytes::copy_from_slice(&(u128::from(number) << 64 | 7).to_be_bytes()),
            op: Some(op),
        };
        command.encode_to_vec().into()
    });
    let batch = CommandBatch { now_ms: 1, commands: commands.collect(), ..CommandBatch::default() };
    let begin = Instant::now();
    machine.apply(&batch);
    begin.elapsed()
}

fn resident_bytes() -> u64 {
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find(|line| line.starts_with("VmRSS:"));
    let kib = line.and_then(|line| line.split_whitespace().nth(1)?.parse().ok());
    1024 * kib.unwrap_or(0)
}
