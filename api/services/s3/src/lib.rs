//! Amazon S3: routes, signatures, payloads and documents. The README lists what is served.

use api_wire::protocol::{Codec, Framing, ServiceSpec, operations};

pub mod errors;
pub mod form;
pub mod input;
pub mod lifecycle;
pub mod names;
pub mod notification;
pub mod payload;
pub mod policy;
pub mod routes;
pub mod settings;
pub mod signature;
pub mod source;
pub mod versions;
pub mod xml;

/// S3, and S3 Control, which has the same signing name.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "Amazon S3",
    signing_name: "s3",
    protocols: &[Codec::RestXml],
    throttled: errors::slow_down,
    invalid: &errors::INVALID_ARGUMENT,
    denied: Some(&errors::ACCESS_DENIED),
    auth_error: Some(errors::unauthenticated),
    ..ServiceSpec::UNKNOWN
};

/// The framing of S3's errors.
pub const FRAMING: Framing = Framing { codec: Codec::RestXml, service: &SERVICE };

operations! {
    ListBuckets { on_resource: false, has_result: true, members: &[] }
    CreateBucket { on_resource: true, has_result: true, members: &[] }
    HeadBucket { on_resource: true, has_result: true, members: &[] }
    DeleteBucket { on_resource: true, has_result: false, members: &[] }
    GetBucketLocation { on_resource: true, has_result: true, members: &[] }
    GetBucketTagging { on_resource: true, has_result: true, members: &[] }
    PutBucketTagging { on_resource: true, has_result: false, members: &[] }
    DeleteBucketTagging { on_resource: true, has_result: false, members: &[] }
    GetBucketNotificationConfiguration { on_resource: true, has_result: true, members: &[] }
    PutBucketNotificationConfiguration { on_resource: true, has_result: false, members: &[] }
    GetBucketPolicy { on_resource: true, has_result: true, members: &[] }
    PutBucketPolicy { on_resource: true, has_result: false, members: &[] }
    DeleteBucketPolicy { on_resource: true, has_result: false, members: &[] }
    GetBucketPolicyStatus { on_resource: true, has_result: true, members: &[] }
    GetPublicAccessBlock { on_resource: true, has_result: true, members: &[] }
    PutPublicAccessBlock { on_resource: true, has_result: false, members: &[] }
    DeletePublicAccessBlock { on_resource: true, has_result: false, members: &[] }
    GetBucketOwnershipControls { on_resource: true, has_result: true, members: &[] }
    PutBucketOwnershipControls { on_resource: true, has_result: false, members: &[] }
    DeleteBucketOwnershipControls { on_resource: true, has_result: false, members: &[] }
    GetBucketVersioning { on_resource: true, has_result: true, members: &[] }
    PutBucketVersioning { on_resource: true, has_result: false, members: &[] }
    GetBucketEncryption { on_resource: true, has_result: true, members: &[] }
    PutBucketEncryption { on_resource: true, has_result: false, members: &[] }
    DeleteBucketEncryption { on_resource: true, has_result: false, members: &[] }
    GetBucketLifecycleConfiguration { on_resource: true, has_result: true, members: &[] }
    PutBucketLifecycleConfiguration { on_resource: true, has_result: false, members: &[] }
    DeleteBucketLifecycle { on_resource: true, has_result: false, members: &[] }
    GetBucketAcl { on_resource: true, has_result: true, members: &[] }
    PutBucketAcl { on_resource: true, has_result: false, members: &[] }
    GetObjectAcl { on_resource: true, has_result: true, members: &[] }
    PutObjectAcl { on_resource: true, has_result: false, members: &[] }
    ListObjects { on_resource: true, has_result: true, members: &[] }
    ListObjectsV2 { on_resource: true, has_result: true, members: &[] }
    ListObjectVersions { on_resource: true, has_result: true, members: &[] }
    PutObject { on_resource: true, has_result: true, members: &[] }
    PostObject { on_resource: true, has_result: true, members: &[] }
    CopyObject { on_resource: true, has_result: true, members: &[] }
    GetObject { on_resource: true, has_result: true, members: &[] }
    HeadObject { on_resource: true, has_result: true, members: &[] }
    DeleteObject { on_resource: true, has_result: true, members: &[] }
    DeleteObjects { on_resource: true, has_result: true, members: &[] }
    GetObjectTagging { on_resource: true, has_result: true, members: &[] }
    PutObjectTagging { on_resource: true, has_result: true, members: &[] }
    DeleteObjectTagging { on_resource: true, has_result: true, members: &[] }
    CreateMultipartUpload { on_resource: true, has_result: true, members: &[] }
    UploadPart { on_resource: true, has_result: true, members: &[] }
    UploadPartCopy { on_resource: true, has_result: true, members: &[] }
    CompleteMultipartUpload { on_resource: true, has_result: true, members: &[] }
    AbortMultipartUpload { on_resource: true, has_result: true, members: &[] }
    ListParts { on_resource: true, has_result: true, members: &[] }
    ListMultipartUploads { on_resource: true, has_result: true, members: &[] }
    ListTagsForResource { on_resource: true, has_result: true, members: &[] }
    TagResource { on_resource: true, has_result: false, members: &[] }
    UntagResource { on_resource: true, has_result: false, members: &[] }
}
