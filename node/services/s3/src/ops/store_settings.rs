//! The settings that the store carries out: versioning, default encryption and the lifecycle.
//!
//! A store that lacks one rejects it, and reads then show a bucket that does not have it.

use api_s3::input::set_header;
use api_s3::lifecycle::Lifecycle;
use api_s3::routes::TRANSITION_SIZE;
use api_s3::settings::{self, Versioning};
use api_s3::{Operation, errors, names, xml};
use api_wire::error::ApiError;
use api_wire::protocol::Body;
use http::{Response, StatusCode};
use node_object_store::{self as store, StoreRequest};
use serde_json::{Value, json};

use super::{S3Context, S3Reply, empty};
use crate::bucket::{ENCRYPTION, VERSIONING};

/// Enough for 1,000 rules.
const LIFECYCLE_BYTES_MAX: usize = 1 << 20;

pub(super) async fn get_bucket_versioning(cx: &S3Context<'_>) -> S3Reply {
    let mut shown: Versioning = cx.bucket.setting(VERSIONING).unwrap_or_default();
    let status = store::versioning(&*cx.objects.store, &cx.bucket.name).await?;
    if status.is_some() || shown.is_enabled() {
        shown.status = status;
    }
    Ok(xml::reply("VersioningConfiguration", json!(shown)))
}

pub(super) async fn put_bucket_versioning(cx: &S3Context<'_>, document: &[u8]) -> S3Reply {
    const SETTING: &str = "versioning, so Status cannot be Enabled";
    let (wanted, store) = (Versioning::parse(document)?, &*cx.objects.store);
    // `Suspended` is already true of a bucket that has never kept versions.
    if wanted.is_enabled() || store::versioning(store, &cx.bucket.name).await?.is_some() {
        let body = xml::reply("VersioningConfiguration", json!({"Status": wanted.status}));
        configure(cx, body.into_body(), SETTING).await?;
        if store::versioning(store, &cx.bucket.name).await? != wanted.status {
            return Err(errors::store_failed("it does not show the new versioning"));
        }
    }
    cx.keep(VERSIONING, json!(wanted)).await
}

pub(super) async fn get_bucket_encryption(cx: &S3Context<'_>) -> S3Reply {
    let message = "The server side encryption configuration was not found";
    match (cx.forward().await, cx.bucket.setting::<Value>(ENCRYPTION)) {
        (Err(error), _) if !error.is(&errors::NOT_IMPLEMENTED) => Err(error),
        (_, Some(given)) => Ok(xml::reply("ServerSideEncryptionConfiguration", given)),
        (Ok(of_store), None) => Ok(of_store),
        (Err(_), None) => Err(ApiError::new(&errors::NO_ENCRYPTION, message)),
    }
}

pub(super) async fn put_bucket_encryption(cx: &S3Context<'_>, document: &[u8]) -> S3Reply {
    let given = settings::encryption(document)?;
    let body = xml::reply("ServerSideEncryptionConfiguration", settings::default_encryption());
    configure(cx, body.into_body(), "default encryption").await?;
    cx.keep(ENCRYPTION, given).await
}

pub(super) async fn delete_bucket_encryption(cx: &S3Context<'_>) -> S3Reply {
    remove(cx, Operation::GetBucketEncryption, Operation::DeleteBucketEncryption).await?;
    cx.bucket.set(cx.request, &[(ENCRYPTION, String::new())], &|_| Ok(())).await?;
    Ok(empty(StatusCode::NO_CONTENT))
}

pub(super) async fn get_lifecycle(cx: &S3Context<'_>) -> S3Reply {
    let missing =
        || ApiError::new(&errors::NO_LIFECYCLE, "The lifecycle configuration does not exist");
    let (head, body) = match cx.forward().await {
        Err(error) if error.is(&errors::NOT_IMPLEMENTED) => return Err(missing()),
        answer => answer?.into_parts(),
    };
    let document = body.read(LIFECYCLE_BYTES_MAX).await.map_err(|_| store::nonsense())?;
    // SeaweedFS shows a deleted lifecycle as one without rules.
    if !Lifecycle::has_rules(&document).ok_or_else(store::nonsense)? {
        return Err(missing());
    }
    let mut response = Response::from_parts(head, Body::Whole(document));
    // Terraform waits until it sees this default.
    if !response.headers().contains_key(TRANSITION_SIZE) {
        set_header(response.headers_mut(), TRANSITION_SIZE, "all_storage_classes_128K")?;
    }
    Ok(response)
}

pub(super) async fn put_lifecycle(cx: &S3Context<'_>, document: &[u8]) -> S3Reply {
    const SETTING: &str = "this LifecycleConfiguration";
    let lifecycle = Lifecycle::parse(document)?;
    for prefix in lifecycle.prefixes() {
        if names::escapes(prefix) || !cx.objects.can_hold_below(&cx.bucket.name, prefix).await? {
            return Err(errors::invalid_argument("No key in this store can have a rule's Prefix."));
        }
    }
    let _lock = cx.objects.lock_lifecycles().await?;
    // SeaweedFS goes on expiring objects by a rule that was replaced, until the whole lifecycle is
    // deleted. The first call makes sure that the store accepts the new one.
    configure(cx, lifecycle.body(), SETTING).await?;
    remove_lifecycle(cx).await?;
    configure(cx, lifecycle.body(), SETTING).await?;
    Ok(empty(StatusCode::OK))
}

pub(super) async fn delete_bucket_lifecycle(cx: &S3Context<'_>) -> S3Reply {
    let _lock = cx.objects.lock_lifecycles().await?;
    remove_lifecycle(cx).await?;
    Ok(empty(StatusCode::NO_CONTENT))
}

async fn remove_lifecycle(cx: &S3Context<'_>) -> Result<(), ApiError> {
    remove(cx, Operation::GetBucketLifecycleConfiguration, Operation::DeleteBucketLifecycle).await
}

/// Sends the request's operation with a document. `setting` is the object of a sentence.
async fn configure(cx: &S3Context<'_>, document: Body, setting: &str) -> Result<(), ApiError> {
    let request = cx.for_store(document);
    match cx.objects.store.call(request).await {
        Err(error) if error.is(&errors::NOT_IMPLEMENTED) => {
            let message = format!("The object store does not support {setting}.");
            Err(ApiError::new(&errors::NOT_IMPLEMENTED, message))
        }
        answer => answer.map(drop),
    }
}

/// Deletes a setting if the store shows it.
async fn remove(cx: &S3Context<'_>, get: Operation, delete: Operation) -> Result<(), ApiError> {
    let absent = [&errors::NOT_IMPLEMENTED, &errors::NO_ENCRYPTION, &errors::NO_LIFECYCLE];
    for operation in [get, delete] {
        match cx.objects.store.call(StoreRequest::new(operation, &cx.bucket.name, "")).await {
            Err(error) if absent.iter().any(|spec| error.is(spec)) => break,
            answer => drop(answer?),
        }
    }
    Ok(())
}
