//! Repeats a sample of the crash tests with an encrypted log.
//!
//! It also tests two risks that encryption adds. Recovery must not mistake a wrong key for a torn
//! write and drop the batch. The writer must count the cipher's overhead when it fills a segment.

use raft::env::encryption::Cipher;
use raft::wal::WalError;

use super::*;
use crate::common::cipher::new_cipher;

#[test]
fn an_encrypted_log_survives_crashes_and_failed_syncs() {
    let (seed, disk) = (5, |plan| CrashDisk::planned(plan).with_cipher(new_cipher()));
    let whole = disk(FaultPlan::Never);
    run_workload(&whole, seed).expect("nothing fails");
    for call in (1..=whole.calls()).step_by(whole.calls().div_ceil(40) as usize) {
        for plan in [FaultPlan::EndAt(call), FaultPlan::FailedSync(call)] {
            let (crashed, mut random, what) = (disk(plan), SplitMix64(call), format!("{plan:?}"));
            let script = run_workload(&crashed, seed);
            match plan {
                FaultPlan::EndAt(_) => crashed.power_loss(&mut random),
                _ => crashed.restart(),
            }
            let found = check(&crashed, script.as_ref(), &what);
            check_stays_durable(&crashed, &found, &mut random, &what);
        }
    }
}

/// Appends entries to a new encrypted log, which is not sealed afterwards.
fn written(bodies: &[Bytes]) -> CrashDisk {
    let disk = CrashDisk::default().with_cipher(new_cipher());
    let process = WalProcess::start(&disk).unwrap();
    let log = process.wal.group(GroupId(1));
    log.append(LogIndex(1), bodies.to_vec(), Box::new(Result::unwrap)).unwrap();
    process.workers.work();
    disk
}

fn read(disk: &CrashDisk) -> Result<Vec<Bytes>, WalError> {
    let process = WalProcess::start(disk)?;
    Ok(process.wal.group(GroupId(1)).read(0..u64::MAX, usize::MAX)?.bodies)
}

#[test]
fn a_wrong_or_missing_key_is_not_taken_for_a_torn_write() {
    let bodies = [Bytes::from_static(b"the last batch")];
    let disk = written(&bodies);
    let right = disk.cipher();
    let with = |cipher| read(&disk.clone().with_cipher(cipher));
    assert!(matches!(with(new_cipher()), Err(WalError::Decrypt { .. })));
    assert!(matches!(with(Cipher::default()), Err(WalError::UnknownRecord { .. })));
    assert_eq!(with(right).unwrap(), bodies);
}

#[test]
fn entries_that_fit_a_segment_only_in_plaintext_are_written() {
    let large = (12_190..12_260).step_by(7).map(|bytes| (2, bytes));
    for (count, bytes) in large.chain([(1_000, 1)]) {
        let bodies = vec![Bytes::from(vec![7; bytes]); count];
        assert!(read(&written(&bodies)).unwrap() == bodies, "{count} of {bytes} bytes");
    }
}
