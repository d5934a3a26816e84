//! A server that speaks S3, such as SeaweedFS. Requests are in path style, and are not retried.
//!
//! The store can verify every upload: a whole body has its MD5, and a stream has signed chunks.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;
use std::time::{Duration, UNIX_EPOCH};

use api_s3::errors::{self, store_failed};
use api_s3::input::{header, set_header};
use api_s3::routes::{self, PathScope};
use api_s3::source::CopySource;
use api_s3::{Operation, names, payload, versions, xml};
use api_wire::error::{self, ApiError};
use api_wire::protocol::Body;
use aws_credential_types::Credentials;
use aws_sigv4::http_request::{self as sigv4, SignableBody, SignableRequest, SigningSettings};
use aws_sigv4::sign::v4::SigningParams;
use futures::future::BoxFuture;
use futures::{StreamExt, stream};
use http::header::CONTENT_LENGTH;
use http::{HeaderMap, Request, Response, StatusCode};
use node_core::http_client::{RESPONSE_BODY_BYTES_MAX, StreamingClient};
use raft::env::Env;
use serde_json::json;
use tokio::sync::{OnceCell, watch};
use tokio::time::timeout;

use super::chunks::{self, ChunkSigner};
use super::health::StoreHealth;
use super::{
    ObjectStore, StoreRequest, etag, nonsense, request_document, stat, version, versioning,
};

/// How long the store may neither read nor answer.
const STALL_TIMEOUT: Duration = Duration::from_secs(30);
/// The same while it copies an object or joins its parts.
const COPY_TIMEOUT: Duration = Duration::from_secs(300);
const PIECE_BYTES: usize = 256 << 10;
/// The largest body whose MD5 is computed on a runtime thread.
const INLINE_BYTES_MAX: usize = 64 << 10;

/// How to reach the store.
#[derive(Clone)]
pub struct RemoteConfig {
    /// Its URL, without a path.
    pub endpoint: String,
    /// The region that requests are signed for, and that buckets are created in.
    pub region: String,
    /// The access key id.
    pub access_key_id: String,
    /// The secret access key.
    pub secret: String,
}

impl fmt::Debug for RemoteConfig {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.endpoint)
    }
}

pub(crate) struct RemoteStore {
    config: RemoteConfig,
    client: StreamingClient,
    health: Arc<StoreHealth>,
    /// The store is tried when the first key with an empty segment comes.
    keeps_segments: OnceCell<bool>,
    env: Env,
}

impl fmt::Debug for RemoteStore {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.config.fmt(f)
    }
}

impl ObjectStore for RemoteStore {
    fn call(&self, request: StoreRequest) -> BoxFuture<'_, Result<Response<Body>, ApiError>> {
        Box::pin(async move {
            self.ready(&request.bucket).await?;
            let source = header(&request.headers, "x-amz-copy-source").map(CopySource::parse);
            if let Some(CopySource { bucket, key, version }) = source.transpose()? {
                self.check_segments(&bucket, &key).await?;
                self.check_unambiguous(&bucket, &key, version.as_deref()).await?;
            }
            self.check_segments(&request.bucket, &request.key).await?;
            if !matches!(request.operation, Operation::GetObject | Operation::HeadObject) {
                self.check_unambiguous(&request.bucket, &request.key, request.version()).await?;
                return self.execute(request).await;
            }
            let (bucket, key) = (request.bucket.clone(), request.key.clone());
            let is_current = request.version().is_none();
            let (head, body) = self.execute(request).await?.into_parts();
            if is_current && self.is_directory(&bucket, &key, &head.headers).await? {
                return Err(errors::no_such_key());
            }
            Ok(Response::from_parts(head, body))
        })
    }

    fn keeps_empty_segments<'a>(
        &'a self,
        bucket: &'a str,
    ) -> BoxFuture<'a, Result<bool, ApiError>> {
        Box::pin(async move {
            self.keeps_segments.get_or_try_init(|| self.try_empty_segments(bucket)).await.copied()
        })
    }

    fn ready<'a>(&'a self, bucket: &'a str) -> BoxFuture<'a, Result<(), ApiError>> {
        Box::pin(self.health.admit(bucket, self.probe(bucket)))
    }
}

impl RemoteStore {
    pub(crate) fn new(config: RemoteConfig, env: &Env) -> RemoteStore {
        let health = StoreHealth::of(&config.endpoint);
        let client = StreamingClient::new(env.net.clone());
        RemoteStore { config, client, health, keeps_segments: OnceCell::new(), env: env.clone() }
    }

