//! An open file. The trait is here because state machines hold the files of their payloads.

/// An open file. Offsets are bytes from its start.
pub trait DiskFile: Send + Sync {
    /// Fills `buf` from `offset`, or fails.
    fn read_exact_at(&self, buf: &mut [u8], offset: u64) -> std::io::Result<()>;
    /// Writes all of `buf` at `offset`.
    fn write_all_at(&self, buf: &[u8], offset: u64) -> std::io::Result<()>;
    /// Makes the data durable (fdatasync).
    fn sync_data(&self) -> std::io::Result<()>;
    /// Asks the system to write a range to the disk, and does not wait. Syncs of several files that
    /// follow then share the disk's and the journal's work.
    fn begin_sync(&self, _range: std::ops::Range<u64>) {}
    /// Reserves space for `len` bytes and sets the length to it; contents past the old end read as
    /// zeros.
    fn allocate(&self, len: u64) -> std::io::Result<()>;
    /// The same for an empty file that must have its space. It is slow on a file system that gives
    /// space only to what is written.
    fn reserve(&self, len: u64) -> std::io::Result<()> {
        self.allocate(len)
    }
    /// Says that this range is durable and will not be read soon. The page cache may drop it.
    fn uncache(&self, _range: std::ops::Range<u64>) {}
    /// Length in bytes.
    fn len(&self) -> std::io::Result<u64>;
    /// Whether the file has no bytes.
    fn is_empty(&self) -> std::io::Result<bool> {
        Ok(self.len()? == 0)
    }
}
