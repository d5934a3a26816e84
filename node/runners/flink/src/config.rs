//! A runner's settings.

use std::path::Path;

use clap::Args;
use http::Uri;
use node_client::ApiTarget;
use node_runner::failover::KeySource;

const DEFAULT_APPLICATIONS: u32 = 8;
const DEFAULT_MEMORY_MIB: u32 = 1536;

/// Flags of `flink run`.
#[derive(Args, Debug)]
pub struct FlinkRunFlags {
    /// The directory or s3://BUCKET/PREFIX for checkpoints and snapshots. Runners that share it
    /// replace each other.
    #[arg(long, env = "MILLRACE_FLINK_STATE")]
    pub(crate) state: String,
    #[command(flatten)]
    pub(crate) bucket: crate::storage::BucketFlags,
    /// Comma-separated URLs of other nodes, for when the endpoint fails.
    #[arg(long, env = "MILLRACE_FALLBACK_ENDPOINTS", value_delimiter = ',')]
    pub(crate) fallback_endpoints: Vec<Uri>,
    /// The most applications that run at a time.
    #[arg(long, env = "MILLRACE_MAX_APPLICATIONS", default_value_t = DEFAULT_APPLICATIONS)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=200))]
    pub(crate) max_applications: u32,
    /// Run Flink in pods made from this Kubernetes pod template, not in child processes.
    #[arg(long, value_name = "NAME")]
    pub(crate) pod_template: Option<String>,
    /// The memory of each JVM.
    #[arg(long, env = "MILLRACE_FLINK_MEMORY_MIB", default_value_t = DEFAULT_MEMORY_MIB)]
    #[arg(value_parser = clap::value_parser!(u32).range(768..=1 << 20))]
    pub(crate) memory_mib: u32,
    /// A Flink option for all applications, such as state.backend.type=rocksdb. Can be repeated.
    #[arg(long = "option", short = 'D', value_name = "KEY=VALUE", value_parser = option)]
    pub(crate) options: Vec<(String, String)>,
    #[command(flatten)]
    pub(crate) target: ApiTarget,
}

/// A runner's settings.
pub struct FlinkRunnerConfig {
    pub(crate) flags: FlinkRunFlags,
    /// Replaces the target's credentials.
    pub(crate) key: Option<KeySource>,
    /// No other runner can use its storage. So it keeps its id and its leases across restarts.
    pub(crate) has_private_storage: bool,
}

impl FlinkRunnerConfig {
    /// The settings in `dev`, where a fast start matters more than throughput.
    pub fn for_dev(target: ApiTarget, key: KeySource, state: &Path) -> FlinkRunnerConfig {
        let java = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";
        let flags = FlinkRunFlags {
            state: state.display().to_string(),
            bucket: Default::default(),
            fallback_endpoints: Vec::new(),
            max_applications: DEFAULT_APPLICATIONS,
            pod_template: None,
            memory_mib: DEFAULT_MEMORY_MIB,
            options: vec![("env.java.opts.all".to_owned(), java.to_owned())],
            target,
        };
        FlinkRunnerConfig { flags, key: Some(key), has_private_storage: true }
    }
}

fn option(text: &str) -> Result<(String, String), &'static str> {
    let (key, value) = text.split_once('=').ok_or("expected KEY=VALUE")?;
    Ok((key.to_owned(), value.to_owned()))
}
