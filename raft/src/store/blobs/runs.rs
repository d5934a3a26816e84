//! Writes a video stream's blocks as *runs* (`machine/src/base/run.rs`), chunks that can grow.
//!
//! Each checkpoint of a video stream has only a few new blocks, and a chunk for each would waste
//! memory. So the blocks join the newest chunk. Their records are appended to its file, followed by
//! a longer copy of the list that locates them. Nothing is overwritten, so the old list stays valid
//! for the previous checkpoint.

use super::chunks::ChunkEntry;
use super::files;
use super::index::{BlobIndex, PayloadLocations, read_list};
use super::write::CHUNK_BYTES_MAX;
use crate::machine::{BlockRun, ChunkWriter, MessageRow};
use crate::store::CheckpointError;

/// A group's file size grows by `file_bytes` each time it has this many more files. Every file
/// takes memory, but a large one keeps expired blocks for longer.
const FILES_PER_STEP: u64 = 8;
/// The largest file size, as a multiple of `file_bytes`.
const STEPS_MAX: u64 = 8;

impl BlobIndex {
    /// Writes new blocks, which are sorted by number.
    pub(super) fn add_runs(
        &mut self,
        blocks: &[(u64, MessageRow)],
    ) -> Result<PayloadLocations, CheckpointError> {
        let mut placed = PayloadLocations::new();
        while placed.len() < blocks.len() {
            let some = self.extend_run(&blocks[placed.len()..])?;
            placed.extend(some);
        }
        Ok(placed)
    }

    /// Writes at least the first of `blocks`.
    fn extend_run(
        &mut self,
        blocks: &[(u64, MessageRow)],
    ) -> Result<PayloadLocations, CheckpointError> {
        let steps = (self.handles.len() as u64 / FILES_PER_STEP).clamp(1, STEPS_MAX);
        let mut last = self.take_active_file(self.options.file_bytes * steps)?;
        let (next, span) = (blocks[0].0, self.options.chunk_span);
        let newest = next.checked_sub(1).and_then(|before| self.chunks.find_live(before));
        let newest = newest.filter(|(first, entry)| {
            let has_room = entry.file == last.number && entry.payloads < span;
            entry.is_run && has_room && first + entry.payloads == next
        });
        // A run whose list is lost is not continued.
        let newest = newest.and_then(|(first, entry)| {
            Some((first, entry.live.clone(), read_list(&*last.file, entry).ok()?))
        });
        let (first, mut live, old_list) =
            newest.unwrap_or((next, Default::default(), Default::default()));

        let start = u32::try_from(last.end).expect("a file is far smaller than 4 GiB");
        let (mut end, mut bytes) = (next, 0);
        for (number, block) in blocks {
            // A snapshot skips the blocks that expire while it is sent.
            if *number != end || end - first == span || bytes >= CHUNK_BYTES_MAX {
                break;
            }
            (end, bytes) = (end + 1, bytes + block.approximate_bytes());
        }
        let mut chunk = ChunkWriter::with_capacity(bytes as usize);
        for (number, block) in &blocks[..(end - next) as usize] {
            let added = chunk.add(*number, block, &last.file, start);
            added.map_err(files::copy_error)?;
            live.set(number - first, true);
        }
        let (records, new_list, _) = chunk.finish();
        last.append(&records)?;
        let list = [&old_list[..], &new_list].concat();
        let entry = ChunkEntry { live, is_run: true, ..last.append_list(&list, end - first)? };
        let list_at = entry.list_at;
        self.chunks.insert(first, entry);
        let run = BlockRun::new(last.file.clone(), first, list_at, list.into());
        let run = run.map_err(|error| CheckpointError::Unreadable(error.to_string()))?;
        self.active_file = Some(last);
        Ok((next..end).map(|number| (number, run.block(number))).collect())
    }
}
