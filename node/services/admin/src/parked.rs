//! Reads the rows of parked groups from their checkpoints, so that a polled call wakes none.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use parking_lot::Mutex;
use raft::group::LastEntry;
use raft::types::GroupId;
use tokio::sync::Mutex as AsyncMutex;
use tokio::time::{Instant, timeout_at};

use crate::AdminService;

/// How long one answer waits for the disk. The next poll finds what was still being read.
pub(crate) const DISK_WAIT: Duration = Duration::from_millis(500);
/// The cache starts again at this size.
const BYTES_MAX: usize = 32 << 20;
/// The approximate memory of an empty entry or row.
const OVERHEAD_BYTES: usize = 64;

type Rows = Arc<Vec<Bytes>>;

/// One table of each parked group that was read.
#[derive(Default)]
pub(crate) struct ParkedRows {
    cache: Arc<Mutex<Cache>>,
    /// One read at a time, because checkpoints share their worker with these reads.
    turn: Arc<AsyncMutex<()>>,
}

#[derive(Default)]
struct Cache {
    groups: BTreeMap<GroupId, (Option<LastEntry>, Rows)>,
    bytes: usize,
}

/// The number of applied entries and the values of `table`, if the group is parked on this node.
pub(crate) async fn rows(
    admin: &AdminService,
    group: GroupId,
    table: u8,
    deadline: Instant,
) -> Option<(u64, Rows)> {
    let (groups, cache) = (admin.backend.groups.clone(), admin.parked_rows.cache.clone());
    let last = groups.last_parked(group);
    groups.is_parked(group).then_some(())?;
    let applied = last.map_or(0, |last| last.index + 1);
    if let Some((_, rows)) = cache.lock().groups.get(&group).filter(|known| known.0 == last) {
        return Some((applied, rows.clone()));
    }
    let turn = timeout_at(deadline, admin.parked_rows.turn.clone().lock_owned()).await.ok()?;
    let read = tokio::spawn(async move {
        let _turn = turn;
        let rows = Arc::new(groups.parked_rows(group, table).await?);
        let mut cache = cache.lock();
        if cache.bytes >= BYTES_MAX {
            *cache = Cache::default();
        }
        cache.bytes +=
            rows.iter().fold(OVERHEAD_BYTES, |sum, row| sum + row.len() + OVERHEAD_BYTES);
        cache.groups.insert(group, (last, rows.clone()));
        Some((applied, rows))
    });
    timeout_at(deadline, read).await.ok()?.ok()?
}
