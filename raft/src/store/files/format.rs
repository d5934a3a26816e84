//! The on-disk format of a checkpoint file: a head, then the puts, deletes and commit of each
//! delta. All numbers are little-endian.
//!
//! | part   | bytes                                                                                   |
//! |--------|-----------------------------------------------------------------------------------------|
//! | head   | magic (8), version (4), group (8), file id (8), CRC-32C of these 28 (4)                 |
//! | record | CRC-32C (4), length of the body (4), kind (1), body                                     |
//! | put    | length of the key (4), key, value                                                       |
//! | delete | key                                                                                     |
//! | commit | mark (8), generation (8), number (8), rows (8), digest of the rows (8), header          |
//!
//! A record's checksum also covers the file's id and the record's position, which detects misplaced
//! blocks. The next commit record detects a stale block, because its count and digest cover all
//! rows.
//!
//! Only records before a commit record count. Commits are numbered from 1 in each file.
//!
//! In an encrypted file, each body is encrypted, except for a commit's mark. The top bit of the
//! kind is set. The length and the checksum are those of the encrypted body.

use crate::env::encryption::{Cipher, CipherContext, CipherPurpose, DecryptError};
use crate::store::CheckpointError;
use crate::types::GroupId;

const MAGIC: [u8; 8] = *b"MRCHKPNT";
/// The version that this build writes.
pub(super) const VERSION: u32 = 1;
/// Where the first record begins.
pub(super) const HEAD_BYTES: usize = 32;
/// Checksum, length and kind of a record.
pub(super) const RECORD_HEAD_BYTES: usize = 9;
/// The bytes of a put before its key.
pub(super) const PUT_HEAD_BYTES: usize = RECORD_HEAD_BYTES + 4;
/// The size limit of a record's body. A row has at most one message, which is far smaller.
pub(super) const BODY_BYTES_MAX: usize = 64 << 20;

const PUT: u8 = 1;
const DELETE: u8 = 2;
const COMMIT: u8 = 3;

/// The marker at the start of a commit, so that commits can be found after a damaged record.
pub(super) const MARK: [u8; 8] = *b"MRcommit";
const COMMIT_BYTES: usize = 40;

/// The identity of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct FileId {
    pub(super) group: GroupId,
    /// A random number, which seeds the checksums of the file's records.
    pub(super) id: u64,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum CheckpointRecord<'a> {
    Put { key: &'a [u8], value: &'a [u8] },
    Delete { key: &'a [u8] },
    Commit(Commit<'a>),
}

/// The record that commits a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Commit<'a> {
    /// The file's generation, which must match its name.
    pub(super) generation: u64,
    /// The commit's number within the file, from 1.
    pub(super) number: u64,
    /// The number of live rows after this commit.
    pub(super) rows: u64,
    /// The sum of the live rows' hashes (`digest.rs`).
    pub(super) digest: u64,
    /// The checkpoint's header.
    pub(super) header: &'a [u8],
}

/// The reason why bytes are not a valid head or record.
#[derive(Debug)]
pub(super) enum FormatError {
    /// The bytes are corrupt.
    Damaged,
    /// A newer version wrote them. Describes what was found and what is supported.
    TooNew(String),
    /// They have a version that is no longer supported.
    TooOld(String),
    /// The checksum is valid, but authentication fails. No crash causes that.
    Decrypt(DecryptError),
}

pub(super) fn head(file: FileId) -> [u8; HEAD_BYTES] {
    let mut head = [0; HEAD_BYTES];
    head[..8].copy_from_slice(&MAGIC);
    head[8..12].copy_from_slice(&VERSION.to_le_bytes());
    head[12..20].copy_from_slice(&file.group.0.to_le_bytes());
    head[20..28].copy_from_slice(&file.id.to_le_bytes());
    let checksum = crc32c::crc32c(&head[..28]);
    head[28..].copy_from_slice(&checksum.to_le_bytes());
    head
}

pub(super) fn read_head(head: &[u8; HEAD_BYTES]) -> Result<FileId, FormatError> {
    if head[..8] != MAGIC || u32_at(head, 28) != crc32c::crc32c(&head[..28]) {
        return Err(FormatError::Damaged);
    }
    let found = u32_at(head, 8);
    if found > VERSION {
        return Err(FormatError::TooNew(format!(
            "file format {found}, and this build reads {VERSION}"
        )));
    }
    if found < VERSION {
        return Err(FormatError::TooOld(format!(
            "file format {found}, and this build reads {VERSION}"
        )));
    }
    Ok(FileId { group: GroupId(u64_at(head, 12)), id: u64_at(head, 20) })
}

