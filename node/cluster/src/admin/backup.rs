//! The node's side of backups and restores. It reads and writes single replicas. The command
//! (`node/cli/src/backup`) decides the order, and is the only one to touch the backup's storage.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use node_core::journal::JournalKind;
use node_core::routing::catalog::replicas;
use node_core::routing::internal_client::InternalClient;
use prost::Message;
use raft::command::catalog::{CatalogAnswer, CatalogOp, GroupRecord, RestoreBackup};
use raft::group::Group;
use raft::peers::pb::{SnapshotChunk, SnapshotRequest};
use raft::peers::server::ReplicaService;
use raft::types::{GroupId, NodeId};
use tokio::sync::Mutex;
use tonic::{Request, Response, Status};

use super::service::AdminRpcService;
use pb::backup_server::{Backup, BackupServer};
use pb::{Call, Description, Encoded, Position};

/// The largest message in either direction.
pub const MESSAGE_BYTES_MAX: usize = 64 << 20;
/// The longest wait for a leader.
const LEADER_TIMEOUT: Duration = Duration::from_secs(3);
/// How long one call pauses an outbox. A backup that dies delays dead letters no longer than this.
const OUTBOX_PAUSE: Duration = Duration::from_secs(5);

type Reply<T> = Result<Response<T>, Status>;

/// The service of `proto/backup.proto`.
pub(super) struct BackupService {
    node: AdminRpcService,
    replicas: u32,
    /// For each replica that is being written: the transfer's id and its next chunk. Two commands
    /// that run at once cannot mix their chunks.
    transfers: Mutex<BTreeMap<u64, (u64, u64)>>,
}

impl BackupService {
    /// Restored groups get `replicas` members.
    pub(super) fn server(node: AdminRpcService, replicas: u32) -> BackupServer<BackupService> {
        let transfers = Mutex::default();
        let service = BackupService { node, replicas, transfers };
        BackupServer::new(service).max_decoding_message_size(MESSAGE_BYTES_MAX)
    }

    fn admit(&self, request: Request<Call>) -> Result<Call, Status> {
        if request.get_ref().cluster != self.node.internal()?.catalog.peers().cluster() {
            return Err(unavailable("the node belongs to another cluster"));
        }
        Ok(request.into_inner())
    }

    /// Catches up with the catalog, and returns a group's record.
    async fn current(&self, id: u64) -> Result<(InternalClient, Option<GroupRecord>), Status> {
        let internal = self.node.internal()?;
        // Until then the catalog may lack nodes, and a restore would place too few replicas.
        if !self.node.readiness.may_serve() {
            return Err(unavailable(self.node.readiness.text().trim_end()));
        }
        internal.catalog.catch_up(LEADER_TIMEOUT).await.map_err(unavailable)?;
        internal.catalog.read(|c| self.node.hold.update(c));
        let record = internal.catalog.read(|c| c.group(GroupId(id)).cloned());
        Ok((internal, record))
    }

    async fn open(&self, id: u64) -> Result<Arc<Group>, Status> {
        let (groups, id) = (&self.node.peer_handler.groups, GroupId(id));
        if let Some(group) = groups.get(id) {
            return Ok(group);
        }
        let group = groups.wake(id).await;
        let group = group.ok_or_else(|| unavailable("the replica is not open"))?;
        group.lead_or_follow(LEADER_TIMEOUT).await.map_err(unavailable)?;
        Ok(group)
    }

    fn record(&self, action: &str, subject: &str) {
        let journal = &self.node.journal;
        journal.record(JournalKind::Admin, |event| event.of(action, subject));
    }
}

#[tonic::async_trait]
impl Backup for BackupService {
    async fn describe(&self, request: Request<Call>) -> Reply<Description> {
        let call = if request.get_ref().cluster.is_empty() {
            request.into_inner()
        } else {
            self.admit(request)?
        };
        let (InternalClient { catalog, .. }, record) = self.current(call.group).await?;
        let (groups, id) = (&self.node.peer_handler.groups, GroupId(call.group));
        let members = catalog.read(|c| {
            let ids = match id {
                GroupId::CATALOG => c.nodes().map(|node| NodeId(node.node_id)).collect(),
                _ => record.as_ref().map(replicas).unwrap_or_default(),
            };
            let nodes = ids.into_iter().filter_map(|node| c.node(node));
            nodes.map(|node| node.peer_address.clone()).collect()
        });
        let is_settled = record.as_ref().is_some_and(GroupRecord::is_settled);
        let parked = groups.parked_at(id).filter(|_| is_settled);
        let is_loading = self.node.hold.is_loading();
        let is_restored = match record.filter(|_| is_loading) {
            Some(record) => {
                // A vote that is being written can be read before it is durable.
                let _no_write = self.transfers.lock().await;
                groups.is_restored(&record).await?
            }
            None => false,
        };
        Ok(Response::new(Description {
            cluster: catalog.peers().cluster(),
            level: catalog.read(|c| c.level().0),
            node: groups.node_id().0,
            is_encrypted: self.node.env.cipher.is_enabled(),
            members,
            parked: parked.map(|last| Position {
                term: last.term,
                index: last.index,
                ..Position::default()
            }),
            is_loading,
            is_restored,
            tier: groups.bucket().map(|bucket| bucket.location().unwrap_or_default()),
        }))
    }

