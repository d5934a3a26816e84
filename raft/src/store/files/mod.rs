//! Checkpoints in files, on top of [`Disk`]. Production and simulation run the same code.
//!
//! Each group has one current file. A delta is appended, closed by a commit record, and synced
//! once. A whole state, or a compaction, goes into a new *generation*. The old file is deleted only
//! after the new one is durable and verified.
//!
//! Each commit has the count and digest of all rows, so a reader detects corrupt, missing and stale
//! rows. A damaged file is *set aside* until the group has another durable state. A file of an
//! unsupported version is rejected and left untouched. Anything after the last commit was never
//! acknowledged, and is truncated.
//!
//! Recently used groups cost about 40 bytes of memory per row (`index.rs`, `index_cache.rs`), and
//! others about 100 bytes in all.
//!
//! All files share one directory, so one listing at startup finds them:
//!
//! | name                          | what it is                                                             |
//! |-------------------------------|------------------------------------------------------------------------|
//! | `<group>-<generation>.rows`   | a checkpoint: whole and durable before it got this name                |
//! | `<group>-<id>.part`           | an unfinished file; removed at startup                                 |
//! | `<group>-<generation>.damaged`| a damaged checkpoint that was set aside                                |

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use self::index::Fingerprints;
use bytes::Bytes;
use parking_lot::Mutex;

use super::{Checkpoint, CheckpointError, CheckpointStore, DamagedCheckpoint};
use crate::env::encryption::Cipher;
use crate::env::{Disk, RandomSource};
use crate::machine::Delta;
use crate::types::GroupId;

use draft::CheckpointDraft;
use index_cache::IndexCache;
use write::UnsyncedWrite;

mod compact;
mod correct;
mod damaged;
pub(crate) mod digest;
mod draft;
mod format;
mod index;
mod index_cache;
mod read;
mod records;
mod tail;
mod write;

const ROWS: &str = "rows";
const PART: &str = "part";
const DAMAGED: &str = "damaged";

/// Sizes of the checkpoint store.
#[derive(Clone, Copy, Debug)]
pub struct FileStoreOptions {
    /// A smaller file is never compacted.
    pub compact_bytes_min: u64,
    /// The most rows in the cached indexes of all groups. The newest index is kept even beyond it.
    pub cached_rows_max: u64,
    /// The most checkpoint files that are kept open.
    pub cached_groups_max: usize,
}

impl Default for FileStoreOptions {
    fn default() -> FileStoreOptions {
        FileStoreOptions {
            compact_bytes_min: 128 << 10,
            cached_rows_max: 1 << 20,
            cached_groups_max: 128,
        }
    }
}

/// Checkpoints in files.
pub struct FileStore {
    dir: CheckpointDirectory,
    state: Mutex<FileStoreState>,
    /// Writes that are not durable yet.
    begun: Mutex<Vec<(GroupId, UnsyncedWrite)>>,
    /// The damaged checkpoints, by group. It has its own lock, because it is read during writes.
    aside: Mutex<BTreeMap<GroupId, Vec<DamagedCheckpoint>>>,
}

/// The directory, and what is needed to create files in it.
struct CheckpointDirectory {
    disk: Arc<dyn Disk>,
    cipher: Cipher,
    random: Arc<dyn RandomSource>,
    directory: PathBuf,
    options: FileStoreOptions,
    fingerprints: Fingerprints,
}

struct FileStoreState {
    groups: FilesByGroup,
    /// The first write failure. The store writes nothing after it.
    failed: Option<String>,
}

impl FileStore {
    /// Opens the checkpoint directory, creating it if needed. Reads no file, and removes unfinished
    /// ones.
    ///
    /// # Errors
    /// If the directory cannot be read or written.
    pub fn open(
        disk: Arc<dyn Disk>,
        random: Arc<dyn RandomSource>,
        directory: &Path,
        options: FileStoreOptions,
    ) -> Result<FileStore, CheckpointError> {
        let dir = CheckpointDirectory {
            disk,
            cipher: Cipher::default(),
            random,
            directory: directory.to_owned(),
            options,
            fingerprints: Fingerprints::default(),
        };
        let (groups, aside) = dir.open().map_err(|error| CheckpointError::Open {
            path: directory.to_owned(),
            reason: error.to_string(),
        })?;
        let failed = None;
        Ok(FileStore {
            dir,
            state: Mutex::new(FileStoreState { groups, failed }),
            begun: Mutex::default(),
            aside: Mutex::new(aside),
        })
    }

