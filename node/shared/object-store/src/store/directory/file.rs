//! The file of an object or a part: its data, its description in JSON, and the length of that
//! description in 4 bytes. Files never change, so a reader sees one version.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Write};
use std::ops::Range;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use api_s3::errors;
use api_wire::error::ApiError;
use api_wire::tags::Tags;
use bytes::Bytes;
use md5::{Digest, Md5};
use serde::{Deserialize, Serialize};

use super::{Data, Failure, INCOMING, Job, existing, sync_parent};

const PIECE_BYTES: usize = 256 << 10;

/// A file's description.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct ObjectMetadata {
    pub(super) key: String,
    pub(super) size: u64,
    /// In quotes.
    pub(super) etag: String,
    pub(super) modified_ms: u64,
    pub(super) headers: BTreeMap<String, String>,
    pub(super) tags: Tags,
    /// The multipart upload that made the object, or empty.
    pub(super) upload_id: String,
    /// The sizes of that upload's parts, in bytes.
    pub(super) parts: Vec<u64>,
}

/// An open file.
pub(super) struct OpenObjectFile {
    file: File,
    pub(super) meta: ObjectMetadata,
}

impl OpenObjectFile {
    pub(super) fn open(path: &Path) -> io::Result<Option<OpenObjectFile>> {
        let Some(file) = existing(File::open(path))? else {
            return Ok(None);
        };
        let (end, mut length) = (file.metadata()?.len().saturating_sub(4), [0; 4]);
        file.read_exact_at(&mut length, end)?;
        let mut json = vec![0; PIECE_BYTES.min(u32::from_le_bytes(length) as usize)];
        let start = end.saturating_sub(json.len() as u64);
        file.read_exact_at(&mut json, start)?;
        let meta = serde_json::from_slice(&json)?;
        Ok(Some(OpenObjectFile { file, meta }))
    }

    /// Reads a range of the data, or all of it.
    pub(super) fn read(
        self,
        range: Option<Range<u64>>,
    ) -> impl Iterator<Item = Result<Bytes, ApiError>> {
        let range = range.unwrap_or(0..self.meta.size);
        range.clone().step_by(PIECE_BYTES).map(move |start| {
            let mut piece = vec![0; (range.end - start).min(PIECE_BYTES as u64) as usize];
            self.file.read_exact_at(&mut piece, start).map_err(errors::store_failed)?;
            Ok(piece.into())
        })
    }
}

/// A file that no reader sees yet. Dropping it removes it.
pub(super) struct DraftFile {
    path: PathBuf,
    meta: ObjectMetadata,
}

impl DraftFile {
    /// Writes a file. Its size, and its entity tag and time if `meta` has none, are filled in.
    pub(super) fn write(
        job: &Job,
        meta: ObjectMetadata,
        data: Data<'_>,
    ) -> Result<DraftFile, Failure> {
        let path = job.store.root.join(INCOMING).join(job.fresh_name());
        let (mut file, mut md5) = (File::create_new(&path)?, Md5::new());
        let mut draft = DraftFile { path, meta };
        let meta = &mut draft.meta;
        for piece in data {
            let piece = piece?;
            md5.update(&piece);
            file.write_all(&piece)?;
        }
        meta.size = file.metadata()?.len();
        if meta.etag.is_empty() {
            meta.etag = format!("\"{}\"", hex::encode(md5.finalize()));
        }
        if meta.modified_ms == 0 {
            // HTTP's dates have whole seconds.
            meta.modified_ms = job.store.env.clock.now().0 / 1000 * 1000;
        }
        let mut json = serde_json::to_vec(meta).map_err(io::Error::from)?;
        json.extend((json.len() as u32).to_le_bytes());
        file.write_all(&json)?;
        file.sync_all()?;
        Ok(draft)
    }

    pub(super) fn install(mut self, path: &Path) -> Result<ObjectMetadata, Failure> {
        fs::rename(&self.path, path)?;
        sync_parent(path)?;
        Ok(std::mem::take(&mut self.meta))
    }
}

impl Drop for DraftFile {
    fn drop(&mut self) {
        let _ = fs::remove_file(&self.path);
    }
}
