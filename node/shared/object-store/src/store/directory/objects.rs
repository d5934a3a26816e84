//! Single objects, with the conditions and ranges of RFC 9110.

use std::fs;
use std::ops::Range;

use api_s3::input::set_header;
use api_s3::source::CopySource;
use api_s3::{Operation, errors, names, routes, xml};
use api_wire::error::ApiError;
use api_wire::protocol::Body;
use api_wire::tags::Tags;
use api_wire::timestamp::utc;
use http::{Response, StatusCode};
use serde_json::json;

use super::file::{DraftFile, ObjectMetadata, OpenObjectFile};
use super::{Data, Failure, Job, Reply, existing, no_content, sync_parent};

impl Job {
    pub(super) fn put_object(&self, data: Data<'_>) -> Reply {
        stored(&self.publish(DraftFile::write(self, self.new_meta()?, data)?)?)
    }

    pub(super) fn copy_object(&self) -> Reply {
        let (source, mut meta) = (self.source()?, self.new_meta()?);
        if self.header("x-amz-metadata-directive") != Some("REPLACE") {
            meta.headers.retain(|name, _| !routes::is_metadata(name));
            let kept = source.meta.headers.iter().filter(|(name, _)| routes::is_metadata(name));
            meta.headers.extend(kept.map(|(name, value)| (name.clone(), value.clone())));
        }
        if self.header("x-amz-tagging-directive") != Some("REPLACE") {
            meta.tags = source.meta.tags.clone();
        }
        let meta = self.publish(DraftFile::write(self, meta, &mut source.read(None))?)?;
        let content = json!({"ETag": meta.etag, "LastModified": xml::time(meta.modified_ms)});
        Ok(xml::reply("CopyObjectResult", content))
    }

    pub(super) fn get_object(&self) -> Reply {
        let object = self.object()?;
        let meta = &object.meta;
        let mut response = stored(meta)?;
        let modified = utc(meta.modified_ms).format("%a, %d %b %Y %T GMT").to_string();
        let mut set = |name: &str, value: &str| set_header(response.headers_mut(), name, value);
        set("last-modified", &modified)?;
        if !self.is_modified(meta, "")? {
            *response.status_mut() = StatusCode::NOT_MODIFIED;
            return Ok(response);
        }
        set("accept-ranges", "bytes")?;
        set("content-type", "binary/octet-stream")?;
        set("content-length", &meta.size.to_string())?;
        meta.headers.iter().try_for_each(|(name, value)| set(name, value))?;
        if !meta.tags.is_empty() {
            set("x-amz-tagging-count", &meta.tags.len().to_string())?;
        }
        let is_same = self.header("if-range").is_none_or(|tag| tag == meta.etag || tag == modified);
        let mut range =
            self.header("range").filter(|_| is_same).and_then(|text| range(text, meta.size));
        if let Ok(number) = self.request.parameter("partNumber").parse::<usize>() {
            range = Some(part(meta, number)?).filter(|part| !part.is_empty());
            if !meta.parts.is_empty() {
                set("x-amz-mp-parts-count", &meta.parts.len().to_string())?;
            }
            // This stays only if the part is empty.
            set("content-length", "0")?;
        }
        if let Some(Range { start, end }) = range {
            if start >= end {
                return Err(errors::invalid_range().into());
            }
            set("content-range", &format!("bytes {start}-{}/{}", end - 1, meta.size))?;
            set("content-length", &(end - start).to_string())?;
            *response.status_mut() = StatusCode::PARTIAL_CONTENT;
        }
        if self.request.operation == Operation::GetObject {
            let pieces = futures::stream::try_unfold(object.read(range), |mut pieces| async {
                let next = move || Ok(pieces.next().transpose()?.map(|piece| (piece, pieces)));
                tokio::task::spawn_blocking(next).await.map_err(errors::store_failed)?
            });
            *response.body_mut() = Body::Stream(Box::pin(pieces));
        }
        Ok(response)
    }

    pub(super) fn delete_object(&self) -> Reply {
        let _changing = self.store.changing.lock();
        existing(fs::remove_file(self.path()))?;
        sync_parent(&self.path())?;
        Ok(no_content())
    }

    pub(super) fn set_tags(&self, tags: Tags) -> Reply {
        let _changing = self.store.changing.lock();
        let object = self.object()?;
        let meta = ObjectMetadata { tags, ..object.meta.clone() };
        DraftFile::write(self, meta, &mut object.read(None))?.install(&self.path())?;
        Ok(Response::default())
    }

