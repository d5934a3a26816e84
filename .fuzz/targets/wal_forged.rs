//! Logs with valid checksums over what no log writes, and segments that are the fuzzer's bytes:
//! whatever they say, opening one ends, with a log that can be read or with an error.

#![no_main]

use std::path::PathBuf;

use fuzz::disk::{DiskFiles, FIRST_RANDOM, MemoryDisk};
use fuzz::forge;
use fuzz::log::{DIRECTORY, OpenWal};
use fuzz::recipe::Recipe;
use libfuzzer_sys::fuzz_target;
use raft::types::GroupId;

const SEGMENTS_MAX: usize = 3;

fuzz_target!(|data: &[u8]| {
    let mut recipe = Recipe(data);
    let mut files = DiskFiles::new();
    let directory = PathBuf::from(DIRECTORY);
    files.insert(directory.join("wal.id"), forge::identity(FIRST_RANDOM));
    let mut sequence = recipe.number();
    let mut batch = recipe.number();
    for name in 0..=recipe.below(SEGMENTS_MAX) {
        let segment = forge::segment(FIRST_RANDOM, sequence, &mut batch, &mut recipe);
        files.insert(directory.join(format!("{name:08}.wal")), segment);
        sequence = sequence.wrapping_add(if recipe.chance(90) { 1 } else { recipe.number() });
    }
    let disk = MemoryDisk::with(files);
    if let Ok(log) = OpenWal::open(&disk) {
        let found = log.state();
        log.append_one(GroupId(99), b"new");
        log.close();
        // A file that waits for another life may hold what only now looks like a batch of this one.
        if let Ok(again) = OpenWal::open(&disk) {
            let again = again.state();
            assert!(
                found
                    .iter()
                    .all(|(group, state)| *group == GroupId(99) || again.get(group) == Some(state))
            );
        }
    }
});
