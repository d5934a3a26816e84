//! Stores each quarantine in a file named after its group, so that it survives a restart.
//!
//! Otherwise a restarted node would reopen the failed replica, and run into the same fault. A file
//! has a magic, a format version (4 bytes, little-endian), a CRC-32C (4) and one protobuf message,
//! which may be encrypted. It is written under a temporary name, synced and renamed.

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use prost::Message;

use super::{Quarantine, QuarantineCause, ReplicaFailure};
use crate::env::encryption::{Cipher, CipherContext, CipherPurpose};
use crate::env::{Disk, Env};
use crate::types::{GroupId, Millis};

const MAGIC: &[u8; 8] = b"MLRQUAR\0";
const VERSION: u32 = 1;
const HEAD_BYTES: usize = 16;

/// The directory of a node's quarantines.
pub(crate) struct QuarantineFiles {
    disk: Arc<dyn Disk>,
    cipher: Cipher,
    directory: PathBuf,
}

/// The body of a file. Tags are permanent.
#[derive(Clone, PartialEq, Message)]
struct QuarantineRecord {
    /// 1 = entry, 2 = files, 3 = level, 4 = damage.
    #[prost(uint32, tag = "1")]
    cause: u32,
    #[prost(uint64, optional, tag = "2")]
    index: Option<u64>,
    #[prost(string, tag = "3")]
    reason: String,
    #[prost(uint64, tag = "4")]
    since_ms: u64,
    #[prost(string, tag = "5")]
    version: String,
}

impl QuarantineFiles {
    /// Creates the directory if needed, and reads its quarantines. An unreadable file also counts
    /// as a quarantine, so its group stays closed until an operator retries.
    ///
    /// # Errors
    /// If the directory cannot be created or listed.
    pub(crate) fn open(
        env: &Env,
        directory: &Path,
    ) -> io::Result<(QuarantineFiles, BTreeMap<GroupId, Quarantine>)> {
        env.disk.create_dir_all(directory)?;
        let ledger = QuarantineFiles {
            disk: env.disk.clone(),
            cipher: env.cipher.clone(),
            directory: directory.to_owned(),
        };
        let mut known = BTreeMap::new();
        for path in ledger.disk.list(directory)? {
            // Other names are evicted logs, or leftovers of an interrupted write.
            let Some(group) = number(&path) else { continue };
            let quarantine = ledger.read(group, &path).unwrap_or_else(|error| Quarantine {
                group,
                broken: ReplicaFailure {
                    cause: QuarantineCause::Entry,
                    index: None,
                    reason: format!("{}: {error}", path.display()),
                },
                since: Millis(0),
                version: String::new(),
            });
            known.insert(group, quarantine);
        }
        Ok((ledger, known))
    }

    /// Records a quarantine durably.
    ///
    /// # Errors
    /// If it cannot be written. Any earlier record stays.
    pub(crate) fn write(&self, quarantine: &Quarantine) -> io::Result<()> {
        let bytes = encode(&self.cipher, quarantine);
        let destination = self.path(quarantine.group);
        let temporary = destination.with_extension("new");
        let file = self.disk.open(&temporary, true)?;
        file.allocate(bytes.len() as u64)?;
        file.write_all_at(&bytes, 0)?;
        file.sync_data()?;
        self.disk.rename(&temporary, &destination)?;
        self.disk.sync_dir(&self.directory)
    }

    /// Removes a group's quarantine, durably, if it has one.
    ///
    /// # Errors
    /// If it cannot be removed.
    pub(crate) fn remove(&self, group: GroupId) -> io::Result<()> {
        match self.disk.remove_file(&self.path(group)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
            removed => {
                removed?;
                self.disk.sync_dir(&self.directory)
            }
        }
    }

    fn path(&self, group: GroupId) -> PathBuf {
        self.directory.join(group.0.to_string())
    }

    fn read(&self, group: GroupId, path: &Path) -> io::Result<Quarantine> {
        let file = self.disk.open(path, false)?;
        let len = usize::try_from(file.len()?).map_err(io::Error::other)?;
        let mut bytes = vec![0; len];
        file.read_exact_at(&mut bytes, 0)?;
        decode(&self.cipher, group, &mut bytes)
    }
}

fn context(group: GroupId) -> CipherContext {
    CipherContext(CipherPurpose::Quarantine, [group.0, 0, 0, 0])
}

