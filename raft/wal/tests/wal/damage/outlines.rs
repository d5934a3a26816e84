//! Tests that a damaged log opens from its outlines, and knows exactly which entries it lacks.
//!
//! An outline is a second copy of a segment without the entries' bodies. The tests flip bytes and
//! remove files. They then check the votes, the repair of entries, the scrubber, and whether the
//! log is *in doubt*, which means that its end may be lost.

use std::path::Path;

use bytes::Bytes;
use raft_env::Env;
use raft_types::{GroupId, LogIndex};
use raft_wal::{ScrubPosition, Wal, WalOptions};

use super::segments::outlined_segments;
use super::{crashed_batches, lose_outlines, rejected};
use crate::support::{append, copy, end_of_data, entries, flip, open, segments, small, vote};

const ONE: GroupId = GroupId(1);
const TWO: GroupId = GroupId(2);

/// Writes entries, votes, a truncation, a purge and a deletion, and closes the log.
async fn every_kind(dir: &Path) {
    let wal = open(dir);
    let (one, two) = (wal.group(ONE), wal.group(TWO));
    vote(&one, "old vote");
    append(&one, 1, &["purged", "kept", "replaced"]);
    one.truncate_after(Some(LogIndex(2))).unwrap();
    append(&one, 3, &["new"]);
    append(&two, 1, &["other"]);
    append(&wal.group(GroupId(3)), 1, &["forgotten"]);
    wal.forget(GroupId(3)).await.unwrap();
    one.purge(LogIndex(1), Bytes::from("mark")).unwrap();
    vote(&one, "vote");
    wal.close().await.unwrap();
}

/// Checks that only bodies are lost, repairs them, and returns their number.
fn repair_every_kind(wal: &Wal) -> usize {
    let (one, two) = (wal.group(ONE), wal.group(TWO));
    assert_eq!((wal.groups(), one.range(), two.range()), (vec![ONE, TWO], 2..4, 1..2));
    assert_eq!(one.vote().unwrap(), "vote");
    assert_eq!(one.purged(), Some((LogIndex(1), Bytes::from("mark"))));
    let lost = one.damaged().len() + two.damaged().len();
    assert_eq!(one.repair(&[(3, "old".into()), (4, "new".into())]).unwrap(), [3, 4]);
    for (log, index, body) in [(&one, 2, "kept"), (&one, 3, "new"), (&two, 1, "other")] {
        if log.damaged().contains(&index) {
            assert!(log.repair(&[(index, body.into())]).unwrap().is_empty());
        }
    }
    assert_eq!(entries(wal, 1), [(2, "kept".into()), (3, "new".into())]);
    assert_eq!(entries(wal, 2), [(1, "other".into())]);
    lost
}

#[tokio::test]
async fn a_bad_byte_costs_at_most_the_body_of_one_needed_entry() {
    let dir = tempfile::tempdir().unwrap();
    every_kind(dir.path()).await;
    let mut lost = 0;
    for offset in (0..40).chain(4096..end_of_data(&segments(dir.path())[0])).step_by(3) {
        let damaged = copy(dir.path());
        flip(&segments(damaged.path())[0], offset);
        let wal = open(damaged.path());
        assert!(!wal.is_in_doubt(), "flipped {offset}");
        let entries = repair_every_kind(&wal);
        assert!(entries <= 1, "flipped {offset}");
        lost += entries;
        wal.close().await.unwrap();
        assert_eq!(repair_every_kind(&open(damaged.path())), 0, "flipped {offset}");
    }
    assert!((20..=35).contains(&lost), "{lost} of the flips hit the three needed entries");
}

#[tokio::test]
async fn without_its_last_file_the_log_is_in_doubt_until_that_is_ended() {
    let dir = tempfile::tempdir().unwrap();
    every_kind(dir.path()).await;
    std::fs::remove_file(&segments(dir.path())[0]).unwrap();
    for (lost, ends) in [(3, false), (0, true)] {
        let wal = open(dir.path());
        assert!(wal.is_in_doubt());
        assert_eq!(repair_every_kind(&wal), lost);
        assert_eq!([ONE, TWO].map(|id| wal.group(id).is_in_doubt()), [true, !ends]);
        wal.group(TWO).end_doubt().unwrap();
        if ends {
            wal.end_doubt().unwrap();
        }
        wal.close().await.unwrap();
    }
    assert!(!open(dir.path()).is_in_doubt());
}

#[tokio::test]
async fn a_lost_older_segment_leaves_no_doubt() {
    let dir = tempfile::tempdir().unwrap();
    outlined_segments(dir.path()).await;
    for which in 0..2 {
        let damaged = copy(dir.path());
        std::fs::remove_file(&segments(damaged.path())[which]).unwrap();
        std::fs::write(damaged.path().join("wal.id"), b"").unwrap();
        let wal = open(damaged.path());
        let log = wal.group(ONE);
        assert_eq!((log.range(), wal.is_in_doubt()), (1..50, false));
        assert_eq!(log.damaged().len(), 11);
    }
}

fn scrub(wal: &Wal) {
    let mut position = ScrubPosition::default();
    while let Some((_, next)) = wal.scrub(position) {
        position = next;
    }
}

#[tokio::test]
async fn the_scrubber_has_a_damaged_segment_retired() {
    let harms: [fn(&Path); 4] = [
        |file| flip(file, 5_000),
        |file| flip(file, 20),
        |file| std::fs::remove_file(file).unwrap(),
        |file| flip(&file.with_extension("outline"), 100),
    ];
    for harm in harms {
        let dir = tempfile::tempdir().unwrap();
        outlined_segments(dir.path()).await;
        let (wal, file) = (open(dir.path()), segments(dir.path())[1].clone());
        scrub(&wal);
        assert_eq!(wal.groups_pinning_damage(), []);
        harm(&file);
        scrub(&wal);
        assert_eq!((wal.groups_pinning_damage(), wal.stats().damaged_segments), (vec![ONE], 1));
        wal.group(ONE).purge(LogIndex(30), Bytes::new()).unwrap();
        vote(&wal.group(ONE), "after the purge");
        vote(&wal.group(ONE), "after the segments were freed");
        wal.close().await.unwrap();
        assert!(!file.exists() && !file.with_extension("outline").exists());
        let wal = open(dir.path());
        assert_eq!((entries(&wal, 1).len(), wal.stats().damaged_segments), (19, 0));
    }
}

#[tokio::test]
async fn only_on_request_does_the_log_give_up_what_no_outline_has() {
    let discarding = |dir: &Path| {
        assert!(rejected(dir).is_damage());
        let options = WalOptions { discards_damage: true, ..small() };
        let wal = Wal::open(&Env::real().unwrap(), dir, options).unwrap();
        assert!(wal.is_in_doubt());
        vote(&wal.group(TWO), "later");
        wal
    };
    let (dir, ends) = crashed_batches();
    flip(&segments(dir.path())[0], ends[1] - 1);
    discarding(dir.path()).close().await.unwrap();
    assert_eq!(entries(&open(dir.path()), 7).len(), 2);
    assert!(dir.path().join("00000001.wal.damaged").exists());

    let dir = tempfile::tempdir().unwrap();
    outlined_segments(dir.path()).await;
    lose_outlines(dir.path());
    flip(&segments(dir.path())[1], 5_000);
    discarding(dir.path()).close().await.unwrap();
    assert_eq!(open(dir.path()).groups(), [TWO]);
    assert!(dir.path().join("00000002.wal.damaged").exists());
}
