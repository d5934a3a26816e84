//! The command line. A server's settings come from flags, else from environment variables
//! `MILLRACE_…`, else from a TOML file whose keys are the flags' names with underscores.

use std::path::PathBuf;

use clap::{Args, Parser, Subcommand};
use node_cli::telemetry::LogFormat;
use node_core::config::errors::ConfigErrors;

use crate::cli::server::Server;

mod access;
mod api_tls;
mod cloudwatch;
pub mod dev;
mod firehose;
pub mod functions;
mod gateways;
mod lambda;
mod master_keys;
mod oidc;
mod quotas;
mod s3;
mod scaling;
pub mod server;

pub use api_tls::secure_clients;

/// More threads than any machine has processors.
const WORKER_THREADS_MAX: usize = 1024;

/// Millrace: a replicated messaging cluster that speaks AWS's wire protocols.
#[derive(Parser, Debug)]
#[command(name = "millrace", version)]
pub struct Cli {
    /// Log format. Logs go to standard error.
    #[arg(
        long,
        env = "MILLRACE_LOG_FORMAT",
        value_enum,
        default_value_t,
        global = true
    )]
    pub log_format: LogFormat,
    /// Number of threads that serve requests [default: half the CPUs].
    #[arg(long, env = "MILLRACE_WORKER_THREADS", global = true)]
    pub worker_threads: Option<usize>,
    /// The subcommand.
    #[command(subcommand)]
    pub command: Command,
}

impl Cli {
    /// The requested number of threads.
    pub fn threads(&self, wrong: &mut ConfigErrors) -> Option<usize> {
        let threads =
            wrong.within("--worker-threads", self.worker_threads?, 1..=WORKER_THREADS_MAX);
        Some(threads.clamp(1, WORKER_THREADS_MAX))
    }
}

/// The subcommand.
#[derive(Subcommand, Debug)]
#[expect(clippy::large_enum_variant, reason = "a process has one")]
pub enum Command {
    /// Run a three-node cluster on loopback in this process, for development.
    Dev(Dev),
    /// Run one node of a cluster.
    Server(Box<Server>),
    /// List and invoke Lambda functions, show their logs, or run them on this machine.
    #[command(visible_alias = "functions")]
    Function(node_cli::access::Flags<functions::Command>),
    /// The commands that run no node.
    #[command(flatten)]
    Client(node_cli::Command),
}

/// Flags of `dev`.
#[derive(Args, Debug)]
pub struct Dev {
    /// Data directory.
    #[arg(long, env = "MILLRACE_DATA_DIR", default_value = "millrace-dev")]
    pub data_dir: PathBuf,
    /// Use a temporary data directory, and delete it on exit.
    #[arg(long, conflicts_with = "data_dir")]
    pub ephemeral: bool,
    /// Publish the metrics of queues, topics, streams and Auto Scaling groups to the cluster's
    /// CloudWatch [default: true].
    #[arg(long, env = "MILLRACE_SERVICE_METRICS")]
    pub service_metrics: Option<bool>,
    /// File with the master key that encrypts the data directory: 32 bytes in base64. To rotate
    /// it, add a new key as the first line and restart [default: no encryption].
    #[arg(long, env = "MILLRACE_MASTER_KEY_FILE")]
    pub master_key_file: Option<PathBuf>,
    /// API port of the first node. The other ports are derived from it.
    #[arg(long, env = "MILLRACE_PORT", default_value_t = 4566)]
    pub port: u16,
    /// Directory with the HTTPS certificate (tls.crt and tls.key). Changed files are reloaded
    /// automatically [default: a self-signed certificate for localhost].
    #[arg(long, env = "MILLRACE_API_TLS_DIR")]
    pub api_tls_dir: Option<PathBuf>,
    /// Do not sign notifications to queues unless the topic sets SignatureVersion. Saves
    /// milliseconds of CPU time per message, but some parsers require the signature.
    #[arg(long, env = "MILLRACE_UNSIGNED_QUEUE_NOTIFICATIONS")]
    pub unsigned_queue_notifications: bool,
    /// Do not run Lambda functions. Without this flag or `--auth enforce`, every user of this
    /// machine can run code as you.
    #[arg(long, env = "MILLRACE_NO_RUNNER")]
    pub no_runner: bool,
    /// Access control.
    #[command(flatten)]
    pub access: access::AccessFlags,
    /// CloudWatch.
    #[command(flatten)]
    pub cloudwatch: cloudwatch::CloudWatchFlags,
    /// Firehose.
    #[command(flatten)]
    pub firehose: firehose::FirehoseFlags,
    /// Lambda.
    #[command(flatten)]
    pub lambda: lambda::LambdaFlags,
    /// Auto Scaling.
    #[command(flatten)]
    pub scaling: scaling::ScalingFlags,
    /// A private identity provider.
    #[command(flatten)]
    pub oidc: oidc::OidcFlags,
    /// The object store.
    #[command(flatten)]
    pub s3: s3::S3Flags,
    /// External gateways: email, SMS, push and Lambda.
    #[command(flatten)]
    pub gateways: gateways::GatewayFlags,
    /// Quotas for each account.
    #[command(flatten)]
    pub quotas: quotas::QuotaFlags,
}

impl Dev {
    /// Validates the flags.
    pub fn check(&self, wrong: &mut ConfigErrors) {
        wrong.within("--port", self.port, 1..=crate::cli::dev::PORT_MAX);
        self.oidc.checked(wrong);
        self.s3.checked(wrong);
        self.scaling.checked(wrong);
        self.gateways.clone().checked(wrong);
    }
}
