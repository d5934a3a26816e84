//! Takes the zip file of a function or a layer from the request or from S3, and stores it.

use api_lambda::errors::invalid;
use api_lambda::{FunctionCode, S3ObjectStorageMode, archive, errors};
use api_wire::error::{FaultParty, service_unavailable};
use bytes::Bytes;
use node_shared::code;
use raft::command::catalog::ResourceKey;
use tokio::sync::SemaphorePermit;
use tokio::time::timeout;

use super::Result;
use super::settings::{is_set, reject};
use crate::{Context, zip_file};

/// Stores a zip file, then runs `commit`. Deletes the file unless the changed owner `uses` it.
pub(super) async fn upload<Owner>(
    context: &Context<'_>,
    owner: &ResourceKey,
    id: &str,
    zip: &[u8],
    commit: impl Future<Output = Result<Owner>>,
    uses: impl FnOnce(&Owner) -> bool,
) -> Result<Owner> {
    let result = match zip_file::write(context, owner, id, zip).await {
        Ok(()) => commit.await,
        Err(error) => Err(error),
    };
    if !result.as_ref().is_ok_and(uses) {
        code::discard(context.backend, owner, id).await;
    }
    result
}

/// The file in the request, or the one that the caller may read in S3. That one holds a slot.
pub(super) async fn fetch<'a>(
    context: &Context<'a>,
    code: FunctionCode,
) -> Result<(Bytes, Option<SemaphorePermit<'a>>)> {
    reject(&[
        ("ImageUri", is_set(&code.image_uri)),
        ("SourceKMSKeyArn", is_set(&code.source_kms_key_arn)),
        (
            "S3ObjectStorageMode REFERENCE",
            code.s3_object_storage_mode == Some(S3ObjectStorageMode::Reference),
        ),
    ])?;
    let (bucket, key) = match (code.zip_file, code.s3_bucket, code.s3_key) {
        (Some(zip), None, None) => return Ok((zip.0, None)),
        (None, Some(bucket), Some(key)) => (bucket, key),
        _ => return Err(invalid("Please provide either ZipFile, or S3Bucket and S3Key.")),
    };
    let lambda = context.service;
    let slot = timeout(context.backend.limits.timeout, lambda.imports.acquire()).await;
    let slot = slot.map_err(|_| errors::throttled())?.ok();
    let (requester, version) = (&context.requester, code.s3_object_version.as_deref());
    let read = lambda.objects.get(requester, &bucket, &key, version, archive::ZIPPED_BYTES_MAX);
    let zip = read.await.map_err(|error| match error.spec() {
        spec if spec.fault == FaultParty::Receiver && spec.json_status != 501 => {
            service_unavailable()
        }
        spec => invalid(format!(
            "Error occurred while GetObject. S3 Error Code: {}. S3 Error Message: {}",
            spec.shape,
            error.message()
        )),
    })?;
    Ok((zip, slot))
}
