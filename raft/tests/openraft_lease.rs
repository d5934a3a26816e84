//! Demonstrates why we measure the leader's lease ourselves (`src/group/leader_lease.rs`).
//!
//! openraft counts a late reply to one request as a reply to later requests that add no entries. A
//! lease based on that could last too long, and allow a stale read.
//!
//! A leader has two simulated followers. The first acknowledges an entry, and the second's reply is
//! delayed. The entry commits, and the leader announces that in an empty append, which nobody
//! answers. Then the late reply arrives. openraft now believes that the second follower
//! acknowledged the empty append. If this test fails, openraft has changed, and our own table may
//! be unnecessary.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::StreamExt;
use openraft::async_runtime::WatchReceiver;
use openraft::base::{BoxFuture, BoxStream};
use openraft::errors::{NetworkError, RPCError, ReplicationClosed, StreamingError};
use openraft::network::{RPCOption, RaftNetworkFactory, RaftNetworkV2};
use openraft::raft::{
    AppendEntriesRequest, AppendEntriesResponse, SnapshotResponse, StreamAppendResult, VoteRequest,
    VoteResponse,
};
use openraft::{AnyError, EmptyNode, Instant, OptionalSend, Raft, ServerState, TokioInstant};
use raft::env::Env;
use raft::feature_level::FeatureLevel;
use raft::group::entry::Vote;
use raft::group::log::LogStore;
use raft::group::types::{BatchPayload, TypeConfig};
use raft::types::{GroupId, NodeId};
use raft::wal::{Wal, WalOptions};
use tokio::sync::watch;

use crate::common::applied;

use applied::MinimalMachine;

/// Makes a failing test end instead of waiting forever.
const TIMEOUT: Duration = Duration::from_secs(30);

const LEADER: NodeId = NodeId(1);
const FOLLOWERS: [NodeId; 2] = [NodeId(2), NodeId(3)];

/// The phase in which the followers answer every request at once.
const NO_DELAY: u64 = 0;
/// From this phase on, a follower answers entries only once the phase reaches its node id. It never
/// answers an empty append.
const DELAYED: u64 = 1;

/// A fake network whose followers accept every request. The test's phase decides when they reply.
#[derive(Clone)]
struct Network {
    target: NodeId,
    phase: watch::Receiver<u64>,
    /// The appends since the delays began: each one's target, and whether it was empty.
    sent: watch::Sender<Vec<(NodeId, bool)>>,
}

type RpcFailure = RPCError<TypeConfig>;

impl RaftNetworkFactory<TypeConfig> for Network {
    type Network = Network;

    async fn new_client(&mut self, target: NodeId, _: &EmptyNode) -> Network {
        Network { target, ..self.clone() }
    }
}

impl Network {
    fn answer(
        &self,
        request: &AppendEntriesRequest<TypeConfig>,
    ) -> impl Future<Output = Result<StreamAppendResult<TypeConfig>, RpcFailure>> + Send + use<>
    {
        let is_empty = request.entries.is_empty();
        let last = request.entries.last().map(|entry| entry.log_id);
        let matched = last.or(request.prev_log_id);
        let mut phase = self.phase.clone();
        let now = *phase.borrow();
        let answered_from = match now {
            NO_DELAY => NO_DELAY,
            _ if is_empty => u64::MAX,
            _ => self.target.0,
        };
        if answered_from != NO_DELAY {
            self.sent.send_modify(|sent| sent.push((self.target, is_empty)));
        }
        async move {
            let reached = phase.wait_for(|phase| *phase >= answered_from).await;
            let gone = |error| RPCError::Network(NetworkError::new(&error));
            reached.map(|_| Ok(matched)).map_err(gone)
        }
    }
}

impl RaftNetworkV2<TypeConfig> for Network {
    type SnapshotData = ();

    async fn append_entries(
        &mut self,
        request: AppendEntriesRequest<TypeConfig>,
        _: RPCOption,
    ) -> Result<AppendEntriesResponse<TypeConfig>, RpcFailure> {
        self.answer(&request).await.map(|_| AppendEntriesResponse::Success)
    }

