//! Per-replica metrics, for investigating the totals.

use node_core::metrics::MetricsPage;
use node_core::routing::catalog::CatalogView;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::Machine;
use raft::types::GroupId;

use crate::metrics::{
    GROUP_APPLIED, GROUP_BYTES, GROUP_CHECKPOINTED, GROUP_FIRST, GROUP_FOLLOWER_CONTACT,
    GROUP_FOLLOWER_LAG, GROUP_LAST, GROUP_LEADER, GROUP_LEADS, GROUP_LOG, GROUP_LOG_PINNED,
    GROUP_TERM, GROUP_WAITING,
};

/// Reports the log space that each group holds, whether or not its replica is open.
pub(super) fn collect_log_space(
    groups: &Groups,
    catalog: Option<&CatalogView>,
    page: &mut MetricsPage,
) {
    for (group, bytes) in groups.wal().pinned_bytes() {
        let labels = [group.0.to_string().into(), queue_of(group, catalog).into()];
        page.gauge(&GROUP_LOG_PINNED, labels, bytes);
    }
}

fn queue_of(group: GroupId, catalog: Option<&CatalogView>) -> String {
    let key = catalog.and_then(|catalog| catalog.read(|c| c.group(group)?.resource.clone()));
    key.map_or_else(String::new, |key| key.to_string())
}

pub(super) fn collect_group(
    group: &Group,
    groups: &Groups,
    catalog: Option<&CatalogView>,
    page: &mut MetricsPage,
) {
    let id = group.id().0.to_string();
    let queue = queue_of(group.id(), catalog);
    let labels = || [id.clone().into(), queue.clone().into()];
    let (leadership, progress) = (group.leadership(), group.progress());
    page.gauge(&GROUP_LEADS, labels(), leadership.leads);
    page.gauge(&GROUP_LEADER, labels(), leadership.leader.map_or(0, |node| node.0));
    page.gauge(&GROUP_TERM, labels(), leadership.term);
    page.gauge(&GROUP_LAST, labels(), progress.last);
    page.gauge(&GROUP_APPLIED, labels(), progress.applied);
    page.gauge(&GROUP_CHECKPOINTED, labels(), progress.checkpointed);
    page.gauge(&GROUP_FIRST, labels(), progress.first);
    page.gauge(&GROUP_LOG, labels(), groups.wal().bytes_since_purge(group.id()));
    page.gauge(&GROUP_BYTES, labels(), group.replica().read(Machine::message_bytes));
    page.gauge(&GROUP_WAITING, labels(), group.waiting());
    for follower in group.followers() {
        let labels =
            || [id.clone().into(), queue.clone().into(), follower.node.0.to_string().into()];
        if let Some(lag) = follower.lag {
            page.gauge(&GROUP_FOLLOWER_LAG, labels(), lag);
        }
        if let Some(since_response) = follower.last_contact {
            page.gauge(&GROUP_FOLLOWER_CONTACT, labels(), since_response);
        }
    }
}
