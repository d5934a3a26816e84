//! Tests the item store, the key-value machine behind tables and push endpoints.
//!
//! Each test applies commands to one machine, without Raft. They cover conditional writes, unique
//! aliases, atomic writes of several items, retries, limits and events. Some reload the machine
//! from its rows, to prove that these rules survive a restart.

use super::*;
use crate::Machine;
use crate::command::items::{ItemWrite, ItemsFull, ListItems, ReadItems, RemoveItem, WriteItems};

type Rows = Vec<(Bytes, Bytes)>;

fn apply(items: &mut Machine, op: ItemsOp) -> ItemsAnswer {
    let mut replies = items.apply(&CommandBatch {
        now_ms: 1_000,
        commands: vec![ItemsCommand::encoded(op)],
        ..CommandBatch::default()
    });
    let reply = replies.pop().and_then(MachineReply::into_message::<ItemsReply>);
    reply.and_then(|reply| reply.answer).unwrap()
}

fn name(name: u8) -> Bytes {
    Bytes::copy_from_slice(&[name; 16])
}

/// Writes an item. Returns its new version, or the key of the conflicting item.
fn put(items: &mut Machine, key: u8, alias: u8, version: u64) -> Result<u64, Option<Bytes>> {
    let put = PutItem {
        key: name(key),
        alias: name(alias),
        value: Bytes::copy_from_slice(&[key, alias]),
        version,
    };
    match apply(items, ItemsOp::Put(put)) {
        ItemsAnswer::Written(item) => Ok(item.version),
        ItemsAnswer::Conflict(conflict) => Err(conflict.item.map(|item| item.key)),
        other => panic!("{other:?}"),
    }
}

fn read(items: &mut Machine, read: ReadItems) -> Vec<u8> {
    match apply(items, ItemsOp::Read(read)) {
        ItemsAnswer::Found(found) => found.items.iter().map(|item| item.key[0]).collect(),
        other => panic!("{other:?}"),
    }
}

fn all() -> ReadItems {
    ReadItems { max: 10, ..ReadItems::default() }
}

#[test]
fn a_write_replaces_the_version_that_it_names() {
    let mut items = Machine::new(MachineKind::Items);
    assert_eq!(put(&mut items, 1, 11, 0), Ok(1));
    assert_eq!(put(&mut items, 1, 11, 0), Err(Some(name(1))));
    assert_eq!(put(&mut items, 1, 12, 1), Ok(2));
    assert_eq!(put(&mut items, 2, 22, 7), Err(None));
    // The first alias is free again, the second is not.
    assert_eq!(put(&mut items, 2, 11, 0), Ok(3));
    assert_eq!(put(&mut items, 3, 12, 0), Err(Some(name(1))));
    assert_eq!(put(&mut items, 2, 12, 3), Err(Some(name(1))));
    assert_eq!(read(&mut items, all()), [1, 2]);

    apply(&mut items, ItemsOp::Remove(RemoveItem { key: name(1) }));
    apply(&mut items, ItemsOp::Remove(RemoveItem { key: name(1) }));
    assert_eq!(put(&mut items, 2, 12, 3), Ok(4));
    // A version from before the removal does not match the new item.
    assert_eq!(put(&mut items, 1, 11, 0), Ok(5));
    assert_eq!(put(&mut items, 1, 11, 2), Err(Some(name(1))));
}

#[test]
fn items_are_read_by_key_or_in_creation_order() {
    let mut items = Machine::new(MachineKind::Items);
    for key in [3, 1, 2] {
        put(&mut items, key, key, 0).unwrap();
    }
    assert_eq!(read(&mut items, all()), [3, 1, 2]);
    let page = ReadItems { after: 1, max: 1, ..ReadItems::default() };
    assert_eq!(read(&mut items, page), [1]);
    for (key, found) in [(2, vec![2]), (4, vec![])] {
        let one = ReadItems { key: name(key), ..ReadItems::default() };
        assert_eq!(read(&mut items, one), found);
    }
}

#[test]
fn a_key_has_16_bytes() {
    let mut items = Machine::new(MachineKind::Items);
    for key in [&b""[..], b"short"] {
        let put = PutItem { key: Bytes::from_static(key), ..PutItem::default() };
        let commands = vec![ItemsCommand::encoded(ItemsOp::Put(put))];
        let replies = items.apply(&CommandBatch { commands, ..CommandBatch::default() });
        assert!(matches!(replies[0], MachineReply::Unintelligible), "{replies:?}");
    }
}

