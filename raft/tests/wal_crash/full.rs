//! Tests the log on a disk that fills up.
//!
//! A full disk must not end the log. Entries use the reserve and then wait, while votes and purges
//! overtake them, so that a purge can free space. The tests limit the size of the in-memory disk,
//! and simulate power losses along the way.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use bytes::Bytes;
use raft::types::{GroupId, LogIndex};
use raft::wal::{LogSpace, WalOptions};

use super::disk::{CrashDisk, FaultPlan};
use super::process::WalProcess;
use crate::common::random::SplitMix64;

const SEGMENT: usize = WalOptions::SEGMENT_BYTES_MIN as usize;
const FILLED: GroupId = GroupId(1);

/// A log on a disk with space for a given number of segments, and its last durable index.
struct FillingLog {
    disk: CrashDisk,
    process: WalProcess,
    next: u64,
    durable: Arc<AtomicU64>,
}

impl FillingLog {
    fn start(segments: usize) -> FillingLog {
        let disk = CrashDisk::planned(FaultPlan::Never);
        // The identity and the manifest have a little more than two blocks.
        disk.limit(Some(segments * SEGMENT + 3 * 4096));
        let process = WalProcess::start(&disk).unwrap();
        FillingLog { disk, process, next: 1, durable: Arc::default() }
    }

    fn work(&self) {
        self.process.workers.work();
        self.process.wal.tick().unwrap();
        self.process.workers.work();
    }

    fn append(&mut self) {
        self.append_bytes(3_000);
    }

    fn append_bytes(&mut self, bytes: usize) {
        let (durable, index) = (self.durable.clone(), self.next);
        let done = move |result: Result<(), _>| {
            // Appends that are still waiting fail when the log is dropped.
            if result.is_err() {
                return;
            }
            assert_eq!(durable.swap(index, Ordering::Relaxed) + 1, index, "in order");
        };
        let body = Bytes::from(vec![index as u8; bytes]);
        let log = self.process.wal.group(FILLED);
        log.append(LogIndex(index), vec![body], Box::new(done)).unwrap();
        self.next += 1;
        self.work();
    }

    fn durable(&self) -> u64 {
        self.durable.load(Ordering::Relaxed)
    }

    /// Appends until entries wait. Returns how many were written after the disk was full.
    fn fill(&mut self) -> u64 {
        let mut full_since = None;
        while self.process.wal.space() != LogSpace::Full {
            assert!(self.next < 1_000, "the disk never fills");
            self.append();
            if self.process.wal.space() != LogSpace::Ample {
                full_since.get_or_insert(self.durable());
            }
        }
        self.durable() - full_since.unwrap()
    }

    fn vote(&self, group: GroupId, vote: &'static str) -> bool {
        let saved = Arc::new(AtomicU64::new(0));
        let count = saved.clone();
        let done = move |result: Result<(), _>| {
            result.unwrap();
            count.fetch_add(1, Ordering::Relaxed);
        };
        let log = self.process.wal.group(group);
        log.save_vote(Bytes::from_static(vote.as_bytes()), Box::new(done)).unwrap();
        self.work();
        saved.load(Ordering::Relaxed) == 1
    }

    /// Asserts that all acknowledged entries and the given votes survive a power loss.
    fn check_crash(&self, seed: u64, votes: &[(GroupId, &str)]) {
        let crashed = self.disk.fork();
        crashed.power_loss(&mut SplitMix64(seed));
        let process = WalProcess::start(&crashed).unwrap();
        let log = process.wal.group(FILLED);
        let purged = log.purged().map_or(0, |(last, _)| last.0);
        let last = log.last_index().map_or(purged, |last| last.0);
        assert!(last >= self.durable(), "{last} of {}", self.durable());
        for (group, vote) in votes {
            assert_eq!(process.wal.group(*group).vote().unwrap(), *vote);
        }
    }
}

#[test]
fn entries_are_still_written_when_only_the_share_of_the_catalog_is_left() {
    let mut filling = FillingLog::start(10);
    let mut written_beyond = 0;
    while filling.process.wal.space() != LogSpace::Full {
        assert!(filling.next < 1_000, "the disk never fills");
        let wal = &filling.process.wal;
        let is_beyond = wal.space() != LogSpace::Ample && wal.free_bytes() == 0;
        filling.append_bytes(500);
        written_beyond += u64::from(is_beyond && filling.durable() == filling.next - 1);
    }
    assert!(written_beyond > 0);
}

