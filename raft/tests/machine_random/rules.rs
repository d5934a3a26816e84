//! Checks SQS's delivery guarantees on the queue machine, from its commands and replies alone.
//!
//! Simulated consumers receive messages, and fail at random before deleting them. No message may be
//! lost or held by two consumers, and FIFO groups must keep their order. Unlike `model`, these
//! tests share no logic with the machine, so they catch a mistake that both have.

use std::collections::{BTreeMap, BTreeSet};

use prost::Message;
use raft::command::CommandBatch;
use raft::command::queue::{
    ChangeVisibility, ConfigureQueue, DeleteMessages, DeliveryReceipt, QueueAnswer, QueueCommand,
    QueueOp, QueueReply, ReceiveMessages, ReceivedMessages, SendEntry, SendMessages,
    VisibilityEntry,
};
use raft::machine::{Machine, MachineKind};

use crate::common::random::SplitMix64;
use crate::machine_random::SEEDS;

/// How long consumers hold a message.
const VISIBILITY_MS: u64 = 1_000;

pub(crate) fn apply(machine: &mut Machine, now_ms: u64, op: QueueOp) -> QueueAnswer {
    let command = QueueCommand { op: Some(op), ..QueueCommand::default() };
    let batch =
        CommandBatch { now_ms, seed: now_ms, commands: vec![command.encode_to_vec().into()] };
    let reply = machine.apply(&batch).pop().expect("a reply for each command");
    let answer = reply.message::<QueueReply>().and_then(|reply| reply.answer.clone());
    answer.unwrap_or_else(|| panic!("{reply:?}"))
}

pub(crate) fn new_queue(fifo: bool) -> Machine {
    let mut machine = Machine::new(MachineKind::Queue);
    let settings =
        ConfigureQueue { version: 1, fifo, retention_ms: 345_600_000, ..Default::default() };
    apply(&mut machine, 0, QueueOp::Configure(settings));
    machine
}

fn receive(machine: &mut Machine, now: u64, max: u32) -> ReceivedMessages {
    let receive =
        ReceiveMessages { max, visibility_ms: VISIBILITY_MS, ..ReceiveMessages::default() };
    match apply(machine, now, QueueOp::Receive(receive)) {
        QueueAnswer::Received(received) => received,
        other => panic!("{other:?}"),
    }
}

pub(crate) fn delete(machine: &mut Machine, now: u64, receipt: DeliveryReceipt) {
    apply(machine, now, QueueOp::Delete(DeleteMessages { receipts: vec![receipt] }));
}

/// Although consumers fail at random, each message is deleted in the end. None is delivered after
/// its deletion, and none is held by two consumers at once.
#[test]
fn standard_queues_lose_nothing() {
    for seed in SEEDS {
        let mut random = SplitMix64(seed);
        let mut machine = new_queue(false);
        let (mut sent, mut deleted) = (BTreeSet::new(), BTreeSet::new());
        let mut held: BTreeMap<u64, u64> = BTreeMap::new();
        let mut now = 1_000;
        while deleted.len() < 300 {
            now += random.below(200);
            if sent.len() < 300 {
                let delay_ms = if random.chance(20) { random.below(2_000) } else { 0 };
                let entry = SendEntry { body: "x".into(), delay_ms, ..SendEntry::default() };
                let answer =
                    apply(&mut machine, now, QueueOp::Send(SendMessages { entries: vec![entry] }));
                let QueueAnswer::Sent(entries) = answer else { panic!("{answer:?}") };
                sent.extend(entries.entries.iter().map(|entry| entry.sequence));
            }
            let max = random.below(10) as u32 + 1;
            for message in receive(&mut machine, now, max).messages {
                let receipt = message.receipt.expect("a receipt");
                assert!(!deleted.contains(&receipt.sequence), "seed {seed}: came back");
                let until = held.insert(receipt.sequence, now + VISIBILITY_MS);
                assert!(until.is_none_or(|until| until <= now), "seed {seed}: held by two");
                if random.chance(60) {
                    delete(&mut machine, now, receipt);
                    deleted.insert(receipt.sequence);
                }
            }
            assert!(now < 10_000_000, "seed {seed}: messages are missing");
        }
        assert_eq!(sent, deleted, "seed {seed}");
    }
}

/// Each FIFO group's messages are deleted in send order. No message is delivered while an earlier
/// receive holds a message before it in its group.
#[test]
fn fifo_groups_keep_their_order_and_lock() {
    for seed in SEEDS {
        let mut random = SplitMix64(seed);
        let mut machine = new_queue(true);
        for number in 0..300 {
            let entry = SendEntry {
                body: number.to_string().into(),
                group: format!("g{}", random.below(4)),
                deduplication_id: number.to_string(),
                ..SendEntry::default()
            };
            apply(&mut machine, 1, QueueOp::Send(SendMessages { entries: vec![entry] }));
        }
        let mut done: BTreeMap<String, Vec<u64>> = BTreeMap::new();
        // For each group, the sequences that consumers hold, and their deadlines.
        let mut held: BTreeMap<String, BTreeMap<u64, u64>> = BTreeMap::new();
        let (mut now, mut before_others) = (1_000, 0);
        while done.values().map(Vec::len).sum::<usize>() < 300 {
            now += random.below(300);
            held.values_mut().for_each(|held| held.retain(|_, until| *until > now));
            let earlier = held.clone();
            let max = random.below(10) as u32 + 1;
            let received = receive(&mut machine, now, max);
            // A consumer works in order and stops at the first message that it fails on.
            let mut failed = BTreeSet::new();
            for message in received.messages {
                let receipt = message.receipt.expect("a receipt");
                let group = message.group;
                let others = earlier.get(&group).into_iter().flat_map(BTreeMap::keys);
                let first = others.min().copied().unwrap_or(u64::MAX);
                let is_free = first == u64::MAX || receipt.sequence < first;
                assert!(is_free, "seed {seed}: {group} is locked by {first}");
                before_others += usize::from(first < u64::MAX);
                let holds = held.entry(group.clone()).or_default();
                holds.insert(receipt.sequence, now + VISIBILITY_MS);
                if random.chance(30) || failed.contains(&group) {
                    if random.chance(30) {
                        extend(&mut machine, now, receipt);
                        holds.insert(receipt.sequence, now + 3 * VISIBILITY_MS);
                    }
                    failed.insert(group);
                    continue;
                }
                delete(&mut machine, now, receipt);
                holds.remove(&receipt.sequence);
                done.entry(group).or_default().push(receipt.sequence);
            }
            assert!(now < 10_000_000, "seed {seed}: messages are missing");
        }
        assert!(done.values().all(|group| group.is_sorted()), "seed {seed}: {done:?}");
        assert!(before_others > 0, "seed {seed}");
    }
}

/// Extends a message's visibility timeout.
fn extend(machine: &mut Machine, now: u64, receipt: DeliveryReceipt) {
    let entry = VisibilityEntry { receipt: Some(receipt), visibility_ms: 3 * VISIBILITY_MS };
    let change = ChangeVisibility { entries: vec![entry] };
    apply(machine, now, QueueOp::ChangeVisibility(change));
}
