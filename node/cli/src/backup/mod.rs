//! `millrace backup` and `millrace restore`. `deploy/docs/backup.md` says what they promise.
//!
//! `take.rs` takes a backup. `rounds.rs` decides which groups to copy and when, and `copy.rs`
//! copies one. `restore.rs` writes them to a new cluster. `nodes.rs` calls the nodes.
//! `repository.rs` has the format of backups, which lie in a directory or a bucket (`storage.rs`).
//! `sharing.rs` decides what a backup reuses, and what `--keep` deletes.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context;
use clap::Args;
use indicatif::HumanBytes;
use node_client::exit::ExitKind;
use node_client::progress::ProgressDisplay;
use node_client::terminal::escape;
use node_cluster::admin::backup::pb::Manifest;
use raft::env::Env;
use raft::peers::ByteThrottle;

use crate::operator::OperatorFlags;
use storage::BackupStorage;

mod copy;
mod nodes;
mod numbers;
mod plan;
mod repair_tier;
mod repository;
mod restore;
mod rounds;
mod sharing;
mod storage;
mod take;

pub use repair_tier::RepairTierFlags;
pub(crate) use repair_tier::repair_tier;
pub use restore::RestoreFlags;
pub(crate) use restore::{restore, resume};
pub use take::BackupFlags;
pub(crate) use take::backup;

/// Groups that are copied at a time.
const GROUPS_AT_ONCE: usize = 4;

/// The flags that both commands have.
#[derive(Args, Debug)]
struct Shared {
    /// Where the backups are: a directory, or http(s)://HOST[:PORT]/BUCKET[/PREFIX].
    #[arg(value_name = "DIRECTORY|URL", env = "MILLRACE_BACKUP_URL")]
    location: String,
    /// File with the key that encrypts the backups, in the format of --master-key-file.
    #[arg(long, env = "MILLRACE_BACKUP_KEY_FILE")]
    key_file: Option<PathBuf>,
    /// The most bytes to copy in a second; 0 for no limit.
    #[arg(long, default_value_t = 32 << 20)]
    bytes_per_second: u64,
    /// The bucket's region [default: us-east-1].
    #[arg(long, env = "MILLRACE_BACKUP_REGION")]
    backup_region: Option<String>,
    /// File with the bucket's credentials, instead of MILLRACE_BACKUP_ACCESS_KEY_ID and
    /// MILLRACE_BACKUP_SECRET_ACCESS_KEY.
    #[arg(long, env = "MILLRACE_BACKUP_CREDENTIALS_FILE")]
    backup_credentials_file: Option<PathBuf>,
    /// The nodes' --tier-url. Required if there are tiered blocks.
    #[arg(long, env = "MILLRACE_TIER_URL")]
    tier_url: Option<String>,
    /// The nodes' --tier-region.
    #[arg(long, env = "MILLRACE_TIER_REGION")]
    tier_region: Option<String>,
    /// The nodes' --tier-credentials-file.
    #[arg(long, env = "MILLRACE_TIER_CREDENTIALS_FILE")]
    tier_credentials_file: Option<PathBuf>,
    #[command(flatten)]
    operator: OperatorFlags,
}

/// The bucket of a cluster's tiered blocks.
struct Tier(Option<BackupStorage>);

impl Tier {
    fn open(env: &Env, flags: &Shared) -> anyhow::Result<Tier> {
        let (region, file) = (flags.tier_region.as_deref(), flags.tier_credentials_file.as_deref());
        let open = |url| BackupStorage::bucket(env, "tier", url, region, file);
        Ok(Tier(flags.tier_url.as_deref().map(open).transpose()?))
    }

    fn storage(&self) -> anyhow::Result<&BackupStorage> {
        self.0.as_ref().context("there are tiered blocks; pass the nodes' --tier-url")
    }

    fn key(cluster: &str, group: u64, object: &str) -> String {
        format!("{cluster}/{group:020}/{object}")
    }
}

/// Prints what a partial backup lacks, and fails with the exit code for that.
fn report_gaps(manifest: &Manifest) -> anyhow::Result<()> {
    for gap in manifest.gaps.values() {
        println!("{}", escape(gap));
    }
    let (gaps, groups) = (manifest.gaps.len(), manifest.groups.len());
    let message = format!("the backup is partial: it lacks data of {gaps} of {groups} groups");
    if gaps == 0 { Ok(()) } else { Err(ExitKind::Partial.with_message(message).into()) }
}

/// Shows the groups that are `left` and the bytes copied, until `work` ends.
async fn with_progress<T>(
    left: impl Fn() -> usize,
    pace: &ByteThrottle,
    work: impl Future<Output = T>,
) -> T {
    let (mut progress, mut work) = (ProgressDisplay::delayed(), Box::pin(work));
    loop {
        if let Ok(result) = tokio::time::timeout(Duration::from_millis(200), &mut work).await {
            progress.done();
            return result;
        }
        let label = format!("groups, {} copied", HumanBytes(pace.total_bytes()));
        progress.set_remaining(left() as u64, &label);
    }
}
