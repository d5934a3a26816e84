//! For each operation: how a request names it, its permission, and the options that it accepts.
//!
//! The gateway calls the store with full rights. So anything that is not listed here is rejected.

use crate::Operation;
use crate::settings::OWNERSHIPS;

/// What a request's path names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PathScope {
    /// Nothing.
    Account,
    /// A bucket.
    Bucket,
    /// A bucket and a key.
    Object,
    /// A bucket and a key, with the header `x-amz-copy-source`.
    Copy,
    /// A bucket's ARN, in a call to S3 Control.
    Control,
}

/// An operation's row.
#[derive(Clone, Copy, Debug)]
pub struct S3Route {
    /// The HTTP method.
    pub method: &'static str,
    /// What the path names.
    pub scope: PathScope,
    /// The query parameter that selects the operation, or empty.
    pub selector: &'static str,
    /// Its action in policies, without `s3:`, by AWS's Service Authorization Reference.
    pub action: &'static str,
}

/// The standard headers that are stored with an object.
const STORED_HEADERS: &[&str] = &[
    "cache-control",
    "content-disposition",
    "content-encoding",
    "content-language",
    "content-type",
    "expires",
];

/// The header that asks the store to encrypt an object, and with which the store confirms that.
pub const ENCRYPTION: &str = "x-amz-server-side-encryption";
/// The header of an object that has another storage class than `STANDARD`.
pub const STORAGE_CLASS: &str = "x-amz-storage-class";
/// The header of a reply that names the version that was read or written.
pub const VERSION_ID: &str = "x-amz-version-id";
/// The one setting of a lifecycle that is not in its document.
pub const TRANSITION_SIZE: &str = "x-amz-transition-default-minimum-object-size";
/// The other classes whose objects can be read without a restore.
const STORAGE_CLASSES: &[&str] =
    &["GLACIER_IR", "INTELLIGENT_TIERING", "ONEZONE_IA", "REDUCED_REDUNDANCY", "STANDARD_IA"];

/// Whether a header is metadata of an object, which a copy keeps.
pub fn is_metadata(header: &str) -> bool {
    STORED_HEADERS.contains(&header) || header.starts_with("x-amz-meta-")
}

/// Whether a header is stored with an object, and returned with it.
pub fn is_stored(header: &str) -> bool {
    is_metadata(header) || matches!(header, ENCRYPTION | STORAGE_CLASS)
}

