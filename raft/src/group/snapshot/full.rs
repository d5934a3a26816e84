//! Collects a replica's whole state, for a checkpoint that cannot be written as a delta.
//!
//! That is needed if the previous checkpoint or the changes since then were lost. Reading a long
//! backlog at once would block the replica. So the rows are read in portions, with entries applied
//! in between, and the changes made meanwhile are added at the end.

use std::io;

use crate::env::IoPool;
use crate::feature_level::FeatureLevel;
use crate::group::replica::LocalReplica;
use crate::group::state_machine::cut;
use crate::group::types::SnapshotMeta;
use crate::machine::{Delta, Machine};

/// The approximate bytes of rows that are read each time the state is locked. That is a few
/// thousand small messages, or some large ones, whose payloads are not copied.
const PORTION_BYTES: usize = 1 << 20;

/// Returns the state as of the last portion. No other delta may be taken meanwhile.
pub(crate) async fn full_state(
    replica: &LocalReplica,
    io: &IoPool,
) -> io::Result<(SnapshotMeta, FeatureLevel, Delta)> {
    // The scan includes all changes so far, so their delta is dropped.
    let (mut cursor, before) = replica.update(None, |s| {
        let before = cut(replica, s);
        (s.machine.scan(), before)
    })?;
    drop(before);
    let mut rows = Vec::new();
    while !cursor.is_done() {
        rows.extend(
            replica.read(|machine: &Machine| machine.next_rows(&mut cursor, PORTION_BYTES)),
        );
        tokio::task::yield_now().await;
    }
    let (level, (meta, changes, later)) =
        replica.update(None, |s| (s.machine.level(), cut(replica, s)))?;
    let whole = move || Delta::whole(rows).then(later.add_to(changes));
    Ok((meta, level, io.run(whole).await?))
}
