//! Reopens quarantined replicas at an operator's request, on this node or on all nodes.

use std::time::Duration;

use futures::future::join_all;
use node_core::routing::catalog::CatalogView;
use raft::command::catalog::{NodeRecord, ResourceKey};
use raft::groups::Groups;
use raft::types::GroupId;
use tokio::time::Instant;
use tonic::Status;

use super::pb;
use super::pb::admin_client::AdminClient;
use super::pb::retried::State;
use super::service::AdminRpcService;

/// Time allowed for a replica to open and apply the entry that failed. After that, its current
/// state is reported.
const OUTCOME_MAX: Duration = Duration::from_secs(5);
/// Polling interval for the outcome.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// How long another node may take to answer.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

impl AdminRpcService {
    pub(super) async fn retry_replicas(
        &self,
        request: pb::RetryRequest,
    ) -> Result<pb::RetryReply, Status> {
        let here = self.peer_handler.this_node.node_id;
        let groups = match (request.group, &request.queue) {
            (Some(group), _) => vec![GroupId(group)],
            (None, Some(name)) => groups_of(&self.internal()?.catalog, name)?,
            (None, None) => {
                return Err(Status::invalid_argument("specify a group or a queue"));
            }
        };
        // A node without its catalog knows no peers, so it retries only its own replicas.
        let is_alone = self.peer_handler.internal.read().is_none();
        let nodes = if request.here || is_alone {
            vec![self.peer_handler.this_node.clone()]
        } else {
            self.internal()?.catalog.nodes()
        };
        let selected =
            |node: &&NodeRecord| request.node.is_none_or(|number| number == node.node_id);
        let nodes: Vec<&NodeRecord> = nodes.iter().filter(selected).collect();
        if nodes.is_empty() {
            return Err(Status::not_found("there is no such node"));
        }
        let pairs = nodes.iter().flat_map(|node| groups.iter().map(move |group| (*node, *group)));
        let replicas = join_all(pairs.map(async |(node, group)| {
            if node.node_id == here {
                retry_local(&self.peer_handler.groups, group, request.from_peer).await
            } else {
                self.retry_remote(node, group, request.from_peer).await
            }
        }));
        let replicas = replicas.await;
        Ok(pb::RetryReply { replicas })
    }

    async fn retry_remote(
        &self,
        node: &NodeRecord,
        group: GroupId,
        from_peer: bool,
    ) -> pb::Retried {
        let request = pb::RetryRequest {
            group: Some(group.0),
            queue: None,
            node: Some(node.node_id),
            from_peer,
            here: true,
        };
        let response = async {
            let channel = raft::peers::connect(self.env.net.clone(), &node.peer_address).await;
            let channel = channel.map_err(|error| error.to_string())?;
            let answer = AdminClient::new(channel).retry(request).await;
            let answer = answer.map_err(|status| status.message().to_owned())?;
            let first = answer.into_inner().replicas.into_iter().next();
            first.ok_or_else(|| "the response was empty".to_owned())
        };
        let answer = tokio::time::timeout(REQUEST_TIMEOUT, response).await;
        let answer = answer.unwrap_or_else(|_| Err("request timed out".to_owned()));
        answer
            .unwrap_or_else(|reason| retry_result(node.node_id, group, State::Unreachable, reason))
    }
}

/// The groups of a queue, by its name or by `account/region/name`.
fn groups_of(catalog: &CatalogView, name: &str) -> Result<Vec<GroupId>, Status> {
    let is_selected = |key: &ResourceKey| {
        if name.contains('/') {
            name == format!("{}/{}/{}", key.account, key.region, key.name)
        } else {
            name == key.name
        }
    };
    let found: Vec<(ResourceKey, GroupId)> = catalog.read(|c| {
        let queues = c.groups().filter_map(|group| Some((group.resource.clone()?, group.group_id)));
        let queues = queues.filter(|(key, _)| is_selected(key));
        queues.map(|(key, group)| (key, GroupId(group))).collect()
    });
    let Some((first, _)) = found.first() else {
        return Err(Status::not_found(format!("there is no queue {name}")));
    };
    if found.iter().any(|(key, _)| key != first) {
        return Err(Status::failed_precondition(format!(
            "several queues are named {name}; specify one as account/region/name"
        )));
    }
    Ok(found.into_iter().map(|(_, group)| group).collect())
}

/// Reopens this node's replica if it is quarantined, and waits for the outcome.
async fn retry_local(groups: &Groups, group: GroupId, from_peer: bool) -> pb::Retried {
    let node = groups.node_id().0;
    let Some(before) = groups.retry(group, from_peer) else {
        return retry_result(node, group, State::NotQuarantined, String::new());
    };
    let started_at = Instant::now();
    let past = before.broken.index.map_or(0, |index| index + 1);
    loop {
        // Until files are replaced, the replica counts as quarantined.
        let quarantine = groups.quarantine_of(group).filter(|_| !from_peer);
        if let Some(quarantine) = quarantine {
            return retry_result(node, group, State::Quarantined, quarantine.broken.reason);
        }
        let open = groups.get(group);
        if open.is_some_and(|open| open.progress().applied >= past && open.fault().is_none()) {
            return retry_result(node, group, State::Open, String::new());
        }
        if started_at.elapsed() > OUTCOME_MAX {
            let reason = match past {
                0 => "it has not opened yet".to_owned(),
                past => format!("it has not applied entry {} yet", past - 1),
            };
            return retry_result(node, group, State::Opening, reason);
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

fn retry_result(node: u64, group: GroupId, state: State, reason: String) -> pb::Retried {
    pb::Retried { group: group.0, node, state: state.into(), reason }
}
