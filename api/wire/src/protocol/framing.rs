//! HTTP framing of responses, determined by the caller's codec and the service.

use futures::Stream;
use http::header::{CONTENT_TYPE, HeaderName};
use http::{HeaderValue, Response, StatusCode};
use serde::Serialize;

use super::body::Body;
use super::codec::{Codec, CodecSet};
use super::event_stream::{self, StreamEvent};
use super::members::CollectionMembers;
use super::service::{OperationSpec, ServiceOperation, ServiceSpec};
use super::{aws_json, cbor, query_json, rest_json, xml};
use crate::error::{self, ApiError};

/// A codec and a service: enough to answer with an error before anything else is known.
#[derive(Clone, Copy, Debug)]
pub struct Framing {
    /// The codec that the caller speaks.
    pub codec: Codec,
    /// The service being called.
    pub service: &'static ServiceSpec,
}

/// The value of `smithy-protocol` for Smithy RPC v2 with CBOR.
pub(super) const RPC_V2_CBOR: &str = "rpc-v2-cbor";
const SMITHY_PROTOCOL: HeaderName = HeaderName::from_static("smithy-protocol");
const REQUEST_ID: HeaderName = HeaderName::from_static("x-amzn-requestid");
const ERROR_TYPE: HeaderName = HeaderName::from_static("x-amzn-errortype");
const QUERY_ERROR: HeaderName = HeaderName::from_static("x-amzn-query-error");

impl Framing {
    /// A successful response. An output that cannot be encoded is an internal failure, which tests
    /// rule out.
    pub(super) fn reply<O: ServiceOperation, T: Serialize>(
        self,
        operation: &'static OperationSpec,
        output: &T,
        request_id: &str,
    ) -> Response<Body> {
        let body = match self.codec {
            Codec::Query if const { CodecSet::of(O::PROTOCOLS).query } => {
                xml::reply(self, operation, output, request_id).ok()
            }
            Codec::QueryInJson if const { CodecSet::of(O::PROTOCOLS).query } => {
                query_json::reply(self, operation, output, request_id).ok()
            }
            Codec::Ec2Query if const { CodecSet::of(O::PROTOCOLS).ec2 } => {
                xml::ec2_reply(self.service, operation, output, request_id)
            }
            Codec::RestJson if const { CodecSet::of(O::PROTOCOLS).rest } => {
                let mut routes = self.service.routes.iter();
                let route = routes.find(|route| route.operation == operation.name);
                let encoded = route.and_then(|route| rest_json::encode(route, output));
                return self.succeed_in_rest(encoded, request_id);
            }
            _ if self.service.omits_empty_output && !operation.has_result => Some(Vec::new()),
            _ => self.object::<O, T>(output),
        };
        self.succeed(operation, body, request_id)
    }

    /// The part of a reply that does not depend on the output's type, so it is compiled once.
    fn succeed(
        self,
        operation: &OperationSpec,
        body: Option<Vec<u8>>,
        request_id: &str,
    ) -> Response<Body> {
        let status = StatusCode::OK;
        match body {
            // An operation without an output has an empty reply there.
            Some(_) if self.codec == Codec::RpcCbor && !operation.has_result => {
                let mut response = self.respond(status, Vec::new(), request_id);
                response.headers_mut().remove(CONTENT_TYPE);
                response
            }
            Some(body) => self.respond(status, body, request_id),
            None => self.fail(&error::internal_failure(), request_id),
        }
    }

    fn succeed_in_rest(
        self,
        encoded: Option<Response<Vec<u8>>>,
        request_id: &str,
    ) -> Response<Body> {
        let Some((head, body)) = encoded.map(Response::into_parts) else {
            return self.fail(&error::internal_failure(), request_id);
        };
        let mut response = self.respond(head.status, body, request_id);
        response.headers_mut().extend(head.headers);
        response
    }

