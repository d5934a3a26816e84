//! Reads the operation and its options from a request's head.

use std::collections::BTreeMap;

use api_wire::error::ApiError;
use api_wire::sigv4::Signature;
use http::header::{AUTHORIZATION, AsHeaderName, CONTENT_ENCODING, CONTENT_TYPE, HOST};
use http::request::Parts;
use http::{HeaderMap, HeaderName, HeaderValue};

use crate::errors::{self, invalid_argument, not_implemented};
use crate::routes::PathScope;
use crate::source::CopySource;
use crate::{Operation, names, versions, xml};

const CONTROL_PATH: &str = "/v20180820/tags/";
/// S3's limit on the headers of an upload.
const HEADERS_BYTES_MAX: usize = 8 << 10;
/// S3's limit on the parts of an upload.
pub const PARTS_MAX: u32 = 10_000;
/// Query parameters and form fields that belong to a signature, in lower case.
#[rustfmt::skip]
pub(crate) const OF_SIGNATURE: &[&str] = &[
    "x-amz-algorithm", "x-amz-credential", "x-amz-date", "x-amz-expires", "x-amz-signature",
    "x-amz-signedheaders", "awsaccesskeyid", "signature",
];

/// Whether a request is for S3: it is signed for S3, presigned with version 2, or a form upload.
pub fn is_for_s3(head: &Parts) -> bool {
    let (authorization, query) = (header(&head.headers, AUTHORIZATION), head.uri.query());
    if let Some(authorization) = authorization {
        return authorization.contains("/s3/aws4_request")
            && !head.headers.contains_key("x-amz-target");
    }
    let has = |name| query.is_some_and(|query| query.split('&').any(|pair| pair.starts_with(name)));
    let content_type = header(&head.headers, CONTENT_TYPE).unwrap_or_default();
    Signature::of(None, query).service() == Some("s3")
        || (!has("Action=")
            && ((has("AWSAccessKeyId=") && has("Expires="))
                || content_type.starts_with("multipart/form-data")))
}

/// Whether a request for S3 is a call to S3 Control.
pub fn is_for_control(head: &Parts) -> bool {
    head.uri.path().starts_with("/v20180820/") && head.headers.contains_key("x-amz-account-id")
}

/// The first value of a header, if it is UTF-8.
pub fn header(headers: &HeaderMap, name: impl AsHeaderName) -> Option<&str> {
    std::str::from_utf8(headers.get(name)?.as_bytes()).ok()
}

/// Sets a header.
///
/// # Errors
/// `InvalidArgument` if HTTP does not allow the name or the value.
pub fn set_header(headers: &mut HeaderMap, name: &str, value: &str) -> Result<(), ApiError> {
    let parsed = HeaderName::try_from(name).ok().zip(HeaderValue::try_from(value).ok());
    let invalid = || invalid_argument(format!("The header {name} is invalid."));
    let (name, value) = parsed.ok_or_else(invalid)?;
    headers.insert(name, value);
    Ok(())
}

/// A validated request, without its body.
#[derive(Debug)]
pub struct S3Input {
    /// The operation.
    pub operation: Operation,
    /// Empty for `ListBuckets`.
    pub bucket: String,
    /// Empty for operations on a bucket. It passes [`names::check_key`], unless it is only read.
    pub key: String,
    /// The object to copy.
    pub source: Option<CopySource>,
    /// The operation's own query parameters.
    pub parameters: BTreeMap<String, String>,
    /// The headers for the store.
    pub headers: HeaderMap,
    /// The whole query, decoded.
    pub(crate) query: Vec<(String, String)>,
    /// Whether the host names the bucket.
    pub is_virtual_host: bool,
}

