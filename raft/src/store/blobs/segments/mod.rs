//! Leaves the records of streams in the log's segments, so that they are written only once.
//!
//! A checkpoint normally copies each block of records to a payload file. Here it writes only a
//! *recipe*, which says how to assemble the block from byte ranges (*extents*) of log segments. The
//! checkpoint makes these durable, in this order:
//! 1. A hard link `segments/<number>` to each segment, and a claim on its extents (`claim.rs`).
//! 2. A recipe for each block, in the usual payload file (`recipe.rs`).
//! 3. The rows.
//!
//! A claim lasts as long as its payload file. When the log has freed a segment, its unclaimed parts
//! go back to the file system (`trim.rs`). If any step of linking fails, the blocks are copied.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Weak};

use parking_lot::Mutex;

use super::index::BlobIndex;
use super::{BlobStore, files};
use crate::env::{Disk, DiskFile, is_no_space};
use crate::machine::{BlockOrigin, ChunkWriter, MessageRow};
use crate::store::CheckpointError;
use crate::types::GroupId;
use crate::wal::{SegmentExtent, Wal};

mod claim;
mod recipe;
mod trim;

use claim::SegmentClaim;

/// The directory for the claims' second names (`claim.rs`), beside the groups' directories.
const SECOND_NAMES: &str = "claims";
/// An extent is kept only if the block needs this percentage of it.
const USED_PERCENT_MIN: u64 = 75;

/// The linked segments of a node, and the claims on them.
pub(super) struct LinkedSegments {
    disk: Arc<dyn Disk>,
    directory: PathBuf,
    /// The directory with the second name of each claim.
    second_names: PathBuf,
    /// The reference is weak, because payload handles must not keep the log open.
    wal: Weak<Wal>,
    /// The lock is held from the lookup in the log until the claim is listed. So a segment that the
    /// log has freed gets no further claim.
    state: Mutex<LinkedSegmentsState>,
}

#[derive(Default)]
struct LinkedSegmentsState {
    /// All linked segments, and whether this process linked each. An older link gets no new claims.
    /// It may not be durable, or a copy of the data directory may have made it a separate file.
    links: BTreeMap<u64, bool>,
    claims: BTreeSet<SegmentClaim>,
    /// The claims of removed payload files. Each lasts while its file still has a handle.
    ended: BTreeMap<SegmentClaim, Option<Weak<dyn DiskFile>>>,
    /// Segments that may have space to free.
    untrimmed: BTreeSet<u64>,
    next_claim: u64,
    /// Set if the file system has rejected a link or a hole.
    is_disabled: bool,
}

/// The extents that recipes in one payload file may refer to.
#[derive(Default)]
pub(super) struct ClaimedExtents<'a> {
    file: u64,
    by_block: BTreeMap<u64, Vec<(&'a BlockOrigin, SegmentExtent)>>,
}

impl BlobStore {
    /// Lets blocks stay in the segments of `wal`, which are linked into `directory`. Call it right
    /// after [`BlobStore::open`].
    ///
    /// # Errors
    /// If a directory cannot be read.
    pub fn with_log(mut self, wal: Wal, directory: &Path) -> Result<BlobStore, CheckpointError> {
        let (disk, mut state) = (self.files.disk.clone(), LinkedSegmentsState::default());
        let second_names = self.directory.join(SECOND_NAMES);
        let mut names = [BTreeSet::new(), BTreeSet::new()];
        for (place, claims) in [directory, &second_names].into_iter().zip(&mut names) {
            for path in files::list(&*disk, place)? {
                let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
                if let Ok(segment) = name.parse() {
                    state.links.insert(segment, false);
                    state.untrimmed.insert(segment);
                }
                claims.extend(SegmentClaim::parse(name));
            }
        }
        let [first, second] = &names;
        for claim in first.symmetric_difference(second) {
            let mut directories = [directory, &second_names];
            directories.rotate_left(usize::from(second.contains(claim)));
            let [from, to] = directories.map(|place| claim.path(place));
            // Without its first name, a claim counts as damaged and keeps its segments whole.
            if let Err(error) =
                disk.create_dir_all(directories[1]).and_then(|()| disk.link(&from, &to))
            {
                tracing::warn!(path = %to.display(), %error, "cannot restore the name of a claim");
            }
        }
        state.claims = first | second;
        state.next_claim =
            state.claims.iter().map(|it| it.number.saturating_add(1)).fold(0, u64::max);
        let wal = Arc::downgrade(self.wal.insert(Arc::new(wal)));
        self.files.segments.get_or_init(|| LinkedSegments {
            disk,
            directory: directory.to_owned(),
            second_names,
            wal,
            state: Mutex::new(state),
        });
        Ok(self)
    }
}

