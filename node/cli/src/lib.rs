//! The commands of `millrace` that run no node: clients, operators' tools and Kubernetes hooks.
//! The process's logs are set up here, too. Of the services, it uses only S3's client.

use clap::{Args, Subcommand, ValueEnum};
use futures::future::LocalBoxFuture;
use node_client::{ApiTarget, stop_on_signal};
use raft::env::Env;

#[macro_use]
mod print;

pub mod access;
pub mod alarm;
pub mod analytics;
pub mod backup;
pub mod bench;
pub mod bucket;
pub mod certs;
pub mod cluster;
pub mod dev;
pub mod firehose;
pub mod function;
pub mod health;
pub mod help;
pub mod key;
pub mod kubernetes;
mod logs;
mod manage;
mod map;
mod operator;
mod operator_tls;
mod parse;
mod payload;
mod peek;
pub mod queue;
pub mod resources;
pub mod scaling;
pub mod smoke;
pub mod stream;
pub mod table;
pub mod telemetry;
pub mod topic;
pub mod video;
pub mod workers;

use cluster::command::ClusterFlags;
pub use kubernetes::find_zone;

/// A command that runs no node.
#[derive(Subcommand, Debug)]
pub enum ClientCommand {
    /// Show the cluster's nodes, groups, leaders, lag and problems.
    ///
    /// Exits with 1 if no node responds, 3 if a group has no leader, 4 if a group cannot survive
    /// another failure, 8 if writes are throttled or tiered storage has trouble, and 0 otherwise.
    Status(StatusFlags),
    /// Show recent events from all nodes: leader changes, moves, throttling, management calls.
    ///
    /// Nodes that do not respond are listed on standard error, and their events are missing.
    Events(cluster::events::EventsFlags),
    /// Add, drain and remove nodes, and transfer leadership.
    Cluster(ClusterFlags),
    /// Copy a running cluster, or some of its resources, to a directory or a bucket.
    ///
    /// The backup has everything that was acknowledged before it began. It reuses the messages and
    /// records of earlier backups. It contains secrets, so protect it or pass --key-file.
    /// The certificate needs the role backup.
    ///
    /// If some groups cannot be copied, the backup is partial. The command then lists them, and
    /// exits with 9.
    Backup(Box<backup::BackupFlags>),
    /// Fill a new cluster from a backup. Start its nodes with --await-restore.
    ///
    /// Afterwards, writes, expiry and deliveries are held until `millrace cluster resume`. If the
    /// command is interrupted, run it again. After a partial backup, it lists what is lacking, and
    /// exits with 9.
    Restore(Box<backup::RestoreFlags>),
    /// Put missing or damaged objects of tiered storage back from a backup, or declare them lost.
    ///
    /// It lists the records of each object that `millrace status` reports, and exits with 8 if any
    /// stay unreadable. The certificate needs the role operate.
    RepairTier(Box<backup::RepairTierFlags>),
    /// Check whether a node is alive or ready. Exits with 0 if it is.
    Health(health::HealthFlags),
    /// Print the variables that point clients at `millrace dev`.
    ///
    /// Set them in a POSIX shell with: eval "$(millrace env)"
    Env(dev::EnvFlags),
    /// Test a cluster by sending and receiving a message.
    Smoke(smoke::SmokeFlags),
    /// Show how messages flow between resources. Exits with 8 if it finds trouble.
    Map(access::SharedAccessFlags),
    /// Manage queues, look at their messages, find out why they are stuck, and redrive.
    Queue(Box<access::AccessCommandFlags<queue::QueueSubcommand>>),
    /// Manage topics, publish messages, subscribe, and test filters.
    Topic(access::AccessCommandFlags<topic::TopicSubcommand>),
    /// Manage streams, and put and read records.
    Stream(access::AccessCommandFlags<stream::StreamSubcommand>),
    /// Manage video streams, record cameras, save clips and play.
    Video(access::AccessCommandFlags<video::VideoSubcommand>),
    /// Manage S3 buckets.
    Bucket(access::AccessCommandFlags<bucket::BucketCommand>),
    /// Manage DynamoDB tables.
    Table(access::AccessCommandFlags<table::TableSubcommand>),
    /// Manage delivery streams, and put records.
    Firehose(access::AccessCommandFlags<firehose::FirehoseCommand>),
    /// Manage applications that process streams on Apache Flink.
    Analytics(access::AccessCommandFlags<analytics::AnalyticsCommand>),
    /// Show the user or role that your credentials belong to.
    Whoami(access::SharedAccessFlags),
    /// Manage Auto Scaling groups.
    Scaling(access::AccessCommandFlags<scaling::ScalingCommand>),
    /// Create and list accounts. Needs the cluster's root credentials.
    Account(access::AccessCommandFlags<access::AccountCommand>),
    /// Find out why a call is allowed or denied.
    Policy(access::AccessCommandFlags<access::PolicyCommand>),
    /// Manage KMS keys.
    Key(access::AccessCommandFlags<key::KeyCommand>),
    /// Manage CloudWatch alarms.
    Alarm(access::AccessCommandFlags<alarm::AlarmCommand>),
    /// Run an Auto Scaling group's workers as processes on this machine.
    ///
    /// Several machines can share a group. Each worker gets MILLRACE_INSTANCE_ID and
    /// MILLRACE_SCALING_GROUP. It is restarted if it ends, and gets SIGTERM when it should stop.
    Workers(workers::WorkersFlags),
    /// Create and update the resources that a TOML file declares. Deletes nothing.
    Apply(resources::ApplyFlags),
    /// Print the account's resources in one region as a file for `apply`.
    Export(ApiTarget),
    /// Measure a cluster's throughput and latency.
    Bench(bench::BenchFlags),
    /// Create certificates for nodes, operators and the AWS API.
    Certs(certs::CertsFlags),
    /// Run Kubernetes lifecycle hooks.
    #[command(subcommand)]
    Kubernetes(kubernetes::KubernetesCommand),
}

