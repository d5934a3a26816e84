//! `millrace dev`: a whole cluster in one process, for trying Millrace out.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::Context;
use api::firehose::formats::Formats;
use futures::future::BoxFuture;
use node_cli::client::Target;
use node_core::access::{AccessConfig, Mode};
use node_core::admission::Marks;
use node_core::config::errors::ConfigErrors;
use node_core::config::{
    ApiTls, CHECKPOINT_BYTES, Config, HttpOptions, Limits, PARK_AFTER, Partitions, PeerSecurity,
    REPLACE_AFTER,
};
use node_firehose::FirehoseConfig;
use node_s3::{Directory, S3Config, StoreConfig};
use node_sns::config::{Gateways, Signatures, SnsConfig};
use node_sts::StsConfig;
use raft::env::Env;
use raft::env::tls::ServerTls;
use raft::group::Timing;
use raft::peers::snapshot::SnapshotOptions;
use raft::store::BlobOptions;
use raft::types::NodeId;
use raft::wal::WalOptions;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

use super::access::AccessFlags;
use super::master_keys::master_keys;
use super::{Dev, api_tls};
use crate::ServicesConfig;

mod ports;

/// The file of the certificate that clients see.
const CERTIFICATE: &str = "tls.crt";
/// How many nodes run in the process.
pub const NODES: u16 = 3;
/// The port distance between nodes: 4566, 4576, 4586.
const PORT_STRIDE: u16 = 10;
/// The offset of the last node's admin port from the first port.
const PORTS_SPAN: u16 = (NODES - 1) * PORT_STRIDE + 2;
/// The largest first port.
pub(crate) const PORT_MAX: u16 = u16::MAX - PORTS_SPAN;

/// Runs until `stop`. Each node gets these `limits`.
///
/// # Errors
/// If a node cannot start or fails.
pub fn run(
    dev: Dev,
    formats: Arc<dyn Formats>,
    limits: Limits,
    env: Env,
    stop: CancellationToken,
) -> BoxFuture<'static, anyhow::Result<()>> {
    Box::pin(live(dev, formats, limits, env, stop))
}

async fn live(
    dev: Dev,
    formats: Arc<dyn Formats>,
    limits: Limits,
    env: Env,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    let access = dev.access.open(Mode::Off)?;
    let mut wrong = ConfigErrors::default();
    let master_keys = master_keys(dev.master_key_file.as_deref(), &mut wrong);
    wrong.end()?;
    let env = reserve_ports(env, dev.port).await?;
    let limits = Limits {
        service_metrics: dev.service_metrics.unwrap_or(true),
        quotas: dev.quotas.resolve(),
        ..limits
    };
    let temporary;
    let data_dir = if dev.ephemeral {
        temporary = Temporary::new(&env)?;
        temporary.0.clone()
    } else {
        dev.data_dir.clone()
    };
    if !dev.ephemeral {
        keep_out_of_git(&data_dir)?;
    }
    let services = services(&dev, formats, s3(&dev, &data_dir, &env)?);
    tracing::info!(data = %data_dir.display(), "starting three nodes");
    let stop = stop.child_token();
    let (tls, certificate) = certify(&env, dev.api_tls_dir, &data_dir)?;
    let runtime = tokio::runtime::Handle::current();
    let mut nodes = JoinSet::new();
    for index in 0..NODES {
        let config = Config {
            http: HttpOptions {
                tls: ApiTls {
                    server: Some(tls.clone()),
                    ..ApiTls::default()
                },
                ..HttpOptions::default()
            },
            master_keys: master_keys.clone(),
            ..config(&data_dir, dev.port, index, limits, &access)
        };
        let node = crate::run(config, services.clone(), env.clone(), stop.clone());
        // A node first reads its files. On a runtime thread, that would block the other nodes.
        let runtime = runtime.clone();
        nodes.spawn_blocking(move || runtime.block_on(node));
    }
    let announced = async {
        wait_ready(&env, dev.port).await;
        announce(&data_dir, &certificate, dev.port, dev.ephemeral, access.mode);
        services.lambda.coordinating.notified().await;
        if !dev.no_runner
            && let Err(error) = run_functions(dev.access, dev.port, &env, &stop).await
        {
            tracing::error!("cannot run functions: {error:#}");
        }
        std::future::pending::<()>().await;
    };
    tokio::select! {
        // A node's exit takes priority over the announcement.
        biased;
        ended = all_ended(nodes, &stop) => ended,
        () = announced => Ok(()),
    }
}