impl BlobIndex {
    /// Claims the parts of `blocks` that can stay in the log, for the active file.
    pub(super) fn claim<'a>(
        &mut self,
        blocks: &'a [(u64, MessageRow)],
    ) -> Result<ClaimedExtents<'a>, CheckpointError> {
        let files = self.files.clone();
        let Some(segments) = files.segments.get().filter(|_| !blocks.is_empty()) else {
            return Ok(ClaimedExtents::default());
        };
        let last = self.take_active_file(self.options.file_bytes)?;
        let owner = files::id(&self.directory, self.active_file.insert(last).number);
        let mut state = segments.state.lock();
        let claimed = segments.claim(&mut state, owner, blocks, self.options.bytes_min);
        Ok(claimed.unwrap_or_else(|error| {
            if !is_no_space(&error) && error.kind() != ErrorKind::NotFound {
                tracing::warn!(%error, "cannot link log segments; records are written twice");
                state.is_disabled = true;
            }
            ClaimedExtents::default()
        }))
    }
}

impl ClaimedExtents<'_> {
    /// Like [`ChunkWriter::add`], but writes a recipe if `file` has claimed parts of the block.
    pub(super) fn add(
        &self,
        chunk: &mut ChunkWriter,
        (number, block): &(u64, MessageRow),
        file: &super::write::ActiveFile,
        start: u32,
    ) -> io::Result<()> {
        match self.by_block.get(number).filter(|_| self.file == file.number) {
            Some(kept) => {
                chunk.add_recipe(*number, block, &file.file, start, |sum, payload, to| {
                    recipe::write(sum, payload, kept, to);
                })
            }
            None => chunk.add(*number, block, &file.file, start),
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.by_block.is_empty()
    }

    fn extents(&self) -> impl Iterator<Item = SegmentExtent> {
        self.by_block.values().flatten().map(|(_, extent)| *extent)
    }

    /// The bytes of all extents.
    pub(super) fn bytes(&self) -> u64 {
        self.extents().map(|extent| u64::from(extent.bytes)).sum()
    }
}