    /// Succeeds if the store answers, even with a denial.
    async fn probe(&self, bucket: &str) -> Result<(), ApiError> {
        let request = self.prepare(StoreRequest::new(Operation::HeadBucket, bucket, ""))?;
        let status = self.send(request, STALL_TIMEOUT).await?.status();
        if is_outage(status) {
            return Err(errors::of_store(status.as_u16(), "", ""));
        }
        Ok(())
    }

    async fn execute(&self, request: StoreRequest) -> Result<Response<Body>, ApiError> {
        let operation = request.operation;
        let stall_timeout = if copies(operation) { COPY_TIMEOUT } else { STALL_TIMEOUT };
        let request = self.prepare(self.with_checksum(request).await?)?;
        let mut attempt = self.health.attempt();
        let response = self.send(request, stall_timeout).await?;
        attempt.is_answered = !is_outage(response.status());
        drop(attempt);
        timeout(stall_timeout, interpret(operation, response)).await.map_err(|_| stalled())?
    }

    /// SeaweedFS takes `a//b` for `a/b`, which would bypass a policy that protects the latter.
    async fn check_segments(&self, bucket: &str, key: &str) -> Result<(), ApiError> {
        if names::has_empty_segment(key) && !self.keeps_empty_segments(bucket).await? {
            let message = "The object store cannot keep a key with // or a leading slash.";
            return Err(ApiError::new(&errors::INVALID_URI, message));
        }
        Ok(())
    }

    /// Writes an empty object with such a key, looks whether it is listed so, and deletes it.
    async fn try_empty_segments(&self, bucket: &str) -> Result<bool, ApiError> {
        self.ready(bucket).await?;
        let key = format!("//millrace-probe-{:016x}", self.env.random.next_u64());
        let id = match self.execute(StoreRequest::new(Operation::PutObject, bucket, &key)).await {
            Ok(written) => version(written.headers()),
            Err(error) if error.spec().json_status == 400 => return Ok(false),
            Err(error) => return Err(error),
        };
        let list = StoreRequest::new(Operation::ListObjects, bucket, "").with("prefix", &key);
        let listing = request_document::<xml::Listing>(self, list).await;
        let delete = StoreRequest::new(Operation::DeleteObject, bucket, &key);
        self.execute(delete.of_version(id.as_deref())).await?;
        Ok(listing?.page().ok_or_else(nonsense)?.objects.iter().any(|object| object.key == key))
    }

    /// SeaweedFS takes the key `x/` for the object `x`, except in a plain read. That would delete
    /// the wrong object, and bypass a policy that protects it.
    async fn check_unambiguous(
        &self,
        bucket: &str,
        key: &str,
        version: Option<&str>,
    ) -> Result<(), ApiError> {
        let Some(twin) = key.strip_suffix('/').filter(|twin| !twin.is_empty()) else {
            return Ok(());
        };
        // A write would also destroy an object from before versioning that a delete marker hides.
        let oldest = versioning(self, bucket).await?.map(|_| versions::NULL);
        for id in BTreeSet::from([None, version, oldest]) {
            if let Some(found) = stat(self, bucket, twin, id).await?
                && !self.is_directory(bucket, twin, &found.headers).await?
            {
                return Err(errors::invalid_request(
                    "The key differs from that of an object only by its final slash.",
                ));
            }
        }
        Ok(())
    }

    /// Whether a read has found only the directory `key/`. In a bucket with versions, SeaweedFS
    /// shows that as an empty object, which no listing has.
    async fn is_directory(
        &self,
        bucket: &str,
        key: &str,
        headers: &HeaderMap,
    ) -> Result<bool, ApiError> {
        if key.ends_with('/')
            || header(headers, routes::VERSION_ID) != Some(versions::NULL)
            || header(headers, CONTENT_LENGTH) != Some("0")
        {
            return Ok(false);
        }
        let list = StoreRequest::new(Operation::ListObjects, bucket, "")
            .with("encoding-type", "url")
            .with("max-keys", 1)
            .with("prefix", key);
        let page =
            request_document::<xml::Listing>(self, list).await?.page().ok_or_else(nonsense)?;
        Ok(page.objects.iter().all(|object| object.key != key))
    }