#[test]
fn rows_that_contradict_each_other_are_rejected() {
    let mut items = Machine::new(MachineKind::Items);
    for key in 1..4 {
        put(&mut items, key, key + 10, 0).unwrap();
    }
    let rows = items.rows().into_iter().map(|row| (row.key, row.value.encode()));
    let rows: Rows = rows.collect();
    let load = |rows| Machine::load(MachineKind::Items, rows);
    assert_eq!(load(rows.clone()).unwrap().digest(), items.digest());
    let changed = |change: &dyn Fn(&mut Rows)| {
        let mut rows = rows.clone();
        change(&mut rows);
        load(rows).is_err()
    };
    assert!(changed(&|rows| drop(rows.remove(0))), "without the meta row");
    assert!(changed(&|rows| rows.push(rows[2].clone())), "an item twice");
    assert!(changed(&|rows| rows[1].1 = rows[2].1.clone()), "under another's number");
    assert!(changed(&|rows| rows[1].1 = Bytes::new()), "without a key");
}

/// Writes values of one byte, or removes items. Each has its key, its version and its value.
fn write(items: &mut Machine, writes: &[(u8, u64, Option<u8>)], items_max: u32) -> ItemsAnswer {
    let writes = writes.iter().map(|(key, version, value)| ItemWrite {
        key: name(*key),
        version: *version,
        stays: false,
        value: value.map(|value| Bytes::copy_from_slice(&[value])),
    });
    let write = WriteItems {
        writes: writes.collect(),
        items_max,
        bytes_max: u64::from(items_max),
        ..WriteItems::default()
    };
    apply(items, ItemsOp::Write(write))
}

fn key_of_conflict(answer: &ItemsAnswer) -> Option<u8> {
    match answer {
        ItemsAnswer::Conflict(conflict) => conflict.item.as_ref().map(|item| item.key[0]),
        other => panic!("{other:?}"),
    }
}

#[test]
fn several_items_are_written_or_none() {
    let mut items = Machine::new(MachineKind::Items);
    let done = ItemsAnswer::Done(ItemsDone {});
    assert_eq!(write(&mut items, &[(2, 0, Some(1)), (1, 0, Some(1))], 9), done);
    // The second item already exists.
    let answer = write(&mut items, &[(3, 0, Some(1)), (1, 0, Some(2))], 9);
    assert_eq!(key_of_conflict(&answer), Some(1));
    assert_eq!(read(&mut items, all()), [2, 1]);
    // The first write assigned the versions in the order of its items.
    assert_eq!(write(&mut items, &[(2, 1, None), (1, 2, Some(2)), (4, 0, None)], 9), done);
    assert_eq!(read(&mut items, all()), [1]);
    assert_eq!(key_of_conflict(&write(&mut items, &[(2, 1, None)], 9)), None);
    let stays = ItemWrite { key: name(1), version: 3, stays: true, value: None };
    let stays = |version| {
        let writes = vec![ItemWrite { version, ..stays.clone() }];
        ItemsOp::Write(WriteItems { writes, ..WriteItems::default() })
    };
    assert_eq!(apply(&mut items, stays(3)), done);
    assert_eq!(key_of_conflict(&apply(&mut items, stays(2))), Some(1));
    assert_eq!(read(&mut items, all()), [1]);
}

#[test]
fn limits_reject_only_growth() {
    let mut items = Machine::new(MachineKind::Items);
    let (done, full) = (ItemsAnswer::Done(ItemsDone {}), ItemsAnswer::Full(ItemsFull {}));
    assert_eq!(write(&mut items, &[(1, 0, Some(1)), (2, 0, Some(1))], 2), done);
    assert_eq!(write(&mut items, &[(3, 0, Some(1))], 2), full);
    assert_eq!(write(&mut items, &[(3, 0, Some(1)), (1, 1, None)], 2), done);
    // A write that adds nothing succeeds even under a lower limit.
    assert_eq!(write(&mut items, &[(2, 2, Some(5))], 1), done);
    assert_eq!(read(&mut items, all()), [2, 3]);
}

#[test]
fn items_are_listed_in_the_order_of_their_keys() {
    let mut items = Machine::new(MachineKind::Items);
    for key in [7, 3, 5, 1] {
        put(&mut items, key, key, 0).unwrap();
    }
    let list = |first, last, max| ListItems { first: name(first), last: name(last), max };
    for (request, keys, more) in [
        (list(0, 255, 9), vec![1, 3, 5, 7], false),
        (list(0, 255, 2), vec![1, 3], true),
        (list(3, 5, 9), vec![3, 5], false),
        (list(8, 9, 9), vec![], false),
    ] {
        let op = ItemsOp::List(request);
        let queried = items.as_items().unwrap().query(&ItemsCommand::encoded(op.clone()));
        let queried: ItemsReply = queried.unwrap().into_message().unwrap();
        let ItemsAnswer::Found(found) = apply(&mut items, op) else {
            panic!("items are found");
        };
        assert_eq!(found.items.iter().map(|item| item.key[0]).collect::<Vec<_>>(), keys);
        assert_eq!(found.more, more);
        assert_eq!(queried.answer, Some(ItemsAnswer::Found(found)));
    }
    let remove = ItemsOp::Remove(RemoveItem { key: name(1) });
    assert!(items.as_items().unwrap().query(&ItemsCommand::encoded(remove)).is_none());
}

