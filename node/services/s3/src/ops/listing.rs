//! The listings. Those of objects are made from the store's `ListObjects`, and so is that of
//! versions in a bucket that has never kept any.
//!
//! Policies see only the prefix, and SeaweedFS follows a marker out of it. So the gateway has its
//! own continuation tokens, passes on only markers inside the prefix, and filters the answer.

use api_s3::versions::{self, ListedVersion, VersionListing, VersionPage};
use api_s3::xml::{self, Listing, ObjectPage};
use api_s3::{Operation, errors, names};
use api_wire::error::ApiError;
use node_object_store::{self as store, StoreRequest};
use serde_json::{Value, json};

use super::{S3Context, S3Reply};

/// S3's limit and default.
const PAGE_LENGTH_MAX: usize = 1000;

pub(super) async fn list_objects(cx: &S3Context<'_>) -> S3Reply {
    let (operation, given) = (cx.input.operation, |name: &str| cx.input.parameters.get(name));
    let encode = |text: &String| encoded(cx, text);
    let marker = ["marker", "start-after", "key-marker"].into_iter().find_map(given);
    let after = match given("continuation-token") {
        Some(token) => marker_in(token)?,
        None => marker.cloned().unwrap_or_default(),
    };
    let length = given("max-keys").and_then(|length| length.parse().ok());
    let length = PAGE_LENGTH_MAX.min(length.unwrap_or(usize::MAX));
    if operation == Operation::ListObjectVersions && has_versions(cx).await? {
        return list_versions(cx, &after, length).await;
    }
    let page = read_page(cx, &after, length).await?;
    let (next, mut objects) = (page.next.as_ref(), Vec::new());
    for listed in &page.objects {
        let mut object = json!(listed);
        object["Key"] = json!(encode(&listed.key));
        if operation != Operation::ListObjectsV2
            || given("fetch-owner").is_some_and(|is| is == "true")
        {
            object["Owner"] = json!({"ID": cx.bucket.owner});
        }
        if operation == Operation::ListObjectVersions {
            (object["VersionId"], object["IsLatest"]) = (json!(versions::NULL), json!(true));
        }
        objects.push(object);
    }
    let mut content = frame(cx, length, &page.prefixes, next.is_some());
    match operation {
        Operation::ListObjectVersions => {
            content["NextKeyMarker"] = json!(next.map(encode));
            content["NextVersionIdMarker"] = json!(next.map(|_| versions::NULL));
            content["Version"] = objects.into();
            return Ok(xml::reply("ListVersionsResult", content));
        }
        Operation::ListObjectsV2 => {
            content["KeyCount"] = json!(objects.len() + page.prefixes.len());
            content["StartAfter"] = json!(marker.map(encode));
            content["ContinuationToken"] = json!(given("continuation-token"));
            content["NextContinuationToken"] = json!(next.map(hex::encode));
        }
        _ => {
            content["Marker"] = json!(marker.map(encode).unwrap_or_default());
            content["NextMarker"] = json!(next.map(encode));
        }
    }
    content["Contents"] = objects.into();
    Ok(xml::reply("ListBucketResult", content))
}

async fn list_versions(cx: &S3Context<'_>, after: &str, length: usize) -> S3Reply {
    let page = read_versions(cx, after, length).await?;
    let show = |listed: &ListedVersion| {
        let mut version = json!(listed);
        version["Key"] = json!(encoded(cx, &listed.key));
        version["Owner"] = json!({"ID": cx.bucket.owner});
        version
    };
    let mut content = frame(cx, length, &page.prefixes, page.next.is_some());
    content["Version"] = page.versions.iter().map(show).collect();
    content["DeleteMarker"] = page.markers.iter().map(show).collect();
    if let Some((key, id)) = &page.next {
        content["NextKeyMarker"] = json!(encoded(cx, key));
        content["NextVersionIdMarker"] = json!((!id.is_empty()).then_some(id));
    }
    Ok(xml::reply("ListVersionsResult", content))
}

pub(super) async fn list_multipart_uploads(cx: &S3Context<'_>) -> S3Reply {
    let prefix = parameter(cx, "prefix");
    if cx.objects.can_hold_below(&cx.bucket.name, prefix).await? {
        return cx.forward().await;
    }
    let content = json!({"Bucket": cx.bucket.name, "Prefix": prefix, "IsTruncated": false});
    Ok(xml::reply("ListMultipartUploadsResult", content))
}

