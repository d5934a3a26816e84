//! Compressed bodies. SDKs compress long requests of services whose model says so.

use std::io::Read;

use bytes::Bytes;
use flate2::read::MultiGzDecoder;
use http::request::Parts;

use super::call::RejectedRequest;
use super::recognise::framing_and_encoding;
use super::service::ServiceEntry;
use crate::error::{self, ApiError};

pub(super) const GZIP: &str = "gzip";
/// A body may grow to this plus twice its compressed length. CloudWatch takes 1 MB of metrics.
const UNPACKED_BASE_BYTES: usize = 2 << 20;

/// Decompresses a request body if the head names a service that accepts compression. Other bodies
/// are returned unchanged.
///
/// # Errors
/// If the body cannot be unpacked, or is then longer than `bytes_max`, or than 2 MiB plus twice its
/// compressed length.
pub fn decompress<O>(
    table: &'static [ServiceEntry<O>],
    head: &Parts,
    body: Bytes,
    bytes_max: usize,
) -> Result<Bytes, RejectedRequest> {
    if !head.headers.contains_key(http::header::CONTENT_ENCODING) {
        return Ok(body);
    }
    let (framing, encoding) = framing_and_encoding(table, head);
    if !framing.service.takes_gzip || !encoding.eq_ignore_ascii_case(GZIP) {
        return Ok(body);
    }
    let bytes_max = bytes_max.min(UNPACKED_BASE_BYTES + 2 * body.len());
    unpack(&body, bytes_max).map_err(|error| RejectedRequest { framing, error })
}

fn unpack(body: &[u8], bytes_max: usize) -> Result<Bytes, ApiError> {
    let mut plain = Vec::new();
    // Reading one extra byte detects an oversized body.
    let mut unpacked = MultiGzDecoder::new(body).take(bytes_max as u64 + 1);
    match unpacked.read_to_end(&mut plain) {
        Ok(length) if length > bytes_max => Err(error::request_too_large(bytes_max)),
        Ok(_) => Ok(plain.into()),
        Err(_) => {
            let message = "The body is not what its content encoding says.";
            Err(ApiError::new(&error::SERIALIZATION, message))
        }
    }
}
