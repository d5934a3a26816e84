//! An open file of the crash tests' in-memory disk.
//!
//! Reads and writes use the file's cached copy, and only a successful sync updates its durable
//! copy. A failed sync forgets the dirty writes but leaves them readable, as Linux does.

use std::io;

use raft::env::DiskFile;

use super::{CrashDisk, DirtyChange, finish, put, resize};

pub(super) struct CrashFile {
    pub(super) disk: CrashDisk,
    pub(super) number: u64,
}

impl CrashFile {
    /// Applies a change to the page cache.
    pub(super) fn dirty(&self, dirty: DirtyChange) -> io::Result<()> {
        let (mut state, ends) = self.disk.change(false)?;
        let length = state.files[&self.number].cached.len();
        let new_length = match &dirty {
            DirtyChange::Write(offset, bytes) => offset + bytes.len(),
            DirtyChange::Length(length) => *length,
        };
        let used = state.used() + new_length.saturating_sub(length);
        if new_length > length && state.limit.is_some_and(|limit| used > limit) {
            return Err(io::Error::from(io::ErrorKind::StorageFull));
        }
        let pages = state.files.entry(self.number).or_default();
        match &dirty {
            DirtyChange::Write(offset, bytes) => put(&mut pages.cached, *offset, bytes),
            DirtyChange::Length(length) => resize(&mut pages.cached, *length),
        }
        pages.dirty.push(dirty);
        finish(ends)
    }
}

impl DiskFile for CrashFile {
    fn read_exact_at(&self, buf: &mut [u8], offset: u64) -> io::Result<()> {
        let state = self.disk.state.lock();
        let cached = &state.files[&self.number].cached;
        let bytes = cached.get(offset as usize..offset as usize + buf.len());
        buf.copy_from_slice(bytes.ok_or_else(|| io::Error::from(io::ErrorKind::UnexpectedEof))?);
        Ok(())
    }
    fn write_all_at(&self, buf: &[u8], offset: u64) -> io::Result<()> {
        self.dirty(DirtyChange::Write(offset as usize, buf.to_vec()))
    }
    fn sync_data(&self) -> io::Result<()> {
        let hook = self.disk.hook.lock().take();
        if let Some(mut hook) = hook {
            hook();
            *self.disk.hook.lock() = Some(hook);
        }
        let (mut state, fails) = self.disk.change(true)?;
        let has_ended = state.has_ended;
        let pages = state.files.entry(self.number).or_default();
        if fails && !has_ended {
            pages.dirty.retain(|dirty| matches!(dirty, DirtyChange::Length(_)));
        }
        if !fails {
            for dirty in std::mem::take(&mut pages.dirty) {
                match dirty {
                    DirtyChange::Write(offset, bytes) => put(&mut pages.durable, offset, &bytes),
                    DirtyChange::Length(length) => resize(&mut pages.durable, length),
                }
            }
        }
        finish(fails)
    }
    fn allocate(&self, len: u64) -> io::Result<()> {
        self.dirty(DirtyChange::Length(len as usize))
    }
    fn len(&self) -> io::Result<u64> {
        Ok(self.disk.state.lock().files[&self.number].cached.len() as u64)
    }
}
