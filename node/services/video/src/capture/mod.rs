//! `PutMedia`: a producer sends Matroska in the request's body, and reads acknowledgements from the
//! response at the same time. This file admits the request, and `session` runs it.

use api_video::{SERVICE, errors};
use api_wire::protocol::{Body, Codec, Framing, OperationSpec};
use api_wire::signature::{AuthError, SignedRequest, SigningKey, payload_hash};
use api_wire::sigv4::{Caller, Signature};
use api_wire::timestamp::Timestamp;
use http::request::Parts;
use http::{Method, Response};
use node_core::service::{DynOperation, ServiceApiCall, StreamedResponse, StreamingRequest};

use crate::store::VideoStore;
use crate::{Result, VideoService, permissions, streams};

mod acks;
mod connections;
mod input;
mod session;

use acks::AckSender;
pub(crate) use acks::CaptureFailure;
pub(crate) use connections::CaptureConnections;
use input::CaptureInput;
use session::CaptureSession;

/// AWS's models do not have this operation.
static PUT_MEDIA: OperationSpec =
    OperationSpec { name: "PutMedia", on_resource: false, has_result: true, members: &[] };
const FRAMING: Framing = Framing { codec: Codec::RestJson, service: &SERVICE };

/// Whether a request is a call to `PutMedia`.
pub(crate) fn claims(head: &Parts) -> bool {
    head.uri.path() == "/putMedia" && head.method == Method::POST
}

pub(crate) async fn put_media(
    video: &VideoService,
    arrival: &StreamingRequest<'_>,
) -> Response<Body> {
    let started = start(video, arrival).await;
    started.unwrap_or_else(|error| FRAMING.fail(&error, arrival.request_id))
}

async fn start(video: &VideoService, arrival: &StreamingRequest<'_>) -> Result<Response<Body>> {
    let head = arrival.head;
    let caller = Caller::of(&Signature::of(header(head, "authorization"), head.uri.query()))?;
    let call = ServiceApiCall::streamed(DynOperation(&PUT_MEDIA), caller, FRAMING, &head.headers);
    let verify = |secret: &str, now_ms| verify(head, secret, now_ms);
    let mut request = arrival.authenticate(call, head, &verify).await?;
    let named = (header(head, "x-amzn-stream-name"), header(head, "x-amzn-stream-arn"));
    request.check_permissions(&|request| permissions::on_stream(request, &named)).await?;

    let backend = request.backend;
    // An old view could send the whole request to a deleted stream of the same name.
    let stream = streams::current(&request, &named).await?;
    let origin_ms = origin_ms(head, backend.env.clock.now().0)?;
    let connection = video.connections.open(&stream.arn)?;
    let store = VideoStore::new(backend, &stream, Some(request.requester.clone()));
    store.check_key().await?;
    let (acks, lines) = AckSender::new();
    let session =
        CaptureSession { backend: backend.clone(), stream, store, origin_ms, acks, connection };
    arrival.keep_reading(Box::new(|body, stopping| {
        Box::pin(session.run(CaptureInput::new(body, Box::pin(stopping.cancelled_owned()))))
    }));
    Ok(StreamedResponse::raw(&request, "application/json", lines).0)
}

/// No producer signs the body. Each signs its own placeholder, and the C producer does not name it.
fn verify(head: &Parts, secret: &str, now_ms: u64) -> Result<(), AuthError> {
    let signed = SignedRequest::parse(head.into())?;
    let key = SigningKey::derive(secret, signed.scope());
    let verify = |placeholder: &str| signed.verify(&SERVICE, &key, placeholder, now_ms);
    verify("UNSIGNED-PAYLOAD")
        .or_else(|_| verify(&payload_hash(&[])))
        .or_else(|_| verify("STREAMING-AWS4-HMAC-SHA256-PAYLOAD"))
}

/// The producer time of the timecode 0.
fn origin_ms(head: &Parts, now_ms: u64) -> Result<u64> {
    let parse = |text: &str| match text.parse::<f64>() {
        Ok(seconds) if seconds >= 0.0 => Timestamp::from_millis((seconds * 1000.0).round() as u64),
        _ => Timestamp::parse(text),
    };
    let start = header(head, "x-amzn-producer-start-timestamp").map(parse);
    match (header(head, "x-amzn-fragment-timecode-type"), start) {
        (Some("ABSOLUTE"), _) => Ok(0),
        (Some("RELATIVE"), None) if now_ms == 0 => Err(api_wire::error::service_unavailable()),
        (Some("RELATIVE"), None) => Ok(now_ms),
        (Some("RELATIVE"), Some(start)) => start.map(Timestamp::as_millis).ok_or_else(|| {
            errors::invalid("x-amzn-producer-start-timestamp must be seconds since 1970.")
        }),
        _ => Err(errors::invalid("x-amzn-fragment-timecode-type must be ABSOLUTE or RELATIVE.")),
    }
}

fn header<'a>(head: &'a Parts, name: &str) -> Option<&'a str> {
    head.headers.get(name)?.to_str().ok()
}
