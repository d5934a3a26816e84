//! Runs one random history through the queue machine and its naive model, and compares them.
//!
//! Every reply must be equal. Before each batch, the read-only queries must also match what the
//! model predicts for several future times. The machine is checkpointed and restarted at random, so
//! the comparison covers messages that were evicted to files.

use raft::command::queue::{QueueAnswer, QueueOutcome, QueueOutcomes, QueueReply};
use raft::machine::queue::EXPIRED_MAX;
use raft::machine::{Machine, MachineReply};
use raft::types::Millis;

use super::{ComparableReply, ModelMessage, QueueModel};
use crate::machine_random::blobs::RandomCheckpoints;
use crate::machine_random::queue_history::QueueCommandGenerator;

pub(super) fn comparable(reply: &MachineReply) -> ComparableReply {
    let answer = reply.message::<QueueReply>().and_then(|reply| reply.answer.as_ref());
    let answer = answer.unwrap_or_else(|| panic!("{reply:?}"));
    match answer {
        QueueAnswer::Sent(sent) => {
            ComparableReply::Sent(sent.entries.iter().map(|e| e.sequence).collect())
        }
        QueueAnswer::Described(_) | QueueAnswer::Selected(_) => unreachable!("nothing is selected"),
        QueueAnswer::Claimed(_) => unreachable!("there is only one partition here"),
        QueueAnswer::Received(received) => {
            let messages = received.messages.iter();
            let comparable = messages
                .map(|m| (m.receipt.map_or(0, |r| r.sequence), m.receive_count, m.body.clone()));
            ComparableReply::Received(comparable.collect())
        }
        QueueAnswer::Outcomes(QueueOutcomes { outcomes }) => {
            let outcomes = outcomes.iter().map(|o| QueueOutcome::try_from(*o).expect("an outcome"));
            ComparableReply::Outcomes(outcomes.collect())
        }
        QueueAnswer::Rejected(reason) => {
            ComparableReply::Rejected(QueueOutcome::try_from(*reason).expect("an outcome"))
        }
    }
}

/// Checks the machine's read-only queries against the model, advanced to `now`.
fn compare_views(seed: u64, machine: &Machine, model: &QueueModel, now: u64) {
    let queue = machine.as_queue().expect("a queue");
    let mut then = model.clone();
    // Queries ignore a change of the delay that is still in progress.
    then.redelay = None;
    then.advance(now);
    // Queries report the state after all due timers have ended.
    then.end_timers(usize::MAX);
    let mut then = then.without_stale();
    let at = Millis(now);
    let held = model.items.len();
    let stats = queue.stats(at, usize::MAX);
    assert_eq!(stats.expired as usize, held - then.items.len(), "seed {seed}");
    assert_eq!(queue.has_expired(at), held > then.items.len(), "seed {seed}");
    // Beyond this many expired messages, the machine only estimates which FIFO groups are open.
    let all_known = !queue.is_fifo() || held - then.items.len() <= 2 * EXPIRED_MAX;
    if all_known {
        assert_eq!(queue.visible_count(at), then.receivable(), "seed {seed}");
        assert_eq!(queue.has_visible(at), then.receivable() > 0, "seed {seed}");
    }
    let counts = queue.counts(at);
    let hidden = |received| {
        let hidden =
            then.items.iter().filter(|i| i.visible_at > then.now && i.received == received);
        hidden.count() as u64
    };
    let all = then.items.len() as u64;
    assert_eq!((counts.in_flight, counts.delayed), (hidden(true), hidden(false)), "seed {seed}");
    assert_eq!(counts.visible, all - hidden(true) - hidden(false), "seed {seed}");
    assert_eq!(stats.counts, counts, "seed {seed}");
    let oldest = then.items.iter().map(|item| Millis(item.sent)).min();
    assert_eq!(stats.oldest_sent, oldest, "seed {seed}");
    // Until the next change, nothing becomes receivable.
    let before = queue.next_change(at).map_or(then.now + 700_000, |next| next.0 - 1);
    then.advance(before);
    then.end_timers(usize::MAX);
    let then = then.without_stale();
    if held - then.items.len() > 2 * EXPIRED_MAX {
        return;
    }
    let more = queue.visible_count(Millis(before));
    assert_eq!(more, then.receivable(), "seed {seed}");
    assert!(more <= queue.visible_count(at), "seed {seed}: something changed earlier than said");
}

/// Counts the batches that reached rare states, so that a test can prove that it covered them.
#[derive(Default, Debug)]
pub(super) struct RareStateCounts {
    pub(super) with_expired: usize,
    pub(super) overdue: usize,
    pub(super) delays: usize,
    /// Batches that changed or removed cold messages.
    pub(super) thawed: usize,
}

/// Applies `steps` batches to both the machine and the model.
pub(super) fn compare(
    seed: u64,
    mut history: QueueCommandGenerator,
    mut machine: Machine,
    mut model: QueueModel,
    steps: usize,
    coverage: &mut RareStateCounts,
) {
    let mut checkpoints = RandomCheckpoints::new(seed);
    for step in 0..steps {
        checkpoints.maybe_checkpoint(&mut machine);
        let (commands, batch) = history.next_batch();
        for ahead in [0, 1, 5_000, 61_000] {
            compare_views(seed, &machine, &model, batch.now_ms + ahead);
        }
        let cold = |machine: &Machine| machine.as_queue().expect("a queue").cold_count();
        let before = cold(&machine);
        let replies = machine.apply(&batch).into_iter().map(|reply| match reply {
            MachineReply::Pending(pending) => pending.read().expect("files can be read"),
            reply => reply,
        });
        let replies: Vec<MachineReply> = replies.collect();
        coverage.thawed += usize::from(cold(&machine) < before);
        model.begin(batch.now_ms, &commands);
        for (command, reply) in commands.iter().zip(&replies) {
            let expected = model.apply(command);
            assert_eq!(comparable(reply), expected, "seed {seed}, step {step}: {command:?}");
            history.learn(reply);
        }
        coverage.with_expired += usize::from(model.items.iter().any(|item| model.is_stale(item)));
        let is_overdue = |item: &ModelMessage| item.is_hidden && item.visible_at <= model.now;
        coverage.overdue += usize::from(model.items.iter().any(is_overdue));
        coverage.delays += usize::from(model.redelay.is_some());
    }
}
