//! Tests that the log frees and reuses its segments, and bounds its reads and appends.
//!
//! The tests fill many 16 KiB segments and purge them. A reused file must never bring old records
//! back. *Marks*, a group's latest vote and purge point, must survive the segments that held them.

use bytes::Bytes;
use raft_types::{GroupId, LogIndex};
use raft_wal::WalError;

use crate::disk::TestDisk;
use crate::support::{append, done, entries, open, segments, vote};

fn purge(wal: &raft_wal::Wal, group: u64, last: u64) {
    let description = Bytes::from(format!("purged {last}"));
    wal.group(GroupId(group)).purge(LogIndex(last), description).unwrap();
}

#[tokio::test]
async fn purged_segments_are_reused_and_quiet_marks_survive() {
    let dir = tempfile::tempdir().unwrap();
    let disk = TestDisk::default();
    let wal = disk.open_wal(dir.path());
    // Group 1 stays idle after this, with only a vote and a purge mark in the log.
    vote(&wal.group(GroupId(1)), "quiet vote");
    append(&wal.group(GroupId(1)), 1, &["quiet"]);
    purge(&wal, 1, 1);
    vote(&wal.group(GroupId(3)), "to be forgotten");
    wal.forget(GroupId(3)).await.unwrap();

    let busy = wal.group(GroupId(2));
    let body = "y".repeat(700);
    for index in 1..=1_000 {
        append(&busy, index, &[&body]);
        if index % 10 == 0 {
            purge(&wal, 2, index - 5);
        }
        // A crash at any time finds everything that is needed and nothing that is not.
        if index % 97 == 0 {
            vote(&busy, "all before this is durable");
            let directory = disk.crash(dir.path());
            let crashed = open(directory.path());
            assert!(entries(&crashed, 2) == entries(&wal, 2));
            assert_eq!(crashed.group(GroupId(1)).vote().unwrap(), "quiet vote");
            assert_eq!(
                crashed.group(GroupId(1)).purged(),
                Some((LogIndex(1), Bytes::from("purged 1")))
            );
            assert_eq!(crashed.groups(), [GroupId(1), GroupId(2)]);
        }
    }
    assert!(wal.stats().live_segments <= 3, "{:?}", wal.stats());
    assert!(segments(dir.path()).len() <= 7, "{:?}", segments(dir.path()));
    assert!(wal.groups_to_purge().is_empty());
}

#[tokio::test]
async fn groups_that_pin_the_oldest_segments_are_asked_to_purge() {
    let dir = tempfile::tempdir().unwrap();
    let wal = open(dir.path());
    append(&wal.group(GroupId(1)), 1, &["held"]);
    let body = "y".repeat(700);
    for index in 1..=100 {
        append(&wal.group(GroupId(2)), index, &[&body]);
        purge(&wal, 2, index);
    }
    assert!(wal.stats().live_segments > 3);
    assert_eq!(wal.groups_to_purge(), [GroupId(1)]);
    assert_eq!(wal.bytes_since_purge(GroupId(1)), 4);
    assert_eq!(wal.bytes_since_purge(GroupId(2)), 0);
    let in_use = wal.stats().live_segments * wal.segment_bytes();
    assert_eq!(wal.pinned_bytes(), [(GroupId(1), in_use)]);

    purge(&wal, 1, 1);
    append(&wal.group(GroupId(2)), 101, &["a", "b"]);
    append(&wal.group(GroupId(2)), 103, &["c"]);
    assert!(wal.groups_to_purge().is_empty());
    assert!(wal.stats().live_segments <= 2);
    let holds = wal.pinned_bytes();
    assert_eq!((holds.len(), holds[0].0), (1, GroupId(2)));
    assert!(holds[0].1 <= 2 * wal.segment_bytes(), "{holds:?}");
}

#[tokio::test]
async fn an_idle_log_frees_segments_that_only_marks_hold() {
    let dir = tempfile::tempdir().unwrap();
    let wal = open(dir.path());
    let body = "y".repeat(700);
    for index in 1..=200 {
        // A mark in each of many segments.
        vote(&wal.group(GroupId(index)), "quiet vote");
        append(&wal.group(GroupId(1_000)), index, &[&body]);
    }
    assert!(wal.stats().live_segments > 3);
    purge(&wal, 1_000, 200);
    // Nothing is written any more.
    let freed = async {
        while wal.stats().live_segments > 2 {
            tokio::time::sleep(std::time::Duration::from_millis(5)).await;
        }
    };
    let limit = std::time::Duration::from_secs(60);
    tokio::time::timeout(limit, freed).await.unwrap();

    wal.close().await.unwrap();
    let again = open(dir.path());
    for group in 1..=200 {
        assert_eq!(again.group(GroupId(group)).vote().unwrap(), "quiet vote");
    }
}