#[rustfmt::skip]
fn row(operation: Operation) -> (&'static str, PathScope, &'static str, &'static str) {
    use {Operation::*, PathScope::*};
    match operation {
        ListBuckets => ("GET", Account, "", "ListAllMyBuckets"),
        CreateBucket => ("PUT", Bucket, "", "CreateBucket"),
        HeadBucket => ("HEAD", Bucket, "", "ListBucket"),
        DeleteBucket => ("DELETE", Bucket, "", "DeleteBucket"),
        GetBucketLocation => ("GET", Bucket, "location", "GetBucketLocation"),
        GetBucketTagging => ("GET", Bucket, "tagging", "GetBucketTagging"),
        PutBucketTagging => ("PUT", Bucket, "tagging", "PutBucketTagging"),
        DeleteBucketTagging => ("DELETE", Bucket, "tagging", "PutBucketTagging"),
        GetBucketNotificationConfiguration =>
            ("GET", Bucket, "notification", "GetBucketNotification"),
        PutBucketNotificationConfiguration =>
            ("PUT", Bucket, "notification", "PutBucketNotification"),
        GetBucketPolicy => ("GET", Bucket, "policy", "GetBucketPolicy"),
        PutBucketPolicy => ("PUT", Bucket, "policy", "PutBucketPolicy"),
        DeleteBucketPolicy => ("DELETE", Bucket, "policy", "DeleteBucketPolicy"),
        GetBucketPolicyStatus => ("GET", Bucket, "policyStatus", "GetBucketPolicyStatus"),
        GetPublicAccessBlock => ("GET", Bucket, "publicAccessBlock", "GetBucketPublicAccessBlock"),
        PutPublicAccessBlock => ("PUT", Bucket, "publicAccessBlock", "PutBucketPublicAccessBlock"),
        DeletePublicAccessBlock =>
            ("DELETE", Bucket, "publicAccessBlock", "PutBucketPublicAccessBlock"),
        GetBucketOwnershipControls =>
            ("GET", Bucket, "ownershipControls", "GetBucketOwnershipControls"),
        PutBucketOwnershipControls =>
            ("PUT", Bucket, "ownershipControls", "PutBucketOwnershipControls"),
        DeleteBucketOwnershipControls =>
            ("DELETE", Bucket, "ownershipControls", "PutBucketOwnershipControls"),
        GetBucketVersioning => ("GET", Bucket, "versioning", "GetBucketVersioning"),
        PutBucketVersioning => ("PUT", Bucket, "versioning", "PutBucketVersioning"),
        GetBucketEncryption => ("GET", Bucket, "encryption", "GetEncryptionConfiguration"),
        PutBucketEncryption => ("PUT", Bucket, "encryption", "PutEncryptionConfiguration"),
        DeleteBucketEncryption => ("DELETE", Bucket, "encryption", "PutEncryptionConfiguration"),
        GetBucketLifecycleConfiguration =>
            ("GET", Bucket, "lifecycle", "GetLifecycleConfiguration"),
        PutBucketLifecycleConfiguration =>
            ("PUT", Bucket, "lifecycle", "PutLifecycleConfiguration"),
        DeleteBucketLifecycle => ("DELETE", Bucket, "lifecycle", "PutLifecycleConfiguration"),
        GetBucketAcl => ("GET", Bucket, "acl", "GetBucketAcl"),
        PutBucketAcl => ("PUT", Bucket, "acl", "PutBucketAcl"),
        GetObjectAcl => ("GET", Object, "acl", "GetObjectAcl"),
        PutObjectAcl => ("PUT", Object, "acl", "PutObjectAcl"),
        ListObjects => ("GET", Bucket, "", "ListBucket"),
        ListObjectsV2 => ("GET", Bucket, "list-type", "ListBucket"),
        ListObjectVersions => ("GET", Bucket, "versions", "ListBucketVersions"),
        PutObject => ("PUT", Object, "", "PutObject"),
        PostObject => ("POST", Bucket, "", "PutObject"),
        CopyObject => ("PUT", Copy, "", "PutObject"),
        GetObject => ("GET", Object, "", "GetObject"),
        HeadObject => ("HEAD", Object, "", "GetObject"),
        DeleteObject => ("DELETE", Object, "", "DeleteObject"),
        DeleteObjects => ("POST", Bucket, "delete", "DeleteObject"),
        GetObjectTagging => ("GET", Object, "tagging", "GetObjectTagging"),
        PutObjectTagging => ("PUT", Object, "tagging", "PutObjectTagging"),
        DeleteObjectTagging => ("DELETE", Object, "tagging", "DeleteObjectTagging"),
        CreateMultipartUpload => ("POST", Object, "uploads", "PutObject"),
        UploadPart => ("PUT", Object, "uploadId", "PutObject"),
        UploadPartCopy => ("PUT", Copy, "uploadId", "PutObject"),
        CompleteMultipartUpload => ("POST", Object, "uploadId", "PutObject"),
        AbortMultipartUpload => ("DELETE", Object, "uploadId", "AbortMultipartUpload"),
        ListParts => ("GET", Object, "uploadId", "ListMultipartUploadParts"),
        ListMultipartUploads => ("GET", Bucket, "uploads", "ListBucketMultipartUploads"),
        ListTagsForResource => ("GET", Control, "", "ListTagsForResource"),
        TagResource => ("POST", Control, "", "TagResource"),
        UntagResource => ("DELETE", Control, "tagKeys", "UntagResource"),
    }
}

impl Operation {
    /// Its row.
    pub fn route(self) -> S3Route {
        let (method, scope, selector, action) = row(self);
        S3Route { method, scope, selector, action }
    }

    /// Whether it reads one object, or something of it.
    pub fn reads_object(self) -> bool {
        use Operation::*;
        matches!(self, GetObject | HeadObject | GetObjectTagging | GetObjectAcl)
    }