    /// A successful response that continues with events. `first` is the initial output. The first
    /// error ends the stream.
    pub(super) fn stream<O: ServiceOperation, T: Serialize, E: Serialize + 'static>(
        self,
        first: &T,
        events: impl Stream<Item = Result<StreamEvent<E>, ApiError>> + Send + 'static,
        request_id: &str,
    ) -> Response<Body> {
        let Some(messages) = event_stream::messages::<O, T, E>(self, first, events) else {
            return self.fail(&error::internal_failure(), request_id);
        };
        let mut response = self.respond(StatusCode::OK, Vec::new(), request_id);
        *response.body_mut() = Body::Events(messages);
        let content_type = HeaderValue::from_static(event_stream::CONTENT_TYPE);
        response.headers_mut().insert(CONTENT_TYPE, content_type);
        response
    }

    /// An error response. The error's row is attached as an extension for error metrics, and is not
    /// sent.
    pub fn fail(self, error: &ApiError, request_id: &str) -> Response<Body> {
        if self.codec == Codec::QueryInJson && error.is(&error::UNKNOWN_OPERATION) {
            // The form of a reply is an operation's, and there is none.
            let codec = Codec::Query;
            return Framing { codec, ..self }.fail(error, request_id);
        }
        let spec = error.spec();
        let number =
            if self.codec.has_json_status() { spec.json_status } else { spec.query_status };
        let body = match self.codec {
            Codec::Query => xml::error(self.service, error, request_id),
            Codec::QueryInJson => query_json::error(error, request_id),
            Codec::Ec2Query => xml::ec2_error(error, request_id),
            Codec::RestJson => rest_json::error(error),
            Codec::RestXml => xml::rest_error(error, request_id),
            _ => self.error_object(error),
        };
        let mut response = self.respond(status(number), body, request_id);
        response.extensions_mut().insert(spec);
        response.extensions_mut().insert((self.service, error.clone()));
        let headers = response.headers_mut();
        if self.codec.has_json_status() && self.service.query_compatible {
            let legacy = format!("{};{}", spec.query_code, spec.fault.as_str());
            let legacy = HeaderValue::try_from(legacy).expect("error tables hold visible ASCII");
            headers.insert(QUERY_ERROR, legacy);
        }
        if self.codec == Codec::RestJson {
            headers.insert(ERROR_TYPE, HeaderValue::from_static(spec.shape));
        }
        response
    }

    /// The service's throttling error.
    pub fn throttled(self) -> ApiError {
        (self.service.throttled)()
    }

    /// The service's error for a request that would make `subject` larger than `bytes_max`.
    pub fn too_large(self, subject: &str, bytes_max: usize) -> ApiError {
        let message = format!("The {subject} would be larger than the limit of {bytes_max} bytes.");
        ApiError::new(self.service.invalid, message)
    }

    /// The names of the operation's lists and maps.
    pub(super) fn members(self, operation: &'static OperationSpec) -> CollectionMembers {
        CollectionMembers { operation: operation.members, service: self.service.members }
    }

    /// Encodes a structure in the object format of the caller's protocol. Returns `None` if the
    /// protocol has no such format or encoding fails.
    pub(super) fn object<O: ServiceOperation, T: Serialize>(
        self,
        structure: &T,
    ) -> Option<Vec<u8>> {
        match self.codec {
            Codec::AwsJson10 | Codec::AwsJson11 if const { CodecSet::of(O::PROTOCOLS).json } => {
                aws_json::encode(structure).ok()
            }
            Codec::Cbor | Codec::RpcCbor if const { CodecSet::of(O::PROTOCOLS).cbor } => {
                cbor::encode(self.codec, structure)
            }
            _ => None,
        }
    }

    /// An error in the same format.
    pub(super) fn error_object(self, error: &ApiError) -> Vec<u8> {
        let object = aws_json::ErrorObject::new(self, error);
        match self.codec {
            Codec::Cbor | Codec::RpcCbor => cbor::encode(self.codec, &object).unwrap_or_default(),
            _ => aws_json::encode(&object).unwrap_or_default(),
        }
    }

    fn respond(self, status: StatusCode, body: Vec<u8>, request_id: &str) -> Response<Body> {
        let mut response = Response::new(Body::Whole(body.into()));
        *response.status_mut() = status;
        let headers = response.headers_mut();
        headers.insert(CONTENT_TYPE, HeaderValue::from_static(self.codec.content_type()));
        if self.codec == Codec::RpcCbor {
            headers.insert(SMITHY_PROTOCOL, HeaderValue::from_static(RPC_V2_CBOR));
        }
        if let Ok(id) = HeaderValue::from_str(request_id) {
            match self.codec {
                Codec::RestXml => headers.insert("x-amz-request-id", id),
                _ => headers.insert(REQUEST_ID, id),
            };
        }
        response
    }
}

fn status(number: u16) -> StatusCode {
    StatusCode::from_u16(number).expect("tables hold HTTP statuses")
}
