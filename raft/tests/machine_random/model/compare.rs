//! Runs one random history through the queue machine and its naive model, and compares them.
//!
//! Every reply must be equal. Before each batch, the read-only queries must also match what the
//! model predicts for several future times. The machine is checkpointed and restarted at random, so
//! the comparison covers messages that were evicted to files.

use raft::command::queue::{Outcome, Outcomes, QueueAnswer, QueueReply};
use raft::machine::queue::EXPIRED_MAX;
use raft::machine::{Machine, Reply};
use raft::types::Millis;

use super::{Item, Model, Told};
use crate::machine_random::blobs::Checkpoints;
use crate::machine_random::queue_history::History;

pub(super) fn told(reply: &Reply) -> Told {
    let answer = reply.message::<QueueReply>().and_then(|reply| reply.answer.as_ref());
    let answer = answer.unwrap_or_else(|| panic!("{reply:?}"));
    match answer {
        QueueAnswer::Sent(sent) => Told::Sent(sent.entries.iter().map(|e| e.sequence).collect()),
        QueueAnswer::Described(_) | QueueAnswer::Selected(_) => unreachable!("nothing is selected"),
        QueueAnswer::Claimed(_) => unreachable!("there is only one partition here"),
        QueueAnswer::Received(received) => {
            let messages = received.messages.iter();
            let told = messages
                .map(|m| (m.receipt.map_or(0, |r| r.sequence), m.receive_count, m.body.clone()));
            Told::Received(told.collect())
        }
        QueueAnswer::Outcomes(Outcomes { outcomes }) => {
            let outcomes = outcomes.iter().map(|o| Outcome::try_from(*o).expect("an outcome"));
            Told::Outcomes(outcomes.collect())
        }
        QueueAnswer::Rejected(why) => Told::Rejected(Outcome::try_from(*why).expect("an outcome")),
    }
}

/// Checks the machine's read-only queries against the model, advanced to `now`.
fn compare_views(seed: u64, machine: &Machine, model: &Model, now: u64) {
    let queue = machine.as_queue().expect("a queue");
    let mut then = model.clone();
    // Queries ignore a change of the delay that is still in progress.
    then.redelay = None;
    then.advance(now);
    // Queries report the state after all due timers have ended.
    then.work_off(usize::MAX);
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
        let hidden = then.items.iter().filter(|i| i.from > then.now && i.received == received);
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
    then.work_off(usize::MAX);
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
pub(super) struct Left {
    pub(super) too_old: usize,
    pub(super) overdue: usize,
    pub(super) delays: usize,
    /// Batches that changed or removed cold messages.
    pub(super) thawed: usize,
}

/// Applies `steps` batches to both the machine and the model.
pub(super) fn compare(
    seed: u64,
    mut history: History,
    mut machine: Machine,
    mut model: Model,
    steps: usize,
    left: &mut Left,
) {
    let mut checkpoints = Checkpoints::new(seed);
    for step in 0..steps {
        checkpoints.perhaps(&mut machine);
        let (commands, batch) = history.next_batch();
        for ahead in [0, 1, 5_000, 61_000] {
            compare_views(seed, &machine, &model, batch.now_ms + ahead);
        }
        let cold = |machine: &Machine| machine.as_queue().expect("a queue").cold_count();
        let before = cold(&machine);
        let replies = machine.apply(&batch).into_iter().map(|reply| match reply {
            Reply::Pending(pending) => pending.read().expect("files can be read"),
            reply => reply,
        });
        let replies: Vec<Reply> = replies.collect();
        left.thawed += usize::from(cold(&machine) < before);
        model.begin(batch.now_ms, &commands);
        for (command, reply) in commands.iter().zip(&replies) {
            let expected = model.apply(command);
            assert_eq!(told(reply), expected, "seed {seed}, step {step}: {command:?}");
            history.learn(reply);
        }
        left.too_old += usize::from(model.items.iter().any(|item| model.is_stale(item)));
        let is_overdue = |item: &Item| item.is_out && item.from <= model.now;
        left.overdue += usize::from(model.items.iter().any(is_overdue));
        left.delays += usize::from(model.redelay.is_some());
    }
}
