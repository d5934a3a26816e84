//! Bad bytes in a host's payload files. Each reads with a flipped bit, or fails with EIO, until it
//! is written again.
//!
//! Bytes go bad just before they are read, because most files of a run are short-lived. They are
//! kept apart from the files, so that the rules can still compare whole states.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::ops::Range;
use std::path::{Path, PathBuf};

use crate::rng::Rng;

/// The share of reads that find a new bad byte while the disk rots.
const READS_PERCENT: u64 = 15;
/// A bad byte at a multiple of this fails the read.
const EIO_EVERY: u64 = 4;

thread_local! {
    static IS_HIDDEN: Cell<bool> = const { Cell::new(false) };
}

/// Lets a rule read files as they were written.
pub(crate) fn without_bit_rot<T>(read: impl FnOnce() -> T) -> T {
    IS_HIDDEN.set(true);
    let value = read();
    IS_HIDDEN.set(false);
    value
}

#[derive(Debug, Default)]
pub(crate) struct BitRot {
    /// Set while more bytes go bad.
    pub(crate) spreading: Option<Rng>,
    bad: BTreeMap<PathBuf, BTreeSet<u64>>,
}

impl BitRot {
    /// Damages what was read from a file.
    pub(super) fn read(&mut self, path: &Path, buf: &mut [u8], offset: u64) -> io::Result<()> {
        if IS_HIDDEN.get() || buf.is_empty() {
            return Ok(());
        }
        let range = offset..offset + buf.len() as u64;
        if let Some(rng) = &mut self.spreading
            && path.iter().any(|part| part == "payloads" || part == "segments")
            && rng.percent(READS_PERCENT)
        {
            let at = rng.range(range.clone());
            self.corrupt(path, at);
        }
        for at in self.bad.get(path).into_iter().flat_map(|bad| bad.range(range.clone())) {
            if at.is_multiple_of(EIO_EVERY) {
                return Err(io::Error::from_raw_os_error(5));
            }
            buf[(at - offset) as usize] ^= 1 << (at % 8);
        }
        Ok(())
    }

    pub(super) fn corrupt(&mut self, path: &Path, at: u64) {
        self.bad.entry(path.to_owned()).or_default().insert(at);
    }

    pub(super) fn written(&mut self, path: &Path, range: Range<u64>) {
        if let Some(bad) = self.bad.get_mut(path) {
            bad.retain(|at| !range.contains(at));
        }
    }
}
