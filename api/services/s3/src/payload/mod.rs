//! Decodes a request's body piece by piece, and checks its length, signatures and checksums.

use api_wire::error::ApiError;
use base64::prelude::{BASE64_STANDARD, Engine};
use bytes::Bytes;
use http::HeaderMap;
use md5::Digest as _;

use crate::errors::{self, incomplete_body, invalid_argument, not_implemented};
use crate::input::{header, set_header};
use crate::signature::{PAYLOAD_HASH, SignatureChain, UNSIGNED};

mod chunks;
mod digest;
#[cfg(test)]
mod tests;

use chunks::ChunkDecoder;
pub use digest::RunningChecksum;

/// S3's limit on one upload or part: 5 GiB.
pub const UPLOAD_BYTES_MAX: u64 = 5 << 30;
const CHECKSUM: &str = "x-amz-checksum-";

/// A body in progress. Its data is unverified until [`UploadPayload::finish`] succeeds.
pub struct UploadPayload {
    left: Option<u64>,
    chunks: Option<ChunkDecoder>,
    checks: Vec<Check>,
}

struct Check {
    header: String,
    digest: RunningChecksum,
    /// `None` if the trailer has it.
    expected: Option<String>,
}

impl UploadPayload {
    /// The body that `headers` announce. Without a chain, signatures of chunks are not verified.
    ///
    /// # Errors
    /// If the encoding or an algorithm is unknown.
    pub fn new(
        headers: &HeaderMap,
        chain: Option<SignatureChain>,
    ) -> Result<UploadPayload, ApiError> {
        let mut checks = Vec::new();
        let mut check = |name: &str, algorithm: &str, expected: Option<&str>| {
            let unknown = || not_implemented(format_args!("the checksum {algorithm}"));
            checks.push(Check {
                header: name.to_owned(),
                digest: RunningChecksum::named(algorithm).ok_or_else(unknown)?,
                expected: expected.map(str::to_owned),
            });
            Ok::<_, ApiError>(())
        };
        let chunks = match header(headers, PAYLOAD_HASH).unwrap_or(UNSIGNED) {
            UNSIGNED => None,
            "STREAMING-UNSIGNED-PAYLOAD-TRAILER" => Some(ChunkDecoder::new(None)),
            "STREAMING-AWS4-HMAC-SHA256-PAYLOAD" | "STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER" => {
                Some(ChunkDecoder::new(chain))
            }
            hash => {
                let hash = hex::decode(hash)
                    .map_err(|_| invalid_argument(format!("{PAYLOAD_HASH} is invalid.")))?;
                check(PAYLOAD_HASH, "sha256", Some(&BASE64_STANDARD.encode(hash)))?;
                None
            }
        };
        for name in headers.keys().map(|name| name.as_str()) {
            let value = Some(header(headers, name).unwrap_or_default());
            match name.strip_prefix(CHECKSUM) {
                None if name == "content-md5" => check(name, "md5", value)?,
                None | Some("algorithm" | "mode" | "type") => {}
                Some(algorithm) => check(name, algorithm, value)?,
            }
        }
        if let Some(name) = header(headers, "x-amz-trailer").map(str::to_ascii_lowercase) {
            check(&name, name.trim_start_matches(CHECKSUM), None)?;
        }
        let length = match chunks {
            Some(_) => header(headers, "x-amz-decoded-content-length"),
            None => header(headers, "content-length"),
        };
        let left = length.and_then(|length| length.parse().ok());
        Ok(UploadPayload { left, chunks, checks })
    }

    /// The bytes of data that are still to come, if the length was declared.
    pub fn left(&self) -> Option<u64> {
        self.left
    }

    /// Consumes the start of `input`, and returns the data in it, which may be empty.
    ///
    /// # Errors
    /// If the encoding or a chunk's signature is wrong, or the data exceeds its declared length.
    pub fn decode(&mut self, input: &mut Bytes) -> Result<Bytes, ApiError> {
        let data = match &mut self.chunks {
            Some(chunks) => chunks.decode(input)?,
            None => std::mem::take(input),
        };
        if let Some(left) = &mut self.left {
            *left = left.checked_sub(data.len() as u64).ok_or_else(incomplete_body)?;
        }
        for check in &mut self.checks {
            check.digest.update(&data);
        }
        Ok(data)
    }

    /// Verifies the body after its end. Returns its checksums as headers for the response.
    ///
    /// # Errors
    /// `IncompleteBody`, `SignatureDoesNotMatch`, `XAmzContentSHA256Mismatch` or `BadDigest`.
    pub fn finish(self) -> Result<HeaderMap, ApiError> {
        if self.left.is_some_and(|left| left > 0) {
            return Err(incomplete_body());
        }
        let trailing = self.checks.iter().find(|check| check.expected.is_none());
        let trailer = match self.chunks {
            Some(chunks) => chunks.finish(trailing.map(|check| check.header.as_str()))?,
            None => None,
        };
        let mut checksums = HeaderMap::new();
        for Check { header, digest, expected } in self.checks {
            let found = BASE64_STANDARD.encode(digest.finish());
            if expected.as_ref().or(trailer.as_ref()) != Some(&found) {
                let spec = match header.as_str() {
                    PAYLOAD_HASH => &errors::HASH_MISMATCH,
                    _ => &errors::BAD_DIGEST,
                };
                return Err(ApiError::new(spec, format!("The body does not match its {header}.")));
            }
            if header.starts_with(CHECKSUM) {
                set_header(&mut checksums, &header, &found)?;
            }
        }
        Ok(checksums)
    }
}

/// The value of `Content-MD5` for a body.
pub fn content_md5(body: &[u8]) -> String {
    BASE64_STANDARD.encode(md5::Md5::digest(body))
}
