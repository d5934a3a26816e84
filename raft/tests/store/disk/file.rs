//! An open file of the store tests' in-memory disk.
//!
//! It keeps the durable bytes apart from the current ones, and records each unsynced write. The
//! disk needs both to compute what a power loss would leave.

use std::io;
use std::sync::Arc;

use parking_lot::Mutex;
use raft::env::DiskFile;

use super::CrashDiskState;

pub(super) struct CrashDiskFile(pub(super) Arc<Mutex<CrashDiskState>>, pub(super) usize);

impl DiskFile for CrashDiskFile {
    fn read_exact_at(&self, buf: &mut [u8], offset: u64) -> io::Result<()> {
        const EIO: i32 = 5;
        let world = self.0.lock();
        if world.reads_fail {
            return Err(io::Error::from_raw_os_error(EIO));
        }
        let bytes = &world.files[self.1].bytes;
        let there = bytes.get(offset as usize..offset as usize + buf.len());
        buf.copy_from_slice(there.ok_or(io::ErrorKind::UnexpectedEof)?);
        Ok(())
    }

    fn write_all_at(&self, buf: &[u8], offset: u64) -> io::Result<()> {
        let mut world = self.0.lock();
        let outcome = world.add();
        // The write that crashes, or that finds the disk full, stores half of its bytes.
        let done = match &outcome {
            Ok(()) => buf,
            Err(error) if error.kind() == io::ErrorKind::StorageFull => &buf[..buf.len() / 2],
            Err(_) if world.operations == world.ends_at.unwrap_or(0) + 1 => &buf[..buf.len() / 2],
            Err(_) => &[],
        };
        let (file, start) = (&mut world.files[self.1], offset as usize);
        let end = start + done.len();
        if file.bytes.len() < end {
            file.bytes.resize(end, 0);
        }
        file.bytes[start..end].copy_from_slice(done);
        file.writes.push((start, done.to_vec()));
        outcome
    }

    fn sync_data(&self) -> io::Result<()> {
        let mut world = self.0.lock();
        world.operate()?;
        let file = &mut world.files[self.1];
        file.durable = file.bytes.clone();
        file.writes.clear();
        Ok(())
    }

    fn allocate(&self, len: u64) -> io::Result<()> {
        let mut world = self.0.lock();
        world.operate()?;
        world.files[self.1].bytes.resize(len as usize, 0);
        Ok(())
    }

    /// A hole is durable at once, which is the worst case.
    fn punch(&self, range: std::ops::Range<u64>) -> io::Result<()> {
        let mut world = self.0.lock();
        world.operate()?;
        let file = &mut world.files[self.1];
        for bytes in [&mut file.bytes, &mut file.durable] {
            let [start, end] = [range.start, range.end].map(|at| bytes.len().min(at as usize));
            bytes[start..end].fill(0);
        }
        Ok(())
    }

    fn links(&self) -> io::Result<u64> {
        Ok(self.0.lock().names.values().filter(|file| **file == self.1).count() as u64)
    }

    fn len(&self) -> io::Result<u64> {
        Ok(self.0.lock().files[self.1].bytes.len() as u64)
    }
}
