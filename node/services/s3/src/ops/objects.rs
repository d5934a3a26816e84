//! The operations on objects that the gateway does not just pass on.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use api_s3::form::UploadForm;
use api_s3::input::{header, set_header};
use api_s3::payload::UPLOAD_BYTES_MAX;
use api_s3::routes::{ENCRYPTION, STORAGE_CLASS, VERSION_ID};
use api_s3::xml::{self, Completion};
use api_s3::{Operation, errors, names, versions};
use api_wire::error::{self, ApiError};
use api_wire::protocol::{Body, ByteStream};
use api_wire::tags::Tags;
use futures::{StreamExt, TryStreamExt, stream};
use http::header::CONTENT_LENGTH;
use http::{HeaderMap, StatusCode};
use node_object_store::{self as store, StoreRequest};
use serde_json::{Value, json};

use super::{S3Context, S3Reply, Verdicts, empty};
use crate::transfer::{BodyChecksums, BodyPieces};

/// A body up to this size is verified before the store is called. An empty one must be, because
/// it has no last piece to withhold.
const SMALL_BYTES: usize = 64 << 10;

/// Also `UploadPart`.
pub(super) async fn put_object(
    cx: &S3Context<'_>,
    data: ByteStream,
    length: Option<u64>,
    checksums: BodyChecksums,
) -> S3Reply {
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
    cx: &S3Context<'_>,
    form: &UploadForm,
    sizes: RangeInclusive<u64>,
    file: BodyPieces<'_>,
) -> S3Reply {
    let (input, location) = (cx.input, location(cx)?);
    let redirect = form.0.get("success_action_redirect").or(form.0.get("redirect"));
    // S3 ignores a URL that it cannot read.
    let redirect = redirect.filter(|url| url.parse::<http::Uri>().is_ok());
    let stored =
        cx.objects.upload(cx.cause(), &input.key, input.headers.clone(), sized(file, sizes));
    let stored = stored.await?;
    let etag = format!("\"{}\"", stored.etag);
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
    describe_write(response.headers_mut(), &stored.headers);
    Ok(response)
}

