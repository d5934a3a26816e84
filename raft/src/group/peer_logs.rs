//! Lets a replica with a damaged log query the logs of its peers, and answers such queries.
//!
//! A reply has the peer's term, its last entry, and copies of the requested entries.
//! `open/repair.rs` decides what to do with them. The reply comes from the files, not from
//! openraft, so a parked or damaged replica can answer without opening.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use bytes::Bytes;
use tonic::Status;

use super::entry::{decode_entry, decode_log_id, decode_vote};
use super::types::{LogId, log_id};
use super::{GroupDeps, wire};
use crate::peers::pb;
use crate::peers::snapshot::SnapshotClient;
use crate::store::RESPONSE_BYTES;
use crate::types::{GroupId, NodeId};
use crate::wal::GroupLog;

/// The limit on the entries or payloads that one request asks for.
pub(super) const REQUESTED_MAX: usize = 1_024;

/// Describes this node's log of a group, and reads the wanted entries.
pub(crate) async fn describe_log(
    deps: &GroupDeps,
    id: GroupId,
    mut indexes: Vec<u64>,
) -> io::Result<pb::LogReply> {
    indexes.truncate(REQUESTED_MAX);
    let log = deps.wal.find(id);
    let mut reply = deps.env.io.run(move || read(log.as_ref(), &indexes)).await??;
    reply.is_in_doubt = deps.doubts.is_in_doubt(id);
    if reply.is_in_doubt {
        // The checkpoint may have what the log has lost.
        let header = deps.checkpointer.run(id, move |store| Ok(store.header(id))).await;
        if let Some(header) = header.map_err(io::Error::other)?
            && let Some(applied) = wire::decode_header(&header, deps.env.level)?.0.last_log_id
            && Some(applied) > reply.last.map(wire::log_id_from_pb)
        {
            (reply.last, reply.is_last_damaged) = (Some(wire::log_id_to_pb(&applied)), false);
            reply.term = reply.term.max(*applied.leader_id);
        }
    }
    if !reply.entries.is_empty() {
        deps.throttle.acquire(reply.entries.iter().map(Bytes::len).sum()).await;
    }
    Ok(reply)
}

fn read(log: Option<&GroupLog>, indexes: &[u64]) -> io::Result<pb::LogReply> {
    let mut bytes = 0;
    let entries = indexes.iter().map_while(|index| {
        let entry = (bytes < RESPONSE_BYTES).then(|| entry(log?, *index))?.unwrap_or_default();
        bytes += entry.len();
        Some(entry)
    });
    let mut reply = pb::LogReply { entries: entries.collect(), ..pb::LogReply::default() };
    if let Some(log) = log {
        let last;
        (reply.term, last, reply.is_last_damaged) = end(log)?;
        reply.last = last.as_ref().map(wire::log_id_to_pb);
    }
    Ok(reply)
}

fn entry(log: &GroupLog, index: u64) -> Option<Bytes> {
    log.read(index..index.saturating_add(1), 0).ok()?.bodies.pop()
}

/// Reads the term of a log's vote, its last entry, and whether that entry is damaged. A damaged
/// entry is reported with the vote's term. The call blocks on the disk.
pub(super) fn end(log: &GroupLog) -> io::Result<(u64, Option<LogId>, bool)> {
    let term = log.vote().map(decode_vote).transpose()?.map_or(0, |vote| vote.leader_id.term);
    let Some(last) = log.last_index() else {
        return Ok((term, log.purged().map(|(_, id)| decode_log_id(id)).transpose()?, false));
    };
    Ok(match entry(log, last.0) {
        Some(entry) => (term, Some(decode_entry(entry)?.log_id), false),
        None => (term, Some(log_id(term, last.0)), true),
    })
}

/// A client for the other replicas of a group. A node that fails to answer is not queried again.
pub(crate) struct PeerReplicas<'a> {
    deps: &'a GroupDeps,
    group: GroupId,
    connections: BTreeMap<NodeId, SnapshotClient>,
    pub(super) silent: BTreeSet<NodeId>,
}

impl<'a> PeerReplicas<'a> {
    pub(crate) fn new(deps: &'a GroupDeps, group: GroupId) -> PeerReplicas<'a> {
        PeerReplicas { deps, group, connections: BTreeMap::new(), silent: BTreeSet::new() }
    }

    /// Requests the end of a node's log, and these entries. The reply may have only the first few.
    /// The node may be this one.
    pub(crate) async fn log(&mut self, node: NodeId, indexes: &[u64]) -> Option<pb::LogReply> {
        let (peers, indexes) = (&self.deps.peers, indexes.to_vec());
        if node == peers.node_id() {
            return describe_log(self.deps, self.group, indexes).await.ok();
        }
        let (group, cluster, to, from) = (self.group.0, peers.cluster(), node.0, peers.node_id().0);
        let request = pb::LogRequest { group, cluster, to, from, indexes };
        let reply = self.connection(node).await?.read_log(request).await;
        self.answer(node, reply)
    }

    /// Requests these payloads from another node, which must be in `epoch`. The reply may have only
    /// the first few.
    pub(super) async fn payloads(
        &mut self,
        node: NodeId,
        numbers: &[u64],
        epoch: u64,
    ) -> Option<Vec<Bytes>> {
        let (peers, numbers) = (&self.deps.peers, numbers.to_vec());
        let (group, cluster, to, from) = (self.group.0, peers.cluster(), node.0, peers.node_id().0);
        let request = pb::PayloadRequest { group, cluster, to, from, numbers, epoch };
        let reply = self.connection(node).await?.read_payloads(request).await;
        self.answer(node, reply).map(|reply| reply.records)
    }

    async fn connection(&mut self, node: NodeId) -> Option<&mut SnapshotClient> {
        if !self.silent.contains(&node) && !self.connections.contains_key(&node) {
            let connection = SnapshotClient::to(&self.deps.peers, node).await;
            let connection = self.answer(node, connection)?;
            self.connections.insert(node, connection);
        }
        self.connections.get_mut(&node)
    }

    fn answer<T>(&mut self, node: NodeId, answer: Result<T, Status>) -> Option<T> {
        if let Err(status) = &answer {
            tracing::debug!(group = %self.group, %node, %status, "a replica cannot help");
            if status.code() != tonic::Code::FailedPrecondition {
                self.connections.remove(&node);
                self.silent.insert(node);
            }
        }
        answer.ok()
    }
}
