//! What Millrace's clients see: wire protocols, operations' inputs and outputs, errors. Pure.
//!
//! A request takes this way through the crate, and a reply the same way back:
//!
//! ```text
//! services::recognise(head, body) -> Recognised { operation, framing, … }
//!   request.authenticate() -> Call { caller, … }
//!   call.decode::<sqs::send_message::Input>()   protocol/{aws_json, query} -> sqs/<operation>
//!   … the node does the work …
//! call.reply(&Output, request_id)               sqs/<operation> -> protocol/{aws_json, xml}
//! call.fail(&ApiError, request_id)
//! ```
//!
//! `services -> sns -> sqs -> protocol`: arrows point one way. SNS knows SQS because it delivers to
//! queues. Kinesis knows neither. Protocols know no service, and operations know no protocol. What
//! a service calls a list on the query wire, or an error in either spelling, stands in tables
//! ([`services`], [`sqs::Operation`], [`sqs::errors`]). A new operation is its file and a line in
//! its service's table. A new service is a folder, a row in [`services`] and a variant of
//! [`services::Operation`].
//!
//! What is absent, on purpose: I/O, `async`, clocks, randomness, and any notion of nodes or groups
//! beyond the number inside a receipt handle. Signatures are parsed, not verified.

pub mod arn;
mod base64_text;
pub mod cloudwatch;
#[cfg(feature = "counter")]
pub mod counter;
pub mod dynamodb;
pub mod endpoint;
pub mod error;
pub mod foreign;
mod integer;
pub mod json;
pub mod kinesis;
mod page;
mod parsing;
mod policy;
pub mod protocol;
pub mod quotas;
pub mod services;
pub mod sigv4;
pub mod sns;
pub mod sqs;
pub mod sts;
pub mod text;
pub mod timestamp;
pub mod types;
