//! Write-once files.

use std::fs::{DirBuilder, OpenOptions};
use std::io::{ErrorKind, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::Path;

use anyhow::{Context, bail};

/// Creates a directory that only its owner can access, unless it exists.
pub(super) fn create_directory(path: &Path) -> anyhow::Result<()> {
    let mut directory = DirBuilder::new();
    directory.recursive(true).mode(0o700);
    directory.create(path).with_context(|| format!("cannot create {}", path.display()))
}

/// Writes a new file. Only its owner can access a secret one.
///
/// # Errors
/// If the file exists. It may be in use, and its key cannot be recreated.
pub(super) fn create(path: &Path, text: &str, is_secret: bool) -> anyhow::Result<()> {
    let mode = if is_secret { 0o600 } else { 0o644 };
    let created = OpenOptions::new().write(true).create_new(true).mode(mode).open(path);
    match created {
        Err(error) if error.kind() == ErrorKind::AlreadyExists => {
            bail!("{} already exists and will not be overwritten", path.display())
        }
        created => created
            .and_then(|mut file| file.write_all(text.as_bytes()))
            .with_context(|| format!("cannot write {}", path.display())),
    }
}
