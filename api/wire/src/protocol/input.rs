//! An operation's input before it is decoded.

use bytes::Bytes;
use serde::de::DeserializeOwned;

use super::codec::{Codec, CodecSet};
use super::framing::Framing;
use super::query::{self, Charset, QueryForm};
use super::route::{BoundMembers, RestRoute};
use super::service::{OperationSpec, ServiceOperation};
use super::{aws_json, cbor, rest_json, without_bom};
use crate::error::{self, ApiError};
use crate::text;

/// The parts of a request that hold the input.
#[derive(Debug, Default)]
pub(super) struct RawInput {
    pub(super) body: Bytes,
    pub(super) outside_body: OutsideBody,
}

/// The parts of an input that are not in the body.
#[derive(Debug, Default)]
pub(super) enum OutsideBody {
    /// There are none.
    #[default]
    Nothing,
    /// Those of a form.
    Form(FormParts),
    /// Members in the path, in the URL's query and in headers.
    BoundMembers(&'static RestRoute, BoundMembers),
}

/// The parts of a form that are outside the body.
#[derive(Debug, Default)]
pub(super) struct FormParts {
    /// The body's character set.
    pub(super) charset: Charset,
    /// The URL's query, which may hold (part of) the form.
    pub(super) url_query: Option<String>,
    /// The path of the resource that the request was sent to.
    pub(super) resource_path: Option<String>,
}

impl RawInput {
    /// Reads the input of the operation in the caller's protocol.
    pub(super) fn read<O: ServiceOperation, T: DeserializeOwned>(
        &self,
        framing: Framing,
        operation: &'static OperationSpec,
    ) -> Result<T, ApiError> {
        let body = without_bom(&self.body);
        let is_cbor = matches!(framing.codec, Codec::Cbor | Codec::RpcCbor);
        text::with_request_body(&self.body, || match &self.outside_body {
            OutsideBody::Form(form) if const { CodecSet::of(O::PROTOCOLS).query } => {
                form.read(body, framing, operation)
            }
            OutsideBody::BoundMembers(route, bound) if const { CodecSet::of(O::PROTOCOLS).rest } => {
                rest_json::decode(route, bound, &self.body)
            }
            OutsideBody::Nothing if is_cbor && const { CodecSet::of(O::PROTOCOLS).cbor } => {
                cbor::decode(framing.codec, &self.body)
            }
            OutsideBody::Nothing if !is_cbor && const { CodecSet::of(O::PROTOCOLS).json } => {
                aws_json::decode(body)
            }
            // `recognise` accepts only the protocols of the operation's service.
            _ => Err(error::internal_failure()),
        })
    }
}

impl FormParts {
    fn read<T: DeserializeOwned>(
        &self,
        body: &[u8],
        framing: Framing,
        operation: &'static OperationSpec,
    ) -> Result<T, ApiError> {
        let mut form = QueryForm::default();
        form.read(body, self.charset).map_err(|e| e.0)?;
        if let Some(url_query) = &self.url_query {
            form.read(url_query.as_bytes(), Charset::Utf8).map_err(|e| e.0)?;
        }
        if let (Some(path), Some(member)) = (&self.resource_path, framing.service.resource_member) {
            form.imply(member, path);
        }
        query::from_form(form.root(), framing.members(operation)).map_err(|e| e.0)
    }
}
