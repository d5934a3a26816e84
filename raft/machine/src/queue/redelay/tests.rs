//! Tests that a FIFO queue's new delay reaches all delayed messages, in bounded portions.
//!
//! Each test delays more than two portions of messages, and then changes the delay. No message may
//! become visible early, even if the state is reloaded halfway.

use super::*;
use crate::command::queue::{ConfigureQueue, ExpireMessages, QueueOp, SendEntry, SendMessages};
use crate::queue::testing::{apply, queue, receive};

const MESSAGES: usize = 2 * PORTION + 100;
const HOUR: u64 = 60 * 60 * 1_000;

fn set_delay(queue: &mut Queue, now_ms: u64, delay_ms: u64) {
    let configure = ConfigureQueue {
        version: queue.config_version() + 1,
        fifo: true,
        retention_ms: HOUR,
        delay_ms: Some(delay_ms),
        ..ConfigureQueue::default()
    };
    apply(queue, now_ms, QueueOp::Configure(configure));
}

fn tick(queue: &mut Queue, now_ms: u64) {
    apply(queue, now_ms, QueueOp::Expire(ExpireMessages {}));
}

/// Builds a queue whose messages were sent at 1 s with a delay of 5 s, each in its own group.
fn delayed() -> Queue {
    let mut queue = queue(HOUR);
    set_delay(&mut queue, 1_000, 5_000);
    let entries = (0..MESSAGES).map(|number| SendEntry {
        delay_ms: 5_000,
        group: number.to_string(),
        deduplication_id: number.to_string(),
        ..SendEntry::default()
    });
    let entries = entries.collect();
    apply(&mut queue, 1_000, QueueOp::Send(SendMessages { entries }));
    queue
}

fn with_deadline(queue: &Queue, until: u64) -> usize {
    let timers = queue.backlog.timers.due(Millis(u64::MAX));
    let states = timers.filter_map(|sequence| Some(queue.backlog.get(sequence)?.state()));
    states.filter(|state| *state == MessageState::Delayed(Millis(until))).count()
}

#[test]
fn messages_get_a_longer_delay_in_portions_and_none_is_early() {
    let mut queue = delayed();
    set_delay(&mut queue, 2_000, 60_000);
    assert_eq!(with_deadline(&queue, 61_000), PORTION);
    assert!(queue.timers_may_exceed_batch(Millis(2_000)), "a leader has to propose ticks");
    // The remaining work survives a reload from rows.
    let rows = queue.all_rows().into_iter().map(|row| (row.key, row.value.encode()));
    queue = Queue::load(rows, Vec::new()).unwrap();

    // The old delay ends before the leader has proposed a tick.
    assert_eq!(receive(&mut queue, 6_000, 10, 1_000).len(), 0);
    while queue.timers_need_tick(Millis(6_000)) {
        let before = queue.timed_events();
        tick(&mut queue, 6_000);
        assert!(queue.timed_events() > before, "it seems that nothing was done");
        assert_eq!(queue.backlog.ready(), 0);
    }
    assert_eq!(with_deadline(&queue, 61_000), MESSAGES);
    assert!(queue.redelay.is_none());
    assert_eq!(receive(&mut queue, 60_999, 10, 1_000).len(), 0);
    assert_eq!(receive(&mut queue, 61_000, 10, 1_000).len(), 10);
}

#[test]
fn messages_get_a_shorter_delay_in_portions() {
    let mut queue = delayed();
    set_delay(&mut queue, 2_000, 0);
    assert_eq!(queue.backlog.ready(), PORTION);
    // The latest delay applies to all messages that are still delayed.
    set_delay(&mut queue, 2_000, 7_000);
    assert_eq!((with_deadline(&queue, 8_000), queue.backlog.ready()), (100, 2 * PORTION));
}
