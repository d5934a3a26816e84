//! Frees the space of linked log segments once the log itself no longer needs them.
//!
//! The store keeps a segment by a hard link, and *claims* list the byte ranges that checkpoints
//! still use. A segment without claims is removed. In any other, holes are punched between the
//! claimed ranges. That moves no data and needs no open replica, so it also works on a full disk
//! and for parked groups.

use std::io::{self, ErrorKind};
use std::ops::Range;
use std::path::Path;
use std::sync::Weak;

use super::{BlobStore, LinkedSegments, LinkedSegmentsState, SegmentClaim};
use crate::env::DiskFile;

/// A block of the file system. Holes consist of whole blocks.
pub(super) const BLOCK_BYTES: u64 = 4 << 10;
/// Holes are punched when they free at least one part in this many of a segment's space.
const DEAD_SHARE: u64 = 8;
/// A round ends after about this many disk calls.
const CALLS_MAX: usize = 1_024;

impl BlobStore {
    /// Whether [`BlobStore::trim_segments`] has work. It does not block.
    pub fn should_trim_segments(&self) -> bool {
        self.files.segments.get().is_some_and(|segments| {
            let state = segments.state.try_lock();
            state.is_some_and(|state| state.unused().is_some() || segments.due(&state).is_some())
        })
    }

    /// Frees unclaimed space in linked segments, with a bounded amount of work.
    ///
    /// # Errors
    /// Any error of the disk. That file is tried again after a restart, or at once if the disk was
    /// full.
    pub fn trim_segments(&self) -> io::Result<()> {
        let mut calls = 0;
        while let Some(segments) = self.files.segments.get().filter(|_| calls < CALLS_MAX) {
            match segments.step()? {
                0 => break,
                some => calls += some,
            }
        }
        Ok(())
    }
}

impl LinkedSegmentsState {
    /// A claim whose payload file is gone and has no reader.
    fn unused(&self) -> Option<SegmentClaim> {
        let is_read = |handle: &Weak<dyn DiskFile>| handle.strong_count() > 0;
        let unused = self.ended.iter().find(|(_, handle)| !handle.iter().any(is_read));
        unused.map(|(claim, _)| *claim)
    }
}

impl LinkedSegments {
    /// Ends the claims of a removed payload file, once its last `handle` is dropped.
    pub(in super::super) fn release(&self, path: &Path, handle: Option<Weak<dyn DiskFile>>) {
        let LinkedSegmentsState { claims, ended, .. } = &mut *self.state.lock();
        for claim in claims.range(SegmentClaim::all_of(path)) {
            ended.entry(*claim).or_insert_with(|| handle.clone());
        }
    }

    /// Ends the claims of a group's files that have no handle, unless they are `kept`.
    pub(in super::super) fn release_except(&self, group: u64, kept: impl Fn(u64) -> bool) {
        let LinkedSegmentsState { claims, ended, .. } = &mut *self.state.lock();
        for claim in claims.range(SegmentClaim::all_of_group(group)).filter(|it| !kept(it.owner[1]))
        {
            ended.entry(*claim).or_default();
        }
    }

    /// The groups that have claims.
    pub(in super::super) fn owners(&self) -> Vec<u64> {
        self.state.lock().claims.iter().map(|claim| claim.owner[0]).collect()
    }

    /// The newest untrimmed segment that the log has freed. Newest first, so that the check of all
    /// segments after a start does not delay it.
    fn due(&self, state: &LinkedSegmentsState) -> Option<u64> {
        let first = self.wal.upgrade()?.first_segment();
        state.untrimmed.range(..first).next_back().copied()
    }

    /// Removes one claim or trims one segment. Returns about how many disk calls that took.
    fn step(&self) -> io::Result<usize> {
        let mut guard = self.state.lock();
        let state = &mut *guard;
        if let Some(claim) = state.unused() {
            state.ended.remove(&claim);
            state.claims.remove(&claim);
            let segments = state.links.range(claim.segments());
            state.untrimmed.extend(segments.map(|(segment, _)| segment));
            drop(guard);
            self.remove(&claim.path(&self.second_names))?;
            return self.remove(&claim.path(&self.directory));
        }
        let Some(segment) = self.due(state) else {
            return Ok(0);
        };
        state.untrimmed.remove(&segment);
        let claims = state.claims.iter().filter(|claim| claim.segments().contains(&segment));
        let claims: Vec<SegmentClaim> = claims.copied().collect();
        drop(guard);
        let calls = self.trim(segment, &claims).inspect_err(|error| {
            if crate::env::is_no_space(error) {
                self.state.lock().untrimmed.insert(segment);
            }
        })?;
        Ok(1 + claims.len() + calls)
    }

    fn trim(&self, segment: u64, claims: &[SegmentClaim]) -> io::Result<usize> {
        let mut used = Vec::new();
        for claim in claims {
            // A damaged claim may cover anything.
            let Some(extents) = claim.read(&*self.disk, &self.directory) else {
                return Ok(0);
            };
            let extents = extents.iter().filter(|extent| extent.segment == segment);
            used.extend(extents.map(|extent| extent.range()));
        }
        if used.is_empty() {
            self.state.lock().links.remove(&segment);
            return self.remove(&self.path(segment));
        }
        let file = self.open(segment)?;
        let (length, allocated) = (file.len()?, file.allocated_bytes()?);
        let holes = holes(used, length);
        let needed = length - holes.iter().map(|hole| hole.end - hole.start).sum::<u64>();
        // Skip a file that has another name, because the holes would appear there too.
        if file.links()? > 1 || allocated.saturating_sub(needed) < allocated / DEAD_SHARE {
            return Ok(0);
        }
        holes.iter().try_for_each(|hole| file.punch(hole.clone()))?;
        Ok(holes.len())
    }

    fn remove(&self, path: &Path) -> io::Result<usize> {
        match self.disk.remove_file(path) {
            Err(error) if error.kind() != ErrorKind::NotFound => Err(error),
            _ => Ok(1),
        }
    }
}

/// The ranges of whole blocks before `length` that overlap nothing in `used`.
fn holes(mut used: Vec<Range<u64>>, length: u64) -> Vec<Range<u64>> {
    used.push(length..length);
    used.sort_by_key(|range| range.start);
    let (mut holes, mut start) = (Vec::new(), 0);
    for range in used {
        let end = range.start.min(length) / BLOCK_BYTES * BLOCK_BYTES;
        if start < end {
            holes.push(start..end);
        }
        start = start.max(range.end.next_multiple_of(BLOCK_BYTES));
    }
    holes
}