/// Fails unless the file has one of these sizes.
fn sized(file: BodyPieces<'_>, sizes: RangeInclusive<u64>) -> BodyPieces<'_> {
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
pub(super) async fn get_object(cx: &S3Context<'_>) -> S3Reply {
    let mut request = cx.for_store(Body::default());
    let (overrides, own): (BTreeMap<_, _>, BTreeMap<_, _>) =
        std::mem::take(&mut request.parameters)
            .into_iter()
            .partition(|(name, _)| name.starts_with("response-"));
    request.parameters = own;
    let mut response = cx.objects.store.call(request).await?;
    for (name, value) in overrides {
        set_header(response.headers_mut(), name.trim_start_matches("response-"), &value)?;
    }
    Ok(response)
}

pub(super) async fn put_object_tagging(cx: &S3Context<'_>, tags: Tags) -> S3Reply {
    cx.write(Body::Whole(xml::document("Tagging", &xml::tagging(tags)))).await
}

pub(super) async fn copy_object(cx: &S3Context<'_>) -> S3Reply {
    let (input, given) = (cx.input, &cx.request.head.headers);
    let is_onto_itself = input.source.as_ref().is_some_and(|source| {
        source.bucket == input.bucket && source.key == input.key && source.version.is_none()
    });
    let changes = header(given, "x-amz-metadata-directive") == Some("REPLACE")
        || given.contains_key(ENCRYPTION)
        || given.contains_key(STORAGE_CLASS);
    if is_onto_itself && !changes {
        return Err(errors::invalid_request(
            "This copy request is illegal because it is trying to copy an object to itself without \
             changing the object's metadata, storage class, website redirect location or \
             encryption attributes.",
        ));
    }
    cx.write(Body::default()).await
}

/// Streams the part through this node. SeaweedFS's own copy would neither decrypt the source nor
/// encrypt the part, and so damage the object without an error.
pub(super) async fn upload_part_copy(cx: &S3Context<'_>) -> S3Reply {
    let (input, store) = (cx.input, &cx.objects.store);
    let source = input.source.as_ref().ok_or_else(error::internal_failure)?;
    let mut get = StoreRequest::new(Operation::GetObject, &source.bucket, &source.key)
        .of_version(source.version.as_deref());
    for name in input.headers.keys() {
        if let Some(own) = name.as_str().strip_prefix("x-amz-copy-source-") {
            set_header(&mut get.headers, own, header(&input.headers, name).unwrap_or_default())?;
        }
    }
    let has_range = get.headers.contains_key("range");
    let (head, mut body) = store.call(get).await?.into_parts();
    match head.status {
        StatusCode::NOT_MODIFIED => return Err(errors::precondition_failed()),
        StatusCode::OK if has_range => return Err(errors::invalid_range()),
        _ => {}
    }
    let length = header(&head.headers, CONTENT_LENGTH).and_then(|text| text.parse::<u64>().ok());
    let length = length.ok_or_else(store::nonsense)?;
    if length > UPLOAD_BYTES_MAX {
        return Err(errors::entity_too_large());
    }
    if length <= SMALL_BYTES as u64 {
        body = Body::Whole(body.read(SMALL_BYTES).await?);
    }
    let mut put = StoreRequest::new(Operation::UploadPart, &input.bucket, &input.key);
    (put.parameters, put.body) = (input.parameters.clone(), body);
    put.headers.insert(CONTENT_LENGTH, length.into());
    let response = store.call(put).await?;
    let etag = format!("\"{}\"", store::etag(&response).ok_or_else(store::nonsense)?);
    let now = xml::time(cx.request.backend.env.clock.now().0);
    let mut reply = xml::reply("CopyPartResult", json!({"ETag": etag, "LastModified": now}));
    describe_write(reply.headers_mut(), response.headers());
    if let Some(id) = store::version(&head.headers) {
        set_header(reply.headers_mut(), "x-amz-copy-source-version-id", &id)?;
    }
    Ok(reply)
}

pub(super) async fn delete_objects(
    cx: &S3Context<'_>,
    mut keys: Verdicts,
    is_quiet: bool,
) -> S3Reply {
    let mut has_versions = None;
    for (object, verdict) in &mut keys {
        let id = object.version.as_deref();
        if verdict.is_ok() && id.is_some_and(|id| id != versions::NULL) {
            // The ids are well-formed, so the first one answers for all.
            if has_versions.is_none() {
                has_versions = Some(cx.objects.check_version(&cx.bucket.name, id).await);
            }
            *verdict = has_versions.clone().unwrap_or(Ok(()));
        }
    }
    let mut requests = Vec::new();
    for (object, _) in keys.iter().filter(|(_, verdict)| verdict.is_ok()) {
        let request = StoreRequest::new(Operation::DeleteObject, &cx.bucket.name, &object.key);
        requests.push(request.of_version(object.version.as_deref()));
    }
    let mut outcomes = cx.objects.write(cx.cause(), requests).await?.into_iter();
    let (mut deleted, mut failed) = (Vec::new(), Vec::new());
    for (object, verdict) in keys {
        let mut entry = json!({"Key": object.key, "VersionId": object.version});
        match verdict.and_then(|()| outcomes.next().ok_or_else(error::internal_failure)?) {
            Ok(_) if is_quiet => {}
            Ok(response) => {
                if header(response.headers(), "x-amz-delete-marker") == Some("true") {
                    entry["DeleteMarker"] = json!(true);
                    entry["DeleteMarkerVersionId"] = json!(store::version(response.headers()));
                }
                deleted.push(entry);
            }
            Err(error) => {
                entry["Code"] = json!(error.spec().query_code);
                entry["Message"] = json!(error.message());
                failed.push(entry);
            }
        }
    }
    Ok(xml::reply("DeleteResult", json!({"Deleted": deleted, "Error": failed})))
}

/// The store's document would have the store's own URL.
pub(super) async fn complete_multipart_upload(
    cx: &S3Context<'_>,
    completion: Completion,
) -> S3Reply {
    let location = location(cx)?;
    let response = cx.write(completion.body()).await?;
    let etag = format!("\"{}\"", store::etag(&response).ok_or_else(store::nonsense)?);
    let mut reply = xml::reply("CompleteMultipartUploadResult", created(cx, &location, &etag));
    describe_write(reply.headers_mut(), response.headers());
    Ok(reply)
}

/// Passes on what the store has said about a new object.
fn describe_write(reply: &mut HeaderMap, of_store: &HeaderMap) {
    for name in [ENCRYPTION, VERSION_ID] {
        if let Some(value) = of_store.get(name) {
            reply.insert(name, value.clone());
        }
    }
}

fn created(cx: &S3Context<'_>, location: &str, etag: &str) -> Value {
    json!({"Location": location, "Bucket": cx.input.bucket, "Key": cx.input.key, "ETag": etag})
}

/// The object's URL.
fn location(cx: &S3Context<'_>) -> Result<String, ApiError> {
    let origin = cx.request.endpoint()?.to_string();
    let origin = Vec::from_iter(origin.split('/').take(3)).join("/");
    let (bucket, key) = (&cx.input.bucket, names::encode_path(&cx.input.key));
    Ok(if cx.input.is_virtual_host && origin.contains(&format!("//{bucket}.")) {
        format!("{origin}/{key}")
    } else {
        format!("{origin}/{bucket}/{key}")
    })
}
