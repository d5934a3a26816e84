//! The handlers. Their requests are valid, authorized and admitted.

use std::ops::RangeInclusive;

use api_s3::Operation;
use api_s3::form::UploadForm;
use api_s3::input::S3Input;
use api_s3::xml::{self, BUCKET_TAGS_MAX, Completion, Deletion, OBJECT_TAGS_MAX};
use api_wire::error::{self, ApiError};
use api_wire::protocol::{Body, ByteStream};
use api_wire::tags::Tags;
use api_wire::types::Region;
use bytes::Bytes;
use http::{Response, StatusCode};
use node_core::service::ServiceRequest;
use node_object_store::StoreRequest;
use serde_json::Value;

use crate::bucket::{GatewayBucket, OWNERSHIP, PUBLIC_ACCESS_BLOCK};
use crate::events::{WriteCause, configure};
use crate::objects::GatewayObjects;
use crate::transfer::{BodyChecksums, BodyPieces};

mod access;
mod buckets;
mod listing;
mod objects;
mod store_settings;

/// The largest document that is parsed on a runtime thread.
const INLINE_BYTES_MAX: usize = 32 << 10;

pub(crate) type S3Reply = Result<Response<Body>, ApiError>;
/// Objects, each with the reason why it may not be deleted.
type Verdicts = Vec<(Deletion, Result<(), ApiError>)>;

/// A handler's view of a request.
pub(crate) struct S3Context<'a> {
    pub(crate) request: &'a ServiceRequest<'a>,
    pub(crate) objects: &'a GatewayObjects,
    pub(crate) input: &'a S3Input,
    /// For `CreateBucket` and `ListBuckets`, it has the caller's account and the requested region.
    pub(crate) bucket: GatewayBucket,
}

/// What a request's body holds.
pub(crate) enum RequestContent<'a> {
    /// An object or a part, with its declared length.
    Data(ByteStream, Option<u64>, BodyChecksums),
    /// A form, its file's allowed size in bytes, and the file.
    File(UploadForm, RangeInclusive<u64>, BodyPieces<'a>),
    NewBucket(Option<Region>, Tags),
    Tags(Tags),
    Parts(Completion),
    Deletions {
        keys: Verdicts,
        is_quiet: bool,
    },
    /// A document that its handler parses, or nothing.
    Other(Bytes),
}

impl RequestContent<'static> {
    /// Parses a document. A large one would block a runtime thread.
    pub(crate) async fn of(operation: Operation, document: Bytes) -> Result<Self, ApiError> {
        if document.len() <= INLINE_BYTES_MAX {
            return RequestContent::parse(operation, document);
        }
        let parsing =
            tokio::task::spawn_blocking(move || RequestContent::parse(operation, document));
        parsing.await.map_err(|_| error::internal_failure())?
    }

    fn parse(operation: Operation, document: Bytes) -> Result<Self, ApiError> {
        Ok(match operation {
            Operation::CreateBucket => {
                let (region, tags) = xml::bucket_configuration(&document)?;
                RequestContent::NewBucket(region, tags)
            }
            Operation::PutBucketTagging | Operation::TagResource => {
                RequestContent::Tags(xml::tags(&document, BUCKET_TAGS_MAX)?)
            }
            Operation::PutObjectTagging => {
                RequestContent::Tags(xml::tags(&document, OBJECT_TAGS_MAX)?)
            }
            Operation::DeleteObjects => {
                let (keys, is_quiet) = xml::deletions(&document)?;
                let keys = keys.into_iter().map(|key| (key, Ok(()))).collect();
                RequestContent::Deletions { keys, is_quiet }
            }
            Operation::CompleteMultipartUpload => {
                RequestContent::Parts(Completion::parse(&document)?)
            }
            _ => RequestContent::Other(document),
        })
    }
}

impl RequestContent<'_> {
    pub(crate) fn tags(&self) -> Tags {
        match self {
            RequestContent::NewBucket(_, tags) | RequestContent::Tags(tags) => tags.clone(),
            _ => Tags::new(),
        }
    }

    fn document(&self) -> Bytes {
        match self {
            RequestContent::Other(document) => document.clone(),
            _ => Bytes::new(),
        }
    }
}

