//! Lets the backups of one cluster share objects, while any number of them run and prune.
//!
//! An object stays while a manifest refers to it, or a progress record covers it. Such a record
//! covers all that its run writes, and all that the run has borrowed from others.
//!
//! A run writes its record first, and reads the other records afterwards. Pruning deletes records
//! first, and lists the remaining ones afterwards. So pruning sees the run, or the run sees only
//! records whose objects stay. Nobody waits, and the record of a dead run expires.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, anyhow, bail};
use node_cluster::admin::backup::pb::{Manifest, Progress, SavedGroup};
use prost::Message;
use raft::env::Env;

use super::repository::{
    BackupRepository, RUNNING, UnwritableRepository, manifest_key, objects_of, objects_of_group,
    run_of,
};

/// Pruning deletes a progress record of this age. A run that was silent for half as long gives up.
/// The other half is for the difference between their clocks.
const EXPIRY_MS: u64 = 24 * 60 * 60 * 1000;
/// A run reuses the work of at most this many unfinished ones.
const UNFINISHED_MAX: usize = 4;

pub(super) type SharedCopies = BTreeMap<u64, SavedGroup>;

/// What earlier runs have left.
#[derive(Default)]
pub(super) struct EarlierRuns {
    /// The latest copy of each group, which may be unfinished.
    pub(super) latest: SharedCopies,
    /// The latest copy that can be restored.
    pub(super) usable: SharedCopies,
}

/// This run's progress record.
pub(super) struct BackupProgress {
    env: Env,
    borrowed: Vec<String>,
    noted_ms: Cell<u64>,
}

impl BackupProgress {
    /// Announces the run, and borrows the latest copies of the groups that `only` selects.
    pub(super) async fn begin(
        env: &Env,
        repository: &BackupRepository,
        only: &[String],
    ) -> anyhow::Result<(BackupProgress, EarlierRuns)> {
        let noted_ms = env.clock.now().0;
        let starting = Progress { noted_ms, is_starting: true, ..Progress::default() };
        repository.put_record(&progress_key(repository), starting.encode_to_vec()).await?;
        let earlier = EarlierRuns::read(repository, only).await?;
        let groups = earlier.latest.values().chain(earlier.usable.values());
        let borrowed = BTreeSet::from_iter(groups.flat_map(objects_of_group).cloned());
        let borrowed = Vec::from_iter(borrowed);
        let claim = BackupProgress { env: env.clone(), borrowed, noted_ms: Cell::new(noted_ms) };
        claim.renew(repository, SharedCopies::new()).await?;
        Ok((claim, earlier))
    }

    /// Renews the record, and offers `groups` to later runs.
    pub(super) async fn renew(
        &self,
        repository: &BackupRepository,
        groups: SharedCopies,
    ) -> anyhow::Result<()> {
        let noted_ms = self.env.clock.now().0;
        if noted_ms.saturating_sub(self.noted_ms.get()) > EXPIRY_MS / 2 {
            let reason = anyhow!("it stood still for 12 hours, so its data may have been deleted");
            return Err(reason).context(UnwritableRepository);
        }
        let borrowed = self.borrowed.clone();
        let progress = Progress { noted_ms, is_starting: false, borrowed, groups };
        repository.put_record(&progress_key(repository), progress.encode_to_vec()).await?;
        self.noted_ms.set(noted_ms);
        Ok(())
    }
}