    /// Adds the headers with which the store verifies the body.
    async fn with_checksum(&self, mut request: StoreRequest) -> Result<StoreRequest, ApiError> {
        let operation = request.operation;
        if operation.route().method != "PUT"
            || copies(operation)
            || operation == Operation::CreateBucket
        {
            return Ok(request);
        }
        let headers = &mut request.headers;
        if let Some(data) = request.body.whole().cloned() {
            let md5 = if data.len() <= INLINE_BYTES_MAX {
                payload::content_md5(&data)
            } else {
                let md5 = self.env.io.compute(move || payload::content_md5(&data));
                md5.await.map_err(|_| error::internal_failure())?
            };
            set_header(headers, "content-md5", &md5)?;
        } else {
            let length = header(headers, CONTENT_LENGTH).and_then(|text| text.parse::<u64>().ok());
            let length = length.ok_or_else(error::internal_failure)?;
            headers.insert("x-amz-decoded-content-length", length.into());
            headers.insert(CONTENT_LENGTH, chunks::encoded_bytes(length).into());
        }
        Ok(request)
    }

    fn prepare(&self, mut given: StoreRequest) -> Result<Request<Body>, ApiError> {
        let route = given.operation.route();
        if !route.selector.is_empty() {
            given.parameters.entry(route.selector.to_owned()).or_default();
        }
        let mut url = format!("{}/{}", self.config.endpoint, given.bucket);
        if !given.key.is_empty() {
            url.extend(["/", &names::encode_path(&given.key)]);
        }
        if !given.parameters.is_empty() {
            url.extend(["?", &names::query(&given.parameters)]);
        }
        if given.operation == Operation::CreateBucket && self.config.region != "us-east-1" {
            let content = json!({"LocationConstraint": self.config.region});
            given.body = Body::Whole(xml::document("CreateBucketConfiguration", &content));
        }
        if let (Some(body), "PUT" | "POST") = (given.body.whole(), route.method) {
            given.headers.insert(CONTENT_LENGTH, body.len().into());
        }
        // This is AWS's default. Without a type, SeaweedFS stores an empty object if the connection
        // ends before the body's first byte. So a failed upload would replace the old object.
        if matches!(given.operation, Operation::PutObject | Operation::UploadPart)
            && header(&given.headers, "content-type").is_none_or(|kind| kind.trim().is_empty())
        {
            set_header(&mut given.headers, "content-type", "binary/octet-stream")?;
        }
        let request = Request::builder().method(route.method).uri(url).body(given.body);
        let mut request = request.map_err(|_| errors::invalid_argument("The URL is too long."))?;
        *request.headers_mut() = given.headers;
        Ok(request)
    }

    /// Signs the head. Returns what signs the chunks, if the body is a stream.
    fn sign(&self, request: &mut Request<Body>) -> Result<Option<ChunkSigner>, ApiError> {
        let (config, is_streamed) = (&self.config, request.body().whole().is_none());
        let now_ms = self.env.clock.now().0;
        let identity = Credentials::new(&config.access_key_id, &config.secret, None, None, "flags");
        let identity = identity.into();
        let mut settings = SigningSettings::default();
        settings.percent_encoding_mode = sigv4::PercentEncodingMode::Single;
        settings.uri_path_normalization_mode = sigv4::UriPathNormalizationMode::Disabled;
        settings.payload_checksum_kind = sigv4::PayloadChecksumKind::XAmzSha256;
        let params = SigningParams::builder()
            .identity(&identity)
            .region(&config.region)
            .name("s3")
            .time(UNIX_EPOCH + Duration::from_millis(now_ms))
            .settings(settings);
        let all = request.headers();
        let headers = all.keys().filter_map(|name| Some((name.as_str(), header(all, name)?)));
        let (method, url) = (request.method().as_str(), request.uri().to_string());
        let body = if is_streamed {
            SignableBody::Precomputed(chunks::ENCODING.to_owned())
        } else {
            SignableBody::UnsignedPayload
        };
        let signable = SignableRequest::new(method, url, headers, body).ok();
        let signed = signable
            .zip(params.build().ok())
            .and_then(|(signable, params)| sigv4::sign(signable, &params.into()).ok());
        let (instructions, seed) = signed.ok_or_else(error::internal_failure)?.into_parts();
        instructions.apply_to_request_http1x(request);
        Ok(is_streamed.then(|| ChunkSigner::new(&config.secret, &config.region, now_ms, seed)))
    }

