//! The integration tests of the wire protocols, in one program.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

mod dynamodb_resources;
mod limits;
mod protocols;
mod resources;
mod sns_resources;
mod wire;