impl EarlierRuns {
    /// Reads records from the newest back to a backup that has the whole selection.
    async fn read(repository: &BackupRepository, only: &[String]) -> anyhow::Result<EarlierRuns> {
        let mut keys = repository.records().await?;
        keys.retain(|key| run_of(key) != repository.run);
        keys.sort_by(|one, other| run_of(other).cmp(run_of(one)));
        let (mut found, mut unfinished) = (Vec::new(), 0);
        // An unreadable record only means that more is copied again.
        for key in keys {
            if key.starts_with(RUNNING) {
                unfinished += 1;
                if unfinished <= UNFINISHED_MAX
                    && let Ok(Some(progress)) = repository.record::<Progress>(&key).await
                {
                    found.push(progress.groups);
                }
            } else if let Ok(manifest) = repository.manifest(&key).await {
                found.push(manifest.groups);
                if manifest.only.is_empty() || manifest.only == only {
                    break;
                }
            }
        }
        let (present, mut earlier) = (repository.objects().await?, EarlierRuns::default());
        for (id, mut group) in found.into_iter().flatten() {
            if !objects_of_group(&group).all(|name| present.contains(name)) {
                group.header.clear();
                // Later packs go too, because a node must get payloads in their order.
                let intact = group.packs.iter().take_while(|pack| present.contains(&pack.digest));
                group.packs.truncate(intact.count());
                group.tiered.retain(|_, name| present.contains(name));
            }
            if !group.header.is_empty() {
                earlier.usable.entry(id).or_insert_with(|| group.clone());
            }
            earlier.latest.entry(id).or_insert(group);
        }
        Ok(earlier)
    }
}

/// Makes the backup exist, and ends its claim.
pub(super) async fn publish(
    repository: &BackupRepository,
    manifest: &Manifest,
) -> anyhow::Result<()> {
    let stored = repository.objects().await?;
    if let Some(lost) = objects_of(manifest).find(|name| !stored.contains(*name)) {
        bail!("data/{lost} has disappeared; run the backup again");
    }
    repository.put_record(&manifest_key(&repository.run), manifest.encode_to_vec()).await?;
    // If this fails, the record expires.
    drop(repository.delete(&progress_key(repository)).await);
    Ok(())
}

/// Keeps this run's backup `own` and `keep - 1` older ones of its selection. Then deletes the
/// objects that nobody needs. If a record is unreadable, everything stays.
pub(super) async fn prune(
    env: &Env,
    repository: &BackupRepository,
    own: &Manifest,
    keep: usize,
) -> anyhow::Result<()> {
    let (mut count, mut old) = (1, Vec::new());
    let mut missing = Vec::from_iter(own.gaps.keys());
    for key in repository.records().await?.into_iter().rev() {
        if key.starts_with(RUNNING) {
            let progress = repository.record::<Progress>(&key).await?;
            if progress.is_some_and(|it| env.clock.now().0.saturating_sub(it.noted_ms) > EXPIRY_MS)
            {
                old.push(key);
            }
        } else if let Some(other) = repository.record::<Manifest>(&key).await?
            && other.only == own.only
            // Otherwise two runs could delete each other's backups.
            && run_of(&key) < repository.run.as_str()
        {
            let before = missing.len();
            missing.retain(|id| !other.groups.contains_key(*id) || other.gaps.contains_key(*id));
            let has_last_good_copy = missing.len() < before;
            count += 1;
            if count > keep && !has_last_good_copy {
                old.push(key);
            }
        }
    }
    for key in old {
        repository.delete(&key).await?;
    }
    for name in garbage(repository).await?.unwrap_or_default() {
        repository.delete(&format!("data/{name}")).await?;
    }
    Ok(())
}

/// The objects that no record covers. If a run begins or ends meanwhile, they are not known, and
/// are left to the next pruning.
async fn garbage(repository: &BackupRepository) -> anyhow::Result<Option<BTreeSet<String>>> {
    // These come first, so that their writers have announced themselves.
    let mut objects = repository.objects().await?;
    let keys = repository.records().await?;
    for key in &keys {
        let needed = if key.starts_with(RUNNING) {
            let progress = repository.record::<Progress>(key).await?;
            objects.retain(|name| !name.starts_with(run_of(key)));
            progress.filter(|it| !it.is_starting).map(|it| it.borrowed)
        } else {
            let manifest = repository.record::<Manifest>(key).await?;
            manifest.map(|it| Vec::from_iter(objects_of(&it).cloned()))
        };
        let Some(needed) = needed else {
            return Ok(None);
        };
        for name in needed {
            objects.remove(&name);
        }
    }
    let has_own = keys.contains(&manifest_key(&repository.run));
    Ok((has_own && repository.records().await? == keys).then_some(objects))
}

fn progress_key(repository: &BackupRepository) -> String {
    format!("{RUNNING}/{}", repository.run)
}
