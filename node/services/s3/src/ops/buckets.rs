//! Buckets and their tags.
//!
//! A record is created before the store's bucket and deleted after it. So an interrupted call never
//! leaves a bucket without its owner, and a repeated call finishes it.

use std::collections::BTreeMap;

use api_s3::input::set_header;
use api_s3::xml::{self, BUCKET_TAGS_MAX};
use api_s3::{Operation, errors};
use api_wire::error::ApiError;
use api_wire::protocol::Body;
use api_wire::tags::{self, Tags};
use api_wire::types::AccountId;
use http::{Response, StatusCode};
use node_core::service::Taggable;
use node_core::service::client::unexpected_reply;
use node_object_store::{self as store, StoreRequest, found};
use raft::command::catalog::{CatalogAnswer, CatalogOp, RejectionReason};
use serde::Deserialize;
use serde_json::json;

use super::{Context, Reply, empty, listing};
use crate::bucket::{self, Bucket};

pub(super) async fn create_bucket(cx: &Context<'_>, tags: Tags) -> Reply {
    let (wanted, name) = (&cx.bucket, &cx.bucket.name);
    let existing = found(cx.objects.bucket(name).await)?;
    if existing.as_ref().is_some_and(|bucket| bucket.owner != wanted.owner) {
        return Err(bucket::name_taken());
    }
    wanted.register(cx.request, tags).await?;
    let store = &*cx.objects.store;
    if !store::has_bucket(store, name).await? {
        let created = cx.forward().await.map(drop);
        // A concurrent call may have been first.
        if created.is_err() && !store::has_bucket(store, name).await? {
            created?;
        }
    } else if let Some(bucket) = existing.filter(|bucket| bucket.record.is_some())
        // In us-east-1, S3 lets an owner create a bucket again.
        && [&bucket.region, &wanted.region] != ["us-east-1"; 2]
        && !bucket.was_created_by(cx.request)
    {
        return Err(ApiError::new(
            &errors::BUCKET_ALREADY_OWNED_BY_YOU,
            "You already own this bucket.",
        ));
    }
    let mut response = empty(StatusCode::OK);
    set_header(response.headers_mut(), "location", &format!("/{name}"))?;
    Ok(response)
}

pub(super) async fn head_bucket(cx: &Context<'_>) -> Reply {
    cx.forward().await?;
    let mut response = empty(StatusCode::OK);
    set_header(response.headers_mut(), "x-amz-bucket-region", &cx.bucket.region)?;
    Ok(response)
}

pub(super) async fn delete_bucket(cx: &Context<'_>) -> Reply {
    // SeaweedFS would delete the objects with their bucket.
    if let Some(is_empty) = found(listing::is_empty(cx).await)? {
        if !is_empty {
            return Err(ApiError::new(&errors::BUCKET_NOT_EMPTY, "The bucket is not empty."));
        }
        found(cx.forward().await)?;
    }
    if cx.bucket.record.is_some() {
        let delete = CatalogOp::DeleteResource(bucket::key(&cx.bucket.name));
        if let CatalogAnswer::Rejected(why) = cx.request.catalog_answer(delete).await?
            && why.reason() != RejectionReason::NoSuchResource
        {
            return Err(unexpected_reply(&why));
        }
    }
    Ok(empty(StatusCode::NO_CONTENT))
}

pub(super) fn get_bucket_location(cx: &Context<'_>) -> Response<Body> {
    let region = Some(&cx.bucket.region).filter(|region| *region != "us-east-1");
    xml::reply("LocationConstraint", json!({"$text": region}))
}

pub(super) async fn list_buckets(cx: &Context<'_>) -> Reply {
    let owner = &cx.bucket.owner;
    let mut all = BTreeMap::new();
    if owner == AccountId::default_account().as_str() {
        let request = StoreRequest::new(Operation::ListBuckets, "", "");
        let listing: Listing = store::ask(&*cx.objects.store, request).await?;
        for Listed { name, creation_date } in listing.buckets.bucket {
            all.insert(name.clone(), (Bucket::summary(&name, None), creation_date));
        }
    }
    cx.request.catch_up().await?;
    cx.request.backend.catalog.read(|catalog| {
        for record in catalog.resources(&bucket::key(""), None) {
            let name = record.key.as_ref().map_or("", |key| &key.name);
            let bucket = Bucket::summary(name, Some(record));
            all.insert(name.to_owned(), (bucket, xml::time(record.created_ms)));
        }
    });
    let given = |name: &str| cx.input.parameters.get(name);
    let mut matching = all.values().filter(|(bucket, _)| {
        bucket.owner == *owner
            && Some(&bucket.name) >= given("continuation-token")
            && given("prefix").is_none_or(|prefix| bucket.name.starts_with(prefix))
            && given("bucket-region").is_none_or(|region| bucket.region == *region)
    });
    let count = given("max-buckets").and_then(|count| count.parse().ok()).unwrap_or(10_000);
    let page = Vec::from_iter(matching.by_ref().take(count).map(|(bucket, created)| {
        json!({"Name": bucket.name, "BucketRegion": bucket.region, "CreationDate": created})
    }));
    let content = json!({
        "Buckets": {"Bucket": page},
        "Owner": {"ID": owner},
        "Prefix": given("prefix"),
        "ContinuationToken": matching.next().map(|(bucket, _)| &bucket.name),
    });
    Ok(xml::reply("ListAllMyBucketsResult", content))
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Listing {
    buckets: List,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct List {
    #[serde(default)]
    bucket: Vec<Listed>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Listed {
    name: String,
    creation_date: String,
}

pub(super) fn get_bucket_tagging(cx: &Context<'_>) -> Reply {
    match cx.bucket.tags() {
        tags if tags.is_empty() => {
            Err(ApiError::new(&errors::NO_SUCH_TAG_SET, "The bucket has no tags."))
        }
        tags => Ok(xml::reply("Tagging", xml::tagging(tags))),
    }
}

pub(super) fn list_tags_for_resource(cx: &Context<'_>) -> Response<Body> {
    let content = json!({"Tags": {"Tag": tags::to_list(cx.bucket.tags())}});
    xml::reply("ListTagsForResourceResult", content)
}

/// S3's operations replace all tags. Those of S3 Control add or remove some.
pub(super) async fn change_tags(cx: &Context<'_>, tags: Tags) -> Reply {
    cx.bucket.register(cx.request, Tags::new()).await?;
    let tag_keys: Vec<String> = match cx.input.operation {
        Operation::TagResource => Vec::new(),
        Operation::UntagResource => cx.input.values("tagKeys").map(str::to_owned).collect(),
        _ => cx.bucket.tags().into_keys().filter(|key| !tags.contains_key(key)).collect(),
    };
    let taggable = || Taggable {
        key: bucket::key(&cx.bucket.name),
        tags_max: BUCKET_TAGS_MAX as u32,
        too_many: xml::too_many_tags(BUCKET_TAGS_MAX),
        missing: errors::no_such_bucket(),
    };
    if !tag_keys.is_empty() {
        taggable().untag(cx.request, tag_keys).await?;
    }
    if !tags.is_empty() {
        taggable().tag(cx.request, tags).await?;
    }
    Ok(empty(StatusCode::NO_CONTENT))
}
