//! Tests that each S3 write raises exactly one event, despite retries, lost writers and overlaps.
//!
//! The tests play both the writers and the leader that settles abandoned intents. The machine is
//! reloaded from its deltas after every command, so they also prove that its rows are complete.

use super::*;
use crate::MachineKind;
use crate::command::CommandBatch;
use crate::command::events::{BeginIntents, EntryNumbers};
use crate::{Machine, RecoverySkip};

/// A machine that restarts from its deltas after every command.
struct Restarting {
    machine: Machine,
    saved: BTreeMap<Bytes, Bytes>,
}

impl Restarting {
    fn new() -> Restarting {
        Restarting { machine: Machine::new(MachineKind::Events), saved: BTreeMap::new() }
    }

    fn apply(&mut self, now_ms: u64, invocation: &'static [u8], op: EventsOp) -> u64 {
        let command = EventsCommand { invocation: invocation.into(), op: Some(op) };
        let commands = vec![command.encode_to_vec().into()];
        let mut replies =
            self.machine.apply(&CommandBatch { now_ms, commands, ..CommandBatch::default() });
        let delta = self.machine.take_delta();
        self.saved.retain(|key, _| !delta.deletes.contains(key));
        self.saved.extend(delta.puts.iter().map(|row| (row.key.clone(), row.value.encode())));
        let loaded = Machine::load(MachineKind::Events, self.saved.clone()).unwrap();
        assert_eq!(loaded.digest(), self.machine.digest());
        assert_eq!(loaded.stored_bytes(), self.machine.stored_bytes());
        assert_eq!(loaded.next_rows(&mut loaded.scan(), usize::MAX).len(), self.saved.len());
        self.machine = loaded;
        replies.remove(0).into_message::<EventsReply>().unwrap().first
    }

    /// The state and the sequencer of each waiting event.
    fn waiting(&self) -> Vec<(&str, u64)> {
        let all = self.machine.as_events().unwrap().waiting_for("queue");
        all.map(|(_, entry)| (entry.event.state.as_str(), entry.sequencer)).collect()
    }
}

fn event(state: &str) -> BucketEvent {
    BucketEvent {
        destination: "queue".into(),
        object: "bucket/key".into(),
        state: state.into(),
        details: String::new(),
    }
}

fn begin() -> EventsOp {
    EventsOp::Begin(BeginIntents { intents: vec![event("")] })
}

fn commit(intent: u64, state: &str, sequencers: &[u64]) -> EventsOp {
    EventsOp::Commit(CommitEvents {
        intents: vec![intent],
        events: vec![event(state)],
        sequencers: sequencers.to_vec(),
        ..CommitEvents::default()
    })
}

fn settle(intent: u64, state: &str) -> EventsOp {
    check_store(intent, state, false)
}

fn check_store(intent: u64, state: &str, checks_again: bool) -> EventsOp {
    EventsOp::Commit(CommitEvents {
        intents: vec![intent],
        events: vec![event(state)],
        settles: true,
        sequencers: vec![intent],
        checks_again,
    })
}

#[test]
fn retried_commands_raise_one_event_and_only_an_empty_group_is_parked() {
    let mut group = Restarting::new();
    for _ in 0..2 {
        assert_eq!(group.apply(1, &[1; 16], begin()), 1);
        assert!(group.machine.parked_messages(Millis(1)).is_none());
        group.apply(1, &[2; 16], commit(1, "a", &[]));
    }
    assert_eq!(group.waiting(), [("a", 2)]);
    group.apply(1, b"", EventsOp::Remove(EntryNumbers { numbers: vec![2] }));
    assert!(group.machine.parked_messages(Millis(1)).is_some());
    group.machine.skip_numbers(RecoverySkip::ONCE);
    assert!(group.apply(1, b"", begin()) > 1 << 40);
}

#[test]
fn an_intent_is_settled_once_and_only_after_its_lease() {
    let mut group = Restarting::new();
    group.apply(1, b"", begin());
    group.apply(9, b"", EventsOp::Renew(EntryNumbers { numbers: vec![1] }));
    group.apply(8 + LEASE.0, b"", settle(1, "early"));
    group.apply(9 + LEASE.0, b"", settle(1, "a"));
    group.apply(9 + LEASE.0, b"", settle(1, "again"));
    assert_eq!(group.waiting(), [("a", 1)]);
    // The writer was only slow.
    group.apply(9 + LEASE.0, b"", commit(1, "b", &[3]));
    assert_eq!(group.waiting(), [("a", 1), ("b", 3)]);
}

#[test]
fn checks_back_off_and_report_each_state_once() {
    let mut group = Restarting::new();
    group.apply(0, b"", begin());
    for (leases, state) in [(1, "old"), (2, "old"), (4, "late"), (8, "late")] {
        let due = Millis(leases * LEASE.0);
        assert_eq!(group.machine.as_events().unwrap().next_lease_end(), Some(due));
        // The second command is a retry.
        for _ in 0..2 {
            group.apply(due.0, b"", check_store(1, state, leases < 8));
        }
    }
    assert_eq!(group.waiting(), [("old", 1), ("late", 1)]);
    assert_eq!(group.machine.as_events().unwrap().next_lease_end(), None);
}

#[test]
fn a_lost_writer_does_not_repeat_the_event_of_its_retry() {
    let mut group = Restarting::new();
    let [lost, retry] = [(); 2].map(|()| group.apply(1, b"", begin()));
    group.apply(1, b"", commit(retry, "a", &[3]));
    group.apply(1 + LEASE.0, b"", settle(lost, "a"));
    assert_eq!(group.waiting(), [("a", 3)]);
    assert_eq!(group.machine.as_events().unwrap().next_lease_end(), None);
}

#[test]
fn a_full_backlog_throttles_only_its_destination() {
    let mut events = EventsMachine::new();
    events.commit(
        Millis(1),
        CommitEvents { events: vec![event("a"); BACKLOG_MAX], ..CommitEvents::default() },
    );
    assert_eq!(events.begin(Millis(1), vec![event("")]), 0);
    assert_ne!(events.begin(Millis(1), vec![BucketEvent::default()]), 0);
}

#[test]
fn overlapping_writes_commit_only_with_sequencers() {
    let mut group = Restarting::new();
    let [early, late] = [(); 2].map(|()| group.apply(1, b"", begin()));
    group.apply(1, b"", commit(late, "in doubt", &[]));
    let reserved = group.apply(1, b"", EventsOp::Reserve(EntryNumbers { numbers: vec![late] }));
    group.apply(1, b"", commit(late, "current", &[reserved]));
    group.apply(1, b"", commit(early, "in doubt", &[]));
    group.apply(1, b"", commit(early, "replaced", &[early]));
    let alone = group.apply(1, b"", begin());
    group.apply(1, b"", commit(alone, "next", &[]));
    assert_eq!(group.waiting(), [("current", 3), ("replaced", 1), ("next", 7)]);
}
