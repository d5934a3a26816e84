//! The receiver's side of a snapshot: chooses the nodes to download from, and requests the chunks.
//!
//! Each transfer lists the payloads that the receiver already has, and the sender omits them. So an
//! interrupted download loses little. It also lets a follower relieve the leader: the follower
//! sends the payloads, and the leader then sends only the rest. The installed state always comes
//! from the last transfer. `fetch.rs` stores what arrives.

use std::time::Duration;

use bytes::Bytes;
use tokio::time::Instant;
use tonic::{Code, Status};

use super::fetch::{FetchedSnapshot, SnapshotFetch};
use crate::group::open::GroupDeps;
use crate::group::replica::LocalReplica;
use crate::group::wire;
use crate::machine::tables;
use crate::peers::pb;
use crate::peers::snapshot::SnapshotClient;
use crate::store::CheckpointError;
use crate::types::{GroupId, NodeId};

/// An unreachable or silent node is retried for this long, and at least once after a timeout.
const RETRY_TIMEOUT: Duration = Duration::from_secs(20);
const RETRY_PAUSE: Duration = Duration::from_millis(200);
/// Switching to a follower means that the rows so far are sent again. So the missing bytes must
/// exceed this multiple of those rows, and of one staged part.
const FOLLOWER_FACTOR: u64 = 4;
/// The interval at which the receiver tells the leader that a follower is still sending.
const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(3);

/// The requirement on a snapshot.
#[derive(Clone, Copy)]
pub(crate) enum SnapshotRequirement {
    /// The snapshot must include the entry at this index.
    Covering(u64),
    /// The snapshot must include everything committed before the request, as confirmed by the
    /// leader.
    Latest,
}

/// A snapshot to download.
pub(crate) struct SnapshotDownload<'a> {
    pub(crate) deps: &'a GroupDeps,
    pub(crate) group: GroupId,
    /// The node whose state is wanted.
    pub(crate) from: NodeId,
    pub(crate) wanted: SnapshotRequirement,
    /// The local replica, if its payloads can be trusted and reused.
    pub(crate) own: Option<&'a LocalReplica>,
    /// The nodes that may send payloads in place of `from`.
    pub(crate) replicas: &'a [NodeId],
}

