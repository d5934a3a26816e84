//! A local copy of a stream, for the inner loop of a join. SQLite builds no index on a virtual
//! table, and would read the stream again for each row of the outer loop.

use std::fs::File;
use std::hash::{DefaultHasher, Hash};
use std::io::{BufWriter, Write};
use std::ops::Range;
use std::os::unix::fs::FileExt;

use anyhow::{Context, Result, ensure};
use bytes::Bytes;
use prost::Message;
use rusqlite::types::ValueRef;

use crate::record::SqlRecord;
use crate::scan::{ScanBounds, StreamScan};

/// The index is in memory, and takes 24 bytes for a record.
const RECORDS_MAX: usize = 20_000_000;
const WRITE_FAILED: &str = "cannot write the temporary file of a join; set TMPDIR";

/// Records in a temporary file, indexed by the hash of their join key and by their arrival.
pub(crate) struct LocalCopy {
    file: File,
    index: Vec<Entry>,
}

struct Entry {
    hash: u32,
    bytes: u32,
    arrived_ms: u64,
    offset: u64,
}

impl LocalCopy {
    pub(crate) fn load(
        mut scan: StreamScan,
        hash: impl Fn(&SqlRecord) -> u32,
    ) -> Result<LocalCopy> {
        let mut file = BufWriter::new(tempfile::tempfile().context(WRITE_FAILED)?);
        let (mut index, mut offset) = (Vec::new(), 0);
        while let Some(record) = scan.next()? {
            ensure!(
                index.len() < RECORDS_MAX,
                "a join can index {RECORDS_MAX} records; add a bound on arrived"
            );
            let encoded = record.encode_to_vec();
            file.write_all(&encoded).context(WRITE_FAILED)?;
            index.push(Entry {
                hash: hash(&record),
                bytes: encoded.len() as u32,
                arrived_ms: record.arrived_ms,
                offset,
            });
            offset += encoded.len() as u64;
        }
        index.sort_unstable_by_key(|it| (it.hash, it.arrived_ms, it.offset));
        let file = file.into_inner().context(WRITE_FAILED)?;
        Ok(LocalCopy { file, index })
    }

    /// The positions of the records that may match.
    pub(crate) fn find(&self, hash: u32, bounds: &ScanBounds) -> Range<usize> {
        let position = |ms| self.index.partition_point(|it| (it.hash, it.arrived_ms) < (hash, ms));
        position(bounds.from_ms.unwrap_or(0))..position(bounds.to_ms.map_or(u64::MAX, |ms| ms + 1))
    }

    pub(crate) fn read(&self, position: usize) -> Result<SqlRecord> {
        let entry = &self.index[position];
        let mut encoded = vec![0; entry.bytes as usize];
        self.file.read_exact_at(&mut encoded, entry.offset)?;
        Ok(SqlRecord::decode(Bytes::from(encoded))?)
    }
}

/// Hashes a part of a key. SQLite may find `1`, `1.0` and `'1'` equal, so they have one hash.
pub(crate) fn hash_value(value: ValueRef<'_>, hasher: &mut DefaultHasher) {
    /// Longer texts, such as sequence numbers, would collide as floating-point numbers.
    const NUMBER_BYTES_MAX: usize = 40;
    let number = match value {
        ValueRef::Null => return,
        ValueRef::Integer(number) => number as f64,
        ValueRef::Real(number) => number,
        ValueRef::Text(bytes) | ValueRef::Blob(bytes) => {
            match str::from_utf8(bytes.trim_ascii()).map(|text| (text.len(), text.parse())) {
                Ok((..=NUMBER_BYTES_MAX, Ok(number))) => number,
                _ => return bytes.hash(hasher),
            }
        }
    };
    // The addition turns -0 into 0.
    (number + 0.0).to_bits().hash(hasher);
}