    /// Waits for as long as the body makes progress. If the body fails, that is the error.
    async fn send(
        &self,
        mut request: Request<Body>,
        stall_timeout: Duration,
    ) -> Result<Response<Body>, ApiError> {
        let signer = self.sign(&mut request)?;
        let progress = Arc::new(watch::Sender::new(None));
        let mut watching = progress.subscribe();
        let request = request.map(|body| match (watched(body, progress.clone()), signer) {
            (body, Some(signer)) => Body::Stream(signer.encode(body.into_stream())),
            (body, None) => body,
        });
        let mut sending = self.client.send(request);
        loop {
            tokio::select! {
                biased;
                sent = &mut sending => return match progress.send_replace(None) {
                    Some(error) => Err(error),
                    None => sent.map_err(store_failed),
                },
                moved = timeout(stall_timeout, watching.changed()) => {
                    drop(moved.map_err(|_| stalled())?);
                }
            }
        }
    }
}

/// A body that reports each piece, with its error if it has one.
fn watched(body: Body, progress: Arc<watch::Sender<Option<ApiError>>>) -> Body {
    let pieces = match body {
        Body::Whole(all) if all.len() <= PIECE_BYTES => return Body::Whole(all),
        Body::Whole(all) => {
            let pieces = all.chunks(PIECE_BYTES).map(|piece| Ok(all.slice_ref(piece)));
            stream::iter(Vec::from_iter(pieces)).boxed()
        }
        body => body.into_stream(),
    };
    Body::Stream(Box::pin(pieces.inspect(move |piece| {
        progress.send_replace(piece.as_ref().err().cloned());
    })))
}

async fn interpret(
    operation: Operation,
    response: Response<Body>,
) -> Result<Response<Body>, ApiError> {
    let (route, status) = (operation.route(), response.status());
    let is_success = status.is_success() || (status == 304 && route.action == "GetObject");
    let mut relayed = Response::new(Body::default());
    *relayed.status_mut() = status;
    *relayed.headers_mut() = relayed_headers(response.headers());
    if is_success && route.method == "GET" {
        return Ok(relayed.map(|_| response.into_body()));
    }
    let body = response.into_body().read(RESPONSE_BODY_BYTES_MAX).await.map_err(|_| nonsense())?;
    let answer: xml::StoreAnswer = xml::parse(&body).unwrap_or_default();
    // A copy that fails late has status 200 and an error's document.
    if !is_success || !answer.code.is_empty() {
        return Err(match (operation, status.as_u16()) {
            (Operation::HeadBucket, 404) => errors::no_such_bucket(),
            (Operation::HeadObject, 404) => errors::no_such_key(),
            // The checksum is the node's own, so the client must retry.
            _ if matches!(answer.code.as_str(), "BadDigest" | "InvalidDigest") => {
                store_failed("the data was damaged on its way to the store")
            }
            (_, status) => errors::of_store(status, &answer.code, &answer.message),
        });
    }
    *relayed.body_mut() = Body::Whole(body);
    // Any web server can answer with status 200. That must not count as stored.
    let stores =
        copies(operation) || matches!(operation, Operation::PutObject | Operation::UploadPart);
    if stores && etag(&relayed).is_none() {
        return Err(nonsense());
    }
    Ok(relayed)
}

fn relayed_headers(headers: &HeaderMap) -> HeaderMap {
    const OTHERS: &[&str] = &[
        "accept-ranges",
        "content-length",
        "content-range",
        "etag",
        "last-modified",
        "x-amz-copy-source-version-id",
        "x-amz-delete-marker",
        "x-amz-expiration",
        "x-amz-mp-parts-count",
        "x-amz-tagging-count",
        routes::TRANSITION_SIZE,
        routes::VERSION_ID,
    ];
    let is_relayed = |name: &str| routes::is_stored(name) || OTHERS.contains(&name);
    let relayed = headers.iter().filter(|(name, _)| is_relayed(name.as_str()));
    relayed.map(|(name, value)| (name.clone(), value.clone())).collect()
}

fn copies(operation: Operation) -> bool {
    operation.route().scope == PathScope::Copy || operation == Operation::CompleteMultipartUpload
}

fn is_outage(status: StatusCode) -> bool {
    status == StatusCode::TOO_MANY_REQUESTS
        || (status.is_server_error() && status != StatusCode::NOT_IMPLEMENTED)
}

fn stalled() -> ApiError {
    store_failed("it did not answer in time")
}
