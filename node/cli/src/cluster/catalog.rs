//! Recovers a catalog that has permanently lost its majority, in a survivor's data directory.
//!
//! The node must be stopped, which the directory's lock proves. Its log then has a single writer
//! and nothing in flight. The node starts a new epoch of the catalog as its only member
//! (`raft/src/group/epoch.rs`). After a restart it adds the other nodes as learners. Each of them
//! discards its replica of the old epoch and joins.

use std::collections::BTreeSet;

use anyhow::{Context, ensure};
use node_cluster::cluster::identity::NodeIdentity;
use node_cluster::open_store;
use node_core::config::CHECKPOINT_BYTES;
use raft::command::catalog::NodeRecord;
use raft::env::Env;
use raft::env::encryption::MasterKeys;
use raft::group::epoch::LogOnDisk;
use raft::group::{RaftTiming, ReplicaLoss};
use raft::groups::{Groups, GroupsOptions};
use raft::machine::MachineKind;
use raft::peers::Peers;
use raft::peers::snapshot::SnapshotOptions;
use raft::store::BlobOptions;
use raft::types::GroupId;
use raft::wal::WalOptions;

use super::recover::RecoverFlags;

/// Recovers the catalog, if the operator confirms.
///
/// # Errors
/// If the directory is unusable, its node is running, or it has no catalog.
pub(super) async fn recover(env: &Env, flags: &RecoverFlags) -> anyhow::Result<()> {
    let directory = flags.data_dir.as_ref().context(
        "to recover the catalog, stop the node and pass its data directory with --data-dir",
    )?;
    let env = &mut env.clone();
    if let Some(file) = &flags.master_key_file {
        let keys = MasterKeys::read(file).context("--master-key-file cannot be used")?;
        env.cipher = NodeIdentity::unlock(env, directory, &keys)?;
    }
    let mut identity = NodeIdentity::of_directory(env, directory)?;
    ensure!(
        !identity.cluster().is_empty(),
        "the node in this data directory has not joined a cluster"
    );
    let peers = Peers::new(env.clone(), identity.node());
    let options = GroupsOptions {
        timing: RaftTiming::default(),
        checkpoint_bytes: CHECKPOINT_BYTES,
        wal: WalOptions::default(),
        blobs: BlobOptions::default(),
        snapshots: SnapshotOptions::default(),
    };
    let groups =
        Groups::start(env.clone(), directory, || open_store(directory, env), peers, options)
            .context("cannot open the data directory; is the node stopped?")?;
    let had = groups.log_on_disk(GroupId::CATALOG).await?;
    let had = had.context("this node has no replica of the catalog")?;
    let epoch = had.epoch().max(identity.catalog_epoch()) + 1;
    let losses = groups.assess_losses(GroupId::CATALOG, MachineKind::Catalog).await?;
    if flags.consent.is_given(&flags.what, &cost(&identity, had, &losses, epoch))? {
        // Write the log first. With only the identity updated, the node would treat its own catalog
        // as one of the old epoch.
        groups.begin_epoch(GroupId::CATALOG, MachineKind::Catalog, epoch, &BTreeSet::new()).await?;
        identity.enter_catalog_epoch(epoch, Vec::new())?;
        eprintln!(
            "Recovered the catalog on node {} in epoch {epoch}. Start the node now.",
            identity.node()
        );
    }
    groups.shutdown().await;
    groups.wal().close().await?;
    Ok(())
}

fn cost(identity: &NodeIdentity, had: LogOnDisk, losses: &[ReplicaLoss], epoch: u64) -> String {
    let losses: Vec<_> =
        losses.iter().map(|loss| format!("  damaged, and lost: {loss}\n")).collect();
    let (index, term) = had.last;
    let bootstrap_members: Vec<NodeRecord> =
        identity.bootstrap_members().iter().map(|member| member.record()).collect();
    let bootstrap_members: Vec<u64> =
        bootstrap_members.iter().map(|member| member.node_id).collect();
    format!(
        "node {} of cluster {}, bootstrapped by nodes {bootstrap_members:?}\n  the catalog's log ends with \
         entry {index} of term {term}, epoch {}\n{}  -> this node becomes the catalog's only \
         voter, in epoch {epoch}.\n\n\
         Run this with --dry-run on each node, and choose the one whose log ends with the highest \
         term, then the highest entry. Prefer a node without damage.\n\
         Changes to queues after that entry are undone. A queue that was created after it loses \
         its data.\n\
         Do not restart a majority of the catalog's other voters where this node cannot reach \
         them.",
        identity.node(),
        identity.cluster(),
        had.epoch(),
        losses.concat(),
    )
}
