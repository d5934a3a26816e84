//! Multipart uploads.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::iter::{empty, once};
use std::path::PathBuf;

use api_s3::errors;
use api_s3::xml::{self, Completion, UploadedPart};
use api_wire::error::ApiError;
use md5::{Digest, Md5};
use serde_json::json;

use super::file::{DraftFile, ObjectMetadata, OpenObjectFile};
use super::{Data, Failure, Job, Reply, existing, names_in, no_content, sync_parent};

/// S3's limit for every part but the last.
const PART_BYTES_MIN: u64 = 5 << 20;

impl Job {
    pub(super) fn create_upload(&self) -> Reply {
        let id = self.fresh_name();
        let directory = self.bucket.join("uploads").join(&id);
        fs::create_dir(&directory)?;
        sync_parent(&directory)?;
        let meta = DraftFile::write(self, self.new_meta()?, &mut empty())?
            .install(&directory.join("0"))?;
        let content = json!({"Bucket": self.request.bucket, "Key": meta.key, "UploadId": id});
        Ok(xml::reply("InitiateMultipartUploadResult", content))
    }

    pub(super) fn add_part(&self, data: Data<'_>) -> Result<ObjectMetadata, Failure> {
        let number = self.request.parameter("partNumber").parse::<u32>();
        let path = self.upload()?.0.join(number.map_err(|_| invalid_part())?.to_string());
        DraftFile::write(self, ObjectMetadata::default(), data)?.install(&path)
    }

    pub(super) fn complete_upload(&self, completion: &Completion) -> Reply {
        let upload_id = self.request.parameter("uploadId").to_owned();
        let reply = |meta: ObjectMetadata| {
            xml::reply("CompleteMultipartUploadResult", json!({"ETag": meta.etag}))
        };
        // A retry finds its work done.
        if let Some(done) =
            OpenObjectFile::open(&self.path())?.filter(|done| done.meta.upload_id == upload_id)
        {
            return Ok(reply(done.meta));
        }
        let (directory, meta) = self.upload()?;
        let open = |part: &UploadedPart| {
            let found = OpenObjectFile::open(&directory.join(part.part_number.to_string()));
            let is_listed = |found: &OpenObjectFile| {
                found.meta.etag.trim_matches('"') == part.e_tag.trim_matches('"')
            };
            found.map_err(errors::store_failed)?.filter(is_listed).ok_or_else(invalid_part)
        };
        let (parts, mut md5, mut sizes) = (&completion.parts, Md5::new(), Vec::new());
        for (index, part) in parts.iter().enumerate() {
            let found = open(part)?.meta;
            if found.size < PART_BYTES_MIN && index + 1 < parts.len() {
                let message = "Only the last part may be smaller than 5 MiB.";
                return Err(ApiError::new(&errors::ENTITY_TOO_SMALL, message).into());
            }
            md5.update(hex::decode(found.etag.trim_matches('"')).unwrap_or_default());
            sizes.push(found.size);
        }
        let size: u64 = sizes.iter().sum();
        if self.header("x-amz-mp-object-size").is_some_and(|given| given.parse() != Ok(size)) {
            return Err(errors::invalid_request("The parts do not have the declared size.").into());
        }
        let etag = format!("\"{}-{}\"", hex::encode(md5.finalize()), parts.len());
        let mut data = parts.iter().flat_map(|part| match open(part) {
            Ok(part) => Box::new(part.read(None)) as Box<dyn Iterator<Item = _>>,
            Err(error) => Box::new(once(Err(error))),
        });
        let meta = ObjectMetadata { etag, upload_id, parts: sizes, modified_ms: 0, ..meta };
        let meta = self.publish(DraftFile::write(self, meta, &mut data)?)?;
        existing(fs::remove_dir_all(&directory))?;
        Ok(reply(meta))
    }

    pub(super) fn abort_upload(&self) -> Reply {
        fs::remove_dir_all(self.upload()?.0)?;
        Ok(no_content())
    }

    pub(super) fn list_parts(&self) -> Reply {
        let (request, (directory, _)) = (&self.request, self.upload()?);
        let after: u32 = request.parameter("part-number-marker").parse().unwrap_or(0);
        let numbers = names_in(&directory)?.into_iter().filter_map(|name| name.parse::<u32>().ok());
        let numbers = BTreeSet::from_iter(numbers.filter(|number| *number > after));
        let (length, mut page) = (self.page_length("max-parts"), Vec::new());
        for number in numbers.iter().take(length) {
            let meta = OpenObjectFile::open(&directory.join(number.to_string()))?
                .ok_or_else(no_upload)?
                .meta;
            page.push(json!({
                "PartNumber": number, "ETag": meta.etag, "Size": meta.size,
                "LastModified": xml::time(meta.modified_ms),
            }));
        }
        let content = json!({
            "Bucket": request.bucket, "Key": request.key, "UploadId": request.parameter("uploadId"),
            "PartNumberMarker": after, "MaxParts": length, "IsTruncated": numbers.len() > length,
            "NextPartNumberMarker": page.last().map(|part| &part["PartNumber"]), "Part": page,
        });
        Ok(xml::reply("ListPartsResult", content))
    }

    pub(super) fn list_uploads(&self) -> Reply {
        let [prefix, after_key, after_id] =
            ["prefix", "key-marker", "upload-id-marker"].map(|name| self.request.parameter(name));
        // Without an id, the page starts after all uploads of the key.
        let after = (after_key, if after_id.is_empty() { "~" } else { after_id });
        let (directory, mut all) = (self.bucket.join("uploads"), BTreeMap::new());
        for id in names_in(&directory)? {
            if let Some(OpenObjectFile { meta, .. }) =
                OpenObjectFile::open(&directory.join(&id).join("0"))?
                && meta.key.starts_with(prefix)
                && (meta.key.as_str(), id.as_str()) > after
            {
                all.insert((meta.key, id), xml::time(meta.modified_ms));
            }
        }
        let length = self.page_length("max-uploads");
        let page = all.iter().take(length);
        let page = Vec::from_iter(
            page.map(|((key, id), time)| json!({"Key": key, "UploadId": id, "Initiated": time})),
        );
        let last = |name| page.last().map(|upload| &upload[name]);
        let content = json!({
            "Bucket": self.request.bucket, "Prefix": prefix, "MaxUploads": length,
            "IsTruncated": all.len() > length, "NextKeyMarker": last("Key"),
            "NextUploadIdMarker": last("UploadId"), "Upload": page,
        });
        Ok(xml::reply("ListMultipartUploadsResult", content))
    }

    /// The upload's directory and description. Permissions go by key, so it must be that key's.
    fn upload(&self) -> Result<(PathBuf, ObjectMetadata), Failure> {
        let id = self.request.parameter("uploadId");
        u128::from_str_radix(id, 16).map_err(|_| no_upload())?;
        let directory = self.bucket.join("uploads").join(id);
        let found = OpenObjectFile::open(&directory.join("0"))?;
        let found = found.filter(|found| found.meta.key == self.request.key);
        Ok((directory, found.ok_or_else(no_upload)?.meta))
    }
}

fn no_upload() -> ApiError {
    ApiError::new(&errors::NO_SUCH_UPLOAD, "The multipart upload does not exist.")
}

fn invalid_part() -> ApiError {
    ApiError::new(&errors::INVALID_PART, "A part is missing, or has another entity tag.")
}