    fn stream_append<'s, S>(
        &'s mut self,
        input: S,
        _: RPCOption,
    ) -> BoxFuture<
        's,
        Result<BoxStream<'s, Result<StreamAppendResult<TypeConfig>, RpcFailure>>, RpcFailure>,
    >
    where
        S: futures::Stream<Item = AppendEntriesRequest<TypeConfig>>
            + OptionalSend
            + Unpin
            + 'static,
    {
        let this = self.clone();
        let replies = input.map(move |request| this.answer(&request)).buffered(16);
        let replies: BoxStream<'s, _> = Box::pin(replies);
        Box::pin(std::future::ready(Ok(replies)))
    }

    async fn vote(
        &mut self,
        request: VoteRequest<TypeConfig>,
        _: RPCOption,
    ) -> Result<VoteResponse<TypeConfig>, RpcFailure> {
        Ok(VoteResponse::new(request.vote, None, true))
    }

    async fn full_snapshot(
        &mut self,
        _: Vote,
        _: openraft::alias::SnapshotOf<TypeConfig, ()>,
        _: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        _: RPCOption,
    ) -> Result<SnapshotResponse<TypeConfig>, StreamingError<TypeConfig>> {
        let reason = AnyError::error("nobody needs a snapshot here");
        Err(StreamingError::Network(NetworkError::new(&reason)))
    }
}

async fn with_timeout<T>(future: impl Future<Output = T>) -> T {
    tokio::time::timeout(TIMEOUT, future).await.unwrap()
}

/// Starts a node, and waits until it leads and has applied its first entry.
async fn leader(dir: &std::path::Path, network: Network) -> Raft<TypeConfig, MinimalMachine> {
    let config = openraft::Config {
        // Without heartbeats, every acknowledgement comes from replication.
        enable_heartbeat: false,
        enable_elect: false,
        ..Default::default()
    };
    let env = Env::real().unwrap();
    let wal = Wal::open(&env, dir, WalOptions::default()).unwrap();
    let log = LogStore::new(wal.group(GroupId(1)), env.io);
    let config = Arc::new(config.validate().unwrap());
    let raft = Raft::new(LEADER, config, network, log, MinimalMachine::default());
    let raft = raft.await.unwrap();
    let members = FOLLOWERS.into_iter().chain([LEADER]);
    let members: BTreeMap<_, _> = members.map(|node| (node, EmptyNode {})).collect();
    raft.initialize(members).await.unwrap();
    let wait = raft.wait(Some(TIMEOUT));
    wait.state(ServerState::Leader, "elected").await.unwrap();
    wait.applied_index_at_least(Some(1), "the first entry of the term").await.unwrap();
    raft
}

#[tokio::test]
async fn openraft_counts_a_late_answer_for_what_was_never_answered() {
    let dir = tempfile::tempdir().unwrap();
    let (phase, phases) = watch::channel(NO_DELAY);
    let (sent, mut all_sent) = watch::channel(Vec::new());
    let network = Network { target: LEADER, phase: phases, sent };
    let raft = leader(dir.path(), network).await;

    phase.send_replace(DELAYED);
    let writing = raft.clone();
    let write = tokio::spawn(async move {
        let payload = BatchPayload::new(Bytes::from_static(b"entry"), FeatureLevel::FIRST);
        // The test's state machine sends no replies, so the result is of no interest.
        let _ = writing.client_write(payload).await;
    });
    let both = |sent: &Vec<_>| FOLLOWERS.iter().all(|node| sent.contains(&(*node, false)));
    with_timeout(all_sent.wait_for(both)).await.unwrap();
    // No request that is sent from now on gets a reply.
    let after_entries = TokioInstant::now();
    phase.send_replace(FOLLOWERS[0].0);
    let commit_announced = |sent: &Vec<_>| sent.contains(&(FOLLOWERS[1], true));
    with_timeout(all_sent.wait_for(commit_announced)).await.unwrap();
    phase.send_replace(FOLLOWERS[1].0);

    let mut metrics = raft.metrics();
    with_timeout(async {
        loop {
            let acked = metrics.borrow_watched().last_quorum_acked;
            if acked.is_some_and(|acked| acked.into_inner() >= after_entries) {
                return;
            }
            metrics.changed().await.unwrap();
        }
    })
    .await;
    write.abort();
    raft.shutdown().await.unwrap();
}