    async fn inspect(&self, request: Request<Call>) -> Reply<Position> {
        let call = self.admit(request)?;
        let group = self.open(call.group).await?;
        if call.pause {
            group.pause_outbox(OUTBOX_PAUSE);
        }
        let confirmed = tokio::time::timeout(LEADER_TIMEOUT, group.confirm_leadership()).await;
        confirmed.map_err(unavailable)?.map_err(unavailable)?;
        let arrivals = group.replica().read(|m| Some(m.as_queue()?.arrivals()));
        let index = group.replica().applied().borrow().saturating_sub(1);
        Ok(Response::new(Position {
            term: group.leadership().term,
            index,
            arrivals: arrivals.unwrap_or_default(),
        }))
    }

    async fn read(&self, request: Request<Call>) -> Reply<Encoded> {
        let call = self.admit(request)?;
        let request = SnapshotRequest {
            group: call.group,
            from: raft::peers::snapshot::BACKUP.0,
            latest: true,
            ..decode(&call)?
        };
        if GroupId(call.group) == GroupId::CATALOG && request.snapshot_id == 0 {
            self.record("Backup", "cluster");
        }
        let chunk = self.open(call.group).await?.read_snapshot(request).await?;
        let message = chunk.encode_to_vec().into();
        Ok(Response::new(Encoded { message }))
    }

    async fn advance(&self, request: Request<Call>) -> Reply<Encoded> {
        let command = RestoreBackup { replicas: self.replicas, ..decode(&self.admit(request)?)? };
        let subject = format!("{:?} {}", command.stage(), command.backup);
        let answer = self.node.internal()?.catalog(CatalogOp::Restore(command)).await;
        if let CatalogAnswer::Rejected(rejection) = answer.map_err(unavailable)? {
            return Err(Status::invalid_argument(rejection.subject));
        }
        self.record("Restore", subject.trim_end());
        self.current(GroupId::CATALOG.0).await?;
        Ok(Response::new(Encoded::default()))
    }

    async fn write(&self, request: Request<Call>) -> Reply<Encoded> {
        let call = self.admit(request)?;
        let chunk: SnapshotChunk = decode(&call)?;
        let mut transfers = self.transfers.lock().await;
        let groups = &self.node.peer_handler.groups;
        let (_, record) = self.current(call.group).await?;
        let record = record
            .filter(|record| {
                self.node.hold.is_loading() && record.replicas.contains(&groups.node_id().0)
            })
            .ok_or_else(|| Status::invalid_argument("the node is not restoring this group"))?;
        let (transfer, number) = (chunk.snapshot_id, chunk.number);
        let is_next = transfers.remove(&call.group) == Some((transfer, number)) || number == 0;
        if !is_next || groups.is_restored(&record).await? {
            return Err(Status::aborted("the transfer was interrupted"));
        }
        let is_last = chunk.header.is_some();
        groups.restore(&record, chunk).await.map_err(unavailable)?;
        if !is_last {
            transfers.insert(call.group, (transfer, number + 1));
        }
        Ok(Response::new(Encoded::default()))
    }
}

fn decode<M: Message + Default>(call: &Call) -> Result<M, Status> {
    M::decode(call.message.clone()).map_err(|error| Status::invalid_argument(error.to_string()))
}

fn unavailable(error: impl ToString) -> Status {
    Status::unavailable(error.to_string())
}

/// The protocol, and the manifest of a backup (`proto/backup.proto`).
#[allow(unreachable_pub, clippy::all)] // It is documented where it is declared.
pub mod pb {
    tonic::include_proto!("millrace.backup.v1");
}
