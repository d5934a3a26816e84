//! Copies jars and scripts into the code storage, one piece at a time.

use api_analytics::errors::{ensure, invalid};
use api_analytics::runner::ApplicationCode;
use api_s3::payload::RunningChecksum;
use api_wire::arn::Arn;
use api_wire::error::{FaultParty, internal_failure, service_unavailable};
use api_wire::protocol::Body;
use base64::prelude::*;
use bytes::Bytes;
use futures::TryStreamExt;
use node_core::access::Requester;
use node_core::service::{Backend, random_id};
use node_shared::code::{self as files, PIECE_BYTES};
use raft::command::catalog::ResourceKey;
use tokio::time::timeout;

use crate::record::{ApplicationRecord, S3Object, StoredCode};
use crate::{Context, Result};

/// A node's concurrent uploads.
pub(crate) const UPLOADS_MAX: usize = 16;
const JAR_BYTES_MAX: u64 = 512 << 20;
/// AWS's 102,400 characters of `TextContent`. A script fits into one piece.
const SCRIPT_BYTES_MAX: u64 = 400 << 10;

/// New code, as a request names it.
pub(crate) enum CodeSource {
    Inline(Bytes),
    S3(S3Object),
}

/// Stores code. The sweeper removes it unless the application soon refers to it.
pub(crate) async fn store(
    context: &Context<'_>,
    application: &ResourceKey,
    role: &Requester,
    source: CodeSource,
    is_sql: bool,
) -> Result<StoredCode> {
    let backend = context.backend;
    let slot = timeout(backend.limits.timeout, context.service.uploads.acquire()).await;
    let _slot = slot.map_err(|_| context.call.framing.throttled())?;
    let ((bytes, body), origin) = match source {
        CodeSource::Inline(data) => ((data.len() as u64, Body::Whole(data)), None),
        CodeSource::S3(object) => (open(context, role, &object).await?, Some(object)),
    };
    let max = if is_sql { SCRIPT_BYTES_MAX } else { JAR_BYTES_MAX };
    ensure((1..=max).contains(&bytes), format!("The code must have 1 to {max} bytes."))?;
    let id = format!("{}.{}", application.name, random_id(&backend.env));
    let mut file = ApplicationCode { id, is_sql, bytes, sha256: String::new() };
    let copied = copy(context, application, &file, body).await;
    if copied.is_err() {
        files::discard(backend, application, &file.id).await;
    }
    let (sha256, md5) = copied?;
    file.sha256 = BASE64_STANDARD.encode(sha256.finish());
    let md5 = hex::encode(md5.finish());
    Ok(StoredCode { file, md5, origin })
}

/// Reads up to 1 MiB of an application's own code. The result is empty only at its end.
pub(crate) async fn read(
    backend: &Backend,
    application: &ResourceKey,
    id: &str,
    offset: u64,
) -> Result<Bytes> {
    let is_own = id.rsplit_once('.').is_some_and(|(name, _)| name == application.name);
    ensure(is_own, "The code does not belong to this application.")?;
    files::read::<ApplicationRecord>(backend, application, id, offset).await
}

/// The size and the content of an object.
pub(crate) async fn open(
    context: &Context<'_>,
    role: &Requester,
    object: &S3Object,
) -> Result<(u64, Body)> {
    let bucket = Arn::parse(&object.bucket_arn).filter(|arn| arn.service == "s3");
    let bucket = bucket.ok_or_else(|| invalid("BucketARN must be the ARN of an S3 bucket."))?;
    let version = object.version.as_deref().filter(|id| !id.is_empty());
    let opened = context.service.objects.open(role, bucket.resource, &object.key, version).await;
    let (head, body) = match opened.map_err(|error| (error.spec(), error)) {
        Ok(response) => response.into_parts(),
        Err((spec, _)) if spec.fault == FaultParty::Receiver && spec.json_status != 501 => {
            return Err(service_unavailable());
        }
        // Terraform retries when it sees the first sentence.
        Err((spec, error)) => {
            return Err(invalid(format!(
                "Please check the role provided or validity of S3 location you provided. {}: {}",
                spec.shape,
                error.message()
            )));
        }
    };
    let bytes = head.headers.get("content-length");
    let bytes = bytes.and_then(|value| value.to_str().ok()?.parse().ok());
    Ok((bytes.ok_or_else(service_unavailable)?, body))
}

/// Stores the announced bytes of `body`, and returns their digests.
async fn copy(
    context: &Context<'_>,
    application: &ResourceKey,
    file: &ApplicationCode,
    body: Body,
) -> Result<(RunningChecksum, RunningChecksum)> {
    let Backend { env, limits, .. } = context.backend;
    let group = files::create(context, application, &file.id, file.bytes).await?;
    let digests = RunningChecksum::named("sha256").zip(RunningChecksum::named("md5"));
    let mut digests = digests.ok_or_else(internal_failure)?;
    let (mut body, mut rest) = (body.into_stream(), Bytes::new());
    for index in 0..file.bytes.div_ceil(PIECE_BYTES) {
        let size = PIECE_BYTES.min(file.bytes - index * PIECE_BYTES) as usize;
        let mut piece = Vec::with_capacity(size);
        while piece.len() < size {
            if rest.is_empty() {
                let Ok(Ok(Some(next))) = timeout(limits.timeout, body.try_next()).await else {
                    return Err(service_unavailable());
                };
                rest = next;
            }
            piece.extend_from_slice(&rest.split_to(rest.len().min(size - piece.len())));
        }
        if file.is_sql {
            ensure(str::from_utf8(&piece).is_ok(), "The script is not UTF-8.")?
        } else {
            ensure(index > 0 || piece.starts_with(b"PK"), "The code is not a jar.")?
        }
        let piece = Bytes::from(piece);
        files::append(context, group, index, piece.clone()).await?;
        let hash = move || {
            digests.0.update(&piece);
            digests.1.update(&piece);
            digests
        };
        digests = env.io.compute(hash).await.map_err(|_| internal_failure())?;
    }
    Ok(digests)
}
