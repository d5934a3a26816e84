//! Turns the input lines of a queue script into commands for a queue partition.
//!
//! Omitted arguments get defaults, so that a script shows only what matters to it. `mod.rs` lists
//! the verbs and their arguments.

use bytes::Bytes;
use raft_machine::command::queue::{
    AcceptMessages, AcknowledgeOutbox, BodyEdit, ChangeVisibility, ClaimEntry, ClaimIds,
    ConfigureQueue, DeleteMessages, DeliveryReceipt, ExpireMessages, FenceSend, IncomingMessage,
    MessageToMove, MoveMessages, PurgeMessages, QueueOp, ReceiveMessages, SelectAction,
    SelectEntry, SelectMessages, SendEntry, SendMessages, SetLevel, UndoReceive, VisibilityEntry,
};

use crate::line::{ScriptLine, number, span, value};

pub(super) fn op(line: &ScriptLine) -> QueueOp {
    match line.verb {
        "configure" => configure(line),
        "send" => send(line),
        "receive" => QueueOp::Receive(ReceiveMessages {
            max: line.number("max").map_or(10, |max| max as u32),
            visibility_ms: span(line.value("visibility").unwrap_or("30s")),
            receives_max: line.number("receives-max").map_or(0, |max| max as u32),
            dead_letters: numbers(line.value("dead-letters")),
            attempt: line.value("attempt").unwrap_or_default().to_owned(),
            again: line.words().contains(&"again"),
            partitions: 1,
            ..ReceiveMessages::default()
        }),
        "expire" => QueueOp::Expire(ExpireMessages {}),
        "fence" => QueueOp::Fence(FenceSend {}),
        "claim" => QueueOp::Claim(ClaimIds {
            entries: ["x", "y"]
                .into_iter()
                .filter_map(|id| {
                    Some(ClaimEntry {
                        deduplication_id: id.to_owned(),
                        place: line.number(id)?,
                        renews: line.words().contains(&"renew"),
                    })
                })
                .collect(),
        }),
        "set-level" => QueueOp::SetLevel(SetLevel { to: number(line.words()[0]) as u32 }),
        "acknowledge" => QueueOp::Acknowledge(AcknowledgeOutbox {
            target: number(line.words()[0]),
            up_to: line.number("up-to").expect("a number"),
            returned: line.words().contains(&"returned"),
        }),
        "select" => select(line),
        "accept" => accept(line),
        "move" => QueueOp::Move(MoveMessages {
            task: number(line.words()[0]),
            messages: moved(line).collect(),
            close: line.words().contains(&"close"),
        }),
        "delete" => QueueOp::Delete(DeleteMessages { receipts: receipts(line).collect() }),
        "visibility" => QueueOp::ChangeVisibility(ChangeVisibility { entries: visibilities(line) }),
        "undo" => QueueOp::UndoReceive(UndoReceive {
            entries: visibilities(line),
            attempt: line.value("attempt").unwrap_or_default().to_owned(),
        }),
        "purge" => QueueOp::Purge(PurgeMessages { forced: line.words().contains(&"forced") }),
        verb => panic!("no such verb: {verb}"),
    }
}

/// Parses a comma-separated list of numbers.
fn numbers(text: Option<&str>) -> Vec<u64> {
    let numbers = text.into_iter().flat_map(|text| text.split(','));
    numbers.map(number).collect()
}

fn select(line: &ScriptLine) -> QueueOp {
    let action = match line.words()[0] {
        "redrive" => SelectAction::Redrive,
        "delete" => SelectAction::Delete,
        "release" => SelectAction::Release,
        action => panic!("no such action: {action}"),
    };
    let entries = line.words().iter().filter_map(|word| {
        let (sequence, target) = word.split_once('=').unwrap_or((word, ""));
        Some(SelectEntry {
            sequence: sequence.parse().ok()?,
            target: target.parse().ok(),
            edit: line
                .number("edit")
                .map(|bytes| BodyEdit { body: vec![b'e'; bytes as usize], ..BodyEdit::default() }),
        })
    });
    QueueOp::Select(SelectMessages {
        action: action.into(),
        entries: entries.collect(),
        dry_run: line.words().contains(&"dry"),
    })
}

