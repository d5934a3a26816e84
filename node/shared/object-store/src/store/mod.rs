//! The seam between a node and the place that holds the objects.

use std::collections::BTreeMap;
use std::fmt::Debug;

use api_s3::input::header;
use api_s3::{Operation, errors, routes, versions, xml};
use api_wire::error::ApiError;
use api_wire::protocol::Body;
use futures::future::BoxFuture;
use http::{HeaderMap, Response};

mod chunks;
mod directory;
mod health;
mod remote;

pub use directory::DirectoryStore;
pub use remote::RemoteConfig;
pub(crate) use remote::RemoteStore;

/// An object store. It checks no permissions and raises no events.
pub trait ObjectStore: Debug + Send + Sync {
    /// Executes one S3 operation. A success has the status, headers and XML of S3's response.
    ///
    /// # Errors
    /// S3's error. A write has had no effect if the fault is the sender's, or if its body ended
    /// with an error. Otherwise its outcome is unknown.
    fn call(&self, request: StoreRequest) -> BoxFuture<'_, Result<Response<Body>, ApiError>>;

    /// Waits out the store's back-off, as each call does. Use it before costly work for a call.
    ///
    /// # Errors
    /// If the store is away.
    fn ready<'a>(&'a self, _bucket: &'a str) -> BoxFuture<'a, Result<(), ApiError>> {
        Box::pin(async { Ok(()) })
    }

    /// Whether `a//b` and `/a` are keys of their own. If not, calls with such keys fail.
    ///
    /// # Errors
    /// If the store must be asked, and it is away or lacks the bucket.
    fn keeps_empty_segments<'a>(&'a self, _: &'a str) -> BoxFuture<'a, Result<bool, ApiError>> {
        Box::pin(async { Ok(true) })
    }
}

/// A request that its sender has validated and authorized.
#[derive(Debug)]
pub struct StoreRequest {
    /// The operation.
    pub operation: Operation,
    /// The bucket, which every operation has.
    pub bucket: String,
    /// The decoded key. Empty for operations on a bucket.
    pub key: String,
    /// The decoded query parameters, such as `prefix`.
    pub parameters: BTreeMap<String, String>,
    /// S3's request headers. A streamed body always has a `Content-Length`.
    pub headers: HeaderMap,
    /// The object's data, or an XML document.
    pub body: Body,
}

impl StoreRequest {
    /// A request without options or a body.
    pub fn new(operation: Operation, bucket: &str, key: &str) -> StoreRequest {
        StoreRequest {
            operation,
            bucket: bucket.to_owned(),
            key: key.to_owned(),
            parameters: BTreeMap::new(),
            headers: HeaderMap::new(),
            body: Body::default(),
        }
    }

    /// Adds a query parameter.
    pub fn with(mut self, name: &str, value: impl ToString) -> StoreRequest {
        self.parameters.insert(name.to_owned(), value.to_string());
        self
    }

    /// Names a version, if there is one.
    pub fn of_version(self, version: Option<&str>) -> StoreRequest {
        match version {
            Some(id) => self.with("versionId", id),
            None => self,
        }
    }

    /// The version that it names.
    pub fn version(&self) -> Option<&str> {
        self.parameters.get("versionId").map(String::as_str)
    }

    /// A query parameter, or the empty string.
    fn parameter(&self, name: &str) -> &str {
        self.parameters.get(name).map_or("", String::as_str)
    }
}

/// What is known about an object without its data.
#[derive(Clone, Debug)]
pub struct ObjectInfo {
    /// In bytes.
    pub size: u64,
    /// The entity tag, without quotes.
    pub etag: String,
    /// The headers of the store's response.
    pub headers: HeaderMap,
}

