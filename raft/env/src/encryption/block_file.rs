//! An append-only file that is encrypted in blocks, so a read decrypts only what it overlaps.
//!
//! Offsets and lengths count plaintext. A write starts at a block boundary and pads its last block
//! with zeros. No block is extended later, so a torn write cannot harm earlier data.

use std::io;
use std::ops::Range;
use std::sync::Arc;

use super::{Cipher, CipherContext, CipherPurpose, OVERHEAD_BYTES};
use crate::DiskFile;

/// A block on disk. Larger ones would waste more on padding and on reads of small messages.
const STORED_BYTES: usize = 1024;
const PLAIN_BYTES: usize = STORED_BYTES - OVERHEAD_BYTES;
/// The most blocks in one disk call, so that the buffer stays in the processor's cache.
const BLOCKS_PER_CALL: usize = 256;

impl Cipher {
    /// Wraps a payload file, so that its contents are encrypted. `id` must be unique among the
    /// node's files. Writes must start at multiples of [`Cipher::write_alignment`].
    pub fn payload_file(&self, file: Arc<dyn DiskFile>, id: [u64; 2]) -> Arc<dyn DiskFile> {
        if !self.is_enabled() {
            return file;
        }
        let cipher = self.clone();
        Arc::new(BlockFile { cipher, file, id })
    }

    /// See [`Cipher::payload_file`]. It is 1 without a key.
    pub fn write_alignment(&self) -> u64 {
        if self.is_enabled() { PLAIN_BYTES as u64 } else { 1 }
    }
}

struct BlockFile {
    cipher: Cipher,
    file: Arc<dyn DiskFile>,
    id: [u64; 2],
}

impl BlockFile {
    fn context(&self, block: u64) -> CipherContext {
        CipherContext(CipherPurpose::Payload, [self.id[0], self.id[1], block, 0])
    }
}

impl DiskFile for BlockFile {
    fn read_exact_at(&self, mut buf: &mut [u8], offset: u64) -> io::Result<()> {
        let mut block = offset / PLAIN_BYTES as u64;
        let mut skip = (offset % PLAIN_BYTES as u64) as usize;
        let mut stored = Vec::new();
        while !buf.is_empty() {
            let blocks = (skip + buf.len()).div_ceil(PLAIN_BYTES).min(BLOCKS_PER_CALL);
            stored.resize(blocks * STORED_BYTES, 0);
            self.file.read_exact_at(&mut stored, position(block))?;
            for record in stored.chunks_mut(STORED_BYTES) {
                let plain = &self.cipher.decrypt(self.context(block), record)?[skip..];
                let (part, rest) = buf.split_at_mut(plain.len().min(buf.len()));
                part.copy_from_slice(&plain[..part.len()]);
                (buf, block, skip) = (rest, block + 1, 0);
            }
        }
        Ok(())
    }

    fn write_all_at(&self, buf: &[u8], offset: u64) -> io::Result<()> {
        let mut block = block_at(offset)?;
        let blocks = buf.len().div_ceil(PLAIN_BYTES).min(BLOCKS_PER_CALL);
        let mut stored = Vec::with_capacity(blocks * STORED_BYTES);
        for part in buf.chunks(BLOCKS_PER_CALL * PLAIN_BYTES) {
            let first = block;
            stored.clear();
            for plain in part.chunks(PLAIN_BYTES) {
                let start = stored.len();
                stored.extend_from_slice(plain);
                stored.resize(start + PLAIN_BYTES, 0);
                self.cipher.encrypt(self.context(block), &mut stored, start);
                block += 1;
            }
            self.file.write_all_at(&stored, position(first))?;
        }
        Ok(())
    }

    fn sync_data(&self) -> io::Result<()> {
        self.file.sync_data()
    }

    /// Supports only truncation, because blocks that were never written cannot be decrypted.
    fn allocate(&self, len: u64) -> io::Result<()> {
        self.file.allocate(position(block_at(len)?))
    }

    fn uncache(&self, range: Range<u64>) {
        let plain = PLAIN_BYTES as u64;
        self.file.uncache(position(range.start / plain)..position(range.end.div_ceil(plain)));
    }

    fn len(&self) -> io::Result<u64> {
        Ok(self.file.len()?.div_ceil(STORED_BYTES as u64) * PLAIN_BYTES as u64)
    }
}

/// Where a block starts on disk.
fn position(block: u64) -> u64 {
    block.saturating_mul(STORED_BYTES as u64)
}

/// The block that starts at `offset`.
fn block_at(offset: u64) -> io::Result<u64> {
    if offset.is_multiple_of(PLAIN_BYTES as u64) {
        Ok(offset / PLAIN_BYTES as u64)
    } else {
        Err(io::Error::other(format!("offset {offset} is inside an encrypted block")))
    }
}
