//! Gives up payloads that are damaged on all replicas of an open group, at an operator's request.

use std::time::Duration;

use futures::future::join_all;
use node_core::routing::router::NodeQuestion;
use raft::command::queue::{QueueOp, SelectAction, SelectEntry, SelectMessages};
use raft::machine::MachineKind;
use raft::types::{GroupId, NodeId};
use tonic::Status;

use super::service::AdminRpcService;
use super::{AdminState, pb};

impl AdminRpcService {
    /// All members are asked, because each knows only the damage that its own reads have met.
    pub(super) async fn give_up_payloads(
        &self,
        request: pb::AcceptLossRequest,
    ) -> Result<pb::LostPayloads, Status> {
        let (internal, id) = (self.internal()?, GroupId(request.group));
        let record = internal.catalog.read(|c| c.group(id).cloned());
        let record = record.ok_or_else(|| Status::not_found(format!("there is no group {id}")))?;
        let requests = record.members.iter().map(|node| self.router.ask(NodeId(*node), &request));
        let mut all = pb::LostPayloads::default();
        for answer in join_all(requests).await.into_iter().flatten() {
            let found = answer.map_err(Status::failed_precondition)?;
            all.payloads.extend(found.payloads);
            all.waiting_to_close.extend(found.waiting_to_close);
        }
        let accepted = all.payloads.keys().filter(|number| request.accepted.contains(number));
        let entry = |number: &u64| SelectEntry { sequence: *number, ..SelectEntry::default() };
        let entries: Vec<SelectEntry> = accepted.map(entry).collect();
        if MachineKind::of_group(&record) == MachineKind::Queue && !entries.is_empty() {
            let discard =
                SelectMessages { action: SelectAction::Discard.into(), entries, dry_run: false };
            let done = internal.queue(id, QueueOp::Select(discard)).await;
            done.map_err(|error| Status::unavailable(error.to_string()))?;
        }
        Ok(all)
    }
}

impl NodeQuestion for pb::AcceptLossRequest {
    const NAME: &'static str = "accept-loss";
    /// The node reads whole files.
    const TIMEOUT: Duration = Duration::from_secs(120);
    type Answerer = AdminState;
    type Answer = Result<pb::LostPayloads, String>;

    async fn answer(self, admin: &AdminState) -> Option<Self::Answer> {
        Some(give_up_here(admin, self).await.map_err(|error| error.to_string()))
    }
}

async fn give_up_here(
    admin: &AdminState,
    request: pb::AcceptLossRequest,
) -> Result<pb::LostPayloads, Box<dyn std::error::Error + Send + Sync>> {
    let (groups, id) = (&admin.node.groups, GroupId(request.group));
    let mut found = pb::LostPayloads::default();
    if request.closes {
        // Every replica closes, because only then does it check all its files.
        groups.close_damaged(id);
        return Ok(found);
    }
    if groups.waits_to_close(id).await? {
        found.waiting_to_close.push(groups.node_id().0);
        return Ok(found);
    }
    let without: Vec<NodeId> = request.without.iter().copied().map(NodeId).collect();
    for lost in groups.lost_payloads(id, &without).await? {
        if request.accepted.contains(&lost.number) {
            groups.accept_loss(&lost).await?;
        }
        let (first, end) = (lost.indexes.start, lost.indexes.end);
        let (oldest_ms, newest_ms) = (lost.times.start().0, lost.times.end().0);
        found.payloads.insert(lost.number, pb::LostPayload { first, end, oldest_ms, newest_ms });
    }
    Ok(found)
}
