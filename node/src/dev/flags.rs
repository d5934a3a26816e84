//! The flags of `millrace dev`.

use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;

use api_wire::endpoint::Endpoint;
use clap::Args;
use node_core::config::errors::ConfigErrors;
use raft::group::Timing;

use super::ports::PORT_MAX;
use crate::settings::{access, cloudwatch, firehose, gateways, lambda, oidc, quotas, s3, scaling};

/// Flags of `dev`.
#[derive(Args, Debug)]
pub struct Dev {
    /// Data directory [default: millrace-dev].
    #[arg(long, env = "MILLRACE_DATA_DIR")]
    pub data_dir: Option<PathBuf>,
    /// Use a temporary data directory, and delete it on exit.
    #[arg(long, env = "MILLRACE_EPHEMERAL")]
    pub ephemeral: bool,
    /// Listen address for the AWS API, such as 0.0.0.0 in a container. The peer and admin ports
    /// stay on loopback.
    #[arg(long, env = "MILLRACE_DEV_LISTEN", default_value = "127.0.0.1")]
    #[arg(value_name = "IP[:PORT]", value_parser = listen_address)]
    pub listen: (IpAddr, Option<u16>),
    /// Prefix of queue URLs and of links in SNS messages, such as `http://millrace:4566` [default
    /// for queues: the address that the client used].
    #[arg(long, env = "MILLRACE_PUBLIC_URL")]
    #[arg(value_parser = |url: &str| Endpoint::parse(url).ok_or("expected an HTTP or HTTPS URL"))]
    pub public_url: Option<Endpoint>,
    /// Create the resources in this file at the start and after each reset. It has the format of
    /// `millrace apply`.
    #[arg(long, env = "MILLRACE_INIT", value_name = "FILE")]
    pub init: Option<PathBuf>,
    /// Skip AWS's 60-second waits after deleting or purging a queue.
    #[arg(long, env = "MILLRACE_NO_COOLDOWNS")]
    pub no_cooldowns: bool,
    /// Publish the metrics of queues, topics, streams and Auto Scaling groups to the cluster's
    /// CloudWatch [default: true].
    #[arg(long, env = "MILLRACE_SERVICE_METRICS")]
    pub service_metrics: Option<bool>,
    /// File with the master key that encrypts the data directory: 32 bytes in base64. To rotate
    /// it, add a new key as the first line and restart [default: no encryption].
    #[arg(long, env = "MILLRACE_MASTER_KEY_FILE")]
    pub master_key_file: Option<PathBuf>,
    /// API port of the first node. The other ports are derived from it [default: 4566].
    #[arg(long, env = "MILLRACE_PORT")]
    pub port: Option<u16>,
    /// Directory with the HTTPS certificate (tls.crt and tls.key). Changed files are reloaded
    /// automatically [default: a self-signed certificate for localhost].
    #[arg(long, env = "MILLRACE_API_TLS_DIR")]
    pub api_tls_dir: Option<PathBuf>,
    /// Do not sign notifications to queues unless the topic sets SignatureVersion. Saves
    /// milliseconds of CPU time per message, but some parsers require the signature.
    #[arg(long, env = "MILLRACE_UNSIGNED_QUEUE_NOTIFICATIONS")]
    pub unsigned_queue_notifications: bool,
    /// Do not run Lambda functions or Flink applications. Without this flag or `--auth enforce`,
    /// every user of this machine can run code as you.
    #[arg(long, env = "MILLRACE_NO_RUNNER")]
    pub no_runner: bool,
    /// Run functions and applications even off loopback and without `--auth enforce`. Anyone who
    /// can connect can then run code as you.
    #[arg(long, env = "MILLRACE_RUNNER", conflicts_with = "no_runner")]
    pub runner: bool,
    /// Minimum election timeout, in milliseconds [default: 300].
    #[arg(long, env = "MILLRACE_ELECTION_MIN_MS")]
    pub election_min_ms: Option<u64>,
    /// Maximum election timeout, in milliseconds. Raise both if an overloaded machine causes
    /// elections [default: 600].
    #[arg(long, env = "MILLRACE_ELECTION_MAX_MS")]
    pub election_max_ms: Option<u64>,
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

pub(crate) fn timing(
    heartbeat_ms: Option<u64>,
    election_min_ms: Option<u64>,
    election_max_ms: Option<u64>,
    wrong: &mut ConfigErrors,
) -> Timing {
    let defaults = Timing::default();
    let timing = Timing {
        heartbeat_ms: heartbeat_ms.unwrap_or(defaults.heartbeat_ms),
        election_min_ms: election_min_ms.unwrap_or(defaults.election_min_ms),
        election_max_ms: election_max_ms.unwrap_or(defaults.election_max_ms),
    };
    let rises = timing.heartbeat_ms < timing.election_min_ms
        && timing.election_min_ms < timing.election_max_ms;
    wrong.ensure(rises, || {
        "--heartbeat-ms, --election-min-ms and --election-max-ms must be in increasing order"
            .to_owned()
    });
    wrong.at_least("--heartbeat-ms", timing.heartbeat_ms, 1);
    wrong.within("--election-max-ms", timing.election_max_ms, 1..=60_000);
    timing
}

fn listen_address(text: &str) -> Result<(IpAddr, Option<u16>), &'static str> {
    let with_port = text.parse().map(|address: SocketAddr| (address.ip(), Some(address.port())));
    with_port
        .or_else(|_| text.parse().map(|ip| (ip, None)))
        .map_err(|_| "expected an address such as 0.0.0.0 or 0.0.0.0:4566")
}

impl Dev {
    pub(super) fn port(&self) -> u16 {
        self.listen.1.or(self.port).unwrap_or(4566)
    }

    pub(super) fn timing(&self, wrong: &mut ConfigErrors) -> Timing {
        timing(None, self.election_min_ms, self.election_max_ms, wrong)
    }

    /// Validates the flags.
    pub fn check(&self, wrong: &mut ConfigErrors) {
        wrong.within("--port", self.port(), 1..=PORT_MAX);
        wrong.ensure(self.port.is_none_or(|port| port == self.port()), || {
            "--listen and --port name different ports".to_owned()
        });
        // The image sets the variable, so only the flag conflicts.
        let inherited = std::env::var_os("MILLRACE_DATA_DIR").map(PathBuf::from);
        wrong.ensure(!self.ephemeral || self.data_dir == inherited, || {
            "--ephemeral cannot be used with --data-dir".to_owned()
        });
        // A container that was meant to be a server must not start without access control.
        for name in ["MILLRACE_NODE_ID", "MILLRACE_SEEDS", "MILLRACE_CONFIG"] {
            wrong.ensure(std::env::var_os(name).is_none(), || {
                format!("{name} is for servers: unset it, or run `millrace server`")
            });
        }
        self.timing(wrong);
        self.oidc.checked(wrong);
        self.s3.checked(wrong);
        self.scaling.checked(wrong);
        self.gateways.clone().checked(wrong);
    }
}
