//! Exchanges single payloads between replicas, to repair damaged ones.
//!
//! A payload never changes, and only committed entries make one. So any replica that has its number
//! has the same bytes, whether it leads or lags. Only a recovery can give a number to another
//! payload, so both states must be of one epoch.

use std::time::Duration;

use bytes::Bytes;
use futures::stream::{FuturesUnordered, Stream};
use tonic::Status;

use super::{Group, epoch};
use crate::machine::row::numbered_key;
use crate::machine::{Machine, MessageRow, Position, RowValue, tables};
use crate::peers::pb;
use crate::peers::snapshot::Connection;
use crate::types::NodeId;

/// The timeout for a peer's copy. The peer may have to open its replica first.
const FETCH_TIMEOUT: Duration = Duration::from_secs(5);
/// No machine has more numbered tables.
const TABLES_MAX: u64 = 8;

impl Group {
    /// The row of a payload, if the state has it.
    pub(crate) fn payload(&self, number: u64) -> Result<Option<MessageRow>, Status> {
        let row = self.replica.read(|machine| find(machine, number));
        match self.replica.has_ended() {
            true => Err(Status::unavailable("the replica has stopped")),
            false => Ok(row),
        }
    }

    /// Reads a payload for a peer. It waits for no repair, which might wait for that peer.
    pub(super) async fn serve_payload(
        &self,
        request: pb::PayloadRequest,
    ) -> Result<pb::PayloadReply, Status> {
        let (before, row) = (self.applied_epoch(), self.payload(request.number)?);
        if [before, self.applied_epoch()] != [request.epoch; 2] {
            return Err(Status::failed_precondition("this replica is in another epoch"));
        }
        let row = row.ok_or_else(|| Status::out_of_range("this replica lacks the payload"))?;
        let record = self.deps.env.io.run(move || row.record()).await?;
        let record = record.map_err(|error| Status::data_loss(error.to_string()))?;
        Ok(pb::PayloadReply { record: record.into() })
    }

    /// Asks all members for a payload's record. This one may still have it in memory.
    pub(crate) fn copies(
        &self,
        number: u64,
    ) -> impl Stream<Item = (NodeId, Result<Bytes, Status>)> + Unpin {
        let (voters, learners) = self.members();
        let ask = move |node| async move {
            let reply = tokio::time::timeout(FETCH_TIMEOUT, self.fetch_payload(node, number)).await;
            let reply = reply.unwrap_or_else(|_| Err(Status::deadline_exceeded("no answer")));
            (node, reply.map(|reply| reply.record))
        };
        voters.into_iter().chain(learners).map(ask).collect::<FuturesUnordered<_>>()
    }

    async fn fetch_payload(&self, node: NodeId, number: u64) -> Result<pb::PayloadReply, Status> {
        let request = pb::PayloadRequest {
            group: self.id.0,
            cluster: self.deps.peers.cluster(),
            to: node.0,
            from: self.me.0,
            number,
            epoch: self.applied_epoch(),
        };
        if node == self.me {
            return self.serve_payload(request).await;
        }
        Connection::to(&self.deps.peers, node).await?.read_payload(request).await
    }

    fn applied_epoch(&self) -> u64 {
        epoch::of_term(self.replica.view(|state| state.applied.map_or(0, |id| *id.leader_id)))
    }
}

fn find(machine: &Machine, number: u64) -> Option<MessageRow> {
    let key = numbered_key(tables::MESSAGES, number);
    let mut rows =
        (1..=TABLES_MAX).flat_map(|table| machine.slice(Position { table, next: number }, 1).0);
    match rows.find(|row| row.key == key)?.value {
        RowValue::Message(row) => Some(row),
        RowValue::Encoded(value) => MessageRow::from_encoded(value).ok(),
    }
}
