//! The command line. A server's settings come from flags, else from environment variables
//! `MILLRACE_…`, else from a TOML file whose keys are the flags' names with underscores.

use std::path::PathBuf;

use clap::{Args, Parser, Subcommand};
use node_cli::telemetry::LogFormat;
use node_core::config::mistakes::Mistakes;

use crate::cli::server::Server;

mod api_tls;
pub mod dev;
mod gateways;
mod quotas;
pub mod server;

pub use api_tls::secure_clients;

/// More threads than any machine has processors.
const WORKER_THREADS_MAX: usize = 1024;

/// Millrace: a replicated messaging cluster that speaks the wire protocols of AWS.
#[derive(Parser, Debug)]
#[command(name = "millrace", version)]
pub struct Cli {
    /// Format of the logs, which go to standard error.
    #[arg(
        long,
        env = "MILLRACE_LOG_FORMAT",
        value_enum,
        default_value_t,
        global = true
    )]
    pub log_format: LogFormat,
    /// Threads that serve requests [default: half of the processors].
    #[arg(long, env = "MILLRACE_WORKER_THREADS", global = true)]
    pub worker_threads: Option<usize>,
    /// What to do.
    #[command(subcommand)]
    pub command: Command,
}

impl Cli {
    /// The threads that were asked for.
    pub fn threads(&self, wrong: &mut Mistakes) -> Option<usize> {
        let threads =
            wrong.within("--worker-threads", self.worker_threads?, 1..=WORKER_THREADS_MAX);
        Some(threads.clamp(1, WORKER_THREADS_MAX))
    }
}

/// What to do.
#[derive(Subcommand, Debug)]
pub enum Command {
    /// Run three nodes in this process, on loopback, for development.
    Dev(Dev),
    /// Run one node of a cluster.
    Server(Box<Server>),
    /// The commands that run no node.
    #[command(flatten)]
    Client(node_cli::Command),
}

/// Flags of `dev`.
#[derive(Args, Debug)]
pub struct Dev {
    /// The folder for the data.
    #[arg(long, env = "MILLRACE_DATA_DIR", default_value = "millrace-dev")]
    pub data_dir: PathBuf,
    /// Use a temporary folder, and delete it at the end.
    #[arg(long, conflicts_with = "data_dir")]
    pub ephemeral: bool,
    /// API port of the first node. The other ports follow it.
    #[arg(long, env = "MILLRACE_PORT", default_value_t = 4566)]
    pub port: u16,
    /// The folder of a certificate for HTTPS: tls.crt and tls.key. New files take effect without a
    /// restart [default: a new certificate for localhost].
    #[arg(long, env = "MILLRACE_API_TLS_DIR")]
    pub api_tls_dir: Option<PathBuf>,
    /// Leave out the signature of notifications to queues, unless the topic sets SignatureVersion.
    /// AWS always signs them, and some parsers require it, but a signature takes milliseconds of
    /// CPU time.
    #[arg(long, env = "MILLRACE_UNSIGNED_QUEUE_NOTIFICATIONS")]
    pub unsigned_queue_notifications: bool,
    /// Services through which topics reach people, apps and functions.
    #[command(flatten)]
    pub gateways: gateways::GatewayFlags,
    /// What each account may have.
    #[command(flatten)]
    pub quotas: quotas::QuotaFlags,
}

impl Dev {
    /// Checks what was given.
    pub fn check(&self, wrong: &mut Mistakes) {
        wrong.within("--port", self.port, 1..=crate::cli::dev::PORT_MAX);
        self.gateways.clone().checked(wrong);
    }
}
