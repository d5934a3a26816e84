//! Seeds that belong to another cluster. Two clusters where one was meant are the worst mistake
//! that a start can make: clients see half of the messages. Nothing can be merged, so that this
//! only says it, in the log, a metric and `millrace status`, as long as it is so.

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

/// Asks the seeds for their cluster until `end`, and tells `readiness` of those of another one.
pub(crate) async fn watch(
    env: Env,
    seeds: Vec<String>,
    me: NodeRecord,
    peers: std::sync::Arc<Peers>,
    readiness: Readiness,
    end: CancellationToken,
) {
    let seeds: Vec<&str> = seeds.iter().map(String::as_str).collect();
    let mut interval = tokio::time::interval(INTERVAL);
    interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
    // Who was found once stays found while it does not answer.
    let mut known: BTreeMap<&str, String> = BTreeMap::new();
    let looking = async {
        loop {
            interval.tick().await;
            for (seed, answer) in greet_all(&env, &seeds, &me).await {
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
            readiness.set_strangers(known.keys().map(ToString::to_string).collect());
        }
    };
    end.run_until_cancelled(looking).await;
}
