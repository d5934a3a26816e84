//! Tests a queue in which more timers end at once than one batch may process.
//!
//! Each test delays over two batches' worth of messages until the same instant. Some messages are
//! then overdue: their deadline has passed, but their state has not changed yet. Counts, FIFO order
//! and receipts must be correct all the same.

use bytes::Bytes;

use super::*;
use crate::command::queue::{
    ChangeVisibility, ConfigureQueue, DeleteMessages, ExpireMessages, QueueAnswer, QueueOp,
    QueueOutcome, ReceiveMessages, SendEntry, SendMessages, VisibilityEntry,
};
use crate::queue::testing::{apply, queue, receive, send};

const DAY: u64 = 24 * 60 * 60 * 1_000;
const MESSAGES: usize = 2 * DUE_MAX + 100;
const DELAY: u64 = 5_000;
/// When the delays of [`delayed`] have ended.
const DUE: u64 = 1_000 + DELAY;

fn delayed(fifo: bool) -> Queue {
    let mut queue = queue(DAY);
    let configure =
        ConfigureQueue { version: 2, fifo, retention_ms: DAY, ..ConfigureQueue::default() };
    apply(&mut queue, 1_000, QueueOp::Configure(configure));
    let entries = (0..MESSAGES).map(|number| SendEntry {
        body: Bytes::from(number.to_string()),
        delay_ms: DELAY,
        group: if fifo { format!("g{}", number % 3) } else { String::new() },
        deduplication_id: number.to_string(),
        ..SendEntry::default()
    });
    let entries = entries.collect();
    apply(&mut queue, 1_000, QueueOp::Send(SendMessages { entries }));
    queue
}

#[test]
fn a_batch_ends_a_bounded_number_of_timers_but_readers_count_all() {
    let mut queue = delayed(false);
    assert!(
        !queue.timers_may_exceed_batch(Millis(DUE - 1))
            && queue.timers_may_exceed_batch(Millis(DUE))
    );
    let mut ended = Vec::new();
    while queue.timers_may_exceed_batch(Millis(DUE)) {
        let before = queue.timed_events();
        apply(&mut queue, DUE, QueueOp::Expire(ExpireMessages {}));
        ended.push((queue.timed_events() - before) as usize);
        assert_eq!(queue.counts(Millis(DUE)).visible as usize, MESSAGES);
        assert_eq!(queue.visible_count(Millis(DUE)) as usize, MESSAGES);
    }
    assert_eq!(ended, [DUE_MAX, DUE_MAX]);
    assert_eq!(queue.backlog.delayed(), 100, "one more batch is enough");
    receive(&mut queue, DUE, 10, 1_000);
    assert_eq!(queue.backlog.delayed(), 0);
}

#[test]
fn a_fifo_group_keeps_its_order_while_some_of_it_is_overdue() {
    let mut queue = delayed(true);
    let mut got: Vec<u64> = Vec::new();
    while got.len() < MESSAGES {
        let messages = receive(&mut queue, DUE, 10, 1_000);
        assert!(!messages.is_empty(), "after {}", got.len());
        let receipts: Vec<DeliveryReceipt> =
            messages.iter().filter_map(|message| message.receipt).collect();
        got.extend(receipts.iter().map(|receipt| receipt.sequence));
        apply(&mut queue, DUE, QueueOp::Delete(DeleteMessages { receipts }));
    }
    let group =
        |remainder: u64| got.iter().copied().filter(move |sequence| sequence % 3 == remainder);
    assert!((0..3).all(|remainder| group(remainder).is_sorted()));
}

/// An overdue message is still stored as in flight, but its receipt is no longer valid.
#[test]
fn a_receipt_ends_with_its_timeout_though_the_message_is_overdue() {
    let (_, receipt) = delayed_and_held();
    let entry = VisibilityEntry { receipt: Some(receipt), visibility_ms: 1_000 };
    let change = QueueOp::ChangeVisibility(ChangeVisibility { entries: vec![entry] });
    let delete = QueueOp::Delete(DeleteMessages { receipts: vec![receipt] });
    for (op, outcome) in
        [(change, QueueOutcome::NotInFlight), (delete, QueueOutcome::ReceiptExpired)]
    {
        let (mut queue, _) = delayed_and_held();
        let answer = apply(&mut queue, DUE, op);
        assert!(queue.backlog.in_flight() == 1, "it is not overdue");
        let QueueAnswer::Outcomes(reply) = answer else {
            panic!("{answer:?}");
        };
        assert_eq!(reply.outcomes, [i32::from(outcome)]);
    }
    // The attempt can be repeated, because no other consumer can have received the message.
    let (mut queue, _) = delayed_and_held();
    assert_eq!(attempt(&mut queue, DUE), receipt);
}

/// Receives one message under a fixed attempt id.
fn attempt(queue: &mut Queue, now_ms: u64) -> DeliveryReceipt {
    let receive = ReceiveMessages {
        max: 1,
        visibility_ms: DELAY,
        attempt: "a".into(),
        ..ReceiveMessages::default()
    };
    match apply(queue, now_ms, QueueOp::Receive(receive)) {
        QueueAnswer::Received(received) => received.messages[0].receipt.unwrap(),
        other => panic!("{other:?}"),
    }
}

/// Adds an in-flight message whose timer ends with all the others, but is processed last.
fn delayed_and_held() -> (Queue, DeliveryReceipt) {
    let mut queue = delayed(true);
    let entry =
        SendEntry { group: "held".into(), deduplication_id: "held".into(), ..SendEntry::default() };
    let entries = vec![entry];
    apply(&mut queue, 1_000, QueueOp::Send(SendMessages { entries }));
    let receipt = attempt(&mut queue, 1_000);
    (queue, receipt)
}

#[test]
fn an_overdue_message_that_expires_loses_its_timer() {
    let mut queue = delayed(false);
    apply(&mut queue, DUE, QueueOp::Expire(ExpireMessages {}));
    send(&mut queue, DUE, 1);
    for _ in 0..4 {
        apply(&mut queue, 1_000 + DAY, QueueOp::Expire(ExpireMessages {}));
    }
    assert_eq!((queue.backlog.len(), queue.backlog.delayed()), (1, 0));
    assert!(!queue.timers_need_tick(Millis(u64::MAX)));
}
