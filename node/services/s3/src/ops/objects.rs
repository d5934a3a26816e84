//! The operations on objects that the gateway does not just pass on.

use std::ops::RangeInclusive;

use api_s3::form::Form;
use api_s3::input::set_header;
use api_s3::payload::UPLOAD_BYTES_MAX;
use api_s3::xml::{self, Completion};
use api_s3::{Operation, errors, names};
use api_wire::error::{self, ApiError};
use api_wire::protocol::{Body, ByteStream};
use futures::{StreamExt, TryStreamExt, stream};
use http::StatusCode;
use http::header::CONTENT_LENGTH;
use node_object_store::{self as store, StoreRequest};
use serde_json::{Value, json};

use super::{Context, Reply, Verdicts, empty};
use crate::transfer::{Checksums, Pieces};

/// A body up to this size is verified before the store is called. An empty one must be, because
/// it has no last piece to withhold.
const SMALL_BYTES: usize = 64 << 10;

/// Also `UploadPart`.
pub(super) async fn put_object(
    cx: &Context<'_>,
    data: ByteStream,
    length: Option<u64>,
    checksums: Checksums,
) -> Reply {
    let missing = || ApiError::new(&errors::MISSING_CONTENT_LENGTH, "An upload needs a length.");
    let length = length.ok_or_else(missing)?;
    if length > UPLOAD_BYTES_MAX {
        return Err(errors::entity_too_large());
    }
    let (bucket, catalog) = (cx.bucket.clone(), cx.request.backend.catalog.clone());
    let data = data.map(move |piece| bucket.check_exists(&catalog).and(piece));
    let mut body = Body::Stream(data.boxed());
    if length <= SMALL_BYTES as u64 {
        body = Body::Whole(body.read(SMALL_BYTES).await?);
    }
    let mut request = cx.for_store(body);
    request.headers.insert(CONTENT_LENGTH, length.into());
    let mut response = match cx.input.operation {
        Operation::UploadPart => cx.objects.store.call(request).await?,
        _ => cx.objects.write_one(cx.cause(), request).await?,
    };
    let early = || errors::store_failed("it answered before it had the data");
    response.headers_mut().extend(checksums.get().ok_or_else(early)?.clone());
    Ok(response)
}

pub(super) async fn post_object(
    cx: &Context<'_>,
    form: &Form,
    sizes: RangeInclusive<u64>,
    file: Pieces<'_>,
) -> Reply {
    let (input, location) = (cx.input, location(cx)?);
    let redirect = form.0.get("success_action_redirect").or(form.0.get("redirect"));
    // S3 ignores a URL that it cannot read.
    let redirect = redirect.filter(|url| url.parse::<http::Uri>().is_ok());
    let stored =
        cx.objects.upload(cx.cause(), &input.key, input.headers.clone(), sized(file, sizes));
    let etag = format!("\"{}\"", stored.await?.etag);
    let (status, location) = match (redirect, form.field("success_action_status")) {
        (Some(url), _) => {
            let [bucket, key, etag] =
                [&input.bucket, &input.key, &etag].map(|text| names::encode(text));
            let joint = if url.contains('?') { '&' } else { '?' };
            (StatusCode::SEE_OTHER, format!("{url}{joint}bucket={bucket}&key={key}&etag={etag}"))
        }
        (None, "200") => (StatusCode::OK, location),
        (None, "201") => (StatusCode::CREATED, location),
        (None, _) => (StatusCode::NO_CONTENT, location),
    };
    let mut response = empty(status);
    if status == StatusCode::CREATED {
        response = xml::reply("PostResponse", created(cx, &location, &etag));
        *response.status_mut() = status;
    }
    set_header(response.headers_mut(), "location", &location)?;
    set_header(response.headers_mut(), "etag", &etag)?;
    Ok(response)
}

/// Fails unless the file has one of these sizes.
fn sized(file: Pieces<'_>, sizes: RangeInclusive<u64>) -> Pieces<'_> {
    let (min, max) = sizes.into_inner();
    let pieces = stream::try_unfold((file, 0), move |(mut file, size)| async move {
        let piece = file.try_next().await?;
        let size = size + piece.as_ref().map_or(0, |piece| piece.len() as u64);
        match piece {
            _ if size > max => Err(errors::entity_too_large()),
            None if size < min => {
                Err(ApiError::new(&errors::ENTITY_TOO_SMALL, "The upload is smaller than allowed."))
            }
            piece => Ok(piece.map(|piece| (piece, (file, size)))),
        }
    });
    pieces.boxed()
}

/// Also `HeadObject`.
pub(super) async fn get_object(cx: &Context<'_>) -> Reply {
    let mut request = cx.for_store(Body::default());
    let overrides = std::mem::take(&mut request.parameters);
    let mut response = cx.objects.store.call(request).await?;
    for (name, value) in overrides {
        set_header(response.headers_mut(), name.trim_start_matches("response-"), &value)?;
    }
    Ok(response)
}

pub(super) async fn delete_objects(cx: &Context<'_>, keys: Verdicts, is_quiet: bool) -> Reply {
    let requests = keys
        .iter()
        .filter(|(_, verdict)| verdict.is_ok())
        .map(|(key, _)| StoreRequest::new(Operation::DeleteObject, &cx.bucket.name, key))
        .collect();
    let mut outcomes = cx.objects.write(cx.cause(), requests).await?.into_iter();
    let (mut deleted, mut failed) = (Vec::new(), Vec::new());
    for (key, verdict) in keys {
        match verdict.and_then(|()| outcomes.next().ok_or_else(error::internal_failure)?) {
            Ok(_) if is_quiet => {}
            Ok(_) => deleted.push(json!({"Key": key})),
            Err(error) => {
                let (code, message) = (error.spec().query_code, error.message());
                failed.push(json!({"Key": key, "Code": code, "Message": message}));
            }
        }
    }
    Ok(xml::reply("DeleteResult", json!({"Deleted": deleted, "Error": failed})))
}

/// The store's document would have the store's own URL.
pub(super) async fn complete_multipart_upload(cx: &Context<'_>, completion: Completion) -> Reply {
    let location = location(cx)?;
    let response = cx.write(completion.body()).await?;
    let etag = format!("\"{}\"", store::etag(&response).ok_or_else(store::nonsense)?);
    Ok(xml::reply("CompleteMultipartUploadResult", created(cx, &location, &etag)))
}

fn created(cx: &Context<'_>, location: &str, etag: &str) -> Value {
    json!({"Location": location, "Bucket": cx.input.bucket, "Key": cx.input.key, "ETag": etag})
}

/// The object's URL.
fn location(cx: &Context<'_>) -> Result<String, ApiError> {
    let origin = cx.request.endpoint()?.to_string();
    let origin = Vec::from_iter(origin.split('/').take(3)).join("/");
    let (bucket, key) = (&cx.input.bucket, names::encode_path(&cx.input.key));
    Ok(match cx.input.is_virtual_host && origin.contains(&format!("//{bucket}.")) {
        true => format!("{origin}/{key}"),
        false => format!("{origin}/{bucket}/{key}"),
    })
}
