//! Serves payloads to other replicas and fetches payloads from them, to repair damaged files.
//!
//! A payload is the immutable part of a message or block, and only committed entries create one. So
//! any replica that has a payload's number has the same bytes, whether it leads or lags. Only a
//! recovery (`epoch.rs`) can give a number to another payload, so both replicas must be in the same
//! epoch. `groups/repair.rs` and `open/payloads.rs` use the copies.

use std::io;
use std::time::Duration;

use bytes::Bytes;
use futures::stream::{FuturesUnordered, Stream};
use tonic::Status;

use super::entry::decode_log_id;
use super::peer_logs::REQUESTED_MAX;
use super::{Group, GroupDeps, epoch, wire};
use crate::machine::row::numbered_key;
use crate::machine::{Machine, MessageRow, RowValue, SlicePosition, tables};
use crate::peers::pb;
use crate::peers::snapshot::SnapshotClient;
use crate::store::RESPONSE_BYTES;
use crate::types::{GroupId, NodeId};

/// The timeout for a peer's copy. The peer may have to open its replica first.
const FETCH_TIMEOUT: Duration = Duration::from_secs(5);
/// No kind of machine has more numbered tables than this.
const TABLES_MAX: u64 = 8;

impl Group {
    /// The row of a payload, if the state has it.
    pub(crate) fn payload(&self, number: u64) -> Result<Option<MessageRow>, Status> {
        let row = self.replica.read(|machine| find(machine, number));
        if self.replica.has_ended() {
            Err(Status::unavailable("the replica has stopped"))
        } else {
            Ok(row)
        }
    }

    /// Reads payloads for a peer. It does not wait for a local repair, which might itself wait for
    /// that peer.
    pub(super) async fn serve_payloads(
        &self,
        request: pb::PayloadRequest,
    ) -> Result<pb::PayloadReply, Status> {
        let before = self.applied_epoch();
        let rows = request.numbers.iter().take(REQUESTED_MAX).map(|number| self.payload(*number));
        let rows = rows.collect::<Result<Vec<_>, _>>()?;
        if [before, self.applied_epoch()] != [request.epoch; 2] {
            return Err(other_epoch());
        }
        let read = move || {
            let mut bytes = 0;
            let records = rows.into_iter().map_while(|row| {
                let record =
                    (bytes < RESPONSE_BYTES).then(|| row?.record().ok())?.unwrap_or_default();
                bytes += record.len();
                Some(Bytes::from(record))
            });
            records.collect()
        };
        Ok(paced(&self.deps, self.deps.env.io.run(read).await?).await)
    }

    /// Requests a payload's record from all members. That includes this replica, which may still
    /// have it in memory.
    pub(crate) fn copies(
        &self,
        number: u64,
    ) -> impl Stream<Item = (NodeId, Result<Bytes, Status>)> + Unpin {
        let (voters, learners) = self.members();
        let ask = move |node| async move {
            let reply = tokio::time::timeout(FETCH_TIMEOUT, self.fetch_payload(node, number)).await;
            let reply = reply.unwrap_or_else(|_| Err(Status::deadline_exceeded("no answer")));
            let record =
                |mut reply: pb::PayloadReply| reply.records.pop().filter(|it| !it.is_empty());
            let none = || Status::data_loss("it has no good copy");
            (node, reply.and_then(|reply| record(reply).ok_or_else(none)))
        };
        voters.into_iter().chain(learners).map(ask).collect::<FuturesUnordered<_>>()
    }

    async fn fetch_payload(&self, node: NodeId, number: u64) -> Result<pb::PayloadReply, Status> {
        let request = pb::PayloadRequest {
            group: self.id.0,
            cluster: self.deps.peers.cluster(),
            to: node.0,
            from: self.node_id.0,
            numbers: vec![number],
            epoch: self.applied_epoch(),
        };
        if node == self.node_id {
            return self.serve_payloads(request).await;
        }
        SnapshotClient::to(&self.deps.peers, node).await?.read_payloads(request).await
    }

    fn applied_epoch(&self) -> u64 {
        epoch::of_term(self.replica.view(|state| state.applied.map_or(0, |id| *id.leader_id)))
    }
}

/// Reads payloads for a peer from the files of a replica that cannot open.
pub(crate) async fn closed_payloads(
    deps: &GroupDeps,
    mut request: pb::PayloadRequest,
) -> Result<pb::PayloadReply, Status> {
    let id = GroupId(request.group);
    request.numbers.truncate(REQUESTED_MAX);
    let (header, records) =
        deps.checkpointer.read_surviving_payloads(&deps.env, id, request.numbers).await?;
    let applied = match (header, deps.wal.find(id).and_then(|log| log.purged())) {
        (Some(header), _) => wire::decode_header(&header, deps.env.level)?.0.last_log_id,
        (None, Some((_, purged))) => Some(decode_log_id(purged).map_err(io::Error::from)?),
        (None, None) => None,
    };
    if epoch::of_term(applied.map_or(0, |id| *id.leader_id)) != request.epoch {
        return Err(other_epoch());
    }
    Ok(paced(deps, records).await)
}

/// Applies the snapshots' rate limit to a reply. A single payload is exempt, because a client may
/// be waiting for it.
async fn paced(deps: &GroupDeps, records: Vec<Bytes>) -> pb::PayloadReply {
    if records.len() > 1 {
        deps.throttle.acquire(records.iter().map(Bytes::len).sum()).await;
    }
    pb::PayloadReply { records }
}

fn other_epoch() -> Status {
    Status::failed_precondition("this replica is in another epoch")
}

fn find(machine: &Machine, number: u64) -> Option<MessageRow> {
    let key = numbered_key(tables::MESSAGES, number);
    let mut rows = (1..=TABLES_MAX)
        .flat_map(|table| machine.slice(SlicePosition { table, next: number }, 1).0);
    match rows.find(|row| row.key == key)?.value {
        RowValue::Message(row) => Some(row),
        RowValue::Encoded(value) => MessageRow::from_encoded(value).ok(),
    }
}
