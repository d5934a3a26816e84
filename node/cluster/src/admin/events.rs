//! Reads the journals of all nodes, and merges their events by time.

use std::time::Duration;

use futures::future::join_all;
use node_core::journal::Filter;
use raft::command::catalog::NodeRecord;
use tonic::Status;

use super::pb;
use super::pb::admin_client::AdminClient;
use super::service::Service;
use crate::cluster::handshake_client::plain;

const LIMIT_MAX: u32 = 10_000;
/// Fits [`LIMIT_MAX`] of the largest events. tonic's default is 4 MiB.
const REPLY_BYTES_MAX: usize = 32 << 20;
const READ_TIMEOUT: Duration = Duration::from_secs(8);
/// Longer than [`READ_TIMEOUT`], so that a peer can report a stuck journal.
const PEER_TIMEOUT: Duration = Duration::from_secs(10);

impl Service {
    pub(super) async fn gather_events(
        &self,
        request: pb::EventsRequest,
    ) -> Result<pb::EventsReply, Status> {
        let (filter, me) = (&filter(&request)?, &self.peer_handler.me);
        // A node without a catalog knows no peers, but its own events may explain why.
        let mut nodes = match self.internal() {
            Ok(internal) if !request.here => internal.catalog.nodes(),
            _ => Vec::new(),
        };
        nodes.retain(|node| node.node_id != me.node_id);
        nodes.push(me.clone());
        if let Some(id) = request.node {
            nodes.retain(|node| node.node_id == id);
            if nodes.is_empty() {
                return Err(Status::not_found(format!("there is no node {id}")));
            }
        }
        let reads = nodes.iter().map(async |node| match node.node_id == me.node_id {
            true => self.local_events(filter.clone()).await,
            false => self.peer_events(node, request.clone()).await,
        });
        let mut reply = pb::EventsReply::default();
        for (node, events) in nodes.iter().zip(join_all(reads).await) {
            match events {
                Ok(events) => reply.events.extend(events),
                Err(reason) => drop(reply.unanswered.insert(node.node_id, reason)),
            }
        }
        reply.events.sort_by_key(|event| (event.time_ms, event.node));
        reply.events.drain(..reply.events.len().saturating_sub(filter.limit));
        Ok(reply)
    }

    async fn local_events(&self, filter: Filter) -> Result<Vec<pb::Event>, String> {
        let events = self.journal.read(filter, READ_TIMEOUT).await;
        let events = events.map_err(|error| error.to_string())?.into_iter();
        let events = events.map(|event| pb::Event {
            node: self.peer_handler.me.node_id,
            time_ms: event.time_ms,
            kind: event.kind.name().to_owned(),
            action: event.action,
            subject: event.subject,
            fields: event.fields,
        });
        Ok(events.collect())
    }

    async fn peer_events(
        &self,
        node: &NodeRecord,
        mut request: pb::EventsRequest,
    ) -> Result<Vec<pb::Event>, String> {
        // Naming the node makes the call fail if another node has taken over its address.
        (request.node, request.here) = (Some(node.node_id), true);
        let call = async {
            let channel = raft::peers::connect(self.env.net.clone(), &node.peer_address).await;
            let client = AdminClient::new(channel.map_err(|error| plain(&error))?);
            let reply = client.max_decoding_message_size(REPLY_BYTES_MAX).events(request).await;
            let mut reply = reply
                .map_err(|status| match status.code() {
                    tonic::Code::Unimplemented => "its version has no journal".to_owned(),
                    _ => status.message().to_owned(),
                })?
                .into_inner();
            reply.unanswered.remove(&node.node_id).map_or(Ok(reply.events), Err)
        };
        let events = tokio::time::timeout(PEER_TIMEOUT, call).await;
        events.unwrap_or_else(|_| Err("request timed out".to_owned()))
    }
}

fn filter(request: &pb::EventsRequest) -> Result<Filter, Status> {
    if !(1..=LIMIT_MAX).contains(&request.limit) {
        return Err(Status::invalid_argument(format!("the limit must be from 1 to {LIMIT_MAX}")));
    }
    let kinds = request.kinds.iter().map(|kind| kind.parse());
    Ok(Filter {
        time_ms: request.since_ms..request.until_ms.unwrap_or(u64::MAX),
        kinds: kinds.collect::<Result<_, String>>().map_err(Status::invalid_argument)?,
        subject: request.subject.clone(),
        subjects: Vec::new(),
        limit: request.limit as usize,
    })
}