#[tokio::test]
async fn an_idle_log_gives_back_the_files_of_a_burst() {
    let dir = tempfile::tempdir().unwrap();
    let wal = open(dir.path());
    let body = "y".repeat(700);
    for index in 1..=400 {
        append(&wal.group(GroupId(1)), index, &[&body]);
    }
    assert!(segments(dir.path()).len() > 12);
    purge(&wal, 1, 400);
    let removed = async {
        while segments(dir.path()).len() > 7 {
            tokio::time::sleep(std::time::Duration::from_millis(5)).await;
        }
    };
    tokio::time::timeout(std::time::Duration::from_secs(60), removed).await.unwrap();
}

#[tokio::test]
async fn old_entries_are_read_from_disk_and_bounded_in_bytes() {
    let dir = tempfile::tempdir().unwrap();
    let wal = open(dir.path());
    let log = wal.group(GroupId(1));
    for index in 1..=60 {
        append(&log, index, &[&format!("{index:0>500}")]);
    }
    let run = log.read(5..40, 1_600).unwrap();
    assert_eq!((run.first, run.bodies.len()), (LogIndex(5), 3));
    assert_eq!(run.bodies[2], format!("{:0>500}", 7));
    assert_eq!(log.read(5..40, 0).unwrap().bodies.len(), 1);
    assert_eq!(log.read(58..99, usize::MAX).unwrap().bodies.len(), 3);
    assert!(log.read(61..99, usize::MAX).unwrap().bodies.is_empty());
    assert_eq!(entries(&wal, 1).len(), 60);
}

#[tokio::test]
async fn what_cannot_be_appended_is_rejected() {
    let dir = tempfile::tempdir().unwrap();
    let wal = open(dir.path());
    let log = wal.group(GroupId(1));
    append(&log, 4, &["a"]);
    let gap = log.append(LogIndex(6), vec![Bytes::new()], done().0);
    assert!(matches!(gap, Err(WalError::Gap { .. })));
    // The zeroed pages are never touched, so this gigabyte costs no memory.
    let body = Bytes::from(vec![0; raft_wal::WalOptions::ENTRY_BYTES_MAX + 1]);
    let large = log.append(LogIndex(5), vec![body], done().0);
    assert!(matches!(large, Err(WalError::TooLarge { .. })));
    append(&log, 5, &["b"]);
    wal.forget(GroupId(1)).await.unwrap();
    let forgotten = log.append(LogIndex(6), vec![Bytes::new()], done().0);
    assert!(matches!(forgotten, Err(WalError::Forgotten(GroupId(1)))));
    append(&wal.group(GroupId(1)), 1, &["another life"]);
    wal.close().await.unwrap();
    let closed = wal.group(GroupId(1)).append(LogIndex(2), vec![Bytes::new()], done().0);
    assert!(matches!(closed, Err(WalError::Closed)));
    assert_eq!(entries(&open(dir.path()), 1), [(1, "another life".into())]);
}

#[tokio::test]
async fn entries_may_exceed_a_segment() {
    let dir = tempfile::tempdir().unwrap();
    // The first entry goes into an empty log. The later ones end near a segment's last byte.
    let lengths = [50_000, 1, 20_000, 20_000].into_iter().chain((11_600..12_400).step_by(40));
    let bodies: Vec<String> = lengths.map(|length| "x".repeat(length)).collect();
    let wal = open(dir.path());
    let texts: Vec<&str> = bodies.iter().map(String::as_str).collect();
    append(&wal.group(GroupId(1)), 1, &texts);
    wal.close().await.unwrap();
    let expected: Vec<(u64, String)> = (1..).zip(bodies).collect();
    assert!(entries(&open(dir.path()), 1) == expected);
}

#[tokio::test]
async fn an_oversize_segment_counts_by_its_size_and_is_not_kept() {
    let dir = tempfile::tempdir().unwrap();
    let wal = open(dir.path());
    append(&wal.group(GroupId(1)), 1, &[&"x".repeat(100_000)]);
    append(&wal.group(GroupId(2)), 1, &[&"y".repeat(10_000)]);
    assert!(wal.used_bytes() > 100_000);
    assert_eq!(wal.groups_to_purge(), [GroupId(1)]);
    purge(&wal, 1, 1);
    append(&wal.group(GroupId(2)), 2, &["z"]);
    wal.close().await.unwrap();
    for file in segments(dir.path()) {
        assert_eq!(file.metadata().unwrap().len(), wal.segment_bytes());
    }
    assert_eq!(entries(&open(dir.path()), 2).len(), 2);
}
