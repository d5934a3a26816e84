//! An operation's input before it is decoded.

use bytes::Bytes;
use serde::de::DeserializeOwned;

use super::codec::{Codec, CodecSet};
use super::framing::Framing;
use super::query::{self, Charset, QueryForm};
use super::route::{BoundMembers, RestRoute};
use super::service::{OperationSpec, ServiceOperation};
use super::{aws_json, cbor, rest_json, without_bom};
use crate::error::ApiError;
use crate::parsing::{self, ReadInput};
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
        let is_cbor = matches!(framing.codec, Codec::Cbor | Codec::RpcCbor);
        text::with_request_body(&self.body, || {
            if const { CodecSet::of(O::PROTOCOLS).cbor } && is_cbor {
                return cbor::decode(framing.codec, &self.body);
            }
            parsing::input(|read| self.read_text(framing, operation, read))
        })
    }

    /// Reads an input in any protocol but CBOR.
    fn read_text(
        &self,
        framing: Framing,
        operation: &'static OperationSpec,
        read: ReadInput<'_>,
    ) -> Result<(), ApiError> {
        let body = without_bom(&self.body);
        match &self.outside_body {
            OutsideBody::Form(form) => form.read(body, framing, operation, read),
            OutsideBody::BoundMembers(route, bound) => {
                rest_json::decode(route, bound, &self.body, read)
            }
            OutsideBody::Nothing => aws_json::decode(body, read),
        }
    }
}

impl FormParts {
    fn read(
        &self,
        body: &[u8],
        framing: Framing,
        operation: &'static OperationSpec,
        read: ReadInput<'_>,
    ) -> Result<(), ApiError> {
        let mut form = QueryForm::default();
        form.read(body, self.charset).map_err(|e| e.0)?;
        if let Some(url_query) = &self.url_query {
            form.read(url_query.as_bytes(), Charset::Utf8).map_err(|e| e.0)?;
        }
        if let (Some(path), Some(member)) = (&self.resource_path, framing.service.resource_member) {
            form.imply(member, path);
        }
        query::from_form(form.root(), framing.members(operation), read).map_err(|e| e.0)
    }
}
