//! Tests that a reader misses no new record after a shard recovers from a lost majority.
//!
//! The surviving replica may lack records that a reader has already passed. So the recovery skips a
//! large range of indexes. Here the survivor ends at index 2, and the reader resumes at 50.

use super::*;
use crate::RecoverySkip;
use crate::base::skip::STEP;

#[test]
fn a_reader_beyond_the_survivors_end_gets_all_new_records() {
    let mut shard = shard(60_000);
    put(&mut shard, 1_000, &[1, 2]);
    shard.skip_numbers(RecoverySkip::ONCE);
    let mut shard = Machine::load(MachineKind::Shard, encoded(shard.rows())).unwrap();
    assert_eq!(span(&shard, 1_000).end, STEP + 2);
    assert_eq!(put(&mut shard, 1_000, &[3]).first, STEP + 2);
    let shard = Machine::load(MachineKind::Shard, encoded(shard.rows())).unwrap();
    assert_eq!(indexes(&shard, 1_000, 0), [0, 1, STEP + 2]);
    assert_eq!(indexes(&shard, 1_000, 50), [STEP + 2]);
    assert_eq!(shard.parked_messages(Millis(1_000)).unwrap().count, 3);
}
