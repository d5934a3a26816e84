//! The interface of an open file, with positioned reads and writes.
//!
//! The real disk, the simulated disk and the store's payload files all implement it. It is in this
//! crate, and not in `raft-env`, because state machines keep handles to the files that hold their
//! evicted payloads. They must not depend on a runtime for that.

/// An open file. Offsets are bytes from its start.
pub trait DiskFile: Send + Sync {
    /// Fills `buf` from `offset`, or fails.
    fn read_exact_at(&self, buf: &mut [u8], offset: u64) -> std::io::Result<()>;
    /// Returns a repaired copy of the record at an offset, after its read failed with `error`. Only
    /// payload files have such copies. If no copy is valid, they report the damage.
    fn recover(
        &self,
        _offset: u64,
        _is_valid: &dyn Fn(&[u8]) -> bool,
        error: std::io::Error,
    ) -> std::io::Result<Vec<u8>> {
        Err(error)
    }
    /// Reads `len` bytes that satisfy `is_valid`, or else their repaired copy.
    fn read_valid(
        &self,
        offset: u64,
        len: usize,
        is_valid: &dyn Fn(&[u8]) -> bool,
    ) -> std::io::Result<Vec<u8>> {
        let mut bytes = vec![0; len];
        let error = match self.read_exact_at(&mut bytes, offset) {
            Ok(()) if is_valid(&bytes) => return Ok(bytes),
            Ok(()) => std::io::Error::new(std::io::ErrorKind::InvalidData, "wrong checksum"),
            Err(error) => error,
        };
        self.recover(offset, &|copy| copy.len() == len && is_valid(copy), error)
    }
    /// Writes all of `buf` at `offset`.
    fn write_all_at(&self, buf: &[u8], offset: u64) -> std::io::Result<()>;
    /// Makes the data durable (fdatasync).
    fn sync_data(&self) -> std::io::Result<()>;
    /// Starts writing a range to the disk, without waiting. Later syncs of several files then share
    /// the work.
    fn begin_sync(&self, _range: std::ops::Range<u64>) {}
    /// Reserves space for `len` bytes and sets the length to it; contents past the old end read as
    /// zeros.
    fn allocate(&self, len: u64) -> std::io::Result<()>;
    /// Like `allocate`, for an empty file that must really get its space. Slow on file systems that
    /// allocate lazily.
    fn reserve(&self, len: u64) -> std::io::Result<()> {
        self.allocate(len)
    }
    /// Lets the page cache drop a durable range that will not be read soon.
    fn uncache(&self, _range: std::ops::Range<u64>) {}
    /// Frees the space of a range, which then reads as zeros. The length stays.
    fn punch(&self, _range: std::ops::Range<u64>) -> std::io::Result<()> {
        Err(std::io::ErrorKind::Unsupported.into())
    }
    /// The bytes that the file occupies on the disk.
    fn allocated_bytes(&self) -> std::io::Result<u64> {
        self.len()
    }
    /// The number of hard links to the file. A disk that creates hard links must implement this.
    fn links(&self) -> std::io::Result<u64> {
        Ok(1)
    }
    /// Length in bytes.
    fn len(&self) -> std::io::Result<u64>;
    fn is_empty(&self) -> std::io::Result<bool> {
        Ok(self.len()? == 0)
    }
}
