//! The command line.

use std::path::PathBuf;

use clap::{Args, Parser, Subcommand, ValueEnum};

use crate::workloads::WorkloadChoice;

/// Inject faults into a real Millrace cluster, and check what its clients saw.
#[derive(Parser, Debug)]
#[command(name = "chaos", version)]
pub struct Cli {
    /// The subcommand.
    #[command(subcommand)]
    pub command: ChaosCommand,
}

/// The subcommand.
#[derive(Subcommand, Debug)]
pub enum ChaosCommand {
    /// Start a cluster, put it under load, inject faults, check the results and write a report.
    Run(Box<RunFlags>),
    /// Check a recorded run again, even one that was interrupted.
    Judge {
        /// The run's directory.
        directory: PathBuf,
    },
    /// List the available faults.
    Faults,
    /// Run the clients for a run's directory. Started by `run`.
    #[command(hide = true)]
    Clients {
        /// The run's directory.
        directory: PathBuf,
    },
}

/// Where the cluster runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum TargetKind {
    /// Processes in network namespaces on this machine.
    Local,
    /// An existing Helm release.
    Kubernetes,
}

/// Flags of `run`.
#[derive(Args, Clone, Debug)]
pub struct RunFlags {
    /// Random seed for the schedule, the load and the settings.
    #[arg(long, default_value_t = 1)]
    pub seed: u64,
    /// Duration of the load, in minutes [default: the schedule file's value, or 3].
    #[arg(long)]
    pub minutes: Option<f64>,
    /// Number of nodes that bootstrap the cluster [default: the schedule file's value, or 3].
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..=100))]
    pub nodes: Option<u64>,
    /// TOML file with the fault schedule, instead of deriving it from the seed.
    #[arg(long)]
    pub schedule: Option<PathBuf>,
    /// Use only these kinds of faults, separated by commas.
    #[arg(long, value_delimiter = ',')]
    pub faults: Option<Vec<String>>,
    /// Instead of faults: take backups under load, delete all data directories, and restore.
    #[arg(long, conflicts_with_all = [
        "schedule", "faults", "workloads", "queues", "seldom", "calm", "pause_max", "target",
        "binary_before",
    ])]
    pub restore: bool,
    /// Directory for the run, which must not exist yet [default: chaos-run-SEED-TIME].
    #[arg(long)]
    pub directory: Option<PathBuf>,
    /// The `millrace` binary [default: the one next to this program].
    #[arg(long)]
    pub binary: Option<PathBuf>,
    /// The binary that nodes start with. A rolling upgrade switches to --binary.
    #[arg(long)]
    pub binary_before: Option<PathBuf>,
    /// An extra flag for `millrace server`, such as --server-flag=--replicas=5.
    #[arg(long)]
    pub server_flag: Vec<String>,
    /// Number of standard queues, and of FIFO queues, in the steady load.
    #[arg(long, default_value_t = 3)]
    pub queues: u64,
    /// Sends per second to each queue in the steady load.
    #[arg(long, default_value_t = 20)]
    pub rate: u64,
    /// Number of extra queues that are each used once every few minutes. With
    /// --server-flag=--park-after-seconds=5, most of them are parked at any time.
    #[arg(long, default_value_t = 0)]
    pub seldom: u64,
    /// Simulation workloads to run alongside the steady load: a count, or names separated by
    /// commas. A service name, such as sns, selects all its workloads.
    #[arg(long, default_value = "6")]
    pub workloads: WorkloadChoice,
    /// Seconds without faults at the end of the load.
    #[arg(long, default_value_t = 8)]
    pub calm: u64,
    /// Timeout for draining all queues at the end, in seconds. Each queue has one consumer and may
    /// hold thousands of messages.
    #[arg(long, default_value_t = 600)]
    pub drain: u64,
    /// Fail if a fault on a minority of the nodes blocks sends to a queue for more than this many
    /// seconds. Use 0 (no limit) for groups with fewer than three replicas.
    #[arg(long, default_value_t = 10)]
    pub pause_max: u64,
    /// Keep the nodes' data even if the run passes.
    #[arg(long)]
    pub keep_data: bool,
    /// Where the cluster runs.
    #[arg(long, value_enum, default_value_t = TargetKind::Local)]
    pub target: TargetKind,
    /// Kubernetes: the StatefulSet's name.
    #[arg(long, default_value = "millrace")]
    pub release: String,
    /// Kubernetes: its namespace.
    #[arg(long, default_value = "default")]
    pub namespace: String,
    /// Kubernetes: the API's URL as seen from this machine, such as http://10.0.0.5:30566 [default:
    /// a port-forward to each pod].
    #[arg(long)]
    pub endpoint: Vec<String>,
    /// Kubernetes: a command that creates and heals partitions, run as COMMAND cut|mend POD POD.
    #[arg(long)]
    pub partition_hook: Option<String>,
    /// Kubernetes: the image that a rolling upgrade switches to.
    #[arg(long)]
    pub image_after: Option<String>,
    /// Kubernetes: the allowed clock skew between nodes, in milliseconds.
    #[arg(long, default_value_t = 250)]
    pub clock_slack: u64,
}