fn accept(line: &ScriptLine) -> QueueOp {
    let pairs = line.words().iter().filter_map(|word| word.split_once('='));
    let numbers = pairs.filter_map(|(name, body)| Some((name.parse().ok()?, body)));
    let messages = numbers.map(|(number, body): (u64, &str)| IncomingMessage {
        number,
        // The id is a version 4 UUID made from the body's bytes.
        message_id: uuid(body),
        body: body.to_owned().into(),
        attributes: Bytes::new(),
        sent_ms: line.value("sent").map_or(0, span),
        first_received_ms: line.value("received").map_or(0, span),
        group: line.value("group").unwrap_or_default().to_owned(),
        deduplication_id: String::new(),
        made_new: line.words().contains(&"new"),
        published: line.words().contains(&"published"),
        delay_ms: line.value("delay").map_or(0, span),
    });
    QueueOp::Accept(AcceptMessages {
        origin: line.number("origin").expect("an origin"),
        messages: messages.collect(),
        ended_before: line.number("ended-before").unwrap_or_default(),
    })
}

pub(super) fn moved(line: &ScriptLine) -> impl Iterator<Item = MessageToMove> {
    let pairs = line.words().iter().filter_map(|word| word.split_once('='));
    pairs.map(|(sequence, target)| MessageToMove {
        sequence: number(sequence),
        target: number(target),
    })
}

fn uuid(body: &str) -> Bytes {
    let mut id = [0; 16];
    id.iter_mut().zip(body.bytes()).for_each(|(to, from)| *to = from);
    id[6] = 0x40;
    id[8] = 0x80;
    Bytes::copy_from_slice(&id)
}

fn configure(line: &ScriptLine) -> QueueOp {
    QueueOp::Configure(ConfigureQueue {
        version: line.number("version").expect("a version"),
        fifo: line.words().contains(&"fifo"),
        retention_ms: span(line.value("retention").unwrap_or("4d")),
        deduplicate_by_group: line.words().contains(&"by-group"),
        delay_ms: line.value("delay").map(span),
        partitions: line.number("partitions").unwrap_or(1) as u32,
    })
}

fn send(line: &ScriptLine) -> QueueOp {
    let entries = line.words().split(|word| *word == "+").map(|words| SendEntry {
        body: Bytes::copy_from_slice(value(words, "body").expect("a body").as_bytes()),
        attributes: Bytes::new(),
        delay_ms: value(words, "delay").map_or(0, span),
        group: value(words, "group").unwrap_or("").to_owned(),
        deduplication_id: value(words, "dedup").unwrap_or("").to_owned(),
    });
    QueueOp::Send(SendMessages { entries: entries.collect() })
}

pub(super) fn many(line: &ScriptLine) -> QueueOp {
    let count = number(line.words()[0]);
    let entries = (0..count).map(|number| SendEntry {
        body: "x".into(),
        attributes: Bytes::new(),
        delay_ms: line.value("delay").map_or(0, span),
        group: line.value("group").unwrap_or("").to_owned(),
        deduplication_id: format!("many-{number}"),
    });
    QueueOp::Send(SendMessages { entries: entries.collect() })
}

fn receipts(line: &ScriptLine) -> impl Iterator<Item = DeliveryReceipt> {
    line.words().iter().filter(|word| !word.starts_with("call=")).map(|word| receipt(word))
}

pub(super) fn receipt(text: &str) -> DeliveryReceipt {
    let (sequence, delivery) = text.split_once('.').expect("sequence.delivery");
    DeliveryReceipt { sequence: number(sequence), delivery: number(delivery) as u32 }
}

fn visibilities(line: &ScriptLine) -> Vec<VisibilityEntry> {
    let words = line.words().iter().filter(|word| word.starts_with(char::is_numeric));
    let entries = words.map(|word| {
        let (text, timeout) = word.split_once('=').expect("receipt=timeout");
        VisibilityEntry { receipt: Some(receipt(text)), visibility_ms: span(timeout) }
    });
    entries.collect()
}
