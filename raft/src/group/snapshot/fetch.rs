//! Downloads a snapshot in chunks, and stages it in the store.
//!
//! A node fetches one snapshot per group, and a limited number in all. An interrupted download is
//! kept for a while, and resumes if the same sender still has it.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::{OwnedMutexGuard, OwnedSemaphorePermit, Semaphore};
use tokio::time::Instant;
use tonic::{Code, Status};

use crate::group::open::GroupDeps;
use crate::machine::{Delta, Row};
use crate::peers::pb;
use crate::peers::snapshot::Connection;
use crate::store::{Checkpointer, StoreError};
use crate::types::{GroupId, NodeId};

/// An unreachable or silent node is retried for this long, and at least once after a timeout.
const RETRY_TIMEOUT: Duration = Duration::from_secs(20);
const RETRY_PAUSE: Duration = Duration::from_millis(200);
/// The limit on concurrent downloads of offered snapshots. Each holds some rows in memory.
const SLOTS: usize = 8;
/// An interrupted download is kept for this long.
const RESUME_TIMEOUT: Duration = Duration::from_secs(120);

/// The progress of one download.
pub(crate) struct Fetch {
    pub(crate) from: Option<NodeId>,
    /// The id that the other node gave to the snapshot; 0 before its first chunk.
    snapshot_id: u64,
    /// The number of the next chunk.
    next: u64,
    /// Rows that the store may not have yet: the latest version of each key.
    waiting: BTreeMap<Bytes, Option<Bytes>>,
    waiting_bytes: usize,
    /// Whether the store was given anything.
    is_begun: bool,
    used: Instant,
}

/// A staged snapshot. No other can replace it while this value lives.
pub(crate) struct Fetched {
    /// As in a checkpoint.
    pub(crate) header: Bytes,
    pub(crate) hold: Hold,
}

/// The requirement on a snapshot.
#[derive(Clone, Copy)]
pub(crate) enum Wanted {
    /// It must include the entry at this index.
    Covering(u64),
    /// It must include everything committed before the request, as confirmed by the leader.
    Latest,
}

/// Downloads a snapshot of `group` from a node.
///
/// # Errors
/// Any failure that outlasts the retries.
pub(crate) async fn fetch(
    deps: &GroupDeps,
    group: GroupId,
    from: NodeId,
    wanted: Wanted,
) -> Result<Fetched, Status> {
    let hold = deps.fetches.hold(group);
    let mut fetch = hold.ok_or_else(|| Status::aborted("another snapshot is being received"))?;
    // Another node's partial snapshot stays until this one has answered.
    let mut other = (fetch.from != Some(from)).then(|| Fetch::begin(Some(from)));
    let mut connection = None;
    let mut moved = Instant::now();
    loop {
        let request = other.as_ref().unwrap_or(&fetch).request(deps, group, wanted);
        let is_first = request.snapshot_id == 0;
        let chunk = match read(deps, &mut connection, from, request).await {
            Ok(chunk) => chunk,
            Err(status) if status.code() == Code::NotFound && !is_first => {
                tracing::info!(%group, %from, %status, "the snapshot transfer must restart");
                *fetch = Fetch::begin(Some(from));
                continue;
            }
            Err(status) => {
                if is_first || !is_transient(&status) || moved.elapsed() > RETRY_TIMEOUT {
                    return Err(status);
                }
                connection = None;
                tokio::time::sleep(RETRY_PAUSE).await;
                continue;
            }
        };
        moved = Instant::now();
        if let Some(other) = other.take() {
            *fetch = other;
        }
        let header = fetch.take(chunk)?;
        if header.is_some() || fetch.waiting_bytes >= deps.snapshots.part_bytes {
            fetch.give(deps, group).await?;
        }
        if let Some(header) = header {
            // It is staged in the store, and must be removed if it is not installed.
            *fetch = Fetch {
                is_begun: true,
                ..Fetch::begin(None)
            };
            return Ok(Fetched {
                header,
                hold: fetch,
            });
        }
    }
}

/// Asks for a chunk, on a new connection if there is none.
async fn read(
    deps: &GroupDeps,
    connection: &mut Option<Connection>,
    from: NodeId,
    request: pb::SnapshotRequest,
) -> Result<pb::SnapshotChunk, Status> {
    let connection = match connection {
        Some(connection) => connection,
        None => connection.insert(Connection::to(&deps.peers, from).await?),
    };
    connection.read(request).await
}

/// Whether the error may be temporary.
fn is_transient(status: &Status) -> bool {
    matches!(
        status.code(),
        Code::Unavailable
            | Code::DeadlineExceeded
            | Code::Unknown
            | Code::Cancelled
            | Code::Internal
    )
}

impl Fetch {
    /// An empty download from a node.
    pub(crate) fn begin(from: Option<NodeId>) -> Fetch {
        Fetch {
            from,
            snapshot_id: 0,
            next: 0,
            waiting: BTreeMap::new(),
            waiting_bytes: 0,
            is_begun: false,
            used: Instant::now(),
        }
    }

