//! Clusters of real processes, for the tests in `node/tests`.
//!
//! [`TestCluster`] starts, kills and restarts nodes. [`Balancer`] stands in front of them as a load
//! balancer would. [`client()`] makes SDK clients, and [`raw()`] sends what no SDK would.
//! [`traffic`] keeps a queue busy and checks what its clients saw.

#![allow(clippy::unwrap_used, reason = "a panic is how a test reports")]

mod balancer;
pub mod calls;
mod certificates;
mod client;
mod cluster;
mod dev;
mod load;
mod node_control;
pub mod poll;
mod ports;
mod process;
mod raw;
pub mod root;
mod shared;
mod status;
pub mod streams;
mod target;
mod tls_proxy;
pub mod traffic;

pub use balancer::Balancer;
pub use certificates::{Authority, certs, run};
pub use client::{client, client_with_timeout};
pub use cluster::TestCluster;
pub use dev::Dev;
pub use load::TestLoad;
pub use ports::PortBlock;
pub use process::{FAILOVER, INSECURE, Release, millrace_command};
pub use raw::{RawResponse, raw, send_raw};
pub use shared::SharedCluster;
pub use tls_proxy::TlsProxy;
