//! A cluster of real processes for tests.
//!
//! [`Cluster`] starts, kills and restarts nodes; [`Balancer`] stands before them as a load balancer
//! would; [`client`] makes SDK clients, [`raw`] sends what no SDK would; [`venv`], [`npm`] and
//! [`compiled`] hold clients in Python, JavaScript, Java and Go, whose programs [`passes`] runs.
//! Nothing in here knows what a test wants to show.

mod balancer;
mod certificates;
mod client;
mod cluster;
pub(crate) mod compiled;
pub(crate) mod first_call;
mod hands;
mod installed;
pub(crate) mod npm;
pub(crate) mod poll;
mod ports;
mod process;
mod raw;
mod script;
mod status;
mod tls_proxy;
pub(crate) mod venv;

pub(crate) use balancer::Balancer;
pub(crate) use certificates::{Authority, certs, run};
pub(crate) use client::{client, client_within};
pub(crate) use cluster::Cluster;
pub(crate) use ports::Ports;
pub(crate) use process::{INSECURE, Release, millrace_command};
pub(crate) use raw::{Answer, raw, send_raw};
pub(crate) use script::{all_pass, passes, passes_with, run_script};
pub(crate) use tls_proxy::TlsProxy;