    /// Whether a partial download has been abandoned for `span`.
    pub(crate) fn is_left(&self, span: Duration) -> bool {
        (self.from.is_some() || self.is_begun) && self.used.elapsed() > span
    }

    fn request(&self, deps: &GroupDeps, group: GroupId, wanted: Wanted) -> pb::SnapshotRequest {
        pb::SnapshotRequest {
            group: group.0,
            cluster: deps.peers.cluster(),
            to: self.from.map_or(0, |node| node.0),
            from: deps.peers.me().0,
            snapshot_id: self.snapshot_id,
            number: self.next,
            at_least: match wanted {
                Wanted::Covering(index) => index,
                Wanted::Latest => 0,
            },
            latest: matches!(wanted, Wanted::Latest),
            level: deps.env.level.0,
        }
    }

    /// Returns the header if this was the last chunk.
    fn take(&mut self, chunk: pb::SnapshotChunk) -> Result<Option<Bytes>, Status> {
        let is_first = self.snapshot_id == 0 && chunk.snapshot_id != 0;
        if chunk.number != self.next || !(is_first || chunk.snapshot_id == self.snapshot_id) {
            return Err(Status::internal("received a different chunk than requested"));
        }
        self.used = Instant::now();
        self.snapshot_id = chunk.snapshot_id;
        self.next += 1;
        for row in chunk.rows {
            self.waiting_bytes += row.key.len() + row.value.as_ref().map_or(0, Bytes::len);
            self.waiting.insert(row.key, row.value);
        }
        Ok(chunk.header)
    }

    /// Stages the waiting rows. They stay until the store confirms them; staging them twice is
    /// harmless.
    async fn give(&mut self, deps: &GroupDeps, group: GroupId) -> Result<(), Status> {
        let mut part = Delta {
            clear: !self.is_begun,
            ..Delta::default()
        };
        for (key, value) in &self.waiting {
            match value {
                Some(value) => part.puts.push(Row::from((key.clone(), value.clone()))),
                None => part.deletes.push(key.clone()),
            }
        }
        if let Err(error) = deps.checkpointer.stage(group, part).await {
            tracing::warn!(%group, %error, "a received snapshot cannot be assembled");
            *self = Fetch::begin(self.from);
            return Err(Status::aborted(error.to_string()));
        }
        self.waiting.clear();
        self.waiting_bytes = 0;
        self.is_begun = true;
        Ok(())
    }
}

/// The snapshots that a node is downloading.
#[derive(Clone)]
pub(crate) struct Fetches {
    of: Arc<Mutex<BTreeMap<GroupId, Arc<tokio::sync::Mutex<Fetch>>>>>,
    slots: Arc<Semaphore>,
}

/// The exclusive right to download a group's snapshot.
pub(crate) type Hold = OwnedMutexGuard<Fetch>;

impl Default for Fetches {
    fn default() -> Fetches {
        Fetches {
            of: Arc::default(),
            slots: Arc::new(Semaphore::new(SLOTS)),
        }
    }
}

impl Fetches {
    fn of(&self, group: GroupId) -> Arc<tokio::sync::Mutex<Fetch>> {
        let mut of = self.of.lock();
        let new = || Arc::new(tokio::sync::Mutex::new(Fetch::begin(None)));
        of.entry(group).or_insert_with(new).clone()
    }

    /// Takes that right; `None` if it is taken.
    pub(crate) fn hold(&self, group: GroupId) -> Option<Hold> {
        self.of(group).try_lock_owned().ok()
    }

    /// Waits for a free slot. The catalog and resumed downloads need none.
    pub(crate) async fn slot(
        &self,
        group: GroupId,
        from: NodeId,
    ) -> Result<Option<OwnedSemaphorePermit>, Status> {
        if group == GroupId::CATALOG || self.begun_with(group) == Some(from) {
            return Ok(None);
        }
        let slot = self.slots.clone().acquire_owned().await;
        slot.map(Some).map_err(|e| Status::unavailable(e.to_string()))
    }

    /// The sender of a partial download.
    pub(crate) fn begun_with(&self, group: GroupId) -> Option<NodeId> {
        let fetch = self.of.lock().get(&group).cloned()?;
        fetch.try_lock().ok()?.from
    }

    /// Removes a group's partial download, once it is not running.
    pub(crate) async fn forget(&self, group: GroupId) {
        let fetch = self.of.lock().get(&group).cloned();
        if let Some(fetch) = fetch {
            *fetch.lock().await = Fetch::begin(None);
        }
        self.of.lock().remove(&group);
    }

    /// Removes abandoned downloads.
    pub(crate) async fn sweep(&self, checkpointer: &Checkpointer) -> Result<(), StoreError> {
        let all: Vec<_> = self
            .of
            .lock()
            .iter()
            .map(|(group, fetch)| (*group, fetch.clone()))
            .collect();
        for (group, fetch) in all {
            if let Ok(mut fetch) = fetch.try_lock()
                && fetch.is_left(RESUME_TIMEOUT)
            {
                *fetch = Fetch::begin(None);
                checkpointer.unstage(group).await?;
            }
        }
        Ok(())
    }
}