/// Runs the built-in runner until `stop`. Clients can run code through it, which is acceptable only
/// because [`address`] is always on loopback.
async fn run_functions(
    access: AccessFlags,
    port: u16,
    env: &Env,
    stop: &CancellationToken,
) -> anyhow::Result<()> {
    let config = node_runner::Config {
        flags: node_runner::Flags::for_dev(),
        target: Target::at(format!("http://{}", address(port, 0, 0)).parse()?),
        key: Some(Box::new(move || access.root_key())),
    };
    node_runner::run(config, env.clone(), stop.clone()).await
}

/// Waits until all nodes have ended, and returns the first error.
async fn all_ended(
    mut nodes: JoinSet<anyhow::Result<()>>,
    stop: &CancellationToken,
) -> anyhow::Result<()> {
    let mut failed = None;
    while let Some(ended) = nodes.join_next().await {
        if let Err(error) = ended.context("a node panicked").flatten() {
            // Stop the other nodes too.
            stop.cancel();
            failed.get_or_insert(error);
        }
    }
    failed.map_or(Ok(()), Err)
}

/// The nodes share the inbox, and the limits of calls to functions.
fn services(dev: &Dev, formats: Arc<dyn Formats>, s3: S3Config) -> ServicesConfig {
    let sns = SnsConfig {
        private_endpoints: true,
        signatures: Signatures {
            unsigned_for_queues: dev.unsigned_queue_notifications,
            cryptography: None,
        },
        gateways: Gateways {
            inbox: Some(Arc::default()),
            ..dev.gateways.clone().checked(&mut ConfigErrors::default())
        },
    };
    ServicesConfig {
        admin: node_admin::AdminConfig { is_dev: true },
        scaling: dev.scaling.checked(&mut ConfigErrors::default()).or_processes(),
        cloudwatch: dev.cloudwatch.resolve(),
        logs: dev.cloudwatch.logs(),
        firehose: FirehoseConfig {
            formats,
            ..dev.firehose.resolve(&sns)
        },
        lambda: dev.lambda.resolve(&sns),
        sns,
        s3,
        sts: StsConfig {
            private_endpoints: true,
            private_issuer: dev.oidc.checked(&mut ConfigErrors::default()),
        },
        ..ServicesConfig::default()
    }
}

/// Without `--s3-endpoint`, the nodes share a directory.
fn s3(dev: &Dev, data_dir: &Path, env: &Env) -> anyhow::Result<S3Config> {
    let mut config = dev.s3.checked(&mut ConfigErrors::default());
    if let StoreConfig::None = config.store {
        let store = Directory::open(data_dir.join("s3"), env);
        config.store =
            StoreConfig::Custom(Arc::new(store.context("cannot open the S3 directory")?));
    }
    Ok(config)
}

/// Binds the three ports of each node, and returns an environment that hands them out.
async fn reserve_ports(env: Env, port: u16) -> anyhow::Result<Env> {
    let of_node = |index| (0..3).map(move |offset| address(port, offset, index));
    let addresses: Vec<String> = (0..NODES).flat_map(of_node).collect();
    match ports::Reserved::bind_all(env.net.clone(), addresses).await {
        Ok(reserved) => Ok(Env {
            net: Arc::new(reserved),
            ..env
        }),
        Err((address, error)) => anyhow::bail!(
            "cannot listen on {address}: {error}. Stop the program that uses it, or choose other \
             ports with --port: dev uses nine ports between {port} and {}",
            port + PORTS_SPAN
        ),
    }
}

/// The address of a node's API (offset 0), peer (1) or admin listener (2).
fn address(port: u16, offset: u16, index: u16) -> String {
    format!("127.0.0.1:{}", port + offset + index * PORT_STRIDE)
}

fn config(data_dir: &Path, port: u16, index: u16, limits: Limits, access: &AccessConfig) -> Config {
    let address = |offset: u16, index: u16| address(port, offset, index);
    Config {
        node_id: NodeId(u64::from(index) + 1),
        renumber: false,
        data_dir: data_dir.join(format!("node-{}", index + 1)),
        master_keys: None,
        listen: address(0, index),
        peer_listen: address(1, index),
        admin_listen: address(2, index),
        advertise: "127.0.0.1".to_owned(),
        seeds: (0..NODES).map(|i| address(1, i)).collect(),
        bootstrap_expect: Some(usize::from(NODES)),
        zone: String::new(),
        zone_from_kubernetes_node: None,
        partitions: Partitions::default(),
        replace_after: REPLACE_AFTER,
        keeps_journal: true,
        park_after: PARK_AFTER,
        timing: Timing::default(),
        wal: WalOptions::default(),
        blobs: BlobOptions::default(),
        checkpoint_bytes: CHECKPOINT_BYTES,
        snapshots: SnapshotOptions::default(),
        marks: Marks::default(),
        limits,
        http: HttpOptions::default(),
        access: access.clone(),
        peer_security: PeerSecurity::default(),
    }
}