    /// Reads and writes all files with `cipher`. Call it right after [`FileStore::open`].
    #[must_use]
    pub fn with_cipher(mut self, cipher: Cipher) -> FileStore {
        self.dir.cipher = cipher;
        self
    }

    /// Runs `body`, unless an earlier change failed. After a failed write or sync, the disk's
    /// contents are unknown.
    fn change<T>(
        &self,
        body: impl FnOnce(&mut FilesByGroup) -> Result<T, CheckpointError>,
    ) -> Result<T, CheckpointError> {
        let mut state = self.state.lock();
        if let Some(reason) = &state.failed {
            return Err(CheckpointError::Failed(reason.clone()));
        }
        let outcome = body(&mut state.groups);
        if let Err(CheckpointError::Failed(reason)) = &outcome {
            tracing::error!(%reason, "the checkpoint store has failed");
            state.failed = Some(reason.clone());
        }
        outcome
    }
}

impl CheckpointDirectory {
    /// Creates and lists the directory, and removes unfinished files.
    #[allow(clippy::type_complexity)]
    fn open(&self) -> io::Result<(FilesByGroup, BTreeMap<GroupId, Vec<DamagedCheckpoint>>)> {
        self.disk.create_dir_all(&self.directory)?;
        if let Some(parent) = self.directory.parent() {
            self.disk.sync_dir(parent)?;
        }
        let (mut groups, mut aside) = (FilesByGroup::default(), BTreeMap::<_, Vec<_>>::new());
        for path in self.disk.list(&self.directory)? {
            match read(&path) {
                Some(FileName::Rows(group, generation)) => groups.add(group, generation),
                Some(FileName::Damaged(group, generation)) => {
                    groups.set_aside(group, generation);
                    let found = DamagedCheckpoint::found(group, generation, path);
                    aside.entry(group).or_default().push(found);
                }
                Some(FileName::Part) => self.disk.remove_file(&path)?,
                None => {}
            }
        }
        Ok((groups, aside))
    }

    fn failed(&self, what: &str, path: &Path, error: &io::Error) -> CheckpointError {
        CheckpointError::Failed(format!("{} {what}: {error}", path.display()))
    }

    /// Removes a file. A missing file is not an error.
    fn remove(&self, path: &Path) -> Result<(), CheckpointError> {
        match self.disk.remove_file(path) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => {
                Err(self.failed("cannot be removed", path, &error))
            }
            _ => Ok(()),
        }
    }

    /// Makes removals and new names durable.
    fn sync(&self) -> Result<(), CheckpointError> {
        let synced = self.disk.sync_dir(&self.directory);
        synced.map_err(|error| self.failed("cannot be synced", &self.directory, &error))
    }
}

impl CheckpointStore for FileStore {
    fn load(&self, group: GroupId) -> Result<Option<Checkpoint>, CheckpointError> {
        self.load_newest(group)
    }

    fn peek(&self, group: GroupId) -> Option<Checkpoint> {
        self.peek_newest(group)
    }

    fn verify(&self, group: GroupId) -> Result<u64, String> {
        self.verify_newest(group)
    }

    fn write(&self, group: GroupId, header: Bytes, delta: Delta) -> Result<(), CheckpointError> {
        let begun = self.begin(group, header, delta)?;
        let mut failed = self.finish(vec![(group, begun)]);
        failed.remove(&group).map_or(Ok(()), Err)
    }

    fn begin_write(
        &self,
        group: GroupId,
        header: Bytes,
        delta: Delta,
    ) -> Result<(), CheckpointError> {
        let begun = self.begin(group, header, delta)?;
        self.begun.lock().push((group, begun));
        Ok(())
    }

    fn make_durable(&self) -> BTreeMap<GroupId, CheckpointError> {
        let begun = std::mem::take(&mut *self.begun.lock());
        self.finish(begun)
    }

    fn stage(&self, group: GroupId, part: Delta) -> Result<(), CheckpointError> {
        self.add_to_draft(group, part)
    }

    fn staged(&self, group: GroupId) -> Result<Vec<(Bytes, Bytes)>, CheckpointError> {
        self.read_draft(group)
    }