/// Flags of `status`.
#[derive(Args, Debug)]
pub struct StatusFlags {
    /// `host:port` of any node's admin listener, instead of --server.
    #[arg(long, conflicts_with_all = ["wait", "endpoint"], help_heading = "Connection")]
    pub admin: Option<String>,
    /// The node to call.
    #[command(flatten)]
    pub operator: operator::OperatorFlags,
    /// Whether to wait.
    #[command(flatten)]
    pub look: cluster::status::StatusWaitFlags,
    /// Output format.
    #[arg(long, value_enum, default_value_t)]
    pub output: OutputFormat,
}

/// Output formats.
#[derive(Clone, Copy, Debug, Default, ValueEnum)]
pub enum OutputFormat {
    /// Human-readable text.
    #[default]
    Table,
    /// JSON.
    Json,
}

/// Runs a command. The future is boxed so that commands are compiled in this crate.
///
/// # Errors
/// If the command fails. [`node_client::report`] has the exit code for the error.
pub fn run(command: ClientCommand, env: Env) -> LocalBoxFuture<'static, anyhow::Result<()>> {
    Box::pin(async move {
        match command {
            ClientCommand::Cluster(cluster) => cluster::command::run(&env, cluster).await,
            ClientCommand::Status(StatusFlags { admin, operator, look, output }) => {
                cluster::status::run(&env, &operator, admin.as_deref(), &look, output).await
            }
            ClientCommand::Backup(flags) => backup::backup(&env, *flags).await,
            ClientCommand::Restore(flags) => backup::restore(&env, *flags).await,
            ClientCommand::RepairTier(flags) => backup::repair_tier(&env, *flags).await,
            ClientCommand::Events(flags) => cluster::events::run(&env, flags).await,
            ClientCommand::Health(flags) => health::check(&env, &flags).await,
            ClientCommand::Env(flags) => dev::print_variables(&env, &flags).await,
            ClientCommand::Smoke(flags) => smoke::run(&env, &flags).await,
            ClientCommand::Map(shared) => map::run(&env, &shared).await,
            ClientCommand::Queue(flags) => flags.command.run(&env, &flags.shared).await,
            ClientCommand::Topic(flags) => flags.command.run(&env, &flags.shared).await,
            ClientCommand::Stream(flags) => flags.command.run(&env, &flags.shared).await,
            ClientCommand::Video(flags) => flags.command.run(&env, &flags.shared).await,
            ClientCommand::Bucket(flags) => flags.command.run(&env, &flags.shared).await,
            ClientCommand::Table(flags) => flags.command.run(&env, &flags.shared).await,
            ClientCommand::Firehose(flags) => flags.command.run(&env, &flags.shared).await,
            ClientCommand::Analytics(flags) => flags.command.run(&env, &flags.shared).await,
            ClientCommand::Whoami(shared) => access::whoami(&env, &shared).await,
            ClientCommand::Scaling(flags) => flags.command.run(&env, &flags.shared).await,
            ClientCommand::Account(flags) => flags.command.run(&env, &flags.shared).await,
            ClientCommand::Policy(flags) => flags.command.run(&env, &flags.shared).await,
            ClientCommand::Key(flags) => flags.command.run(&env, &flags.shared).await,
            ClientCommand::Alarm(flags) => flags.command.run(&env, &flags.shared).await,
            ClientCommand::Workers(flags) => workers::run(&env, &flags, stop_on_signal()?).await,
            ClientCommand::Bench(flags) => bench::run(&env, &flags, stop_on_signal()?).await,
            ClientCommand::Apply(flags) => resources::apply(&env, flags).await,
            ClientCommand::Export(target) => resources::export(&env, &target).await,
            ClientCommand::Certs(certs) => certs::run(&certs),
            ClientCommand::Kubernetes(command) => kubernetes::run(&env, &command).await,
        }
    })
}
