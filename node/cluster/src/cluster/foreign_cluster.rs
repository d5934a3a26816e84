//! Detects seeds that belong to another cluster.
//!
//! Two clusters instead of one is the worst startup mistake, because clients see half of the
//! messages. Clusters cannot be merged, so this module only reports the problem while it lasts: in
//! the log, a metric and `millrace status`.

use std::collections::BTreeMap;
use std::time::Duration;

use raft::command::catalog::NodeRecord;
use raft::env::Env;
use raft::peers::Peers;
use tokio::time::MissedTickBehavior;
use tokio_util::sync::CancellationToken;

use super::handshake_client::greet_all;
use super::readiness::Readiness;

/// How often seeds are asked.
const INTERVAL: Duration = Duration::from_secs(30);

/// Polls the seeds until `end`, and reports those of another cluster to `readiness`.
pub(crate) async fn watch(
    env: Env,
    seeds: Vec<String>,
    this_node: NodeRecord,
    peers: std::sync::Arc<Peers>,
    readiness: Readiness,
    end: CancellationToken,
) {
    let seeds: Vec<&str> = seeds.iter().map(String::as_str).collect();
    let mut interval = tokio::time::interval(INTERVAL);
    interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
    // A foreign seed stays listed while it is unreachable.
    let mut known: BTreeMap<&str, String> = BTreeMap::new();
    let checking = async {
        loop {
            interval.tick().await;
            for (seed, answer) in greet_all(&env, &seeds, &this_node).await {
                let Ok((reply, _)) = answer else { continue };
                if reply.cluster.is_empty() || reply.cluster == peers.cluster() {
                    known.remove(seed);
                } else {
                    known.insert(seed, reply.cluster);
                }
            }
            for (seed, cluster) in &known {
                tracing::error!(
                    seed,
                    theirs = cluster,
                    ours = peers.cluster(),
                    "this seed belongs to another cluster, and the two do not share messages. To \
                     join it, start this node with an empty data directory, a new node id and \
                     --join"
                );
            }
            readiness.set_foreign_seeds(known.keys().map(ToString::to_string).collect());
        }
    };
    end.run_until_cancelled(checking).await;
}