#[test]
fn a_full_disk_ends_nothing_and_can_be_emptied() {
    let mut filling = FillingLog::start(10);
    let in_reserve = filling.fill();
    // Two segments of five entries each, less what was left of the one before.
    assert!(in_reserve >= 5, "{in_reserve} entries went into the reserve");
    let durable = filling.durable();
    assert!(filling.process.wal.failed().is_none());
    filling.append();
    filling.append();
    assert_eq!(filling.durable(), durable, "entries wait");
    assert_eq!(filling.process.wal.groups_to_purge(), [FILLED], "whatever the budget is");

    // Votes overtake the waiting entries, both in their own group and in others.
    let votes = [(FILLED, "of the group that waits"), (GroupId(2), "of another")];
    for (group, vote) in votes {
        assert!(filling.vote(group, vote));
    }
    filling.check_crash(1, &votes);

    // A purge overtakes them too, and frees the space that they wait for.
    let log = filling.process.wal.group(FILLED);
    log.purge(LogIndex(durable / 2), Bytes::new()).unwrap();
    filling.work();
    filling.work();
    assert_eq!(filling.durable(), filling.next - 1);
    assert_ne!(filling.process.wal.space(), LogSpace::Full);
    filling.check_crash(2, &votes);

    // Repeated filling and purging loses nothing.
    for round in 0..5 {
        filling.fill();
        filling.check_crash(3 + round, &votes);
        let log = filling.process.wal.group(FILLED);
        log.purge(LogIndex(filling.durable() - 3), Bytes::new()).unwrap();
        filling.work();
        filling.work();
        assert_eq!(filling.durable(), filling.next - 1, "round {round}");
    }
    assert!(filling.process.wal.failed().is_none());
}

#[test]
fn the_log_goes_on_by_itself_once_the_disk_has_space() {
    let mut filling = FillingLog::start(8);
    filling.fill();
    let waiting = filling.next - 1;
    assert!(filling.durable() < waiting);
    filling.work();
    assert_eq!(filling.process.wal.space(), LogSpace::Full);

    filling.disk.limit(None);
    for _ in 0..4 {
        filling.work();
    }
    assert_eq!(filling.durable(), waiting);
    assert_eq!(filling.process.wal.space(), LogSpace::Ample);
    (0..50).for_each(|_| filling.append());
    assert_eq!(filling.durable(), filling.next - 1);
    filling.check_crash(1, &[]);
}

#[test]
fn a_log_opens_on_a_full_disk() {
    let mut filling = FillingLog::start(8);
    filling.fill();
    let limit = filling.disk.used();
    filling.check_crash(1, &[]);
    let crashed = filling.disk.fork();
    crashed.power_loss(&mut SplitMix64(2));
    crashed.limit(Some(limit));
    let process = WalProcess::start(&crashed).unwrap();
    let log = process.wal.group(FILLED);
    let last = log.last_index().unwrap();
    log.purge(last, Bytes::new()).unwrap();
    log.append(LogIndex(last.0 + 1), vec![Bytes::from(vec![1; 3_000])], Box::new(|r| r.unwrap()))
        .unwrap();
    for _ in 0..3 {
        process.wal.tick().unwrap();
        process.workers.work();
    }
    assert_ne!(process.wal.space(), LogSpace::Full);
    assert!(process.wal.failed().is_none());
}

#[test]
fn an_entry_that_exceeds_a_segment_waits_for_a_purge_on_a_full_disk() {
    // Vary how full the active segment is, and whether the next one is prepared.
    for entries in 20..30 {
        let mut filling = FillingLog::start(12);
        (0..entries).for_each(|_| filling.append());
        filling.append_bytes(8 * SEGMENT);
        assert_eq!(filling.process.wal.space(), LogSpace::Full);
        assert_eq!(filling.durable(), entries);
        assert!(filling.vote(FILLED, "passes"));

        let log = filling.process.wal.group(FILLED);
        log.purge(LogIndex(entries), Bytes::new()).unwrap();
        filling.work();
        assert_eq!(filling.durable(), entries + 1);
        filling.check_crash(entries, &[(FILLED, "passes")]);
    }
}
