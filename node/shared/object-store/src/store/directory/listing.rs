//! `ListObjects`. There is no index: each page opens all files of the bucket.

use std::collections::BTreeMap;
use std::fs;

use api_s3::{names, routes, xml};
use serde_json::json;

use super::file::{ObjectMetadata, OpenObjectFile};
use super::{Failure, Job, Reply};

impl Job {
    pub(super) fn list_objects(&self) -> Reply {
        let length = self.page_length("max-keys");
        let page = self.entries(self.request.parameter("marker"), length + 1)?;
        let (mut objects, mut prefixes) = (Vec::new(), Vec::new());
        for (name, meta) in page.iter().take(length) {
            match meta {
                Some(meta) => objects.push(json!({
                    "Key": names::encode(name), "Size": meta.size, "ETag": meta.etag,
                    "LastModified": xml::time(meta.modified_ms),
                    "StorageClass": meta.headers.get(routes::STORAGE_CLASS),
                })),
                None => prefixes.push(json!({"Prefix": names::encode(name)})),
            }
        }
        let content = json!({
            "IsTruncated": page.len() > length, "EncodingType": "url",
            "Contents": objects, "CommonPrefixes": prefixes,
        });
        Ok(xml::reply("ListBucketResult", content))
    }

    /// The first `count` keys and common prefixes after a marker. A prefix has no description.
    fn entries(
        &self,
        after: &str,
        count: usize,
    ) -> Result<BTreeMap<String, Option<ObjectMetadata>>, Failure> {
        let [prefix, delimiter] = ["prefix", "delimiter"].map(|name| self.request.parameter(name));
        let mut entries = BTreeMap::new();
        for file in fs::read_dir(self.bucket.join("objects"))? {
            let found = OpenObjectFile::open(&file?.path())?.map(|found| found.meta);
            let Some(meta) = found.filter(|meta| meta.key.starts_with(prefix)) else {
                continue;
            };
            let (name, meta) = match meta.key[prefix.len()..].split_once(delimiter) {
                Some((group, _)) if !delimiter.is_empty() => {
                    ([prefix, group, delimiter].concat(), None)
                }
                _ => (meta.key.clone(), Some(meta)),
            };
            if name.as_str() > after {
                entries.insert(name, meta);
            }
            if entries.len() > count {
                entries.pop_last();
            }
        }
        Ok(entries)
    }
}
