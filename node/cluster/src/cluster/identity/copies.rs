//! A small JSON file that is stored twice, so that a node survives the damage or loss of one copy.
//!
//! The first field of each copy is the CRC-32C of the object without that field. All formats must
//! keep it, or a newer file would look like a damaged one.

use std::io;
use std::path::Path;

use raft::env::Env;

use super::files::{commit, read, stage};

/// A file and its copy.
pub(super) struct MirroredFile<'a> {
    env: &'a Env,
    directory: &'a Path,
    names: [String; 2],
}

/// What the two copies hold.
pub(super) enum MirroredContents {
    /// Neither exists.
    Absent,
    /// The JSON of the first copy with a valid checksum.
    Good(Vec<u8>),
    /// Neither is valid. These are the bytes of the first that can be read.
    Damaged(Vec<u8>),
}

impl<'a> MirroredFile<'a> {
    pub(super) fn new(env: &'a Env, directory: &'a Path, name: &str) -> MirroredFile<'a> {
        MirroredFile { env, directory, names: [name.to_owned(), format!("{name}.copy")] }
    }

    /// Fails only if a read fails and the other copy does not help.
    pub(super) fn read(&self) -> io::Result<MirroredContents> {
        let (mut damaged, mut failure) = (None, None);
        for name in &self.names {
            match read(self.env, &self.directory.join(name)) {
                Ok(Some(bytes)) => match verified(&bytes) {
                    Some(json) => return Ok(MirroredContents::Good(json)),
                    None => damaged = damaged.or(Some(bytes)),
                },
                Ok(None) => {}
                Err(error) => failure = Some(error),
            }
        }
        failure.map_or_else(
            || Ok(damaged.map_or(MirroredContents::Absent, MirroredContents::Damaged)),
            Err,
        )
    }

    /// Durably replaces both copies with a JSON object. A full disk changes neither.
    pub(super) fn write(&self, json: &[u8]) -> io::Result<()> {
        let bytes = with_checksum(json);
        self.names.iter().try_for_each(|name| stage(self.env, self.directory, name, &bytes))?;
        self.names.iter().try_for_each(|name| commit(self.env, self.directory, name))
    }

    /// Rewrites a copy that is damaged, missing, or outdated by a crash between the two renames.
    pub(super) fn repair(&self) -> io::Result<()> {
        let MirroredContents::Good(json) = self.read()? else {
            return Ok(());
        };
        let good = with_checksum(&json);
        for name in &self.names {
            let path = self.directory.join(name);
            if !matches!(read(self.env, &path), Ok(Some(bytes)) if bytes == good) {
                stage(self.env, self.directory, name, &good)?;
                commit(self.env, self.directory, name)?;
                tracing::warn!(file = %path.display(), "restored a file from its other copy");
            }
        }
        Ok(())
    }
}

fn with_checksum(json: &[u8]) -> Vec<u8> {
    let head = format!("{{\n  \"checksum\": \"{:08x}\",", crc32c::crc32c(json));
    [head.as_bytes(), &json[1..]].concat()
}

/// The JSON without its checksum, if that is valid.
fn verified(bytes: &[u8]) -> Option<Vec<u8>> {
    let comma = bytes.iter().position(|byte| *byte == b',')?;
    let json = [b"{".as_slice(), &bytes[comma + 1..]].concat();
    (with_checksum(&json) == bytes).then_some(json)
}