/// Encodes a record for offset `position` of a file, and appends it to `buffer`.
///
/// # Errors
/// If it is longer than [`BODY_BYTES_MAX`].
pub(super) fn append(
    buffer: &mut Vec<u8>,
    cipher: &Cipher,
    file: FileId,
    position: u64,
    record: &CheckpointRecord<'_>,
) -> Result<(), CheckpointError> {
    let start = buffer.len();
    buffer.extend_from_slice(&[0; RECORD_HEAD_BYTES]);
    let kind = match record {
        CheckpointRecord::Put { key, value } => {
            buffer.extend_from_slice(&(key.len() as u32).to_le_bytes());
            buffer.extend_from_slice(key);
            buffer.extend_from_slice(value);
            PUT
        }
        CheckpointRecord::Delete { key } => {
            buffer.extend_from_slice(key);
            DELETE
        }
        CheckpointRecord::Commit(commit) => {
            buffer.extend_from_slice(&MARK);
            for number in [commit.generation, commit.number, commit.rows, commit.digest] {
                buffer.extend_from_slice(&number.to_le_bytes());
            }
            buffer.extend_from_slice(commit.header);
            COMMIT
        }
    };
    let secret = start + RECORD_HEAD_BYTES + clear_bytes(kind);
    cipher.encrypt(context(file, position, kind), buffer, secret);
    let length = buffer.len() - start - RECORD_HEAD_BYTES;
    if length > BODY_BYTES_MAX {
        buffer.truncate(start);
        // The disk is healthy. The group continues on its log until a command shortens the row.
        return Err(CheckpointError::Full(format!(
            "a row has {length} bytes, and the format allows {BODY_BYTES_MAX}"
        )));
    }
    buffer[start + 4..start + 8].copy_from_slice(&(length as u32).to_le_bytes());
    buffer[start + 8] = kind ^ cipher.kind_bit();
    let checksum = checksum(file, position, &buffer[start + 4..]);
    buffer[start..start + 4].copy_from_slice(&checksum.to_le_bytes());
    Ok(())
}

/// Returns a record's length with its head, or `None` if the length field exceeds the limit.
pub(super) fn record_bytes(head: &[u8; RECORD_HEAD_BYTES]) -> Option<usize> {
    let length = u32_at(head, 4) as usize;
    (length <= BODY_BYTES_MAX).then_some(RECORD_HEAD_BYTES + length)
}

/// Returns the XOR of a record's stored and computed checksums. It is 0 for an intact record.
pub(super) fn syndrome(record: &[u8], file: FileId, position: u64) -> u32 {
    u32_at(record, 0) ^ checksum(file, position, &record[4..])
}

/// Decodes the record that was read from offset `position` of a file. Decrypts it in place.
pub(super) fn read<'a>(
    bytes: &'a mut [u8],
    cipher: &Cipher,
    file: FileId,
    position: u64,
) -> Result<CheckpointRecord<'a>, FormatError> {
    let head = bytes.first_chunk::<RECORD_HEAD_BYTES>().ok_or(FormatError::Damaged)?;
    if syndrome(bytes, file, position) != 0 {
        return Err(FormatError::Damaged);
    }
    let stored_kind = head[8];
    let kind = stored_kind ^ cipher.kind_bit();
    let body = &mut bytes[RECORD_HEAD_BYTES..];
    let clear = clear_bytes(kind).min(body.len());
    let secret = cipher.decrypt(context(file, position, kind), &mut body[clear..]);
    let length = clear + secret.map_err(FormatError::Decrypt)?.len();
    let body = &body[..length];
    match kind {
        PUT => {
            let (length, rest) = body.split_first_chunk().ok_or(FormatError::Damaged)?;
            let key = rest.split_at_checked(u32::from_le_bytes(*length) as usize);
            let (key, value) = key.ok_or(FormatError::Damaged)?;
            Ok(CheckpointRecord::Put { key, value })
        }
        DELETE => Ok(CheckpointRecord::Delete { key: body }),
        COMMIT if body.len() >= COMMIT_BYTES && body.starts_with(&MARK) => {
            let (numbers, header) = body.split_at(COMMIT_BYTES);
            Ok(CheckpointRecord::Commit(Commit {
                generation: u64_at(numbers, 8),
                number: u64_at(numbers, 16),
                rows: u64_at(numbers, 24),
                digest: u64_at(numbers, 32),
                header,
            }))
        }
        // The checksum matches, so this is a newer format and not damage.
        _ => Err(FormatError::TooNew(format!(
            "a record of kind {stored_kind}, and this build knows {PUT} to {COMMIT}"
        ))),
    }
}

/// The bytes at the start of a body that are never encrypted.
fn clear_bytes(kind: u8) -> usize {
    if kind == COMMIT { MARK.len() } else { 0 }
}

fn context(file: FileId, position: u64, kind: u8) -> CipherContext {
    CipherContext(CipherPurpose::Checkpoint, [file.group.0, file.id, position, kind.into()])
}

fn checksum(file: FileId, position: u64, rest: &[u8]) -> u32 {
    let seed = crc32c::crc32c(&file.id.to_le_bytes());
    let seed = crc32c::crc32c_append(seed, &position.to_le_bytes());
    crc32c::crc32c_append(seed, rest)
}

fn u32_at(bytes: &[u8], at: usize) -> u32 {
    u32::from_le_bytes(bytes[at..at + 4].try_into().expect("four bytes"))
}

fn u64_at(bytes: &[u8], at: usize) -> u64 {
    u64::from_le_bytes(bytes[at..at + 8].try_into().expect("eight bytes"))
}