pub(crate) async fn execute(cx: &S3Context<'_>, content: RequestContent<'_>) -> S3Reply {
    use Operation::*;
    cx.check_names().await?;
    let (tags, document) = (content.tags(), content.document());
    match (cx.input.operation, content) {
        (ListBuckets, _) => buckets::list_buckets(cx).await,
        (CreateBucket, _) => buckets::create_bucket(cx, tags).await,
        (HeadBucket, _) => buckets::head_bucket(cx).await,
        (DeleteBucket, _) => buckets::delete_bucket(cx).await,
        (GetBucketLocation, _) => Ok(buckets::get_bucket_location(cx)),
        (GetBucketTagging, _) => buckets::get_bucket_tagging(cx),
        (ListTagsForResource, _) => Ok(buckets::list_tags_for_resource(cx)),
        (PutBucketTagging | DeleteBucketTagging | TagResource | UntagResource, _) => {
            buckets::change_tags(cx, tags).await
        }
        (GetBucketNotificationConfiguration, _) => {
            Ok(configure::get_bucket_notification_configuration(&cx.bucket))
        }
        (PutBucketNotificationConfiguration, _) => {
            configure::put_bucket_notification_configuration(cx.request, &cx.bucket, &document)
                .await?;
            Ok(empty(StatusCode::OK))
        }
        (GetBucketPolicy, _) => access::get_bucket_policy(cx),
        (GetBucketPolicyStatus, _) => access::get_bucket_policy_status(cx),
        (PutBucketPolicy, _) => access::put_bucket_policy(cx, &document).await,
        (DeleteBucketPolicy, _) => access::delete_bucket_policy(cx).await,
        (GetPublicAccessBlock, _) => access::get_public_access_block(cx),
        (PutPublicAccessBlock, _) => access::put_public_access_block(cx, &document).await,
        (DeletePublicAccessBlock, _) => cx.delete_default(PUBLIC_ACCESS_BLOCK).await,
        (GetBucketOwnershipControls, _) => access::get_bucket_ownership_controls(cx),
        (PutBucketOwnershipControls, _) => access::put_ownership_controls(cx, &document).await,
        (DeleteBucketOwnershipControls, _) => cx.delete_default(OWNERSHIP).await,
        (GetBucketAcl | GetObjectAcl, _) => access::get_acl(cx).await,
        (PutBucketAcl | PutObjectAcl, _) => access::put_acl(cx, &document).await,
        (GetBucketVersioning, _) => store_settings::get_bucket_versioning(cx).await,
        (PutBucketVersioning, _) => store_settings::put_bucket_versioning(cx, &document).await,
        (GetBucketEncryption, _) => store_settings::get_bucket_encryption(cx).await,
        (PutBucketEncryption, _) => store_settings::put_bucket_encryption(cx, &document).await,
        (DeleteBucketEncryption, _) => store_settings::delete_bucket_encryption(cx).await,
        (GetBucketLifecycleConfiguration, _) => store_settings::get_lifecycle(cx).await,
        (PutBucketLifecycleConfiguration, _) => store_settings::put_lifecycle(cx, &document).await,
        (DeleteBucketLifecycle, _) => store_settings::delete_bucket_lifecycle(cx).await,
        (PutObject | UploadPart, RequestContent::Data(data, length, checksums)) => {
            objects::put_object(cx, data, length, checksums).await
        }
        (PostObject, RequestContent::File(form, sizes, file)) => {
            objects::post_object(cx, &form, sizes, file).await
        }
        (GetObject | HeadObject, _) => objects::get_object(cx).await,
        (DeleteObjects, RequestContent::Deletions { keys, is_quiet }) => {
            objects::delete_objects(cx, keys, is_quiet).await
        }
        (CompleteMultipartUpload, RequestContent::Parts(completion)) => {
            objects::complete_multipart_upload(cx, completion).await
        }
        (PutObjectTagging, _) => objects::put_object_tagging(cx, tags).await,
        (CopyObject, _) => objects::copy_object(cx).await,
        (DeleteObject | DeleteObjectTagging, _) => cx.write(Body::default()).await,
        (ListObjects | ListObjectsV2 | ListObjectVersions, _) => listing::list_objects(cx).await,
        (ListMultipartUploads, _) => listing::list_multipart_uploads(cx).await,
        (UploadPartCopy, _) => objects::upload_part_copy(cx).await,
        (GetObjectTagging | ListParts, _) => cx.forward().await,
        (CreateMultipartUpload | AbortMultipartUpload, _) => cx.forward().await,
        // The content follows from the operation.
        (PutObject | UploadPart | PostObject, _) | (DeleteObjects | CompleteMultipartUpload, _) => {
            Err(error::internal_failure())
        }
    }
}

impl S3Context<'_> {
    /// Fails for a key or a version that the store cannot have, and might take for another.
    async fn check_names(&self) -> Result<(), ApiError> {
        let (input, objects) = (self.input, self.objects);
        if let Some(source) = &input.source {
            objects.check_read(&source.bucket, &source.key, source.version.as_deref()).await?;
        }
        if input.operation.reads_object() {
            objects.check_read(&input.bucket, &input.key, input.version()).await
        } else {
            objects.check_version(&input.bucket, input.version()).await
        }
    }

    /// Keeps a setting in the bucket's record, as JSON.
    async fn keep(&self, name: &str, setting: Value) -> S3Reply {
        self.bucket.set(self.request, &[(name, setting.to_string())], &|_| Ok(())).await?;
        Ok(empty(StatusCode::OK))
    }

    /// Deletes a setting that a new bucket has.
    async fn delete_default(&self, name: &str) -> S3Reply {
        self.keep(name, Value::Null).await?;
        Ok(empty(StatusCode::NO_CONTENT))
    }

    fn for_store(&self, body: Body) -> StoreRequest {
        let input = self.input;
        StoreRequest {
            parameters: input.parameters.clone(),
            headers: input.headers.clone(),
            body,
            ..StoreRequest::new(input.operation, &input.bucket, &input.key)
        }
    }

    fn cause(&self) -> WriteCause<'_> {
        WriteCause {
            operation: self.input.operation,
            bucket: &self.bucket,
            requester: &self.request.requester,
            request_id: self.request.request_id,
            trace: self.request.call.trace.as_deref(),
        }
    }

    /// Passes on a request that changes no object.
    async fn forward(&self) -> S3Reply {
        self.objects.store.call(self.for_store(Body::default())).await
    }

    /// Passes on a request that changes an object.
    async fn write(&self, body: Body) -> S3Reply {
        self.objects.write_one(self.cause(), self.for_store(body)).await
    }
}

fn empty(status: StatusCode) -> Response<Body> {
    let mut response = Response::default();
    *response.status_mut() = status;
    response
}