    pub(crate) fn accepts_parameter(self, name: &str) -> bool {
        use Operation::*;
        let lists_objects = matches!(self, ListObjects | ListObjectsV2 | ListObjectVersions);
        match name {
            "prefix" => lists_objects || matches!(self, ListBuckets | ListMultipartUploads),
            "delimiter" | "encoding-type" | "max-keys" => lists_objects,
            "marker" => self == ListObjects,
            "start-after" | "fetch-owner" => self == ListObjectsV2,
            "continuation-token" => matches!(self, ListObjectsV2 | ListBuckets),
            "max-buckets" | "bucket-region" => self == ListBuckets,
            "key-marker" => matches!(self, ListObjectVersions | ListMultipartUploads),
            "version-id-marker" => self == ListObjectVersions,
            "max-uploads" | "upload-id-marker" => self == ListMultipartUploads,
            "max-parts" | "part-number-marker" => self == ListParts,
            "partNumber" => matches!(self, UploadPart | UploadPartCopy | GetObject | HeadObject),
            "versionId" => {
                self.reads_object()
                    || matches!(self, PutObjectTagging | DeleteObjectTagging | PutObjectAcl)
                    || self == DeleteObject
            }
            _ => match name.strip_prefix("response-") {
                Some(header) => {
                    STORED_HEADERS.contains(&header) && matches!(self, GetObject | HeadObject)
                }
                None => !name.is_empty() && name == self.route().selector,
            },
        }
    }

    /// Whether a header is passed on to the store.
    pub(crate) fn forwards_header(self, name: &str, value: &str) -> bool {
        use Operation::*;
        let reads = matches!(self, GetObject | HeadObject);
        let creates = matches!(self, PutObject | PostObject | CopyObject | CreateMultipartUpload);
        match name {
            "range" | "if-range" | "if-modified-since" | "if-unmodified-since" => reads,
            "if-match" | "if-none-match" => {
                reads || matches!(self, PutObject | CompleteMultipartUpload)
            }
            "x-amz-copy-source"
            | "x-amz-copy-source-if-match"
            | "x-amz-copy-source-if-none-match"
            | "x-amz-copy-source-if-modified-since"
            | "x-amz-copy-source-if-unmodified-since" => self.route().scope == PathScope::Copy,
            "x-amz-copy-source-range" => self == UploadPartCopy,
            "x-amz-metadata-directive" | "x-amz-tagging-directive" => self == CopyObject,
            "x-amz-mp-object-size" => self == CompleteMultipartUpload,
            // The store does not know the keys of our KMS.
            ENCRYPTION => creates && value == "AES256",
            STORAGE_CLASS => creates && STORAGE_CLASSES.contains(&value),
            TRANSITION_SIZE => self == PutBucketLifecycleConfiguration,
            _ => creates && (is_metadata(name) || name == "x-amz-tagging"),
        }
    }

    /// Whether the store need not see a header. The gateway acts on it, or it asks for the default.
    pub(crate) fn absorbs_header(self, name: &str, value: &str) -> bool {
        let Some(name) = name.strip_prefix("x-amz-") else {
            return !name.starts_with("if-");
        };
        match name {
            "date" | "security-token" | "content-sha256" | "decoded-content-length" => true,
            "trailer" | "sdk-checksum-algorithm" | "checksum-algorithm" | "checksum-type" => true,
            "checksum-mode" | "user-agent" | "api-version" | "te" | "request-payer" => true,
            "expected-bucket-owner" | "source-expected-bucket-owner" | "account-id" => true,
            "skip-destination-validation" | "confirm-remove-self-bucket-access" => true,
            // No object is locked, archived, annotated or encrypted with KMS.
            "bypass-governance-retention" | "optional-object-attributes" => true,
            "server-side-encryption-bucket-key-enabled" | "object-annotation-directive" => true,
            "object-lock-legal-hold" | "object-lock-event-hold" => value == "OFF",
            "acl" => matches!(value, "private" | "bucket-owner-full-control"),
            "storage-class" => value == "STANDARD",
            "object-ownership" => OWNERSHIPS.contains(&value),
            "bucket-namespace" => value == "global",
            "bucket-object-lock-enabled" => value == "false",
            // There it would be the checksum of the whole object, which the gateway never sees.
            _ => name.starts_with("checksum-") && self != Operation::CompleteMultipartUpload,
        }
    }
}
