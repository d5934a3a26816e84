//! Tests that a long queue backlog takes little memory, and is still delivered intact and in order.
//!
//! A message is *cold* when its payload is in a file, and memory holds only a few bytes about it.
//! The tests drive a queue machine and a payload store directly, through checkpoints and restarts.

use std::sync::Arc;

use bytes::Bytes;
use prost::Message as _;
use raft::command::CommandBatch;
use raft::command::queue::{
    ConfigureQueue, DeleteMessages, ExpireMessages, QueueAnswer, QueueCommand, QueueOp, QueueReply,
    ReceiveMessages, SendEntry, SendMessages,
};
use raft::env::real::StdDisk;
use raft::machine::queue::Queue;
use raft::machine::{Delta, Machine, MachineKind, MachineReply};
use raft::store::{BlobOptions, BlobStore, MemoryStore};
use raft::types::{GroupId, Millis};

const GROUP: GroupId = GroupId(7);
const RETENTION_MS: u64 = 3_600_000;

struct Replica {
    machine: Machine,
    store: BlobStore,
    now_ms: u64,
    directory: tempfile::TempDir,
}

impl Replica {
    fn new(fifo: bool) -> Replica {
        let directory = tempfile::tempdir().unwrap();
        let options = BlobOptions { bytes_min: 1, file_bytes: 400_000, ..BlobOptions::default() };
        let rows = Arc::new(MemoryStore::default());
        let mut replica = Replica {
            machine: Machine::new(MachineKind::Queue),
            store: BlobStore::open(rows, Arc::new(StdDisk), directory.path(), options).unwrap(),
            now_ms: 1_000,
            directory,
        };
        let settings = ConfigureQueue {
            version: 1,
            fifo,
            retention_ms: RETENTION_MS,
            ..ConfigureQueue::default()
        };
        replica.write(Delta::whole(Vec::new()));
        replica.apply(None, QueueOp::Configure(settings));
        replica
    }

    fn queue(&self) -> &Queue {
        self.machine.as_queue().unwrap()
    }

    fn apply(&mut self, invocation: Option<u128>, op: QueueOp) -> QueueAnswer {
        let command = QueueCommand {
            invocation: invocation.iter().flat_map(|id| id.to_be_bytes()).collect(),
            op: Some(op),
        };
        self.now_ms += 1;
        let batch = CommandBatch {
            now_ms: self.now_ms,
            seed: !self.now_ms,
            commands: vec![command.encode_to_vec().into()],
        };
        let reply = match self.machine.apply(&batch).remove(0) {
            MachineReply::Pending(pending) => pending.read().unwrap(),
            reply => reply,
        };
        reply.message::<QueueReply>().unwrap().answer.clone().unwrap()
    }

    fn tick(&mut self) {
        self.apply(None, QueueOp::Expire(ExpireMessages {}));
    }

    fn checkpoint(&mut self) {
        let delta = self.machine.take_delta();
        self.write(delta);
    }

    /// Writes a delta, and evicts its payloads in batches that do not align with the chunks.
    fn write(&mut self, delta: Delta) {
        for part in self.store.write(GROUP, Bytes::new(), delta).unwrap().chunks(1_000) {
            self.machine.evict_payloads(part.to_vec(), 0);
        }
    }

    fn restart(&mut self) {
        self.checkpoint();
        self.machine = self.store.load_machine(GROUP, MachineKind::Queue).unwrap().unwrap().1;
    }
}

fn body(number: u64) -> Bytes {
    number.to_string().repeat(1 + number as usize % 7).into()
}

/// Returns a send of ten numbered messages, starting at `10 * batch`.
fn send(batch: u64, group: &str, is_delayed: bool) -> QueueOp {
    let entries = (batch * 10..batch * 10 + 10).map(|number| SendEntry {
        body: body(number),
        group: group.to_owned(),
        delay_ms: u64::from(is_delayed) * (5_000 + number % 3 * 5_000),
        ..SendEntry::default()
    });
    let entries = entries.collect();
    QueueOp::Send(SendMessages { entries })
}

