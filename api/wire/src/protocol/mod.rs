//! Wire protocols: which operation a request asks for, and how inputs, outputs and errors look.
//!
//! This module is independent of services and operations. Their differences come from a table that
//! is passed in ([`ServiceEntry`], [`ServiceSpec`], [`OperationSpec`], [`CollectionMember`]).

mod aws_json;
mod body;
mod call;
mod cbor;
mod codec;
mod event_reader;
mod event_stream;
mod framing;
mod gzip;
mod input;
mod members;
mod operations;
mod query;
mod query_json;
mod recognise;
mod rest_json;
mod route;
mod service;
mod xml;

pub use body::{Body, ByteStream};
pub use call::{ApiCall, EmptyOutput, OperationInput, RecognisedRequest, RejectedRequest};
pub use codec::Codec;
pub use event_reader::{EventMessage, EventReader};
pub use event_stream::StreamEvent;
pub use framing::Framing;
pub use gzip::decompress;
pub use members::{CollectionKind, CollectionMember};
pub use operations::operations;
pub use recognise::{body_bytes_max, framing_of, recognise};
pub use route::{BindingLocation, BoundType, MemberBinding, RestRoute};
pub use service::{OperationSpec, ServiceEntry, ServiceOperation, ServiceSpec};
pub use xml::text_element;

/// Strips the UTF-8 byte order mark that some programs send.
fn without_bom(body: &[u8]) -> &[u8] {
    body.strip_prefix(b"\xef\xbb\xbf").unwrap_or(body)
}
