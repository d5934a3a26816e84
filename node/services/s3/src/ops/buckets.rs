//! Buckets and their tags.
//!
//! A record is created before the store's bucket and deleted after it. So an interrupted call never
//! leaves a bucket without its owner, and a repeated call finishes it.

use std::collections::BTreeMap;

use api_s3::input::{header, set_header};
use api_s3::xml::{self, BUCKET_TAGS_MAX};
use api_s3::{Operation, errors};
use api_wire::error::ApiError;
use api_wire::protocol::Body;
use api_wire::tags::{self, Tags};
use http::{Response, StatusCode};
use node_core::service::Taggable;
use node_object_store::{self as store, found};
use serde_json::json;

use super::{S3Context, S3Reply, empty, listing, store_settings};
use crate::bucket::{self, GatewayBucket, OWNERSHIP};

pub(super) async fn create_bucket(cx: &S3Context<'_>, tags: Tags) -> S3Reply {
    let (wanted, name) = (&cx.bucket, &cx.bucket.name);
    let store = &*cx.objects.store;
    // The store is asked first. If the gateway created its bucket, the record is then visible.
    let is_stored = store::has_bucket(store, name).await?;
    match found(cx.objects.bucket(name).await)? {
        None if is_stored || cx.objects.is_reserved(name) => {
            let message = "The name is reserved, or the object store has such a bucket. An \
                           operator can give that to an account with `millrace bucket assign`.";
            return Err(ApiError::new(&errors::BUCKET_ALREADY_EXISTS, message));
        }
        None => {
            let ownership = header(&cx.request.head.headers, "x-amz-object-ownership");
            let settings = ownership.map(|given| (OWNERSHIP.to_owned(), json!(given).to_string()));
            wanted.register(cx.request, tags, BTreeMap::from_iter(settings)).await?;
        }
        Some(bucket) if bucket.owner != wanted.owner => return Err(bucket::name_taken()),
        Some(bucket) => {
            // In us-east-1, S3 lets an owner create a bucket again.
            let may_repeat = [&bucket.region, &wanted.region] == ["us-east-1"; 2];
            if is_stored && !may_repeat && !bucket.was_created_by(cx.request) {
                let message = "You already own this bucket.";
                return Err(ApiError::new(&errors::BUCKET_ALREADY_OWNED_BY_YOU, message));
            }
        }
    }
    if !is_stored {
        let created = cx.forward().await.map(drop);
        // A concurrent call may have been first.
        if created.is_err() && !store::has_bucket(store, name).await? {
            created?;
        }
    }
    let mut response = empty(StatusCode::OK);
    set_header(response.headers_mut(), "location", &format!("/{name}"))?;
    Ok(response)
}

pub(super) async fn head_bucket(cx: &S3Context<'_>) -> S3Reply {
    cx.forward().await?;
    let mut response = empty(StatusCode::OK);
    set_header(response.headers_mut(), "x-amz-bucket-region", &cx.bucket.region)?;
    Ok(response)
}

pub(super) async fn delete_bucket(cx: &S3Context<'_>) -> S3Reply {
    // SeaweedFS would delete the objects with their bucket.
    if let Some(is_empty) = found(listing::is_empty(cx).await)? {
        if !is_empty {
            let message = "The bucket you tried to delete is not empty";
            return Err(ApiError::new(&errors::BUCKET_NOT_EMPTY, message));
        }
        // SeaweedFS would apply the rules to the next bucket of this name.
        store_settings::delete_bucket_lifecycle(cx).await?;
        found(cx.forward().await)?;
    }
    cx.bucket.unregister(cx.request).await?;
    Ok(empty(StatusCode::NO_CONTENT))
}

pub(super) fn get_bucket_location(cx: &S3Context<'_>) -> Response<Body> {
    let region = Some(&cx.bucket.region).filter(|region| *region != "us-east-1");
    xml::reply("LocationConstraint", json!({"$text": region}))
}

pub(super) async fn list_buckets(cx: &S3Context<'_>) -> S3Reply {
    let owner = &cx.bucket.owner;
    let mut all = BTreeMap::new();
    cx.objects.catch_up().await?;
    cx.request.backend.catalog.read(|catalog| {
        for record in catalog.resources(&bucket::key(""), None) {
            let name = record.key.as_ref().map_or("", |key| &key.name);
            let bucket = GatewayBucket::summary(name, record);
            all.insert(name.to_owned(), (bucket, xml::time(record.created_ms)));
        }
    });
    let given = |name: &str| cx.input.parameters.get(name);
    let mut matching = all.values().filter(|(bucket, _)| {
        bucket.owner == *owner
            && !cx.objects.is_reserved(&bucket.name)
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

pub(super) fn get_bucket_tagging(cx: &S3Context<'_>) -> S3Reply {
    match cx.bucket.tags() {
        tags if tags.is_empty() => {
            Err(ApiError::new(&errors::NO_SUCH_TAG_SET, "The TagSet does not exist"))
        }
        tags => Ok(xml::reply("Tagging", xml::tagging(tags))),
    }
}

pub(super) fn list_tags_for_resource(cx: &S3Context<'_>) -> Response<Body> {
    let content = json!({"Tags": {"Tag": tags::to_list(cx.bucket.tags())}});
    xml::reply("ListTagsForResourceResult", content)
}

/// S3's operations replace all tags. Those of S3 Control add or remove some.
pub(super) async fn change_tags(cx: &S3Context<'_>, tags: Tags) -> S3Reply {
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
