//! Request bodies on their way to the store.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};

use api_s3::form::UploadForm;
use api_s3::input::header;
use api_s3::payload::UploadPayload;
use api_s3::{Operation, errors};
use api_wire::error::{self, ApiError};
use api_wire::protocol::ByteStream;
use bytes::Bytes;
use futures::stream::{self, BoxStream};
use futures::{StreamExt, TryStreamExt};
use http::HeaderMap;
use node_core::service::StreamingRequest;
use raft::env::MemoryShare;

/// Enough for 10,000 parts, or for 1,000 of the longest keys.
const LIST_BYTES_MAX: usize = 2 << 20;
const DOCUMENT_BYTES_MAX: usize = 256 << 10;
/// S3's limit on the fields of a form.
const FIELDS_BYTES_MAX: usize = 20 << 10;
const FIELDS_MAX: usize = 200;
/// How far the parser of a form may read before it has found the file.
const READ_AHEAD_BYTES_MAX: usize = 4 << 20;

pub(crate) type BodyPieces<'a> = BoxStream<'a, Result<Bytes, ApiError>>;

/// A body's checksums as headers. They are set once it is verified.
pub(crate) type BodyChecksums = Arc<OnceLock<HeaderMap>>;

/// The data of a body. The piece that completes the declared length is withheld until the whole
/// body is verified. So a store never receives all of a wrong body.
pub(crate) fn verified(
    raw: BodyPieces<'_>,
    payload: UploadPayload,
    checksums: BodyChecksums,
) -> BodyPieces<'_> {
    let reader = Reader { raw, input: Bytes::new(), payload: Some(payload), checksums };
    stream::try_unfold(reader, Reader::next).boxed()
}

struct Reader<'a> {
    raw: BodyPieces<'a>,
    input: Bytes,
    payload: Option<UploadPayload>,
    checksums: BodyChecksums,
}

impl Reader<'_> {
    async fn next(mut self) -> Result<Option<(Bytes, Self)>, ApiError> {
        let Some(mut payload) = self.payload.take() else {
            return Ok(None);
        };
        let mut last = Bytes::new();
        loop {
            // One piece of input can hold thousands of tiny chunks.
            tokio::task::consume_budget().await;
            if self.input.is_empty() {
                let Some(piece) = self.raw.try_next().await? else {
                    let _ = self.checksums.set(payload.finish()?);
                    return Ok(Some((last, self)));
                };
                self.input = piece;
            }
            match payload.decode(&mut self.input)? {
                data if data.is_empty() => {}
                data if payload.left() == Some(0) => last = data,
                data => {
                    self.payload = Some(payload);
                    return Ok(Some((data, self)));
                }
            }
        }
    }
}

/// Reads an XML body within the node's budget for bodies.
pub(crate) async fn document(
    operation: Operation,
    mut data: BodyPieces<'_>,
    share: &mut MemoryShare,
) -> Result<Bytes, ApiError> {
    let bytes_max = match operation {
        Operation::CompleteMultipartUpload | Operation::DeleteObjects => LIST_BYTES_MAX,
        _ => DOCUMENT_BYTES_MAX,
    };
    let mut whole = Vec::new();
    while let Some(piece) = data.try_next().await? {
        count(&piece, share, bytes_max)?;
        whole.extend_from_slice(&piece);
    }
    Ok(whole.into())
}

fn count(piece: &[u8], share: &mut MemoryShare, bytes_max: usize) -> Result<(), ApiError> {
    if share.bytes() + piece.len() > bytes_max {
        return Err(error::request_too_large(bytes_max));
    }
    share.grow(piece.len()).then_some(()).ok_or_else(errors::slow_down)
}

/// Reads a form up to its file. Returns the fields, the file's name and its data.
pub(crate) async fn form<'a>(
    arrival: &'a StreamingRequest<'a>,
    body: ByteStream,
) -> Result<(UploadForm, String, BodyPieces<'a>), ApiError> {
    let content_type = header(&arrival.head.headers, "content-type").unwrap_or_default();
    let boundary = multer::parse_boundary(content_type).map_err(form_error)?;
    let (mut share, is_at_file) = (arrival.share(), Arc::new(AtomicBool::new(false)));
    let is_unbounded = is_at_file.clone();
    let body = body.map(move |piece| match piece {
        Ok(piece) if !is_unbounded.load(Ordering::Relaxed) => {
            count(&piece, &mut share, READ_AHEAD_BYTES_MAX).map(|()| piece)
        }
        other => other,
    });
    let mut parser = multer::Multipart::new(body, boundary);
    let (mut form, mut bytes) = (UploadForm::default(), 0);
    while let Some(field) = parser.next_field().await.map_err(form_error)? {
        let name = field.name().unwrap_or_default().to_ascii_lowercase();
        if name == "file" {
            is_at_file.store(true, Ordering::Relaxed);
            let file_name = field.file_name().unwrap_or_default().to_owned();
            return Ok((form, file_name, field.map_err(form_error).boxed()));
        }
        let value = field.bytes().await.map_err(form_error)?;
        bytes += name.len() + value.len();
        if bytes > FIELDS_BYTES_MAX || form.0.len() == FIELDS_MAX {
            return Err(malformed("The fields before the file are too large."));
        }
        if form.0.insert(name, String::from_utf8_lossy(&value).into_owned()).is_some() {
            return Err(malformed("A field of the form is repeated."));
        }
    }
    Err(malformed("The form has no field named file."))
}

fn form_error(error: multer::Error) -> ApiError {
    let own = match &error {
        multer::Error::StreamReadFailed(cause) => cause.downcast_ref().cloned(),
        _ => None,
    };
    own.unwrap_or_else(|| malformed("The body is not valid multipart/form-data."))
}

fn malformed(message: &'static str) -> ApiError {
    ApiError::new(&errors::MALFORMED_POST, message)
}
