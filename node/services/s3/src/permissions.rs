//! The permissions of operations. Their actions are in `api_s3::routes`.
//!
//! Calls of clients and of other services all get their target from [`describe`]. So none misses
//! the bucket's owner, its policy or its public access block.

use api_s3::input::{S3Input, header};
use api_s3::routes::{ENCRYPTION, STORAGE_CLASS};
use api_s3::{Operation, errors, names};
use api_wire::endpoint::UrlScheme;
use api_wire::error::ApiError;
use api_wire::tags::Tags;
use http::request::Parts;
use node_core::access::{
    AccessControl, ConditionKeys, PolicyTarget, Principal, Requester, request_tags,
};
use node_core::service::ServiceRequest;

use crate::bucket::{GatewayBucket, IS_PUBLIC};

const ACL_KEY: &str = "s3:x-amz-acl";
const OWNER_ACL: &str = "bucket-owner-full-control";
/// A condition on one of these keys fails in an `Allow` and holds in a `Deny`.
const UNKNOWN_KEYS: [&str; 7] = [
    "s3:BucketTag/",
    "s3:ExistingObjectTag/",
    "s3:authType",
    "s3:signatureAge",
    "s3:signatureversion",
    "s3:LocationConstraint",
    "s3:x-amz-content-sha256",
];

/// What a request asks for.
pub(crate) struct RequestedAccess<'a> {
    pub(crate) input: &'a S3Input,
    pub(crate) bucket: &'a GatewayBucket,
    /// The bucket of the object to copy.
    pub(crate) source: Option<&'a GatewayBucket>,
    /// The tags in the body.
    pub(crate) tags: &'a Tags,
}

impl RequestedAccess<'_> {
    /// Checks the operation on one key, which is empty for a bucket.
    pub(crate) fn check(
        &self,
        request: &ServiceRequest<'_>,
        key: &str,
        version: Option<&str>,
    ) -> Result<(), ApiError> {
        let (input, requester, route) =
            (self.input, &request.requester, self.input.operation.route());
        let own_keys = self.condition_keys(request.head)?;
        let authorize = |action: &str, bucket: &GatewayBucket, key: &str, version: Option<&str>| {
            let (action, target, keys) =
                describe(requester, action, bucket, key, version, &own_keys);
            request.authorize(&action, &target, &keys)
        };
        let (action, target, keys) =
            describe(requester, route.action, self.bucket, key, version, &own_keys);
        if route.selector == "policy" {
            request.name_resource(&target.arn);
            if requester.account() != Some(&self.bucket.owner) {
                let reason = "because only the bucket's own account may do so";
                return request.deny(&action, &target.arn, reason);
            }
            // Otherwise a careless `Deny` would lock everyone out for good.
            if matches!(requester.identity.principal, Principal::Root { .. }) {
                return Ok(());
            }
        }
        let keys = if route.selector == "uploadId" && route.action == "PutObject" {
            with_settings_of_upload(request, &action, &target, keys)
        } else {
            keys
        };
        request.authorize(&action, &target, &keys)?;
        if input.headers.contains_key("x-amz-tagging") {
            authorize("PutObjectTagging", self.bucket, key, None)?;
        }
        if input.operation == Operation::CreateBucket && !self.tags.is_empty() {
            authorize("TagResource", self.bucket, key, None)?;
        }
        if let Some((bucket, source)) = self.source.zip(input.source.as_ref()) {
            authorize("GetObject", bucket, &source.key, source.version.as_deref())?;
        }
        Ok(())
    }

    fn condition_keys(&self, head: &Parts) -> Result<ConditionKeys, ApiError> {
        let input = self.input;
        let mut tags = self.tags.clone();
        tags.extend(names::pairs(header(&input.headers, "x-amz-tagging").unwrap_or_default())?);
        let mut keys = request_tags(&tags);
        for (name, value) in &tags {
            keys.add(format!("s3:RequestObjectTag/{name}"), value.as_str());
            keys.add("s3:RequestObjectTagKeys", name.as_str());
        }
        for name in input.values("tagKeys") {
            keys.add("aws:TagKeys", name);
        }
        for name in ["prefix", "delimiter", "max-keys"] {
            if let Some(value) = input.parameters.get(name) {
                keys.add(format!("s3:{name}"), value.as_str());
            }
        }
        // These are read from what the store gets, because a form's own headers have no effect.
        let directive = "x-amz-metadata-directive";
        for name in [directive, "if-match", "if-none-match", ENCRYPTION, STORAGE_CLASS] {
            if let Some(value) = header(&input.headers, name) {
                keys.add(format!("s3:{name}"), value);
            }
        }
        if header(&head.headers, STORAGE_CLASS) == Some("STANDARD") {
            keys.add("s3:x-amz-storage-class", "STANDARD");
        }
        for name in ["x-amz-acl", "x-amz-object-ownership"] {
            if let Some(value) = header(&head.headers, name) {
                keys.add(format!("s3:{name}"), value);
            }
        }
        if let Some(source) = &input.source {
            keys.add("s3:x-amz-copy-source", format!("{}/{}", source.bucket, source.key));
        }
        if input.operation.route().action == "PutObject" {
            use Operation::{CreateMultipartUpload, UploadPart, UploadPartCopy};
            let prepares =
                matches!(input.operation, CreateMultipartUpload | UploadPart | UploadPartCopy);
            keys.add("s3:ObjectCreationOperation", (!prepares).to_string());
        }
        // The node accepts nothing older than 1.2. It cannot tell what a proxy has accepted.
        if head.headers.contains_key("x-forwarded-proto") {
            keys.add("s3:TlsVersion", ConditionKeys::UNKNOWN);
        } else if head.extensions.get::<UrlScheme>() == Some(&UrlScheme::Https) {
            keys.add("s3:TlsVersion", "1.2");
        }
        Ok(keys)
    }
}

