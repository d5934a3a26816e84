//! Tests that the catalog stores each shard of a stream as its own row.
//!
//! The fixture reshards a stream, and restarts the catalog from its checkpoints after each step.
//! The stream must come back unchanged, and closing one of many shards must write only a few bytes.

use bytes::Bytes;
use prost::Message as _;

use super::*;
use crate::command::CommandBatch;
use crate::command::catalog::{
    CatalogCommand, CatalogOp, CatalogReply, CreateResource, NodeRecord, SetStream, ShardPhase,
};
use crate::{Machine, MachineKind, tables};

/// A catalog with one stream, and the rows of its checkpoints.
struct Fixture {
    catalog: Machine,
    rows: BTreeMap<Bytes, Bytes>,
}

fn key() -> ResourceKey {
    ResourceKey::default().with_type(ResourceType::Stream)
}

impl Fixture {
    fn new(shards: u32) -> Fixture {
        let mut fixture =
            Fixture { catalog: Machine::new(MachineKind::Catalog), rows: BTreeMap::new() };
        fixture.apply(CatalogOp::RegisterNode(NodeRecord { node_id: 1, ..NodeRecord::default() }));
        let shard = |number| ShardRecord { number, ..ShardRecord::default() };
        fixture.apply(CatalogOp::CreateResource(CreateResource {
            key: Some(key()),
            stream: Some(StreamRecord {
                shards: (0..shards).map(shard).collect(),
                ..StreamRecord::default()
            }),
            ..CreateResource::default()
        }));
        fixture
    }

    /// Returns whether the catalog accepted the operation.
    fn apply(&mut self, op: CatalogOp) -> bool {
        let mut replies = self.catalog.apply(&CommandBatch {
            now_ms: 1_000,
            commands: vec![CatalogCommand::new(Bytes::new(), op).encode_to_vec().into()],
            ..CommandBatch::default()
        });
        let reply = replies.remove(0).into_message::<CatalogReply>();
        reply.is_some_and(|reply| !matches!(reply.answer, Some(CatalogAnswer::Rejected(_))))
    }

    fn record(&self) -> &ResourceRecord {
        self.catalog.as_catalog().unwrap().resource(&key()).unwrap()
    }

    fn stream(&self) -> &StreamRecord {
        self.record().stream.as_ref().unwrap()
    }

    fn change(&mut self, change: impl FnOnce(&mut Vec<ShardRecord>)) -> bool {
        let mut stream = self.stream().clone();
        change(&mut stream.shards);
        let set = SetStream::new(self.record(), Some(stream));
        self.apply(CatalogOp::SetStream(set))
    }

    fn split_all(&mut self) -> bool {
        self.change(|shards| {
            let count = shards.len() as u32;
            shards.iter_mut().for_each(|shard| shard.set_phase(ShardPhase::Closing));
            shards.extend((0..2 * count).map(|child| ShardRecord {
                number: count + child,
                parents: vec![child / 2],
                phase: ShardPhase::Awaited.into(),
                ..ShardRecord::default()
            }));
        })
    }

    fn end(&mut self, number: u32) -> bool {
        self.apply(CatalogOp::EndShard(EndShard {
            key: Some(key()),
            group: self.stream().shard(number).unwrap().group,
            ..EndShard::default()
        }))
    }

    /// Takes a checkpoint, compares it with a scan, and restarts from it. Returns its bytes.
    fn restart(&mut self) -> usize {
        let delta = self.catalog.take_delta();
        let bytes = delta.puts.iter().map(|row| row.value.encode().len()).sum();
        self.rows.retain(|key, _| !delta.deletes.contains(key));
        self.rows.extend(delta.puts.into_iter().map(|row| (row.key, row.value.encode())));
        let (mut cursor, mut scanned) = (self.catalog.scan(), Vec::new());
        while !cursor.is_done() {
            let rows = self.catalog.next_rows(&mut cursor, 500);
            scanned.extend(rows.into_iter().map(|row| (row.key, row.value.encode())));
        }
        scanned.sort();
        assert_eq!(scanned, Vec::from_iter(self.rows.clone()));
        let loaded = Machine::load(MachineKind::Catalog, scanned).unwrap();
        let [before, after] = [&self.catalog, &loaded].map(|machine| {
            (machine.as_catalog().unwrap().resource(&key()), machine.memory_bytes())
        });
        assert_eq!(before, after);
        self.catalog = loaded;
        bytes
    }

    fn shard_rows(&mut self) -> usize {
        self.restart();
        self.rows.keys().filter(|key| key[0] == tables::SHARDS).count()
    }
}

#[test]
fn closing_one_of_many_shards_writes_little() {
    let mut fixture = Fixture::new(400);
    assert_eq!(fixture.shard_rows(), 400);
    assert!(fixture.split_all());
    assert_eq!(fixture.shard_rows(), 1_200);
    assert!(fixture.end(7));
    assert!((1..300).contains(&fixture.restart()));
    let phases = [7, 8, 414, 415, 416].map(|index| fixture.stream().shards[index].phase());
    use ShardPhase::{Awaited, Closed, Closing, Open};
    assert_eq!(phases, [Closed, Closing, Open, Open, Awaited]);
    // Neither a repeat nor a report about an open shard has an effect.
    assert!(fixture.end(7) && fixture.end(414));
    assert_eq!(fixture.restart(), 0);

    assert!(fixture.change(|shards| drop(shards.remove(7))));
    assert_eq!(fixture.shard_rows(), 1_199);
    assert_eq!(fixture.catalog.as_catalog().unwrap().groups().count(), 1_199);
    assert!(fixture.apply(CatalogOp::DeleteResource(key())));
    assert_eq!(fixture.shard_rows(), 0);
}

#[test]
fn groups_are_found_among_intermediate_shards() {
    for has_group in 0..256 {
        let shard = |index: u64| ShardRecord {
            group: (has_group >> index & 1) * (index + 1),
            ..ShardRecord::default()
        };
        let stream =
            StreamRecord { shards: (0..8).map(shard).collect(), ..StreamRecord::default() };
        for group in 1..10 {
            let expected = stream.shards.iter().find(|shard| shard.group == group);
            assert_eq!(stream.shard_of_group(group), expected);
        }
    }
}
