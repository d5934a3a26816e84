//! Starts a real openraft replica on a recovered log, as `raft/src/group/open` does.
//!
//! A log can be readable and still break openraft's expectations, for example with a commit hint
//! beyond its last entry. Starting a replica, without peers or timers, detects that.

use std::sync::Arc;

use openraft::errors::{NetworkError, RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::{RPCOption, RaftNetworkFactory, RaftNetworkV2};
use openraft::raft::{
    AppendEntriesRequest, AppendEntriesResponse, SnapshotResponse, VoteRequest, VoteResponse,
};
use openraft::storage::RaftLogStorage;
use openraft::{Config, EmptyNode, OptionalSend, Raft, Snapshot, SnapshotPolicy};
use parking_lot::Mutex;
use raft::env::Env;
use raft::group::entry::{CommittedLeaderId, LogId, Vote, decode_log_id};
use raft::group::log::LogStore;
use raft::group::types::TypeConfig;
use raft::types::NodeId;
use raft::wal::GroupLog;

use crate::wal_crash::applied::MinimalMachine;

/// Starts and stops a replica, and returns the last entry that it applied. The state machine starts
/// at the log's purge point, as if a checkpoint had been taken there.
pub(crate) async fn start(log: GroupLog) -> Result<Option<LogId>, String> {
    let checkpoint = match log.purged() {
        Some((_, description)) => Some(decode_log_id(description).map_err(|e| e.to_string())?),
        None => None,
    };
    let machine =
        MinimalMachine { last: Arc::new(Mutex::new(checkpoint)), ..MinimalMachine::default() };
    let last = machine.last.clone();
    let config = Config {
        snapshot_policy: SnapshotPolicy::Never,
        max_in_snapshot_log_to_keep: u64::MAX,
        enable_tick: false,
        enable_leader_restore: Some(false),
        ..Config::default()
    };
    let config = Arc::new(config.validate().map_err(|e| e.to_string())?);
    let mut store = LogStore::new(log, Env::real().map_err(|e| e.to_string())?.io);
    let committed = store.read_committed().await.map_err(|e| e.to_string())?;
    let raft =
        Raft::<TypeConfig, MinimalMachine>::new(NodeId(1), config, NoNetwork, store, machine)
            .await
            .map_err(|e| e.to_string())?;
    let applied = *last.lock();
    raft.shutdown().await.map_err(|e| e.to_string())?;
    if applied < committed {
        return Err(format!("applied {applied:?}, committed {committed:?}"));
    }
    Ok(applied)
}

/// A network on which every peer is unreachable.
struct NoNetwork;

impl RaftNetworkFactory<TypeConfig> for NoNetwork {
    type Network = NoNetwork;

    async fn new_client(&mut self, _: NodeId, _: &EmptyNode) -> NoNetwork {
        NoNetwork
    }
}

fn unreachable() -> Unreachable<TypeConfig> {
    Unreachable::new(&openraft::AnyError::error("nobody is there"))
}

impl RaftNetworkV2<TypeConfig> for NoNetwork {
    type SnapshotData = ();

    async fn append_entries(
        &mut self,
        _: AppendEntriesRequest<TypeConfig>,
        _: RPCOption,
    ) -> Result<AppendEntriesResponse<TypeConfig>, RPCError<TypeConfig>> {
        Err(RPCError::Unreachable(unreachable()))
    }

    async fn vote(
        &mut self,
        _: VoteRequest<TypeConfig>,
        _: RPCOption,
    ) -> Result<VoteResponse<TypeConfig>, RPCError<TypeConfig>> {
        Err(RPCError::Unreachable(unreachable()))
    }

    async fn full_snapshot(
        &mut self,
        _: Vote,
        _: Snapshot<CommittedLeaderId, NodeId, EmptyNode, ()>,
        _: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        _: RPCOption,
    ) -> Result<SnapshotResponse<TypeConfig>, StreamingError<TypeConfig>> {
        Err(StreamingError::Network(NetworkError::new(&openraft::AnyError::error(
            "nobody is there",
        ))))
    }
}