impl S3Input {
    /// Reads a request. A host below one of `domains` names the bucket. Presigned URLs carry
    /// `x-amz-` headers in their query, and these are added to `head`.
    ///
    /// # Errors
    /// If a name or a value is invalid. `NotImplemented` for an unknown operation or option.
    pub fn parse(head: &mut Parts, domains: &[String]) -> Result<S3Input, ApiError> {
        let query = names::pairs(head.uri.query().unwrap_or_default())?;
        let parameters = own_parameters(&query, &mut head.headers)?;
        let in_host = bucket_in_host(head, domains);
        let (scope, bucket, key) = locate(head, in_host.as_deref())?;
        let fits = |operation: &Operation| {
            let route = operation.route();
            (route.method, route.scope) == (head.method.as_str(), scope)
                && (route.selector.is_empty() || parameters.contains_key(route.selector))
        };
        let found = Operation::ALL.iter().copied().filter(fits);
        let operation = found.max_by_key(|operation| operation.route().selector.len());
        let operation = operation.ok_or_else(|| not_implemented("this operation"))?;
        for (name, value) in &parameters {
            check_parameter(operation, name, value)?;
        }
        if operation.reads_object() {
            names::check_length(&key)?;
        } else if !key.is_empty() {
            names::check_key(&key)?;
        }
        let has_part = parameters.contains_key("partNumber");
        if matches!(operation, Operation::UploadPart | Operation::UploadPartCopy) && !has_part {
            return Err(invalid_argument("The parameter partNumber is missing."));
        }
        if has_part && head.headers.contains_key("range") {
            let message = "Cannot specify both Range header and partNumber query parameter";
            return Err(errors::invalid_request(message));
        }
        let mut headers = for_store(operation, &head.headers)?;
        let source = header(&headers, "x-amz-copy-source").map(CopySource::parse).transpose()?;
        if let Some(source) = &source {
            // The store must copy exactly what is authorized.
            set_header(&mut headers, "x-amz-copy-source", &source.header())?;
        }
        Ok(S3Input {
            operation,
            bucket,
            key,
            source,
            parameters,
            headers,
            query,
            is_virtual_host: in_host.is_some(),
        })
    }

    /// The version that the request names.
    pub fn version(&self) -> Option<&str> {
        self.parameters.get("versionId").map(String::as_str)
    }

    /// All values of a query parameter.
    pub fn values<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        let named = self.query.iter().filter(move |(given, _)| given == name);
        named.map(|(_, value)| value.as_str())
    }
}

fn own_parameters(
    query: &[(String, String)],
    headers: &mut HeaderMap,
) -> Result<BTreeMap<String, String>, ApiError> {
    let mut parameters = BTreeMap::new();
    for (name, value) in query {
        match name.to_ascii_lowercase().as_str() {
            // boto3 repeats the signed headers in a URL of version 2.
            "x-id" | "expires" | "content-type" | "content-md5" => {}
            name if OF_SIGNATURE.contains(&name) => {}
            // The SDK for JavaScript presigns the checksum of an empty body, whatever is sent.
            "x-amz-checksum-crc32" if value == "AAAAAA==" => {}
            name if name.starts_with("x-amz-") => match header(headers, name) {
                Some(sent) if sent == value => {}
                None => set_header(headers, name, value)?,
                Some(_) => return Err(invalid_argument(format!("{name} has two values."))),
            },
            _ => drop(parameters.insert(name.clone(), value.clone())),
        }
    }
    Ok(parameters)
}

fn bucket_in_host(head: &Parts, domains: &[String]) -> Option<String> {
    let host = header(&head.headers, HOST).or(head.uri.host())?;
    let host = format!(".{}", host.split(':').next()?.to_ascii_lowercase());
    let domains = domains.iter().map(String::as_str).chain(["localhost", "s3.localhost"]);
    let labels = domains.filter_map(|domain| host.strip_suffix(domain)?.strip_suffix('.'));
    Some(labels.min_by_key(|labels| labels.len())?.strip_prefix('.')?.to_owned())
}

