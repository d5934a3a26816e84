//! AWS's wire protocols, and the types that all services share. It names no service.
//!
//! A request takes this path, and its reply the same path back:
//!
//! ```text
//! protocol::recognise(table, head, body) -> RecognisedRequest { operation, framing, … }
//!   request.authenticate() -> ApiCall { caller, … }
//!   call.decode::<Input>()           a decoder of `protocol`, then the operation's checks
//!   … the node does the work …
//! call.reply(&output, request_id)    an encoder of `protocol`
//! call.fail(&error, request_id)
//! ```
//!
//! Protocols are independent of services, and operations are independent of protocols. Differences
//! between services are data: [`protocol::ServiceSpec`], [`protocol::OperationSpec`] and
//! [`error::ErrorSpec`].
//!
//! Absent on purpose, here and in the services' crates: I/O, `async`, clocks and randomness.
//! The node verifies signatures with [`signature::SignedRequest`], because it has the secrets.

pub use api_arn as arn;

pub mod base64_text;
pub mod endpoint;
pub mod error;
pub mod foreign;
pub mod integer;
pub mod json;
pub mod number;
pub mod page;
pub mod parsing;
pub mod protocol;
pub mod signature;
pub mod sigv4;
pub mod tags;
pub mod text;
pub mod timestamp;
pub mod types;
pub mod validation;