/// Creates and removes an item, and retries the creation after a pause. Returns whether the item
/// exists again.
fn is_recreated(pause_ms: u64) -> bool {
    let create = ItemsOp::Write(WriteItems {
        writes: vec![ItemWrite { key: name(1), value: Some(Bytes::new()), ..ItemWrite::default() }],
        items_max: 1,
        bytes_max: 1,
        invocation: name(9),
        parameters: 7,
    });
    let batch = |now_ms, op| CommandBatch {
        now_ms,
        commands: vec![ItemsCommand::encoded(op)],
        ..CommandBatch::default()
    };
    let mut items = Machine::new(MachineKind::Items);
    items.apply(&batch(1_000, create.clone()));
    items.apply(&batch(1_000, ItemsOp::Remove(RemoveItem { key: name(1) })));
    let rows = items.rows().into_iter().map(|row| (row.key, row.value.encode()));
    let mut items = Machine::load(MachineKind::Items, rows.collect::<Rows>()).unwrap();
    let reply = items.apply(&batch(1_000 + pause_ms, create)).pop();
    let answer = reply.and_then(MachineReply::into_message::<ItemsReply>).unwrap().answer;
    assert_eq!(answer, Some(ItemsAnswer::Done(ItemsDone {})));
    !read(&mut items, all()).is_empty()
}

#[test]
fn a_repeated_write_takes_effect_once_although_its_item_has_changed() {
    assert!(!is_recreated(599_999));
    assert!(is_recreated(600_000));
}

#[test]
fn work_wakes_the_leader_and_prevents_parking() {
    let mut items = Machine::new(MachineKind::Items);
    let may_park = |items: &Machine| items.parked_messages(Millis(0)).is_some();
    put(&mut items, 1, 11, 0).unwrap();
    assert!(may_park(&items) && items.take_wakes().is_empty());
    let key = Bytes::from(WORK_PREFIX.repeat(4));
    for version in [0, 2] {
        let put = PutItem { key: key.clone(), version, ..PutItem::default() };
        apply(&mut items, ItemsOp::Put(put));
        assert_eq!(items.take_wakes(), [WorkerWake::WorkItem].into());
    }
    let rows = items.rows().into_iter().map(|row| (row.key, row.value.encode()));
    let loaded = Machine::load(MachineKind::Items, rows.collect::<Rows>()).unwrap();
    assert!(!may_park(&items) && !may_park(&loaded));
    apply(&mut items, ItemsOp::Remove(RemoveItem { key }));
    assert!(may_park(&items) && items.take_wakes().is_empty());
}

#[test]
fn an_event_is_stored_with_its_cause_and_only_once() {
    let mut items = Machine::new(MachineKind::Items);
    let announce = |cause| {
        ItemsOp::Announce(AnnounceEvent { event: ItemEvent::default(), cause: Some(cause) })
    };
    let numbers = |items: &Machine| -> Vec<u64> {
        items.as_items().unwrap().events().map(|(number, _)| number).collect()
    };
    let put = EventCause::Put(PutItem { key: name(1), ..PutItem::default() });
    let remove = EventCause::Remove(RemoveItem { key: name(1) });
    for cause in [put.clone(), remove, EventCause::Outside(name(2))] {
        for is_first in [true, false] {
            apply(&mut items, announce(cause.clone()));
            assert_eq!(items.take_wakes().contains(&WorkerWake::Outbox), is_first);
        }
    }
    apply(&mut items, ItemsOp::Announced(1));
    let rows = items.rows().into_iter().map(|row| (row.key, row.value.encode()));
    let mut items = Machine::load(MachineKind::Items, rows.collect::<Rows>()).unwrap();
    assert_eq!(numbers(&items), [2, 3]);
    assert!(items.parked_messages(Millis(0)).is_none());
    for key in 2..super::EVENTS_MAX as u128 {
        apply(&mut items, announce(EventCause::Outside(key.to_le_bytes().to_vec().into())));
    }
    assert!(matches!(apply(&mut items, announce(put)), ItemsAnswer::Full(_)));
    assert!(items.as_items().unwrap().get(&[1; 16]).is_none());
    apply(&mut items, ItemsOp::Announced(u64::MAX));
    assert!(items.parked_messages(Millis(0)).is_some());
}
