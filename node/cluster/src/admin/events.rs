//! Reads the journals of all nodes, and merges their events by time.

use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use node_core::journal::{JournalEvent, JournalFilter, JournalKind};
use node_core::routing::catalog::CatalogView;
use node_core::routing::router::NodeQuestion;
use raft::types::GroupId;
use tonic::Status;

use super::service::AdminRpcService;
use super::{AdminState, names, pb};
use crate::group_events::about_group;

const LIMIT_MAX: u32 = 10_000;
const READ_TIMEOUT: Duration = Duration::from_secs(8);

impl AdminRpcService {
    /// A node without a catalog knows no peers, but its own events may explain why.
    pub(super) async fn gather_events(
        &self,
        request: pb::EventsRequest,
    ) -> Result<pb::EventsReply, Status> {
        let limit = filter(&request)?.limit;
        let mut nodes = self.router.members();
        if let Some(id) = request.node {
            nodes.retain(|node| node.0 == id);
            if nodes.is_empty() {
                return Err(Status::not_found(format!("there is no node {id}")));
            }
        }
        let answers = join_all(nodes.iter().map(|node| self.router.ask(*node, &request))).await;
        let mut reply = pb::EventsReply::default();
        for (node, answer) in nodes.iter().zip(answers) {
            match answer.unwrap_or_else(|| Err("it is unreachable or too slow".to_owned())) {
                Ok(events) => reply.events.extend(events),
                Err(reason) => drop(reply.unanswered.insert(node.0, reason)),
            }
        }
        reply.events.sort_by_key(|event| (event.time_ms, event.node));
        reply.events.drain(..reply.events.len().saturating_sub(limit));
        Ok(reply)
    }
}

impl NodeQuestion for pb::EventsRequest {
    const NAME: &'static str = "events";
    /// Longer than [`READ_TIMEOUT`], so that a node can report a stuck journal.
    const TIMEOUT: Duration = Duration::from_secs(10);
    type Answerer = AdminState;
    type Answer = Result<Vec<pb::Event>, String>;

    async fn answer(self, admin: &AdminState) -> Option<Self::Answer> {
        let filter = filter(&self).ok()?;
        let events = match admin.node.live.journal.read(filter, READ_TIMEOUT).await {
            Ok(events) => events,
            Err(error) => return Some(Err(error.to_string())),
        };
        let (node, catalog) = (admin.node.this_node.node_id, admin.catalog.get().map(Arc::as_ref));
        Some(Ok(events.into_iter().map(|event| event_of(event, node, catalog)).collect()))
    }
}

/// An event of this node's journal, as readers get it.
pub fn event_of(mut event: JournalEvent, node: u64, catalog: Option<&CatalogView>) -> pb::Event {
    // Workers do not know the catalog, so they record only the group.
    if event.kind == JournalKind::Worker
        && let Some((catalog, group)) = catalog.zip(names::number(&event.subject))
    {
        let action = event.action.clone();
        event = about_group(event, &action, catalog, GroupId(group));
    }
    pb::Event {
        node,
        time_ms: event.time_ms,
        kind: event.kind.name().to_owned(),
        action: event.action,
        subject: event.subject,
        fields: event.fields,
    }
}

fn filter(request: &pb::EventsRequest) -> Result<JournalFilter, Status> {
    if !(1..=LIMIT_MAX).contains(&request.limit) {
        return Err(Status::invalid_argument(format!("the limit must be from 1 to {LIMIT_MAX}")));
    }
    let kinds = request.kinds.iter().map(|kind| kind.parse());
    Ok(JournalFilter {
        time_ms: request.since_ms..request.until_ms.unwrap_or(u64::MAX),
        kinds: kinds.collect::<Result<_, String>>().map_err(Status::invalid_argument)?,
        subject: request.subject.clone(),
        subjects: Vec::new(),
        limit: request.limit as usize,
    })
}
