//! Unpacks an untrusted zip file. Nothing is written outside the directory or beyond the limits.

use std::fs::{self, File};
use std::io::{self, Cursor, ErrorKind, Read};
use std::os::unix::fs::{OpenOptionsExt, symlink};
use std::path::{Component, Path, PathBuf};

use anyhow::{Context, ensure};
use api_lambda::archive::{self, ENTRIES_MAX, UNZIPPED_BYTES_MAX};
use zip::read::ZipFile;

const DEPTH_MAX: usize = 100;
/// The least disk space that a file takes, and the longest target of a link.
const BLOCK_BYTES: u64 = 4096;

/// What was unpacked so far. Archives that are merged share it, and so they share the limits.
#[derive(Clone, Copy, Default)]
pub(crate) struct UnpackedTotals {
    bytes: u64,
    /// This includes links, and directories that only paths mention.
    files: usize,
}

impl UnpackedTotals {
    /// An estimate.
    pub(crate) fn disk_bytes(self) -> u64 {
        self.bytes + self.files as u64 * BLOCK_BYTES
    }
}

struct Unpacker<'a> {
    root: &'a Path,
    bytes: u64,
    files: usize,
    /// Links and their targets. They are created last, so nothing is written through one.
    links: Vec<(PathBuf, String)>,
}

/// Unpacks into the empty directory `root`, and adds to what was written `before`.
pub(crate) fn unzip(
    zip: &[u8],
    root: &Path,
    before: UnpackedTotals,
) -> anyhow::Result<UnpackedTotals> {
    let (mut archive, _) = archive::open(Cursor::new(zip)).map_err(anyhow::Error::msg)?;
    let mut unpacker =
        Unpacker { root, bytes: before.bytes, files: before.files, links: Vec::new() };
    for index in 0..archive.len() {
        let entry = archive.by_index(index)?;
        let name = entry.name()?.into_owned();
        unpacker.add(&name, entry).with_context(|| format!("cannot unzip {name:.200}"))?;
    }
    for (path, target) in unpacker.links {
        symlink(target, path).context("cannot unzip a link")?;
    }
    Ok(UnpackedTotals { bytes: unpacker.bytes, files: unpacker.files })
}

/// Moves the contents of `upper` into `lower`. Directories are merged, and all else is replaced.
///
/// No link is followed. Each keeps its depth below real directories, so it still stays inside.
pub(crate) fn overlay(upper: &Path, lower: &Path) -> io::Result<()> {
    for entry in fs::read_dir(upper)?.collect::<io::Result<Vec<_>>>()? {
        let (from, to) = (entry.path(), lower.join(entry.file_name()));
        match fs::symlink_metadata(&to) {
            Ok(old) if old.is_dir() && entry.file_type()?.is_dir() => {
                overlay(&from, &to)?;
                continue;
            }
            Ok(old) if old.is_dir() => fs::remove_dir_all(&to)?,
            Ok(_) => fs::remove_file(&to)?,
            Err(error) if error.kind() == ErrorKind::NotFound => {}
            Err(error) => return Err(error),
        }
        fs::rename(from, to)?;
    }
    Ok(())
}

/// Whether an error of [`unzip`] would also occur on a healthy machine.
pub(crate) fn is_fault_of_archive(error: &anyhow::Error) -> bool {
    use ErrorKind::{AlreadyExists, InvalidFilename, IsADirectory, NotADirectory};
    error.downcast_ref::<io::Error>().is_none_or(|error| {
        error.raw_os_error().is_none()
            || matches!(
                error.kind(),
                AlreadyExists | InvalidFilename | IsADirectory | NotADirectory
            )
    })
}

impl Unpacker<'_> {
    fn add(&mut self, name: &str, mut entry: ZipFile<'_, Cursor<&[u8]>>) -> anyhow::Result<()> {
        ensure!(stays_inside(name, 0), "the path leads outside the archive");
        let depth = parts(name).count();
        ensure!(depth <= DEPTH_MAX, "the path has more than {DEPTH_MAX} parts");
        let path = self.root.join(PathBuf::from_iter(parts(name)));
        self.files += path.ancestors().take_while(|path| !path.exists()).count();
        ensure!(self.files <= ENTRIES_MAX, "the code has more than {ENTRIES_MAX} files");
        if entry.is_dir() || depth == 0 {
            return Ok(fs::create_dir_all(path)?);
        }
        fs::create_dir_all(path.parent().unwrap_or(self.root))?;
        let declared = entry.size();
        self.bytes = self.bytes.saturating_add(declared);
        ensure!(self.bytes <= UNZIPPED_BYTES_MAX, "the files exceed {UNZIPPED_BYTES_MAX} bytes");
        if entry.is_symlink() {
            let target = io::read_to_string(entry.by_ref().take(declared.min(BLOCK_BYTES)))?;
            ensure!(!target.is_empty(), "the link has no target");
            ensure!(stays_inside(&target, depth - 1), "the link leads outside the archive");
            self.links.push((path, target));
        } else {
            let is_program = entry.unix_mode().is_none_or(|mode| mode & 0o111 != 0);
            let mode = if is_program { 0o755 } else { 0o644 };
            let mut file =
                File::options().write(true).create(true).truncate(true).mode(mode).open(path)?;
            io::copy(&mut entry.by_ref().take(declared), &mut file)?;
        }
        // Reading to the end also verifies the checksum.
        ensure!(entry.read(&mut [0])? == 0, "the file is larger than its header says");
        Ok(())
    }
}

fn parts(path: &str) -> impl Iterator<Item = Component<'_>> {
    Path::new(path).components().filter(|part| *part != Component::CurDir)
}

/// Whether a path that starts `depth` directories below the root stays inside it. `..` may only
/// lead the path, because after a link it could go anywhere.
fn stays_inside(path: &str, depth: usize) -> bool {
    let up = parts(path).take_while(|part| *part == Component::ParentDir).count();
    up <= depth && parts(path).skip(up).all(|part| matches!(part, Component::Normal(_)))
}