/// Looks up an object or a version. Returns `None` if it or its bucket is missing.
pub async fn stat(
    store: &dyn ObjectStore,
    bucket: &str,
    key: &str,
    version: Option<&str>,
) -> Result<Option<ObjectInfo>, ApiError> {
    let request = StoreRequest::new(Operation::HeadObject, bucket, key).of_version(version);
    let Some(response) = found(store.call(request).await)? else {
        return Ok(None);
    };
    let size = header(response.headers(), "content-length").and_then(|size| size.parse().ok());
    Ok(Some(ObjectInfo {
        size: size.ok_or_else(nonsense)?,
        etag: etag(&response).unwrap_or_default(),
        headers: response.into_parts().0.headers,
    }))
}

/// Whether the store has a bucket.
pub async fn has_bucket(store: &dyn ObjectStore, bucket: &str) -> Result<bool, ApiError> {
    let request = StoreRequest::new(Operation::HeadBucket, bucket, "");
    Ok(found(store.call(request).await)?.is_some())
}

/// A bucket's versioning, `Enabled` or `Suspended`. `None` if it has never kept versions.
///
/// # Errors
/// As for [`request_document`].
pub async fn versioning(store: &dyn ObjectStore, bucket: &str) -> Result<Option<String>, ApiError> {
    let request = StoreRequest::new(Operation::GetBucketVersioning, bucket, "");
    match request_document::<xml::StoreAnswer>(store, request).await {
        Err(error) if error.is(&errors::NOT_IMPLEMENTED) => Ok(None),
        answer => Ok(Some(answer?.status).filter(|status| !status.is_empty())),
    }
}

/// The version id in the headers of a response.
pub fn version(headers: &HeaderMap) -> Option<String> {
    let id = header(headers, routes::VERSION_ID)?;
    versions::check_id(id).is_ok().then(|| id.to_owned())
}

/// Turns the error for a missing bucket, key or version into `None`.
pub fn found<T>(result: Result<T, ApiError>) -> Result<Option<T>, ApiError> {
    match result {
        Err(error) if error.is(&errors::NO_SUCH_KEY) || error.is(&errors::NO_SUCH_BUCKET) => {
            Ok(None)
        }
        Err(error) if error.is(&errors::NO_SUCH_VERSION) => Ok(None),
        result => result.map(Some),
    }
}

/// The entity tag in a response's document or headers, without quotes.
pub fn etag(response: &Response<Body>) -> Option<String> {
    let quoted = match response.body().whole().filter(|body| !body.is_empty()) {
        Some(body) => xml::parse::<xml::StoreAnswer>(body).ok()?.e_tag,
        None => header(response.headers(), "etag")?.to_owned(),
    };
    let etag = quoted.trim_matches('"');
    (1..=128).contains(&etag.len()).then(|| etag.to_owned())
}

/// Executes an operation, and reads the document of its response.
///
/// # Errors
/// As for [`ObjectStore::call`], or if the document is malformed.
pub async fn request_document<T: serde::de::DeserializeOwned>(
    store: &dyn ObjectStore,
    request: StoreRequest,
) -> Result<T, ApiError> {
    // Enough for a listing of 1,000 of the longest keys.
    const BYTES_MAX: usize = 4 << 20;
    let document = store.call(request).await?.into_body().read(BYTES_MAX).await;
    document.and_then(|document| xml::parse(&document)).map_err(|_| nonsense())
}

/// The error for an answer that cannot be read.
pub fn nonsense() -> ApiError {
    errors::store_failed("its answer is malformed")
}

/// The error of a node without `--s3-endpoint`.
pub fn no_store() -> ApiError {
    let message = "This cluster has no object store. Start its nodes with --s3-endpoint.";
    ApiError::new(&errors::NOT_IMPLEMENTED, message)
}

/// The store of a node without `--s3-endpoint`.
#[derive(Debug)]
pub(crate) struct NoStore;

impl ObjectStore for NoStore {
    fn call(&self, _: StoreRequest) -> BoxFuture<'_, Result<Response<Body>, ApiError>> {
        Box::pin(async { Err(no_store()) })
    }
}
