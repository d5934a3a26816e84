//! Collects a replica's whole state for a checkpoint, in portions.
//!
//! Reading a long backlog at once would block the replica. So this reads it as a snapshot sender
//! does: the last cut in portions, and then the changes since.

use std::io;

use crate::env::Io;
use crate::feature_level::Level;
use crate::group::replica::Replica;
use crate::group::state_machine::cut;
use crate::group::types::SnapshotMeta;
use crate::machine::{Delta, Machine};

/// About how many bytes of rows are gathered under the state's lock at a time: a few thousand small
/// messages, or some large ones, whose payloads are not copied.
const PORTION_BYTES: usize = 1 << 20;

/// Collects the state as of the last portion. No other cut may run meanwhile.
pub(crate) async fn full_state(
    replica: &Replica,
    io: &Io,
) -> io::Result<(SnapshotMeta, Level, Delta)> {
    // The rows include all changes so far.
    let (mut deps, before) = replica.update(None, |s| {
        let before = cut(replica, s);
        (s.machine.scan(), before)
    })?;
    drop(before);
    let mut rows = Vec::new();
    while !deps.is_done() {
        rows.extend(replica.read(|machine: &Machine| machine.next_rows(&mut deps, PORTION_BYTES)));
        tokio::task::yield_now().await;
    }
    let (level, (meta, changes, later)) =
        replica.update(None, |s| (s.machine.level(), cut(replica, s)))?;
    let whole = move || Delta::whole(rows).then(later.add_to(changes));
    Ok((meta, level, io.run(whole).await?))
}
