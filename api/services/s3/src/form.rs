//! Uploads from HTML forms: the fields before the file, and the signed policy that limits them.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use api_wire::error::ApiError;
use api_wire::signature::{AuthError, SigningKey};
use api_wire::sigv4::{Caller, Signature};
use base64::prelude::{BASE64_STANDARD, Engine};
use http::HeaderMap;
use serde::Deserialize;
use serde_json::Value;

use crate::errors::{access_denied, invalid_argument};
use crate::input::{self, OF_SIGNATURE, S3Input, set_header};
use crate::payload::UPLOAD_BYTES_MAX;
use crate::{names, routes, signature, xml};

/// A form's fields, by their names in lower case.
#[derive(Default)]
pub struct UploadForm(pub BTreeMap<String, String>);

#[derive(Deserialize)]
struct Policy {
    expiration: String,
    conditions: Vec<Condition>,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Condition {
    Equal(BTreeMap<String, String>),
    Operator(String, Value, Value),
}

impl UploadForm {
    /// A field, or the empty string.
    pub fn field(&self, name: &str) -> &str {
        self.0.get(name).map_or("", String::as_str)
    }

    /// Gives `input` the form's key and headers. Returns all fields that stand for headers.
    ///
    /// # Errors
    /// As for [`S3Input::parse`].
    pub fn complete(
        &mut self,
        input: &mut S3Input,
        file_name: &str,
    ) -> Result<HeaderMap, ApiError> {
        let file_name = file_name.rsplit(['/', '\\']).next().unwrap_or_default();
        input.key = self.field("key").replacen("${filename}", file_name, 2);
        names::check_key(&input.key)?;
        self.0.insert("key".to_owned(), input.key.clone());
        self.0.insert("bucket".to_owned(), input.bucket.clone());
        let mut headers = HeaderMap::new();
        for (name, value) in &self.0 {
            match name.as_str() {
                "acl" => set_header(&mut headers, "x-amz-acl", value)?,
                "tagging" => {
                    let tags = xml::tags(value.as_bytes(), xml::OBJECT_TAGS_MAX)?;
                    set_header(&mut headers, "x-amz-tagging", &names::query(&tags))?;
                }
                name if OF_SIGNATURE.contains(&name) => {}
                name if routes::is_stored(name)
                    || name.starts_with("x-amz-")
                    || name == "content-md5" =>
                {
                    set_header(&mut headers, name, value)?;
                }
                _ => {}
            }
        }
        input.headers = input::for_store(input.operation, &headers)?;
        Ok(headers)
    }

    /// Who the form claims to be signed by.
    ///
    /// # Errors
    /// If its credential is malformed.
    pub fn caller(&self) -> Result<Caller, ApiError> {
        if let Some(key) = self.0.get("awsaccesskeyid") {
            return Ok(signature::caller_of_version_2(key));
        }
        let credential = self.0.get("x-amz-credential");
        let query = credential.map(|text| format!("X-Amz-Credential={}", names::encode(text)));
        Caller::of(&Signature::of(None, query.as_deref()))
    }

    /// Verifies the policy's signature, of version 2 or 4.
    ///
    /// # Errors
    /// If there is no policy, or the signature is wrong.
    pub fn verify(&self, secret: &str) -> Result<(), AuthError> {
        let policy = self.0.get("policy").ok_or(AuthError::Unsigned)?;
        if self.0.contains_key("awsaccesskeyid") {
            return signature::verify_version_2(secret, policy, self.field("signature"));
        }
        let (_, scope) = self.field("x-amz-credential").split_once('/').unwrap_or_default();
        let is_valid = scope.ends_with("/s3/aws4_request")
            && SigningKey::derive(secret, scope).has_signed(policy, self.field("x-amz-signature"));
        is_valid.then_some(()).ok_or_else(signature::mismatch)
    }

    /// Checks the fields against the policy, if there is one. Returns the file's allowed size in
    /// bytes.
    ///
    /// # Errors
    /// `AccessDenied` if the policy has expired, a condition fails, or a field has no condition.
    pub fn check_policy(&self, now_ms: u64) -> Result<RangeInclusive<u64>, ApiError> {
        let (mut min, mut max) = (0, UPLOAD_BYTES_MAX);
        let Some(policy) = self.0.get("policy") else {
            return Ok(min..=max);
        };
        let malformed = || invalid_argument("The form's policy is malformed.");
        let denied = |reason: &str| access_denied(format!("Invalid according to Policy: {reason}"));
        let policy = BASE64_STANDARD.decode(policy).map_err(|_| malformed())?;
        let policy: Policy = serde_json::from_slice(&policy).map_err(|_| malformed())?;
        let end =
            chrono::DateTime::parse_from_rfc3339(&policy.expiration).map_err(|_| malformed())?;
        if i128::from(end.timestamp_millis()) < i128::from(now_ms) {
            return Err(denied("Policy expired."));
        }
        let mut unchecked = BTreeSet::from_iter(self.0.keys().map(String::as_str));
        let mut require = |operator: &str, name: &str, wanted: &str| {
            let name = name.trim_start_matches('$').to_ascii_lowercase();
            unchecked.remove(name.as_str());
            let given = self.field(&name);
            let holds = match operator {
                "eq" => given == wanted,
                // Browsers use the last type of a list.
                "starts-with" if name == "content-type" => {
                    given.split(',').all(|item| item.trim().starts_with(wanted))
                }
                "starts-with" => given.starts_with(wanted),
                _ => return Err(malformed()),
            };
            holds.then_some(()).ok_or_else(|| denied(&format!("The condition on {name} failed.")))
        };
        let number = |value: Value| value.as_u64().or_else(|| value.as_str()?.parse().ok());
        for condition in policy.conditions {
            match condition {
                Condition::Equal(fields) => {
                    fields.iter().try_for_each(|(name, value)| require("eq", name, value))?;
                }
                Condition::Operator(operator, low, high) if operator == "content-length-range" => {
                    min = min.max(number(low).ok_or_else(malformed)?);
                    max = max.min(number(high).ok_or_else(malformed)?);
                }
                Condition::Operator(operator, Value::String(name), Value::String(value)) => {
                    require(&operator.to_ascii_lowercase(), &name, &value)?;
                }
                Condition::Operator(..) => return Err(malformed()),
            }
        }
        let is_free = |name: &str| {
            matches!(name, "policy" | "awsaccesskeyid" | "signature" | "x-amz-signature")
                || name.starts_with("x-ignore-")
        };
        match unchecked.into_iter().find(|name| !is_free(name)) {
            Some(name) => Err(denied(&format!("Extra input fields: {name}"))),
            None => Ok(min..=max),
        }
    }
}
