//! The zip file of a function or a layer. [`node_shared::code`] stores it.

use std::io::Cursor;

use api_lambda::{archive, errors, specs};
use api_wire::error::{ApiError, internal_failure};
use base64::prelude::*;
use bytes::Bytes;
use node_core::service::{Backend, ServiceRequest, random_id};
use node_shared::code::{PIECE_BYTES, append, create};
use raft::command::catalog::ResourceKey;
use ring::digest::{SHA256, digest};

use crate::function::CodeReference;

pub(crate) mod download;

/// Checks and hashes an uploaded file, and gives it a new id.
pub(crate) async fn check(
    backend: &Backend,
    owner: &str,
    zip: Bytes,
) -> Result<CodeReference, ApiError> {
    if zip.len() > archive::ZIPPED_BYTES_MAX {
        let message = format!("A zip file has at most {} bytes.", archive::ZIPPED_BYTES_MAX);
        return Err(ApiError::new(&specs::REQUEST_TOO_LARGE, message));
    }
    let id = format!("{owner}.{}", random_id(&backend.env));
    let check = move || {
        let (_, unzipped_bytes) = archive::open(Cursor::new(&zip[..])).map_err(errors::invalid)?;
        let sha256 = BASE64_STANDARD.encode(digest(&SHA256, &zip));
        Ok(CodeReference { id, sha256, bytes: zip.len() as u64, unzipped_bytes })
    };
    backend.env.io.compute(check).await.map_err(|_| internal_failure())?
}

/// Stores a whole file.
pub(crate) async fn write(
    request: &ServiceRequest<'_>,
    owner: &ResourceKey,
    id: &str,
    zip: &[u8],
) -> Result<(), ApiError> {
    let file = create(request, owner, id, zip.len() as u64).await?;
    for (index, piece) in (0..).zip(zip.chunks(PIECE_BYTES as usize)) {
        append(request, file, index, Bytes::copy_from_slice(piece)).await?;
    }
    Ok(())
}
