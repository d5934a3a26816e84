//! Signs a streamed upload chunk by chunk, so that the store can verify all of its data.
//!
//! A header cannot hold the checksum of data that has not arrived yet. This is S3's encoding
//! `STREAMING-AWS4-HMAC-SHA256-PAYLOAD`, which is older than trailing checksums.

use std::time::{Duration, UNIX_EPOCH};

use api_wire::error::ApiError;
use api_wire::protocol::ByteStream;
use api_wire::signature::payload_hash;
use api_wire::timestamp::utc;
use aws_sigv4::sign::v4::{calculate_signature, generate_signing_key};
use bytes::Bytes;
use futures::{StreamExt, TryStreamExt, stream};

/// The value of `x-amz-content-sha256` for this encoding.
pub(super) const ENCODING: &str = "STREAMING-AWS4-HMAC-SHA256-PAYLOAD";
/// The data in each chunk but the last two.
const CHUNK_BYTES: usize = 64 << 10;
/// A chunk's `;chunk-signature=`, its signature, and two line ends.
const FRAME_BYTES: u64 = 17 + 64 + 4;

/// The length of `data_bytes` in this encoding.
pub(super) fn encoded_bytes(data_bytes: u64) -> u64 {
    let chunk = |bytes: u64| format!("{bytes:x}").len() as u64 + FRAME_BYTES + bytes;
    let (full, rest) = (data_bytes / CHUNK_BYTES as u64, data_bytes % CHUNK_BYTES as u64);
    full * chunk(CHUNK_BYTES as u64) + if rest > 0 { chunk(rest) } else { 0 } + chunk(0)
}

/// The chain of signatures of one request.
pub(super) struct ChunkSigner {
    key: Vec<u8>,
    time_and_scope: String,
    previous: String,
}

impl ChunkSigner {
    /// `seed` is the signature of the request's head, which was made at `time_ms`.
    pub(super) fn new(secret: &str, region: &str, time_ms: u64, seed: String) -> ChunkSigner {
        let time = UNIX_EPOCH + Duration::from_millis(time_ms);
        let stamp = utc(time_ms).format("%Y%m%dT%H%M%SZ\n%Y%m%d");
        ChunkSigner {
            key: generate_signing_key(secret, time, region, "s3").as_ref().to_vec(),
            time_and_scope: format!("{stamp}/{region}/s3/aws4_request"),
            previous: seed,
        }
    }

    /// Encodes a body. If that fails, the empty chunk that completes the upload is never sent.
    pub(super) fn encode(self, data: ByteStream) -> ByteStream {
        let encoder =
            Encoder { signer: self, data: data.fuse(), rest: Bytes::new(), has_ended: false };
        stream::try_unfold(encoder, Encoder::next).boxed()
    }

    fn frame(&mut self, data: &[u8]) -> Bytes {
        let (no_headers, hash) = (payload_hash(b""), payload_hash(data));
        let text = format!(
            "AWS4-HMAC-SHA256-PAYLOAD\n{}\n{}\n{no_headers}\n{hash}",
            self.time_and_scope, self.previous
        );
        self.previous = calculate_signature(&self.key, text.as_bytes());
        let head = format!("{:x};chunk-signature={}\r\n", data.len(), self.previous);
        [head.as_bytes(), data, "\r\n".as_bytes()].concat().into()
    }
}

struct Encoder {
    signer: ChunkSigner,
    data: stream::Fuse<ByteStream>,
    rest: Bytes,
    has_ended: bool,
}

impl Encoder {
    async fn next(mut self) -> Result<Option<(Bytes, Encoder)>, ApiError> {
        if self.has_ended {
            return Ok(None);
        }
        let mut chunk: Vec<u8> = Vec::with_capacity(CHUNK_BYTES);
        while chunk.len() < CHUNK_BYTES {
            if self.rest.is_empty() {
                let Some(piece) = self.data.try_next().await? else { break };
                self.rest = piece;
            }
            let count = self.rest.len().min(CHUNK_BYTES - chunk.len());
            chunk.extend_from_slice(&self.rest.split_to(count));
        }
        self.has_ended = chunk.is_empty();
        let frame = self.signer.frame(&chunk);
        Ok(Some((frame, self)))
    }
}
