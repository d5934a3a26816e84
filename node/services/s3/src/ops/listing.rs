//! The three listings of objects. All are made from the store's `ListObjects`.
//!
//! Policies see only the prefix, and SeaweedFS follows a marker out of it. So the gateway has its
//! own continuation tokens, passes on only markers inside the prefix, and filters the answer.

use api_s3::xml::{self, Listing, Page};
use api_s3::{Operation, errors, names};
use api_wire::error::ApiError;
use node_object_store::{self as store, StoreRequest};
use serde_json::json;

use super::{Context, Reply};

/// S3's limit and default.
const PAGE_LENGTH_MAX: usize = 1000;

pub(super) async fn list_objects(cx: &Context<'_>) -> Reply {
    let (operation, given) = (cx.input.operation, |name: &str| cx.input.parameters.get(name));
    let encode = |text: &String| match given("encoding-type") {
        Some(_) => names::encode_path(text),
        None => text.clone(),
    };
    let marker = ["marker", "start-after", "key-marker"].into_iter().find_map(given);
    let after = match given("continuation-token") {
        Some(token) => marker_in(token)?,
        None => marker.cloned().unwrap_or_default(),
    };
    let length = given("max-keys").and_then(|length| length.parse().ok());
    let length = PAGE_LENGTH_MAX.min(length.unwrap_or(usize::MAX));
    let page = read_page(cx, &after, length).await?;
    let prefixes = Vec::from_iter(page.prefixes.iter().map(|name| json!({"Prefix": encode(name)})));
    let (next, mut objects) = (page.next.as_ref(), Vec::new());
    for listed in &page.objects {
        let mut object = json!(listed);
        (object["Key"], object["StorageClass"]) = (json!(encode(&listed.key)), json!("STANDARD"));
        if operation != Operation::ListObjectsV2
            || given("fetch-owner").is_some_and(|is| is == "true")
        {
            object["Owner"] = json!({"ID": cx.bucket.owner});
        }
        if operation == Operation::ListObjectVersions {
            (object["VersionId"], object["IsLatest"]) = (json!("null"), json!(true));
        }
        objects.push(object);
    }
    let mut content = json!({
        "Name": cx.bucket.name, "Prefix": given("prefix").map(encode).unwrap_or_default(),
        "Delimiter": given("delimiter").map(encode), "EncodingType": given("encoding-type"),
        "MaxKeys": length, "IsTruncated": next.is_some(), "CommonPrefixes": prefixes,
    });
    match operation {
        Operation::ListObjectVersions => {
            content["KeyMarker"] = json!(marker.map(encode));
            content["NextKeyMarker"] = json!(next.map(encode));
            content["NextVersionIdMarker"] = json!(next.map(|_| "null"));
            content["Version"] = objects.into();
            return Ok(xml::reply("ListVersionsResult", content));
        }
        Operation::ListObjectsV2 => {
            content["KeyCount"] = json!(objects.len() + prefixes.len());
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

/// Whether the request's bucket has no objects.
pub(super) async fn is_empty(cx: &Context<'_>) -> Result<bool, ApiError> {
    let page = read_page(cx, "", 1).await?;
    Ok(page.objects.is_empty() && page.next.is_none())
}

fn marker_in(token: &str) -> Result<String, ApiError> {
    let marker = hex::decode(token).ok().and_then(|bytes| String::from_utf8(bytes).ok());
    let marker = marker.filter(|marker| !names::escapes(marker));
    marker.ok_or_else(|| errors::invalid_argument("The continuation token is invalid."))
}

async fn read_page(cx: &Context<'_>, after: &str, length: usize) -> Result<Page, ApiError> {
    let given = |name| cx.input.parameters.get(name).map_or("", String::as_str);
    let prefix = given("prefix");
    if length == 0 || (after > prefix && !after.starts_with(prefix)) {
        return Ok(Page::default());
    }
    let mut request = StoreRequest::new(Operation::ListObjects, &cx.bucket.name, "")
        .with("encoding-type", "url")
        .with("max-keys", length)
        .with("prefix", prefix)
        .with("delimiter", given("delimiter"))
        .with("marker", if after >= prefix { after } else { "" });
    request.parameters.retain(|_, value| !value.is_empty());
    let listing: Listing = store::ask(&*cx.objects.store, request).await?;
    let mut page = listing.page().ok_or_else(store::nonsense)?;
    let is_wanted = |name: &String| name.starts_with(prefix) && name != after;
    page.objects.retain(|object| is_wanted(&object.key));
    page.prefixes.retain(is_wanted);
    if !page.next.iter().all(is_wanted) {
        return Err(store::nonsense());
    }
    Ok(page)
}
