//! The permissions of operations. Their actions are in `api_s3::routes`.
//!
//! A bucket's ARN names no account, so the policy engine cannot tell who owns it. Buckets have no
//! policies here, so every caller from another account is denied.

use api_s3::input::{Input, header};
use api_s3::{Operation, errors, names};
use api_wire::error::ApiError;
use api_wire::tags::Tags;
use node_core::access::{Access, Keys, Mode, Requester, Target, request_tags};
use node_core::service::Request;

use crate::bucket::Bucket;

const FOREIGN: &str = "because the bucket belongs to another account";

/// What a request asks for.
pub(crate) struct Wanted<'a> {
    pub(crate) input: &'a Input,
    pub(crate) bucket: &'a Bucket,
    /// The bucket of the object to copy.
    pub(crate) source: Option<&'a Bucket>,
    /// The tags in the body.
    pub(crate) tags: &'a Tags,
}

impl Wanted<'_> {
    /// Checks the operation on one key, which is empty for a bucket.
    pub(crate) fn check(&self, request: &Request<'_>, key: &str) -> Result<(), ApiError> {
        let (input, keys) = (self.input, self.condition_keys(request)?);
        let authorize = |action: &str, bucket: &Bucket, key: &str| {
            let (action, target) = (format!("s3:{action}"), target(bucket, key));
            match request.requester.account() == Some(&bucket.owner) {
                true => request.authorize(&action, &target, &keys),
                false => request.deny(&action, &target.arn, FOREIGN),
            }
        };
        authorize(input.operation.route().action, self.bucket, key)?;
        if input.headers.contains_key("x-amz-tagging") {
            authorize("PutObjectTagging", self.bucket, key)?;
        }
        if input.operation == Operation::CreateBucket && !self.tags.is_empty() {
            authorize("TagResource", self.bucket, key)?;
        }
        if let Some((bucket, (_, key))) = self.source.zip(input.source.as_ref()) {
            authorize("GetObject", bucket, key)?;
        }
        Ok(())
    }

    fn condition_keys(&self, request: &Request<'_>) -> Result<Keys, ApiError> {
        let input = self.input;
        let mut tags = self.tags.clone();
        tags.extend(names::pairs(header(&input.headers, "x-amz-tagging").unwrap_or_default())?);
        let mut keys = request_tags(&tags).with("s3:ResourceAccount", self.bucket.owner.as_str());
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
        for name in ["x-amz-metadata-directive", "if-match", "if-none-match"] {
            if let Some(value) = header(&input.headers, name) {
                keys.add(format!("s3:{name}"), value);
            }
        }
        if let Some(acl) = header(&request.head.headers, "x-amz-acl") {
            keys.add("s3:x-amz-acl", acl);
        }
        if let Some((bucket, key)) = &input.source {
            keys.add("s3:x-amz-copy-source", format!("{bucket}/{key}"));
        }
        Ok(with_unknown(keys))
    }
}

/// Checks a call from another service of this node.
pub(crate) fn check_internal(
    access: &Access,
    who: &Requester,
    action: &str,
    bucket: &Bucket,
    key: &str,
) -> Result<(), ApiError> {
    if access.mode() == Mode::Enforce && who.account() != Some(&bucket.owner) {
        return Err(errors::access_denied(format!(
            "Access to {} is denied {FOREIGN}",
            bucket.name
        )));
    }
    let keys = with_unknown(Keys::default().with("s3:ResourceAccount", bucket.owner.as_str()));
    let checked = access.check(who, action, &target(bucket, key), &keys);
    checked.map_err(|denied| errors::access_denied(denied.to_string()))
}

/// A condition on one of these keys fails in an `Allow` and holds in a `Deny`.
fn with_unknown(keys: Keys) -> Keys {
    let names = [
        "s3:ExistingObjectTag/",
        "s3:authType",
        "s3:signatureAge",
        "s3:signatureversion",
        "s3:TlsVersion",
        "s3:LocationConstraint",
        "s3:x-amz-content-sha256",
    ];
    names.into_iter().fold(keys, |keys, name| keys.with(name, Keys::UNKNOWN))
}

fn target(bucket: &Bucket, key: &str) -> Target {
    let arn = match (bucket.name.as_str(), key) {
        ("", _) => bucket.arn() + "*",
        (_, "") => bucket.arn(),
        (_, key) => format!("{}/{key}", bucket.arn()),
    };
    // A bucket's ARN names no region.
    Target { region: bucket.region.clone(), ..Target::new(arn, "", &bucket.tags()) }
}
