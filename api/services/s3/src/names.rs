//! Names of buckets and keys, and their form in URLs.

use api_wire::error::ApiError;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use crate::errors::{self, invalid_argument};

const KEY_BYTES_MAX: usize = 1024;
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');
const ESCAPED_IN_PATH: &AsciiSet = &ESCAPED.remove(b'/');

/// Checks S3's rules for the name of a general purpose bucket.
///
/// # Errors
/// `InvalidBucketName`.
pub fn check_bucket(name: &str) -> Result<(), ApiError> {
    let is_end = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    let is_label = |label: &str| {
        label.starts_with(is_end)
            && label.ends_with(is_end)
            && label.chars().all(|c| is_end(c) || c == '-')
    };
    let is_address = name.parse::<std::net::Ipv4Addr>().is_ok();
    if (3..=63).contains(&name.len()) && name.split('.').all(is_label) && !is_address {
        return Ok(());
    }
    Err(ApiError::new(&errors::INVALID_BUCKET_NAME, "The specified bucket is not valid."))
}

/// Checks a key. Stores treat keys as paths, so one that they could turn into another is rejected:
/// it would escape the policy that was checked.
///
/// # Errors
/// `KeyTooLongError` or `InvalidArgument`.
pub fn check_key(key: &str) -> Result<(), ApiError> {
    if key.len() > KEY_BYTES_MAX {
        return Err(ApiError::new(&errors::KEY_TOO_LONG, "A key may have at most 1024 bytes."));
    }
    let mut segments = key.strip_suffix('/').unwrap_or(key).split('/');
    if segments.any(|segment| matches!(segment, "" | "." | ".."))
        || key.contains(|c: char| c == '\\' || c.is_ascii_control())
    {
        return Err(invalid_argument(
            "A key must not have backslashes, control characters, or a path segment that is \
             empty, '.' or '..'.",
        ));
    }
    if escapes(key) {
        return Err(invalid_argument("The names .uploads and *.versions/ are reserved."));
    }
    Ok(())
}

/// Whether a path leads out of its directory, or into one where SeaweedFS keeps its own files.
pub fn escapes(path: &str) -> bool {
    path.split(['/', '\\']).any(|segment| matches!(segment, ".." | ".uploads"))
        || path.contains(".versions/")
}

/// Percent-encodes a value in a URL's query.
pub fn encode(text: &str) -> String {
    utf8_percent_encode(text, ESCAPED).to_string()
}

/// Percent-encodes a path, and keeps its slashes.
pub fn encode_path(path: &str) -> String {
    utf8_percent_encode(path, ESCAPED_IN_PATH).to_string()
}

pub(crate) fn decode(text: &str) -> Result<String, ApiError> {
    let decoded = percent_decode_str(text).decode_utf8();
    Ok(decoded.map_err(|_| invalid_argument("The URL is not valid UTF-8."))?.into_owned())
}

/// Decodes `name=value&…`.
///
/// # Errors
/// `InvalidArgument` unless it is UTF-8 and has at most 200 pairs.
pub fn pairs(query: &str) -> Result<Vec<(String, String)>, ApiError> {
    if query.split('&').nth(200).is_some() {
        return Err(invalid_argument("The request has too many parameters."));
    }
    let pair = |pair: &str| {
        let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
        Ok((decode(name)?, decode(value)?))
    };
    query.replace('+', " ").split('&').filter(|pair| !pair.is_empty()).map(pair).collect()
}

/// The reverse of [`pairs`].
pub fn query<'a>(pairs: impl IntoIterator<Item = (&'a String, &'a String)>) -> String {
    let pair = |(name, value): (&String, &String)| format!("{}={}", encode(name), encode(value));
    Vec::from_iter(pairs.into_iter().map(pair)).join("&")
}

/// The bucket and the key in `x-amz-copy-source`.
///
/// # Errors
/// If either is invalid, or a version is named.
pub fn copy_source(header: &str) -> Result<(String, String), ApiError> {
    let path = header.strip_suffix("?versionId=null").unwrap_or(header);
    if path.contains('?') {
        return Err(errors::not_implemented("versions"));
    }
    let path = decode(path)?;
    let (bucket, key) = path.trim_start_matches('/').split_once('/').unwrap_or_default();
    check_bucket(bucket)?;
    check_key(key)?;
    Ok((bucket.to_owned(), key.to_owned()))
}