/// The scope, the bucket and the key.
fn locate(head: &Parts, in_host: Option<&str>) -> Result<(PathScope, String, String), ApiError> {
    let path = names::decode(head.uri.path())?;
    if is_for_control(head) {
        let resource_arn = path.strip_prefix(CONTROL_PATH).unwrap_or_default();
        let (_, bucket) = resource_arn
            .split_once(":s3:::")
            .ok_or_else(|| not_implemented("S3 Control beyond a bucket's tags"))?;
        names::check_bucket(bucket)?;
        return Ok((PathScope::Control, bucket.to_owned(), String::new()));
    }
    let path = path.strip_prefix('/').unwrap_or(&path);
    let (bucket, key) = match in_host {
        Some(bucket) => (bucket, path),
        None if path.is_empty() => return Ok((PathScope::Account, String::new(), String::new())),
        None => path.split_once('/').unwrap_or((path, "")),
    };
    names::check_bucket(bucket)?;
    if key.is_empty() {
        return Ok((PathScope::Bucket, bucket.to_owned(), String::new()));
    }
    let copies = head.headers.contains_key("x-amz-copy-source");
    let scope = if copies { PathScope::Copy } else { PathScope::Object };
    Ok((scope, bucket.to_owned(), key.to_owned()))
}

fn check_parameter(operation: Operation, name: &str, value: &str) -> Result<(), ApiError> {
    if !operation.accepts_parameter(name) {
        return Err(not_implemented(format_args!("the parameter {name}")));
    }
    let is_valid = match name {
        "partNumber" | "max-buckets" => value.parse().is_ok_and(|n| (1..=PARTS_MAX).contains(&n)),
        "max-keys" | "max-parts" | "max-uploads" | "part-number-marker" => {
            value.parse::<u32>().is_ok()
        }
        "versionId" => return versions::check_id(value),
        "version-id-marker" => value.is_empty() || versions::check_id(value).is_ok(),
        "list-type" => value == "2",
        "encoding-type" => value == "url",
        // Stores make paths of all these.
        "uploadId" => names::check_key(value).is_ok() && !value.contains('/'),
        // A prefix that no key can have is answered without the store.
        "prefix" => !names::escapes(value) || names::check_key(&format!("{value}x")).is_err(),
        _ => !names::escapes(value),
    };
    is_valid
        .then_some(())
        .ok_or_else(|| invalid_argument(format!("The parameter {name} is invalid.")))
}

/// Selects the headers that the store gets.
pub(crate) fn for_store(operation: Operation, given: &HeaderMap) -> Result<HeaderMap, ApiError> {
    let (mut headers, mut bytes) = (HeaderMap::new(), 0);
    for name in given.keys() {
        let values = given.get_all(name).iter().map(HeaderValue::as_bytes);
        let mut value = String::from_utf8_lossy(&Vec::from_iter(values).join(&b',')).into_owned();
        if !operation.forwards_header(name.as_str(), &value) {
            if operation.absorbs_header(name.as_str(), &value) {
                continue;
            }
            return Err(not_implemented(format_args!("the header {name}, or its value")));
        }
        if name == CONTENT_ENCODING {
            let own = value.split(',').filter(|coding| coding.trim() != "aws-chunked");
            value = Vec::from_iter(own).join(",").trim().to_owned();
            if value.is_empty() {
                continue;
            }
        } else if name == "x-amz-tagging" {
            value = names::query(&xml::check_tags(names::pairs(&value)?, xml::OBJECT_TAGS_MAX)?);
        } else if matches!(name.as_str(), "x-amz-metadata-directive" | "x-amz-tagging-directive")
            && !matches!(value.as_str(), "COPY" | "REPLACE")
        {
            return Err(invalid_argument(format!("{name} must be COPY or REPLACE.")));
        }
        bytes += name.as_str().len() + value.len();
        set_header(&mut headers, name.as_str(), &value)?;
    }
    if bytes > HEADERS_BYTES_MAX {
        return Err(ApiError::new(&errors::METADATA_TOO_LARGE, "The headers exceed 8 KiB."));
    }
    Ok(headers)
}
