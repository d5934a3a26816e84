//! Takes files away from the current host, and puts them back later.
//!
//! It takes only those of groups whose logs are purged. Other groups would rebuild their state from
//! the log, and the returning files would then be a second fault.

use std::io;
use std::path::{Path, PathBuf};

use raft::types::GroupId;
use turmoil::fs::shim::std::fs;

use super::latent::{numbered, write_durably};
use super::{checkpoints, log};

/// The kind of files that are absent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FileKind {
    Checkpoints,
    Payloads,
}

/// A file that was taken away.
pub(crate) struct AbsentFile {
    kind: FileKind,
    group: u64,
    path: PathBuf,
    bytes: Vec<u8>,
}

/// Durably removes the files of a kind, and returns them.
pub(crate) fn remove_files(data: &Path, kind: FileKind) -> io::Result<Vec<AbsentFile>> {
    let mut files = Vec::new();
    for group in log::purged_groups(&data.join("wal"))? {
        let directory = directory(data, kind, group);
        let paths: Vec<PathBuf> = match kind {
            FileKind::Checkpoints => checkpoints::files(&directory, GroupId(group))?,
            FileKind::Payloads => numbered(&directory).into_iter().map(|(_, path)| path).collect(),
        };
        for path in paths {
            let bytes = fs::read(&path)?;
            fs::remove_file(&path)?;
            fs::sync_dir(&directory)?;
            files.push(AbsentFile { kind, group, path, bytes });
        }
    }
    Ok(files)
}

/// Restores the files that the node has neither replaced nor given up. Returns their number.
pub(crate) fn restore_files(data: &Path, mut files: Vec<AbsentFile>) -> io::Result<usize> {
    let groups = log::purged_groups(&data.join("wal"))?;
    let is_replaced = |file: &AbsentFile| match file.kind {
        FileKind::Checkpoints => {
            let present = checkpoints::files(&data.join("checkpoints"), GroupId(file.group));
            present.is_ok_and(|paths| !paths.is_empty())
        }
        FileKind::Payloads => fs::metadata(&file.path).is_ok(),
    };
    files.retain(|file| groups.contains(&file.group) && !is_replaced(file));
    for file in &files {
        let directory = directory(data, file.kind, file.group);
        fs::create_dir_all(&directory)?;
        // turmoil would take the new file's data for that of an old one whose removal is pending.
        fs::sync_dir(&directory)?;
        write_durably(&file.path, &file.bytes, 0)?;
        fs::sync_dir(&directory)?;
    }
    Ok(files.len())
}

fn directory(data: &Path, kind: FileKind, group: u64) -> PathBuf {
    match kind {
        FileKind::Checkpoints => data.join("checkpoints"),
        FileKind::Payloads => data.join("payloads").join(group.to_string()),
    }
}
