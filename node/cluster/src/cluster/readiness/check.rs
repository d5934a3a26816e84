//! Checks a ready node again and again.

use std::time::Duration;

use node_core::routing::catalog::CatalogView;
use raft::peers::Peers;

use super::{FAILURES_MAX, Readiness};

/// How often a ready node is checked, and how long one check may take.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// A replica that cannot learn from the leader how far the catalog is, or cannot get there, is
/// stale: perhaps others have moved, and their seeds know. Returns when the catalog says that this
/// node was removed.
pub(super) async fn check<F: Future<Output = anyhow::Result<()>>>(
    readiness: &Readiness,
    catalog: &CatalogView,
    find_members: impl Fn() -> F,
) {
    let me = catalog.group().me().0;
    let mut interval = catalog.group().cadence().every(CHECK_INTERVAL);
    let mut failures = 0;
    loop {
        interval.tick().await;
        let is_stalled = catalog.group().is_log_stalled();
        let passed = !is_stalled && catalog.catch_up(CHECK_INTERVAL).await.is_ok();
        readiness.checked(passed, &mut failures);
        if failures >= FAILURES_MAX {
            readiness.waits().wait(match is_stalled {
                true => "the disk is full, and the log cannot accept entries".to_owned(),
                false => leaderless(catalog, catalog.peers()),
            });
        }
        if catalog.read(|c| c.is_removed(me)) {
            return;
        }
        // Who says that it was removed knows it before this node's catalog does.
        if failures >= FAILURES_MAX && find_members().await.is_err() {
            return;
        }
    }
}

/// Why a catalog that does not catch up may not.
pub(super) fn leaderless(catalog: &CatalogView, peers: &Peers) -> String {
    let group = catalog.group();
    let (voters, _) = group.members();
    let away = voters.iter().filter(|node| !peers.is_connected(**node));
    let away = away.map(|node| {
        let address = peers
            .address(*node)
            .unwrap_or_else(|| "address unknown".to_owned());
        format!("node {node} ({address})")
    });
    let away: Vec<String> = away.collect();
    let leader = match group.leadership().leader {
        Some(leader) => format!("waiting for the catalog's leader, node {leader}"),
        None => "waiting for the catalog to elect a leader".to_owned(),
    };
    if away.is_empty() {
        return leader;
    }
    format!("{leader}; no connection to {}", away.join(", "))
}