/// Only the first call of a multipart upload has its encryption and its ACL, and that call was
/// checked. So a later call passes if it would with any of their values.
fn with_settings_of_upload(
    request: &ServiceRequest<'_>,
    action: &str,
    target: &PolicyTarget,
    keys: ConditionKeys,
) -> ConditionKeys {
    let passes = |keys: &ConditionKeys| {
        request.backend.access.denial(&request.requester, action, target, keys).is_none()
    };
    if passes(&keys) {
        return keys;
    }
    let encrypted = keys.clone().with("s3:x-amz-server-side-encryption", "AES256");
    let with_acl = [&keys, &encrypted].map(|keys| keys.clone().with(ACL_KEY, OWNER_ACL));
    with_acl.into_iter().chain([encrypted]).find(passes).unwrap_or(keys)
}

/// Checks a call from another service of this node. `action` has no prefix.
pub(crate) fn check_internal(
    access: &AccessControl,
    requester: &Requester,
    action: &str,
    bucket: &GatewayBucket,
    key: &str,
    version: Option<&str>,
) -> Result<(), ApiError> {
    let mut keys = ConditionKeys::default();
    if action == "PutObject" {
        // Firehose sends this ACL on AWS, and its guide's policy for other accounts demands it.
        keys = keys.with(ACL_KEY, OWNER_ACL).with("s3:ObjectCreationOperation", "true");
    }
    let (action, target, keys) = describe(requester, action, bucket, key, version, &keys);
    let checked = access.check(requester, &action, &target, &keys);
    checked.map_err(|denied| errors::access_denied(denied.to_string()))
}

/// The action, the target and all condition keys of an access.
fn describe(
    requester: &Requester,
    action: &str,
    bucket: &GatewayBucket,
    key: &str,
    version: Option<&str>,
    own_keys: &ConditionKeys,
) -> (String, PolicyTarget, ConditionKeys) {
    let owner = bucket.owner.as_str();
    let keys =
        own_keys.clone().with("aws:ResourceAccount", owner).with("s3:ResourceAccount", owner);
    let keys =
        UNKNOWN_KEYS.into_iter().fold(keys, |keys, name| keys.with(name, ConditionKeys::UNKNOWN));
    let (action, keys) = match version {
        Some(id) => (action.replace("Object", "ObjectVersion"), keys.with("s3:VersionId", id)),
        None => (action.to_owned(), keys),
    };
    let arn = match (bucket.name.as_str(), key) {
        ("", _) => bucket.arn() + "*",
        (_, "") => bucket.arn(),
        (_, key) => format!("{}/{key}", bucket.arn()),
    };
    // Without the policy, the engine denies every other account.
    let is_restricted = bucket.attribute(IS_PUBLIC).is_some()
        && requester.account() != Some(owner)
        && !matches!(requester.identity.principal, Principal::Service { .. })
        && bucket.public_access_block().is_some_and(|block| block.restrict_public_buckets);
    let policy = bucket.policy.clone().filter(|_| !is_restricted);
    // A bucket's ARN names no region.
    let region = bucket.region.clone();
    (
        format!("s3:{action}"),
        PolicyTarget { region, policy, ..PolicyTarget::new(arn, "", &bucket.tags()) },
        keys,
    )
}