impl LinkedSegments {
    /// Durably claims the extents of `blocks`, if they have at least `bytes_min`.
    fn claim<'a>(
        &self,
        state: &mut LinkedSegmentsState,
        owner: [u64; 2],
        blocks: &'a [(u64, MessageRow)],
        bytes_min: u64,
    ) -> io::Result<ClaimedExtents<'a>> {
        let Some(wal) = self.wal.upgrade().filter(|_| !state.is_disabled) else {
            return Ok(ClaimedExtents::default());
        };
        let ([group, file], mut by_block) = (owner, BTreeMap::<_, Vec<_>>::new());
        for (number, block) in blocks {
            for origin in block.origins() {
                if let Some(extent) = locate(&wal, GroupId(group), origin)
                    && state.links.get(&extent.segment) != Some(&false)
                {
                    by_block.entry(*number).or_default().push((origin, extent));
                }
            }
        }
        let claimed = ClaimedExtents { file, by_block };
        let extents: Vec<SegmentExtent> = claimed.extents().collect();
        let segments: BTreeSet<u64> = extents.iter().map(|extent| extent.segment).collect();
        let range = segments.first().zip(segments.last());
        let Some((&first, &last)) = range.filter(|_| claimed.bytes() >= bytes_min) else {
            return Ok(ClaimedExtents::default());
        };

        if !state.links.values().rev().any(|is_new| *is_new) {
            for directory in [&self.directory, &self.second_names] {
                self.disk.create_dir_all(directory)?;
                self.disk.sync_dir(directory.parent().unwrap_or(directory))?;
            }
        }
        for segment in segments {
            if state.links.get(&segment) != Some(&true) {
                wal.link(&*self.disk, segment, &self.path(segment))?;
            }
            state.links.insert(segment, true);
            state.untrimmed.insert(segment);
        }
        let claim = SegmentClaim { owner, number: state.next_claim, first, last };
        state.next_claim += 1;
        state.claims.insert(claim);
        if let Err(error) = self.write(claim, &extents) {
            state.ended.insert(claim, None);
            return Err(error);
        }
        tracing::debug!(group, bytes = claimed.bytes(), "blocks stay in the log's segments");
        Ok(claimed)
    }

    fn write(&self, claim: SegmentClaim, extents: &[SegmentExtent]) -> io::Result<()> {
        let file = self.disk.open(&claim.path(&self.directory), true)?;
        // This only tests the file system. Without holes, one block could pin a whole segment.
        file.punch(0..trim::BLOCK_BYTES)?;
        file.write_all_at(&claim::encode(extents), 0)?;
        file.sync_data()?;
        self.disk.sync_dir(&self.directory)?;
        // The second name needs no sync, because the next start restores it.
        self.disk.link(&claim.path(&self.directory), &claim.path(&self.second_names))
    }

    /// Fills `record` from the recipe at offset `at` of `file`. It holds one descriptor meanwhile.
    pub(super) fn read(&self, file: &dyn DiskFile, at: u64, record: &mut [u8]) -> io::Result<()> {
        let mut open = None;
        recipe::read(file, at, record, |segment, offset, extent| {
            let file = match open.take().filter(|(number, _)| *number == segment) {
                Some((_, file)) => file,
                None => self.open(segment)?,
            };
            open.insert((segment, file)).1.read_exact_at(extent, offset)
        })
    }

    /// Drops the extents of a payload file from the page cache.
    pub(super) fn uncache(&self, file: &Path) {
        let claims =
            Vec::from_iter(self.state.lock().claims.range(SegmentClaim::all_of(file)).copied());
        let lists = claims.iter().filter_map(|claim| claim.read(&*self.disk, &self.directory));
        for extent in lists.flatten() {
            if let Ok(segment) = self.open(extent.segment) {
                segment.uncache(extent.range());
            }
        }
    }

    /// Opens a segment. A missing one is damage.
    fn open(&self, segment: u64) -> io::Result<Arc<dyn DiskFile>> {
        let missing = || format!("linked segment {segment} is missing");
        self.disk.open(&self.path(segment), false).map_err(|error| match error.kind() {
            ErrorKind::NotFound => io::Error::new(ErrorKind::InvalidData, missing()),
            _ => error,
        })
    }

    fn path(&self, segment: u64) -> PathBuf {
        files::path(&self.directory, segment)
    }
}

/// Returns the extent of the log entry that a block's bytes came from, if it is worth keeping.
fn locate(wal: &Wal, group: GroupId, origin: &BlockOrigin) -> Option<SegmentExtent> {
    let span = origin.span();
    let bytes = span.end - span.start;
    let used: u64 = origin.pieces.iter().map(|piece| u64::from(piece.bytes)).sum();
    if used < wal.extent_bytes_min() || used * 100 < u64::from(bytes) * USED_PERCENT_MIN {
        return None;
    }
    // An applied entry is committed, so no other entry has taken its index.
    let entry = wal.extent(group, origin.index)?;
    (entry.bytes as usize == origin.entry_bytes).then_some(SegmentExtent {
        offset: entry.offset + span.start,
        bytes,
        ..entry
    })
}