fn encode(cipher: &Cipher, quarantine: &Quarantine) -> Vec<u8> {
    let Quarantine { broken, since, version, .. } = quarantine;
    let record = QuarantineRecord {
        cause: match broken.cause {
            QuarantineCause::Entry => 1,
            QuarantineCause::Files => 2,
            QuarantineCause::Level => 3,
            QuarantineCause::Damage => 4,
        },
        index: broken.index,
        reason: broken.reason.clone(),
        since_ms: since.0,
        version: version.clone(),
    };
    let mut body = record.encode_to_vec();
    cipher.encrypt(context(quarantine.group), &mut body, 0);
    let mut bytes = Vec::with_capacity(HEAD_BYTES + body.len());
    bytes.extend_from_slice(MAGIC);
    bytes.extend_from_slice(&VERSION.to_le_bytes());
    bytes.extend_from_slice(&crc32c::crc32c(&body).to_le_bytes());
    bytes.extend_from_slice(&body);
    bytes
}

fn decode(cipher: &Cipher, group: GroupId, bytes: &mut [u8]) -> io::Result<Quarantine> {
    let damaged = |what: &str| io::Error::new(io::ErrorKind::InvalidData, what.to_owned());
    let (head, body) = bytes
        .split_first_chunk_mut::<HEAD_BYTES>()
        .ok_or_else(|| damaged("the file is too short"))?;
    let word = |at: usize| u32::from_le_bytes([head[at], head[at + 1], head[at + 2], head[at + 3]]);
    if !head.starts_with(MAGIC) || word(12) != crc32c::crc32c(body) {
        return Err(damaged("not what was written"));
    }
    if word(8) != VERSION {
        return Err(damaged("an unsupported format version"));
    }
    let body = cipher.decrypt(context(group), body)?;
    let record = QuarantineRecord::decode(body).map_err(|error| damaged(&error.to_string()))?;
    Ok(Quarantine {
        group,
        broken: ReplicaFailure {
            cause: match record.cause {
                2 => QuarantineCause::Files,
                3 => QuarantineCause::Level,
                4 => QuarantineCause::Damage,
                _ => QuarantineCause::Entry,
            },
            index: record.index,
            reason: record.reason,
        },
        since: Millis(record.since_ms),
        version: record.version,
    })
}

fn number(path: &Path) -> Option<GroupId> {
    path.file_name()?.to_str()?.parse().ok().map(GroupId)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn quarantine(group: u64, cause: QuarantineCause) -> Quarantine {
        Quarantine {
            group: GroupId(group),
            broken: ReplicaFailure {
                cause,
                index: (cause == QuarantineCause::Entry).then_some(17),
                reason: "index out of bounds".to_owned(),
            },
            since: Millis(1_000),
            version: "1.2.3".to_owned(),
        }
    }

    #[test]
    fn quarantines_outlive_the_process_and_a_damaged_file_counts() {
        let dir = tempfile::tempdir().unwrap();
        let (env, directory) = (Env::real().unwrap(), dir.path().join("quarantine"));
        let open = || QuarantineFiles::open(&env, &directory).unwrap();
        let (ledger, known) = open();
        assert!(known.is_empty());
        for noted in [
            quarantine(3, QuarantineCause::Entry),
            quarantine(6, QuarantineCause::Level),
            quarantine(4, QuarantineCause::Files),
        ] {
            ledger.write(&noted).unwrap();
            assert_eq!(open().1[&noted.group], noted);
        }
        std::fs::write(directory.join("5.new"), b"cut short").unwrap();
        let mut bytes = std::fs::read(directory.join("4")).unwrap();
        *bytes.last_mut().unwrap() ^= 1;
        std::fs::write(directory.join("4"), bytes).unwrap();
        let (_, known) = open();
        assert_eq!(known.keys().map(|group| group.0).collect::<Vec<_>>(), [3, 4, 6]);
        let damaged = &known[&GroupId(4)].broken;
        assert_eq!(damaged.cause, QuarantineCause::Entry);
        assert!(damaged.reason.contains("not what was written"), "{damaged:?}");
        for group in [3, 4, 4, 6] {
            ledger.remove(GroupId(group)).unwrap();
        }
        assert!(open().1.is_empty());
    }
}
