//! Models pages that are readable but not on disk, as a failed sync leaves them on Linux.
//!
//! The simulated file system keeps unsynced data and writes it with the next sync. A real one marks
//! the pages clean after a failed sync. So this module saves the old contents, and restores them on
//! power loss unless the pages were rewritten.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use turmoil::fs::shim::std::fs::OpenOptions;

/// What stood in a file before it was written.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Page {
    path: PathBuf,
    offset: u64,
    before: Vec<u8>,
}

impl Page {
    /// What is left of it outside `start..end`.
    fn without(self, start: u64, end: u64) -> Vec<Page> {
        let own_end = self.offset + self.before.len() as u64;
        let piece = |from: u64, to: u64| {
            let range = (from - self.offset) as usize..(to - self.offset) as usize;
            Page { path: self.path.clone(), offset: from, before: self.before[range].to_vec() }
        };
        let mut left = Vec::new();
        if self.offset < start.min(own_end) {
            left.push(piece(self.offset, start.min(own_end)));
        }
        if end.max(self.offset) < own_end {
            left.push(piece(end.max(self.offset), own_end));
        }
        left
    }
}

/// The pages of a host. They outlive its processes.
#[derive(Debug, Default)]
pub(super) struct HostPages {
    unsynced: Vec<Page>,
    lost: Vec<Page>,
    /// Files that were removed, perhaps not durably yet.
    removed: BTreeSet<PathBuf>,
    /// The second name of each file that has a hard link.
    pub(super) links: BTreeMap<PathBuf, PathBuf>,
}

impl HostPages {
    /// `path` is written at `offset`, where `before` stood.
    pub(super) fn write(&mut self, path: &Path, offset: u64, before: Vec<u8>) {
        self.unsynced.push(Page { path: path.to_owned(), offset, before });
    }

    /// So many bytes of `path` are written anew, and not lost any more.
    pub(super) fn restore(&mut self, path: &Path, offset: u64, bytes: u64) {
        let lost = std::mem::take(&mut self.lost).into_iter();
        let rest = lost.flat_map(|page| {
            if page.path == path { page.without(offset, offset + bytes) } else { vec![page] }
        });
        self.lost = rest.collect();
    }

    /// The sync of `path` has failed, or not.
    pub(super) fn sync(&mut self, path: &Path, fails: bool) {
        let of_path = |page: &mut Page| page.path == path;
        let synced: Vec<Page> = self.unsynced.extract_if(.., of_path).collect();
        if fails {
            self.lost.extend(synced);
        }
    }

    /// A file has another name.
    pub(super) fn rename(&mut self, from: &Path, to: &Path) {
        for page in self.unsynced.iter_mut().chain(&mut self.lost) {
            if page.path == from {
                to.clone_into(&mut page.path);
            }
        }
    }

    /// A file is gone.
    pub(super) fn remove(&mut self, path: &Path) {
        self.unsynced.retain(|page| page.path != path);
        self.lost.retain(|page| page.path != path);
        self.links.retain(|from, to| from != path && to != path);
        self.removed.insert(path.to_owned());
    }

    /// A file is made. Says whether another one of that name was removed before.
    pub(super) fn create(&mut self, path: &Path) -> bool {
        self.removed.remove(path)
    }

    /// Power was lost: puts back what stood in the lost pages of the current host, the latest
    /// first. Says how many there were.
    pub(super) fn lose(&mut self) -> io::Result<usize> {
        self.unsynced.clear();
        self.removed.clear();
        let lost = std::mem::take(&mut self.lost);
        for page in lost.iter().rev() {
            let opened = OpenOptions::new().read(true).write(true).open(&page.path);
            let file = match opened {
                Ok(file) => file,
                // Its name was not synced either.
                Err(error) if error.kind() == io::ErrorKind::NotFound => continue,
                Err(error) => return Err(error),
            };
            file.write_all_at(&page.before, page.offset)?;
            file.sync_data()?;
        }
        Ok(lost.len())
    }

    /// The disk is another one.
    pub(super) fn clear(&mut self) {
        *self = HostPages::default();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_written_again_is_not_lost() {
        let (path, other) = (Path::new("a"), Path::new("b"));
        let mut pages = HostPages::default();
        pages.write(path, 10, vec![1, 2, 3, 4, 5]);
        pages.write(other, 0, vec![9]);
        pages.sync(other, false);
        pages.sync(path, true);
        pages.restore(other, 0, 100);
        pages.restore(path, 11, 2);
        let left: Vec<(u64, &[u8])> =
            pages.lost.iter().map(|page| (page.offset, page.before.as_slice())).collect();
        assert_eq!(left, [(10, [1].as_slice()), (13, [4, 5].as_slice())]);
        pages.restore(path, 0, 100);
        assert!(pages.lost.is_empty() && pages.unsynced.is_empty());
    }
}
