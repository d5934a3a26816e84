//! Everyday calls of the AWS SDK for Rust, against one shared cluster. `node/tests/clients` has the
//! full conformance suites.

mod kinesis;
mod sns;
mod sqs;