    fn commit(&self, group: GroupId, header: Bytes) -> Result<(), CheckpointError> {
        self.finish_draft(group, &header)
    }

    fn unstage(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.change(|groups| match groups.of(group).draft.take() {
            Some(draft) => draft.abandon(&self.dir),
            None => Ok(()),
        })
    }

    fn forget(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.remove_all(group)
    }

    fn groups(&self) -> Result<Vec<GroupId>, CheckpointError> {
        Ok(self.state.lock().groups.with_checkpoint())
    }

    fn set_aside(&self, group: GroupId, reason: &str) -> Result<(), CheckpointError> {
        self.set_newest_aside(group, reason)
    }

    fn confirm_loaded(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.remove_replaced(group)
    }

    fn damaged_checkpoints(&self) -> Vec<DamagedCheckpoint> {
        self.aside.lock().values().flatten().cloned().collect()
    }
}

/// The checkpoint files of one group.
#[derive(Default)]
struct GroupFiles {
    /// Its generations, in order. The last is current; an earlier one stays until that is verified.
    generations: Vec<u64>,
    /// The newest damaged generation; 0 if there is none.
    damaged_generation: u64,
    /// The generation and the number of the last commit that this process has seen. It
    /// distinguishes a truncated file from one whose last write was torn.
    seen: (u64, u64),
    /// A staged snapshot. Boxed, because few groups have one.
    draft: Option<Box<CheckpointDraft>>,
}

/// The checkpoint files of all groups, and their cached indexes.
#[derive(Default)]
struct FilesByGroup {
    all: BTreeMap<GroupId, GroupFiles>,
    cache: IndexCache,
}

impl GroupFiles {
    /// The current generation.
    fn newest(&self) -> Option<u64> {
        self.generations.last().copied()
    }

    /// A generation above those of all the group's files, including damaged ones.
    fn next_generation(&self) -> u64 {
        self.newest().unwrap_or(0).max(self.damaged_generation) + 1
    }
}

impl FilesByGroup {
    fn of(&mut self, group: GroupId) -> &mut GroupFiles {
        self.all.entry(group).or_default()
    }

    /// Caches the index of a group's current file.
    fn keep(&mut self, group: GroupId, open: draft::OpenCheckpoint, options: FileStoreOptions) {
        self.of(group).seen = (open.commit.generation, open.commit.number);
        self.cache.keep(group, open, options);
    }

    fn remove(&mut self, group: GroupId) {
        self.all.remove(&group);
        drop(self.cache.take(group));
    }

    /// Records a file of this generation.
    fn add(&mut self, group: GroupId, generation: u64) {
        let generations = &mut self.of(group).generations;
        generations.push(generation);
        generations.sort_unstable();
    }

    /// Records a damaged file of this generation.
    fn set_aside(&mut self, group: GroupId, generation: u64) {
        let aside = &mut self.of(group).damaged_generation;
        *aside = generation.max(*aside);
    }

    fn with_checkpoint(&self) -> Vec<GroupId> {
        let with = self.all.iter().filter(|(_, group)| group.newest().is_some());
        with.map(|(group, _)| *group).collect()
    }
}

/// A parsed file name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum FileName {
    Rows(GroupId, u64),
    Part,
    Damaged(GroupId, u64),
}

fn rows(directory: &Path, group: GroupId, generation: u64) -> PathBuf {
    directory.join(format!("{}-{generation}.{ROWS}", group.0))
}

fn part(directory: &Path, group: GroupId, id: u64) -> PathBuf {
    directory.join(format!("{}-{id:016x}.{PART}", group.0))
}

fn damaged(directory: &Path, group: GroupId, generation: u64) -> PathBuf {
    directory.join(format!("{}-{generation}.{DAMAGED}", group.0))
}

/// `None` if it is not a checkpoint file.
fn read(path: &Path) -> Option<FileName> {
    let (group, rest) = path.file_name()?.to_str()?.split_once('-')?;
    let (number, ending) = rest.split_once('.')?;
    let group = GroupId(group.parse().ok()?);
    match ending {
        ROWS => Some(FileName::Rows(group, number.parse().ok()?)),
        DAMAGED => Some(FileName::Damaged(group, number.parse().ok()?)),
        PART => Some(FileName::Part),
        _ => None,
    }
}
