//! The edge: the port through which clients reach the AWS API.
//!
//! `http` serves requests on a running node. `not_ready` answers them until the node has joined a
//! cluster.

pub mod http;
pub mod not_ready;