/// Keeps the data directory out of Git, because users often run `dev` inside a repository.
fn keep_out_of_git(data_dir: &Path) -> anyhow::Result<()> {
    let file = data_dir.join(".gitignore");
    if !file.exists() {
        std::fs::create_dir_all(data_dir)
            .and_then(|()| std::fs::write(&file, "*\n"))
            .with_context(|| format!("cannot write {}", file.display()))?;
    }
    Ok(())
}

/// Loads the certificate from the given directory, or generates one. A generated one is written to
/// a file, so that clients can trust it.
fn certify(
    env: &Env,
    given: Option<PathBuf>,
    data_dir: &Path,
) -> anyhow::Result<(Arc<ServerTls>, PathBuf)> {
    // An empty string in an environment variable means unset.
    if let Some(directory) = given.filter(|directory| !directory.as_os_str().is_empty()) {
        return Ok((api_tls::open(env, &directory)?, directory.join(CERTIFICATE)));
    }
    let (tls, certificate) = api_tls::make(None)?;
    let file = data_dir.join(CERTIFICATE);
    std::fs::write(&file, certificate)
        .with_context(|| format!("cannot write {}", file.display()))?;
    Ok((tls, file))
}

/// Waits until all three nodes report that they are ready.
async fn wait_ready(env: &Env, port: u16) {
    for index in 0..NODES {
        let admin = address(port, 2, index);
        while !node_cluster::admin::status::is_ready(env, &admin).await {
            tokio::time::sleep(std::time::Duration::from_millis(50)).await;
        }
    }
}

fn announce(data_dir: &Path, certificate: &Path, port: u16, ephemeral: bool, mode: Mode) {
    let credentials = match mode {
        Mode::Off | Mode::Audit => "export AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test",
        Mode::Enforce => "# Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY to the root's key.",
    };
    let place = if ephemeral {
        "deleted on exit".to_owned()
    } else {
        data_dir.display().to_string()
    };
    let others: Vec<String> = (1..NODES)
        .map(|i| format!("http://127.0.0.1:{}", port + i * PORT_STRIDE))
        .collect();
    println!(
        "\nMillrace is ready: three nodes, every write on the disks of at least two. Data: {place}
Any node can serve any request. The other nodes are at {}. Stop with Ctrl-C.
They also accept https://, with the certificate in {certificate}.
Without a gateway, emails and SMS messages are stored at http://127.0.0.1:{port}{inbox}

Paste this into another shell:

    export AWS_ENDPOINT_URL=http://127.0.0.1:{port}
    {credentials}
    export AWS_REGION=us-east-1 AWS_DEFAULT_REGION=us-east-1
    export MILLRACE_SERVER=127.0.0.1:{peer_port}

The SDKs for Python, JavaScript, Java and Go need nothing else. To try it with the AWS CLI:

    aws --endpoint-url $AWS_ENDPOINT_URL sqs create-queue --queue-name hello
    aws --endpoint-url $AWS_ENDPOINT_URL sqs send-message --queue-url $AWS_ENDPOINT_URL/000000000000/hello --message-body 'first message'
    aws --endpoint-url $AWS_ENDPOINT_URL sqs receive-message --queue-url $AWS_ENDPOINT_URL/000000000000/hello --wait-time-seconds 5

(Version 1 of the AWS CLI needs --endpoint-url for SQS; version 2 and the SDKs need only the variable.)
",
        others.join(" and "),
        peer_port = port + 1,
        certificate = certificate.display(),
        inbox = node_sns::inbox::PATH,
    );
}

/// A directory that is removed when dropped.
struct Temporary(PathBuf);

impl Temporary {
    fn new(env: &Env) -> anyhow::Result<Temporary> {
        let path = std::env::temp_dir().join(format!("millrace-{:016x}", env.random.next_u64()));
        std::fs::create_dir(&path).with_context(|| format!("cannot create {}", path.display()))?;
        Ok(Temporary(path))
    }
}

impl Drop for Temporary {
    fn drop(&mut self) {
        if let Err(error) = std::fs::remove_dir_all(&self.0) {
            tracing::warn!(directory = %self.0.display(), %error, "could not delete the temporary directory");
        }
    }
}
