//! Connects openraft's snapshot replication to the snapshot download.
//!
//! openraft expects a leader to push a snapshot to a follower that needs purged entries. Here the
//! leader only sends an *offer*, and waits. The follower pulls the chunks (`download.rs`), installs
//! the snapshot, and then answers the offer. So the follower can resume a transfer, and can get
//! payloads from other followers. Both ends of the offer are in this file.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use openraft::errors::{NetworkError, StreamingError, Unreachable};
use openraft::raft::SnapshotResponse;
use openraft::{AnyError, Snapshot};
use tokio::time::Instant;
use tonic::{Code, Status};

use super::download::{SnapshotDownload, SnapshotRequirement};
use super::fetch::FetchedSnapshot;
use crate::feature_level::{FeatureLevel, LevelError};
use crate::group::replica::LocalReplica;
use crate::group::state_machine::SnapshotRows;
use crate::group::types::{LogId, TypeConfig, Vote};
use crate::group::{Group, wire};
use crate::machine::Machine;
use crate::peers::snapshot::SnapshotClient;
use crate::peers::{Peers, pb};
use crate::types::{GroupId, NodeId};

/// A receiver that requests nothing for this long is considered gone.
const SILENCE_MAX: Duration = Duration::from_secs(60);
/// The time that a receiver may take to install a complete snapshot.
const INSTALL_MAX: Duration = Duration::from_secs(600);
/// The interval at which these two timeouts are checked.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// Offers a snapshot to a follower, and waits until it is installed. A repeated offer resumes an
/// interrupted transfer.
///
/// openraft continues from `applied`. If the follower got a newer snapshot, the entries in between
/// may be purged. So openraft is asked to retry, and then gets the newer one
/// ([`SnapshotSenders::oldest`]), which the follower already has.
///
/// [`SnapshotSenders::oldest`]: super::senders::SnapshotSenders::oldest
pub(crate) async fn offer(
    peers: &Arc<Peers>,
    group: GroupId,
    replica: &LocalReplica,
    to: NodeId,
    vote: &Vote,
    applied: Option<LogId>,
) -> Result<SnapshotResponse<TypeConfig>, StreamingError<TypeConfig>> {
    let unreachable = |status: Status| StreamingError::Unreachable(Unreachable::new(&status));
    let mut connection = SnapshotClient::to(peers, to).await.map_err(unreachable)?;
    let offer = connection.offer(pb::SnapshotOffer {
        group: group.0,
        cluster: peers.cluster(),
        vote: Some(wire::vote_to_pb(vote)),
        to: to.0,
        applied: applied.map_or(0, |id| id.index),
        level: replica.read(Machine::level).0,
    });
    let taken = tokio::select! {
        // A reply wins over a simultaneous timeout.
        biased;
        taken = offer => taken,
        () = wait_for_silence(replica, to) => {
            let reason = "the node has stopped fetching the offered snapshot";
            return Err(unreachable(Status::deadline_exceeded(reason)));
        }
    };
    if matches!(&taken, Err(status) if status.code() == Code::ResourceExhausted) {
        replica.senders().note_no_room();
        replica.note_update();
    }
    let taken = taken.map_err(unreachable)?;
    let theirs = wire::vote_from_pb(taken.vote)
        .map_err(|e| StreamingError::Network(NetworkError::new(&AnyError::new(&e))))?;
    let senders = replica.senders();
    let was_sent = senders.to(to).is_some_and(|sender| sender.has_sent_all());
    let oldest = senders.oldest().filter(|_| was_sent);
    if theirs <= *vote && oldest.is_some_and(|oldest| oldest.last_log_id > applied) {
        return Err(unreachable(Status::aborted("a newer snapshot was sent")));
    }
    Ok(SnapshotResponse::new(theirs))
}

/// Returns when the receiver has requested no chunk for too long.
async fn wait_for_silence(replica: &LocalReplica, to: NodeId) {
    let begun = Instant::now();
    loop {
        tokio::time::sleep(CHECK_INTERVAL).await;
        let sender = replica.senders().to(to);
        let timeout = match &sender {
            Some(sender) if sender.has_sent_all() => INSTALL_MAX,
            _ => SILENCE_MAX,
        };
        let used = sender.map_or(begun, |sender| sender.used());
        if used.max(begun).elapsed() > timeout
            && !replica.senders().is_downloading_from_follower(to)
        {
            return;
        }
    }
}

impl Group {
    /// Whether a follower has recently had no room for this leader's snapshot.
    pub fn is_too_large_for_a_follower(&self) -> bool {
        self.replica.senders().found_no_room()
    }

    /// Downloads and installs the snapshot that a leader offers.
    pub(crate) async fn take_snapshot(
        &self,
        offer: pb::SnapshotOffer,
    ) -> Result<pb::SnapshotTaken, Status> {
        let what = || format!("the offered snapshot of {}", self.id);
        let is_known = LevelError::check(FeatureLevel(offer.level), self.deps.env.level, what);
        is_known.map_err(|e| Status::failed_precondition(e.to_string()))?;
        let term = offer.vote.as_ref().map(|vote| vote.term);
        let other = |e: io::Error| Status::failed_precondition(e.to_string());
        self.check_epoch(term).map_err(other)?;
        let vote =
            wire::vote_from_pb(offer.vote).map_err(|e| Status::invalid_argument(e.to_string()))?;
        let own_vote = self.current_vote();
        let has_it = *self.replica.applied().borrow() > offer.applied;
        if has_it || own_vote > vote {
            let vote = Some(wire::vote_to_pb(&own_vote));
            return Ok(pb::SnapshotTaken { vote });
        }
        let from = vote.leader_id.voted_for;
        let fetched = async {
            let _slot = self.deps.fetches.slot(self.id, from).await?;
            let is_sound =
                self.replica.broken().is_none() && self.verification().divergence.is_none();
            let voters: Vec<NodeId> = self.raft.voter_ids().collect();
            let download = SnapshotDownload {
                deps: &self.deps,
                group: self.id,
                from,
                wanted: SnapshotRequirement::Covering(offer.applied),
                own: is_sound.then_some(&*self.replica),
                replicas: &voters,
            };
            download.run().await
        };
        let fetched = self.closing.run_until_cancelled(fetched).await;
        let FetchedSnapshot { header, hold } =
            fetched.ok_or_else(|| Status::aborted("the replica is being closed"))??;
        let malformed = |e: io::Error| Status::data_loss(e.to_string());
        let (meta, level) = wire::decode_header(&header, self.deps.env.level).map_err(malformed)?;
        if meta.last_log_id.as_ref().is_some_and(|last| *last.leader_id > vote.leader_id.term) {
            return Err(Status::aborted("there is a newer leader"));
        }
        if meta.last_log_id.is_none_or(|last| last.index < offer.applied) {
            return Err(Status::aborted("the snapshot is older than the one offered"));
        }
        let snapshot = Snapshot { meta, snapshot: SnapshotRows::Staged(hold, level) };
        let taken = self.raft.install_full_snapshot(vote, snapshot).await;
        let taken = taken.map_err(|e| Status::failed_precondition(e.to_string()))?;
        // A snapshot that was not installed is still staged. A newer leader can use its payloads.
        if taken.vote <= vote
            && let Some(mut hold) = self.deps.fetches.hold(self.id)
            && hold.transfer.from.is_none()
        {
            hold.drop_payloads();
            let unstaged = self.deps.checkpointer.unstage(self.id).await;
            unstaged.map_err(|e| Status::internal(e.to_string()))?;
        }
        let vote = Some(wire::vote_to_pb(&taken.vote));
        Ok(pb::SnapshotTaken { vote })
    }
}