    pub(super) fn object(&self) -> Result<OpenObjectFile, Failure> {
        Ok(OpenObjectFile::open(&self.path())?.ok_or_else(errors::no_such_key)?)
    }

    /// The object to copy, if it meets the conditions.
    fn source(&self) -> Result<OpenObjectFile, Failure> {
        let CopySource { bucket, key, .. } =
            CopySource::parse(self.header("x-amz-copy-source").unwrap_or_default())?;
        let source =
            OpenObjectFile::open(&self.path_of(&bucket, &key))?.ok_or_else(errors::no_such_key)?;
        if self.is_modified(&source.meta, "x-amz-copy-source-")? {
            Ok(source)
        } else {
            Err(errors::precondition_failed().into())
        }
    }

    /// The request's key, headers and tags.
    pub(super) fn new_meta(&self) -> Result<ObjectMetadata, ApiError> {
        let names = self.request.headers.keys().map(|name| name.as_str());
        let header = |name: &str| Some((name.to_owned(), self.header(name)?.to_owned()));
        Ok(ObjectMetadata {
            key: self.request.key.clone(),
            headers: names.filter(|name| routes::is_stored(name)).filter_map(header).collect(),
            tags: Tags::from_iter(names::pairs(self.header("x-amz-tagging").unwrap_or_default())?),
            ..ObjectMetadata::default()
        })
    }

    /// Makes a draft the request's object, if the present one meets the conditions.
    pub(super) fn publish(&self, draft: DraftFile) -> Result<ObjectMetadata, Failure> {
        let _changing = self.store.changing.lock();
        match OpenObjectFile::open(&self.path())? {
            Some(old) if !self.is_modified(&old.meta, "")? => {
                Err(errors::precondition_failed().into())
            }
            None if self.header("if-match").is_some() => Err(errors::no_such_key().into()),
            _ => draft.install(&self.path()),
        }
    }

    /// Evaluates the conditions whose headers start with `prefix`. Fails if the client wants
    /// another version, and returns `false` if it already has this one.
    fn is_modified(&self, meta: &ObjectMetadata, prefix: &str) -> Result<bool, ApiError> {
        let header = |name| self.header(&format!("{prefix}{name}"));
        let is_own =
            |tag: &str| ["*", meta.etag.trim_matches('"')].contains(&tag.trim_matches(['"', ' ']));
        let is_same = |by_tag, by_time| {
            header(by_tag).map(|tags| tags.split(',').any(is_own)).or_else(|| {
                let since = chrono::DateTime::parse_from_rfc2822(header(by_time)?).ok()?;
                Some(i128::from(meta.modified_ms) <= since.timestamp_millis().into())
            })
        };
        if is_same("if-match", "if-unmodified-since") == Some(false) {
            return Err(errors::precondition_failed());
        }
        Ok(is_same("if-none-match", "if-modified-since") != Some(true))
    }
}

/// The bytes that a header selects, which may be none. `None` unless it has one well-formed range.
fn range(header: &str, size: u64) -> Option<Range<u64>> {
    Some(match header.strip_prefix("bytes=")?.split_once('-')? {
        ("", length) => size.saturating_sub(length.parse().ok()?)..size,
        (first, "") => first.parse().ok()?..size,
        (first, last) => {
            let (first, last): (u64, u64) = (first.parse().ok()?, last.parse().ok()?);
            (first <= last).then_some(first..size.min(last.saturating_add(1)))?
        }
    })
}

/// The bytes of a part. An object that was written whole is its only part.
fn part(meta: &ObjectMetadata, number: usize) -> Result<Range<u64>, ApiError> {
    let sizes =
        if meta.parts.is_empty() { std::slice::from_ref(&meta.size) } else { &meta.parts[..] };
    let Some((size, before)) = sizes.get(..number).and_then(<[u64]>::split_last) else {
        let message = "The requested partnumber is not satisfiable";
        return Err(ApiError::new(&errors::INVALID_PART_NUMBER, message));
    };
    let start: u64 = before.iter().sum();
    Ok(start..start + size)
}

pub(super) fn stored(meta: &ObjectMetadata) -> Reply {
    let mut response = Response::default();
    set_header(response.headers_mut(), "etag", &meta.etag)?;
    if let Some(method) = meta.headers.get(routes::ENCRYPTION) {
        set_header(response.headers_mut(), routes::ENCRYPTION, method)?;
    }
    Ok(response)
}