/// Whether the request's bucket has no objects, old versions or delete markers.
pub(super) async fn is_empty(cx: &S3Context<'_>) -> Result<bool, ApiError> {
    if has_versions(cx).await? {
        let page = read_versions(cx, "", 1).await?;
        return Ok(page.versions.is_empty() && page.markers.is_empty() && page.next.is_none());
    }
    let page = read_page(cx, "", 1).await?;
    Ok(page.objects.is_empty() && page.next.is_none())
}

async fn has_versions(cx: &S3Context<'_>) -> Result<bool, ApiError> {
    Ok(store::versioning(&*cx.objects.store, &cx.bucket.name).await?.is_some())
}

/// The members that all listings of objects have.
fn frame(cx: &S3Context<'_>, length: usize, prefixes: &[String], is_truncated: bool) -> Value {
    let given = |name: &str| cx.input.parameters.get(name).map(|text| encoded(cx, text));
    let prefixes = Vec::from_iter(prefixes.iter().map(|name| json!({"Prefix": encoded(cx, name)})));
    json!({
        "Name": cx.bucket.name, "Prefix": given("prefix").unwrap_or_default(),
        "Delimiter": given("delimiter"), "EncodingType": given("encoding-type"),
        "KeyMarker": given("key-marker"), "VersionIdMarker": given("version-id-marker"),
        "MaxKeys": length, "IsTruncated": is_truncated, "CommonPrefixes": prefixes,
    })
}

fn encoded(cx: &S3Context<'_>, name: &str) -> String {
    if parameter(cx, "encoding-type").is_empty() {
        name.to_owned()
    } else {
        names::encode_path(name)
    }
}

fn parameter<'a>(cx: &S3Context<'a>, name: &str) -> &'a str {
    cx.input.parameters.get(name).map_or("", String::as_str)
}

fn marker_in(token: &str) -> Result<String, ApiError> {
    let marker = hex::decode(token).ok().and_then(|bytes| String::from_utf8(bytes).ok());
    let marker = marker.filter(|marker| !names::escapes(marker));
    marker.ok_or_else(|| errors::invalid_argument("The continuation token is invalid."))
}

/// The store's request for a page, unless the page must be empty.
async fn page_request(
    cx: &S3Context<'_>,
    operation: Operation,
    after: &str,
    length: usize,
) -> Result<Option<StoreRequest>, ApiError> {
    let prefix = parameter(cx, "prefix");
    if length == 0
        || (after > prefix && !after.starts_with(prefix))
        || !cx.objects.can_hold_below(&cx.bucket.name, prefix).await?
    {
        return Ok(None);
    }
    let mut request = StoreRequest::new(operation, &cx.bucket.name, "")
        .with("encoding-type", "url")
        .with("max-keys", length)
        .with("prefix", prefix)
        .with("delimiter", parameter(cx, "delimiter"));
    if after >= prefix && !after.is_empty() {
        request = if operation == Operation::ListObjects {
            request.with("marker", after)
        } else {
            let id = parameter(cx, "version-id-marker");
            request.with("key-marker", after).with("version-id-marker", id)
        };
    }
    request.parameters.retain(|_, value| !value.is_empty());
    Ok(Some(request))
}

async fn read_page(cx: &S3Context<'_>, after: &str, length: usize) -> Result<ObjectPage, ApiError> {
    let Some(request) = page_request(cx, Operation::ListObjects, after, length).await? else {
        return Ok(ObjectPage::default());
    };
    let listing: Listing = store::request_document(&*cx.objects.store, request).await?;
    let mut page = listing.page().ok_or_else(store::nonsense)?;
    let is_wanted = |name: &String| name.starts_with(parameter(cx, "prefix")) && name != after;
    page.objects.retain(|object| is_wanted(&object.key));
    page.prefixes.retain(is_wanted);
    if !page.next.iter().all(is_wanted) {
        return Err(store::nonsense());
    }
    Ok(page)
}

async fn read_versions(
    cx: &S3Context<'_>,
    after: &str,
    length: usize,
) -> Result<VersionPage, ApiError> {
    let Some(request) = page_request(cx, Operation::ListObjectVersions, after, length).await?
    else {
        return Ok(VersionPage::default());
    };
    let listing: VersionListing = store::request_document(&*cx.objects.store, request).await?;
    let mut page = listing.page().ok_or_else(store::nonsense)?;
    let prefix = parameter(cx, "prefix");
    page.versions.retain(|version| version.key.starts_with(prefix));
    page.markers.retain(|marker| marker.key.starts_with(prefix));
    page.prefixes.retain(|name| name.starts_with(prefix) && name != after);
    let given = (after, parameter(cx, "version-id-marker"));
    match &page.next {
        Some((key, id)) if !key.starts_with(prefix) || (key.as_str(), id.as_str()) == given => {
            Err(store::nonsense())
        }
        _ => Ok(page),
    }
}
