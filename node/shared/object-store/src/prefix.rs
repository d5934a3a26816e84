//! A key prefix in a bucket, for the cluster's own data: tiered blocks and backups. Calls are not
//! retried. Errors are messages for an operator.

use std::ops::Range;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use api_s3::input::set_header;
use api_s3::xml::{Listing, ObjectPage};
use api_s3::{Operation, errors};
use api_wire::error::ApiError;
use api_wire::protocol::Body;
use bytes::Bytes;
use raft::env::Env;

use crate::config::{PrefixConfig, StoreConfig};
use crate::store::{self, ObjectStore, RemoteConfig, StoreRequest};

/// The timeout of a call, without the time for its data.
const TIMEOUT: Duration = Duration::from_secs(30);
/// A slower transfer times out.
const BYTES_PER_SECOND_MIN: usize = 256 << 10;

impl PrefixConfig {
    /// Parses `http(s)://HOST[:PORT]/BUCKET[/PREFIX]`. See [`RemoteConfig::from_flags`].
    ///
    /// # Errors
    /// A message that says what is invalid.
    pub fn from_flags(
        flags: &str,
        url: &str,
        region: Option<&str>,
        credentials_file: Option<&Path>,
    ) -> Result<PrefixConfig, String> {
        let parts = Vec::from_iter(url.trim_end_matches('/').split('/'));
        let is_plain = |name: &&str| {
            name.starts_with(|c: char| c.is_ascii_alphanumeric())
                && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
        };
        match &parts[..] {
            [scheme @ ("http:" | "https:"), "", host, bucket, prefix @ ..]
                if is_plain(bucket) && prefix.iter().all(is_plain) =>
            {
                let endpoint = format!("{scheme}//{host}");
                let remote = RemoteConfig::from_flags(flags, &endpoint, region, credentials_file);
                let flag = format!("--{flags}-endpoint");
                let reword = |error: String| error.replace(&flag, &format!("the {flags} store"));
                Ok(PrefixConfig {
                    store: StoreConfig::Remote(remote.map_err(reword)?),
                    bucket: (*bucket).to_owned(),
                    prefix: prefix.join("/"),
                })
            }
            _ => Err(format!(
                "the {flags} URL must be http(s)://HOST[:PORT]/BUCKET[/PREFIX], with names of \
                 letters, digits, '-', '_' and '.'"
            )),
        }
    }

    /// A client with its own connections.
    pub fn open(&self, env: &Env) -> PrefixClient {
        let root = PrefixClient {
            store: self.store.open(env),
            bucket: self.bucket.clone(),
            prefix: String::new(),
        };
        root.child(&self.prefix)
    }
}

/// A client of a prefix. Keys are relative to it.
#[derive(Clone)]
pub struct PrefixClient {
    store: Arc<dyn ObjectStore>,
    bucket: String,
    /// Empty, or ends with a slash.
    prefix: String,
}

impl PrefixClient {
    /// Its bucket and prefix. The host is left out, because one store may have several names.
    pub fn location(&self) -> String {
        format!("{}/{}", self.bucket, self.prefix)
    }

    /// A prefix inside this one.
    pub fn child(&self, path: &str) -> PrefixClient {
        let mut child = self.clone();
        for name in path.split('/').filter(|name| !name.is_empty()) {
            child.prefix.extend([name, "/"]);
        }
        child
    }

    /// Writes an object. The store verifies its MD5.
    ///
    /// # Errors
    /// If the store has not confirmed it. The object may exist nevertheless.
    pub async fn put(&self, key: &str, data: Bytes) -> Result<(), String> {
        let (mut request, bytes) = (self.request(Operation::PutObject, key), data.len());
        request.body = Body::Whole(data);
        in_time(bytes, async { self.store.call(request).await.map(drop) }).await
    }

    /// Reads an object, or a range that is not empty. A range ends early if the object does.
    /// Returns `None` if the object is missing.
    ///
    /// # Errors
    /// If the store fails, or sends more than `bytes_max`.
    pub async fn get(
        &self,
        key: &str,
        range: Option<Range<u64>>,
        bytes_max: usize,
    ) -> Result<Option<Bytes>, String> {
        let mut request = self.request(Operation::GetObject, key);
        in_time(bytes_max, async {
            if let Some(Range { start, end }) = range {
                let range = format!("bytes={start}-{}", end.saturating_sub(1));
                set_header(&mut request.headers, "range", &range)?;
            }
            let response = match self.store.call(request).await {
                Err(error) if error.is(&errors::NO_SUCH_KEY) => return Ok(None),
                Err(error) if error.is(&errors::INVALID_RANGE) => return Ok(Some(Bytes::new())),
                response => response?,
            };
            if range.is_some_and(|range| range.start > 0) && response.status() != 206 {
                return Err(store::nonsense());
            }
            response.into_body().read(bytes_max).await.map(Some)
        })
        .await
    }

    /// The next keys after `after` that start with `prefix`, and their sizes. Empty at the end.
    ///
    /// # Errors
    /// If the store fails.
    pub async fn list(&self, prefix: &str, after: &str) -> Result<Vec<(String, u64)>, String> {
        let objects = self.page(prefix, after).await?.objects.into_iter();
        objects.map(|object| Ok((self.listed(&object.key, prefix, after)?, object.size))).collect()
    }

    /// Deletes an object, if it exists.
    ///
    /// # Errors
    /// If the store fails.
    pub async fn delete(&self, key: &str) -> Result<(), String> {
        let request = self.request(Operation::DeleteObject, key);
        in_time(0, async { store::found(self.store.call(request).await).map(drop) }).await
    }

    async fn page(&self, prefix: &str, after: &str) -> Result<ObjectPage, String> {
        let mut request = StoreRequest::new(Operation::ListObjects, &self.bucket, "")
            .with("max-keys", 1000)
            .with("prefix", self.prefix.clone() + prefix);
        if !after.is_empty() {
            request = request.with("marker", self.prefix.clone() + after);
        }
        in_time(0, async {
            let listing: Listing = store::request_document(&*self.store, request).await?;
            // An empty page would pass for the end.
            let is_sound = |page: &ObjectPage| page.next.is_none() || !page.objects.is_empty();
            listing.page().filter(is_sound).ok_or_else(store::nonsense)
        })
        .await
    }

    /// Makes a listed key relative. A store that ignored the marker would be listed forever.
    fn listed(&self, key: &str, prefix: &str, after: &str) -> Result<String, String> {
        let key = key.strip_prefix(&self.prefix);
        let key = key.filter(|key| key.starts_with(prefix) && (after.is_empty() || *key != after));
        Ok(key.ok_or("the store listed a key that was not asked for")?.to_owned())
    }

    fn request(&self, operation: Operation, key: &str) -> StoreRequest {
        StoreRequest::new(operation, &self.bucket, &(self.prefix.clone() + key))
    }
}

async fn in_time<T>(
    bytes: usize,
    call: impl Future<Output = Result<T, ApiError>>,
) -> Result<T, String> {
    let limit = TIMEOUT + Duration::from_secs((bytes / BYTES_PER_SECOND_MIN) as u64);
    let answer = tokio::time::timeout(limit, call).await;
    let answer = answer.map_err(|_| "the object store did not answer in time")?;
    answer.map_err(|error| error.to_string())
}