#[test]
fn every_kind_of_backlog_becomes_cold_and_is_delivered_in_order() {
    const MESSAGES: u64 = 10_000;
    for (fifo, group, is_delayed, bytes_max) in [
        (false, "", false, 5),
        (false, "", true, 5),
        (false, "tenant", false, 20),
        (true, "group", false, 20),
    ] {
        let mut replica = Replica::new(fifo);
        for batch in 0..MESSAGES / 10 {
            replica.apply(None, send(batch, group, is_delayed));
        }
        for _ in 0..4 {
            replica.checkpoint();
            replica.now_ms += 5_000;
            replica.tick();
        }
        let state = |machine: &Machine| (machine.digest(), machine.message_bytes());
        let expected = state(&replica.machine);
        let rewrite = |replica: &mut Replica| replica.write(Delta::whole(replica.machine.rows()));
        for step in [Replica::checkpoint, Replica::restart, rewrite, Replica::restart] {
            step(&mut replica);
            assert_eq!(replica.queue().cold_count(), MESSAGES);
            let bytes = replica.machine.memory_bytes();
            assert!(bytes < MESSAGES * bytes_max, "{bytes} bytes");
            assert_eq!(state(&replica.machine), expected);
        }
        for batch in 0..MESSAGES / 10 {
            let receive = QueueOp::Receive(ReceiveMessages {
                max: 10,
                visibility_ms: 1_000,
                ..ReceiveMessages::default()
            });
            let QueueAnswer::Received(received) = replica.apply(None, receive) else {
                panic!("no messages");
            };
            let messages = received.messages.iter();
            let bodies = messages.clone().map(|message| message.body.clone());
            assert!(bodies.eq((batch * 10..batch * 10 + 10).map(body)));
            let receipts = messages.filter_map(|message| message.receipt).collect();
            replica.apply(None, QueueOp::Delete(DeleteMessages { receipts }));
            match batch % 300 {
                299 => replica.restart(),
                rest if rest % 30 == 0 => replica.checkpoint(),
                _ => {}
            }
            assert_eq!(replica.queue().cold_count(), MESSAGES - batch * 10 - 10);
        }
        assert_eq!(replica.machine.memory_bytes(), 0);
    }
}

#[test]
fn an_idle_backlog_drops_its_replies_and_then_its_messages() {
    let mut replica = Replica::new(false);
    for batch in 0..13_000 {
        assert_eq!(replica.queue().wants_checkpoint(), batch * 10 > 65_536);
        replica.apply(Some(batch.into()), send(batch, "", false));
    }
    replica.restart();
    assert!(!replica.queue().wants_checkpoint());
    let next_tick = |replica: &Replica| replica.queue().next_tick(Millis(replica.now_ms));
    replica.now_ms = next_tick(&replica).unwrap().0;
    replica.tick();
    assert_eq!(replica.queue().cold_count(), 130_000);
    assert!(replica.machine.memory_bytes() < 130_000 * 5);

    replica.now_ms = next_tick(&replica).unwrap().0 + 99;
    replica.tick();
    assert_eq!(replica.queue().cold_count(), 130_000 - 1_010);
    replica.now_ms += RETENTION_MS;
    while next_tick(&replica).is_some() {
        replica.tick();
    }
    assert!(replica.queue().wants_checkpoint() && replica.machine.memory_bytes() == 0);
}

#[test]
fn the_number_of_large_messages_asks_for_no_checkpoint() {
    let mut replica = Replica::new(false);
    let entry = SendEntry { body: vec![b'x'; 400].into(), ..SendEntry::default() };
    for _ in 0..70 {
        replica.apply(None, QueueOp::Send(SendMessages { entries: vec![entry.clone(); 1_000] }));
    }
    assert!(!replica.queue().wants_checkpoint());
}

#[test]
fn a_load_reads_only_the_last_list_of_a_file() {
    let mut replica = Replica::new(false);
    for batch in 0..300 {
        replica.apply(None, send(batch, "", true));
    }
    replica.checkpoint();
    replica.now_ms += 20_000;
    replica.tick();
    replica.checkpoint();
    let mut files = std::fs::read_dir(replica.directory.path().join("7")).unwrap();
    let path = files.next().unwrap().unwrap().path();
    let mut bytes = std::fs::read(&path).unwrap();
    bytes[1_000..200_000].fill(0);
    std::fs::write(path, bytes).unwrap();
    replica.restart();
    assert_eq!(replica.queue().cold_count(), 3_000);
}

#[test]
fn a_retried_batch_gets_its_first_reply_from_a_short_entry() {
    let mut replica = Replica::new(false);
    let first = replica.apply(Some(1), send(0, "", false));
    // The block of cached replies takes 96 of these bytes.
    assert_eq!(replica.machine.reply_cache_stats().bytes, 148);
    replica.restart();
    assert_eq!(replica.apply(Some(1), send(0, "", false)), first);
}