impl SnapshotDownload<'_> {
    /// Downloads the snapshot and stages it: the store keeps it beside the current checkpoint.
    ///
    /// # Errors
    /// Any failure that outlasts the retries; RESOURCE_EXHAUSTED if it does not fit on the disk.
    pub(crate) async fn run(self) -> Result<FetchedSnapshot, Status> {
        let (deps, group) = (self.deps, self.group);
        let hold = deps.fetches.hold(group);
        let mut hold = hold.ok_or_else(|| Status::aborted("another snapshot is being received"))?;
        if hold.borrows && self.own.is_none() {
            hold.drop_payloads();
        }
        let is_other = |node: &NodeId| {
            ![self.from, deps.peers.node_id()].contains(node) && deps.peers.is_connected(*node)
        };
        let mut followers: Vec<_> = self.replicas.iter().copied().filter(is_other).collect();
        // The groups of a node start with different followers.
        let first = group.0 as usize % followers.len().max(1);
        followers.rotate_left(first);
        loop {
            let header = self.transfer(&mut hold, self.from, !followers.is_empty()).await?;
            if let Some(header) = header {
                let (bytes, kept_payloads) = (hold.transfer.bytes, hold.transfer.omitted);
                tracing::info!(%group, from = %self.from, bytes, kept_payloads, "received a snapshot");
                hold.end_transfer();
                deps.fetches.room.forget(group);
                return Ok(FetchedSnapshot { header, hold });
            }
            tokio::select! {
                biased;
                () = self.fetch_from_followers(&mut hold, std::mem::take(&mut followers)) => {}
                () = self.keep_offer_alive() => {}
            }
        }
    }

    /// Stages the payloads of the first follower that has them.
    async fn fetch_from_followers(&self, fetch: &mut SnapshotFetch, followers: Vec<NodeId>) {
        let group = self.group;
        for from in followers {
            match self.transfer(fetch, from, false).await {
                Ok(_) => return tracing::info!(%group, %from, "received payloads from a follower"),
                Err(status) => {
                    tracing::info!(%group, %from, %status, "a follower cannot send payloads")
                }
            }
        }
    }

    /// Keeps the leader's offer from timing out while a follower sends. It never returns.
    async fn keep_offer_alive(&self) {
        let mut connection = None;
        loop {
            tokio::time::sleep(KEEPALIVE_INTERVAL).await;
            let request = pb::SnapshotRequest { elsewhere: true, ..self.request(self.from) };
            let _ = self.read(&mut connection, request).await;
        }
    }

    /// Runs or resumes one transfer, and returns the snapshot's header. Returns `None` if a
    /// follower has sent its payloads, or if the download should switch to a follower.
    async fn transfer(
        &self,
        fetch: &mut SnapshotFetch,
        from: NodeId,
        has_followers: bool,
    ) -> Result<Option<Bytes>, Status> {
        let (deps, group, is_final) = (self.deps, self.group, from == self.from);
        deps.fetches.room.check_cached(deps, group)?;
        let mut connection = None;
        let mut is_begun = is_final && fetch.transfer.from == Some(from);
        loop {
            let chunk = if is_begun {
                self.next_chunk(fetch, from, &mut connection).await?
            } else {
                Some(self.first_chunk(fetch, from, &mut connection).await?)
            };
            is_begun = chunk.is_some();
            let Some(chunk) = chunk else { continue };
            let (lacking, is_empty) = (chunk.lacking_bytes, chunk.rows.is_empty());
            let is_payload = |row: &pb::SnapshotRow| row.key.first() == Some(&tables::MESSAGES);
            let is_at_payloads = chunk.rows.iter().any(is_payload);
            let header = fetch.buffer_chunk(chunk)?;
            let lacking = lacking.filter(|_| header.is_none()).unwrap_or(0);
            if let Err(status) = deps.fetches.room.check(deps, group, lacking) {
                self.cancel(fetch, from, &mut connection).await;
                fetch.drop_payloads();
                deps.checkpointer.unstage(group).await.map_err(aborted)?;
                return Err(status);
            }
            // A follower that waits for a checkpoint has sent all but its newest payloads.
            let is_over = header.is_some() || (!is_final && is_empty);
            let part_bytes = deps.snapshots.part_bytes;
            if is_over || fetch.transfer.waiting_bytes >= part_bytes {
                fetch.stage_buffered(deps, group).await?;
            }
            if is_over && is_final {
                return Ok(header);
            }
            let is_large = lacking / FOLLOWER_FACTOR > fetch.transfer.bytes.max(part_bytes as u64);
            if is_over || (has_followers && is_at_payloads && is_large) {
                self.cancel(fetch, from, &mut connection).await;
                return Ok(None);
            }
        }
    }

    /// Starts a transfer. The data from an earlier sender is kept until the new one has answered.
    async fn first_chunk(
        &self,
        fetch: &mut SnapshotFetch,
        from: NodeId,
        connection: &mut Option<SnapshotClient>,
    ) -> Result<pb::SnapshotChunk, Status> {
        let is_final = from == self.from;
        let held = self.held(fetch, self.own.filter(|_| is_final)).await.map_err(aborted)?;
        // A follower gets even an empty list, because its reply shows whether it is in the same
        // epoch.
        let held = held.filter(|held| !is_final || !held.bounds.is_empty());
        let may_omit = held.is_some();
        let request = pb::SnapshotRequest { held, ..self.request(from) };
        let chunk = self.read(connection, request).await?;
        let keeps = may_omit && chunk.omits;
        if !keeps && !is_final {
            return Err(Status::failed_precondition("it has another epoch or version"));
        }
        fetch.restart(self.deps, self.group, keeps).await?;
        // A follower's transfer is never resumed: no leader has confirmed it as the latest.
        fetch.transfer.from = is_final.then_some(from);
        Ok(chunk)
    }

    /// Lists the payloads that need not be sent: those staged by an earlier transfer, or else those
    /// in the checkpoint of `own`.
    async fn held(
        &self,
        fetch: &mut SnapshotFetch,
        own: Option<&LocalReplica>,
    ) -> Result<Option<pb::HeldPayloads>, CheckpointError> {
        let (store, group) = (&self.deps.checkpointer, self.group);

        let staged =
            || store.run(group, move |store| Ok(store.staged_payloads(group).into_bounds()));
        let mut bounds = match fetch.as_of {
            Some(_) => staged().await?,
            None => Vec::new(),
        };
        if let Some(own) = own.filter(|_| bounds.is_empty() && !fetch.needs_all) {
            fetch.drop_payloads();
            store.run(group, move |store| store.borrow_payloads(group)).await?;
            bounds = staged().await?;
            fetch.borrows = !bounds.is_empty();
            // The applied index is read last, so that it is at least the checkpoint's.
            fetch.as_of = own.view(|state| state.applied.as_ref().map(wire::log_id_to_pb));
        }
        let as_of = fetch.as_of;
        Ok(as_of.map(|_| pb::HeldPayloads { as_of, bounds }))
    }

    /// Requests the next chunk; `None` if the transfer must restart.
    async fn next_chunk(
        &self,
        fetch: &mut SnapshotFetch,
        from: NodeId,
        connection: &mut Option<SnapshotClient>,
    ) -> Result<Option<pb::SnapshotChunk>, Status> {
        let begun = Instant::now();
        loop {
            let request = pb::SnapshotRequest {
                snapshot_id: fetch.transfer.snapshot_id,
                number: fetch.transfer.next,
                ..self.request(from)
            };
            match self.read(connection, request).await {
                Err(status) if status.code() == Code::NotFound && from == self.from => {
                    tracing::info!(group = %self.group, %from, %status, "the snapshot transfer must restart");
                    fetch.end_transfer();
                    return Ok(None);
                }
                Err(status) if is_transient(&status) && begun.elapsed() <= RETRY_TIMEOUT => {
                    tokio::time::sleep(RETRY_PAUSE).await;
                }
                other => return other.map(Some),
            }
        }
    }

    /// Ends the transfer on both sides. If the request is lost, the sender times out.
    async fn cancel(
        &self,
        fetch: &mut SnapshotFetch,
        from: NodeId,
        connection: &mut Option<SnapshotClient>,
    ) {
        let request = pb::SnapshotRequest {
            snapshot_id: fetch.transfer.snapshot_id,
            cancel: true,
            ..self.request(from)
        };
        fetch.end_transfer();
        let _ = self.read(connection, request).await;
    }

    fn request(&self, to: NodeId) -> pb::SnapshotRequest {
        pb::SnapshotRequest {
            group: self.group.0,
            cluster: self.deps.peers.cluster(),
            to: to.0,
            from: self.deps.peers.node_id().0,
            at_least: match self.wanted {
                SnapshotRequirement::Covering(index) if to == self.from => index,
                _ => 0,
            },
            latest: matches!(self.wanted, SnapshotRequirement::Latest) && to == self.from,
            level: self.deps.env.level.0,
            ..Default::default()
        }
    }

    /// Sends a request, on a new connection if there is none. An error drops the connection.
    async fn read(
        &self,
        connection: &mut Option<SnapshotClient>,
        request: pb::SnapshotRequest,
    ) -> Result<pb::SnapshotChunk, Status> {
        let mut open = match connection.take() {
            Some(open) => open,
            None => SnapshotClient::to(&self.deps.peers, NodeId(request.to)).await?,
        };
        let chunk = open.read(request).await?;
        *connection = Some(open);
        Ok(chunk)
    }
}

fn aborted(error: CheckpointError) -> Status {
    Status::aborted(error.to_string())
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
