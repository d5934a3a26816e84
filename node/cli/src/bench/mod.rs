//! `millrace bench`: measures a cluster's performance as clients see it.
//!
//! Each connection makes calls one at a time (`work.rs`) and times them (`measures.rs`). The
//! queues, the topic (`topic.rs`) or the stream (`stream.rs`) are created first and deleted
//! afterwards. `report.rs` formats the results for people and programs.

use std::time::Duration;

use anyhow::ensure;
use clap::{Args, ValueEnum};
use futures::future::{BoxFuture, join_all, try_join_all};
use indicatif::{ProgressBar, ProgressStyle};
use node_client::ApiTarget;
use raft::env::Env;
use serde_json::json;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use self::measures::BenchMeasurements;
use self::work::BenchWorker;
use super::OutputFormat;

mod measures;
mod report;
mod stream;
mod topic;
mod work;

/// More connections than one process can keep busy.
const CONNECTIONS_MAX: usize = 10_000;
/// The largest message of SQS, and the largest record of a new stream.
const SIZE_MAX: usize = 1 << 20;
/// The largest batch of records.
const BATCH_BYTES_MAX: usize = 5 << 20;
const SHARDS_MAX: usize = 200;
/// The subscription limit of a FIFO topic.
const SUBSCRIPTIONS_MAX: usize = 100;
/// The largest message of a new topic, and its largest batch.
const PUBLISH_BYTES_MAX: usize = 256 << 10;
/// More records than one run can read.
const RECORDS_MAX: usize = 100_000_000;

/// Flags of `bench`.
#[derive(Args, Clone, Debug)]
pub struct BenchFlags {
    /// The workload that each connection repeats.
    #[arg(value_enum, default_value_t)]
    pub work: BenchWorkload,
    /// The endpoint to measure.
    #[command(flatten)]
    pub target: ApiTarget,
    /// Number of connections. Each makes one call at a time.
    #[arg(long, default_value_t = 16)]
    pub connections: usize,
    /// Number of queues. Connections are spread across them; with a topic, each queue gets every
    /// message.
    #[arg(long, default_value_t = 1)]
    pub queues: usize,
    /// Use FIFO queues and a FIFO topic. Each connection has its own message group.
    #[arg(long)]
    pub fifo: bool,
    /// Encrypt with this KMS key: an id, an ARN or alias/NAME. A topic's queues do not use it.
    #[arg(long, value_name = "KEY")]
    pub kms_key: Option<String>,
    /// Number of shards in the stream. Connections are spread across them.
    #[arg(long, default_value_t = 4)]
    pub shards: usize,
    /// Number of records or messages to load before reading starts.
    #[arg(long, visible_alias = "messages", default_value_t = 100_000)]
    pub records: usize,
    /// Size of each message or record, in bytes.
    #[arg(long, default_value_t = 1024)]
    pub size: usize,
    /// Messages (1 to 10) or records (1 to 500) per call. More than one uses the batch API.
    #[arg(long, default_value_t = 1)]
    pub batch: usize,
    /// Duration of the measurement, in seconds.
    #[arg(long, default_value_t = 10)]
    pub seconds: u64,
    /// Output format.
    #[arg(long, value_enum, default_value_t)]
    pub output: OutputFormat,
}

/// The workload of a connection.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub enum BenchWorkload {
    /// Send messages.
    #[default]
    Send,
    /// Fill the queues, then receive and delete until they are empty.
    Receive,
    /// Send, receive and delete messages.
    RoundTrip,
    /// Publish to a topic with subscribed queues. Deliveries are not counted.
    Publish,
    /// Publish, then wait until each queue has every message. The rate counts a message once, and
    /// includes the wait. Only a standard topic signs its messages.
    FanOut,
    /// Put records into a Kinesis stream.
    #[value(alias = "kinesis")]
    KinesisPut,
    /// Read a stream from the beginning. Run the cluster with `--unlimited-shards`, or each shard
    /// is limited to 2 MiB per second.
    KinesisGet,
    /// Put records into a stream with a subscribed consumer, and measure the end-to-end latency.
    KinesisFanOut,
}

impl BenchWorkload {
    fn is_on_stream(self) -> bool {
        matches!(
            self,
            BenchWorkload::KinesisPut | BenchWorkload::KinesisGet | BenchWorkload::KinesisFanOut
        )
    }

    fn is_on_topic(self) -> bool {
        matches!(self, BenchWorkload::Publish | BenchWorkload::FanOut)
    }
}

impl BenchFlags {
    /// The name of a queue or a topic.
    fn name(&self, stem: &str) -> String {
        format!("{stem}{}", if self.fifo { ".fifo" } else { "" })
    }

    fn check(&self) -> anyhow::Result<()> {
        let within = |flag, value: usize, max| {
            ensure!((1..=max).contains(&value), "--{flag} must be 1 to {max}");
            Ok(())
        };
        within("connections", self.connections, CONNECTIONS_MAX)?;
        let queues_max = if self.work.is_on_topic() { SUBSCRIPTIONS_MAX } else { self.connections };
        within("queues", self.queues, queues_max)?;
        within("shards", self.shards, SHARDS_MAX)?;
        within("records", self.records, RECORDS_MAX)?;
        // Each shard has a consumer. The other connections put records.
        ensure!(
            self.work != BenchWorkload::KinesisFanOut || self.connections > self.shards,
            "--connections must be more than --shards: each shard has a consumer"
        );
        let batch_max = if self.work.is_on_stream() { 500 } else { 10 };
        within("batch", self.batch, batch_max)?;
        let size_max = if self.work.is_on_stream() {
            SIZE_MAX.min(BATCH_BYTES_MAX / self.batch) - stream::KEY_BYTES
        } else if self.work.is_on_topic() {
            PUBLISH_BYTES_MAX / self.batch
        } else {
            SIZE_MAX / self.batch
        };
        within("size", self.size, size_max)?;
        within("seconds", usize::try_from(self.seconds)?, 86_400)
    }
}

/// Runs the benchmark until its time is up or until `stop`, and prints the results.
///
/// # Errors
/// If a flag is invalid, the queues cannot be created, or no call succeeded.
pub fn run<'a>(
    env: &'a Env,
    flags: &'a BenchFlags,
    stop: CancellationToken,
) -> BoxFuture<'a, anyhow::Result<()>> {
    Box::pin(bench(env, flags, stop))
}

async fn bench(env: &Env, flags: &BenchFlags, stop: CancellationToken) -> anyhow::Result<()> {
    flags.check()?;
    let run = format!("millrace-bench-{:016x}", env.random.next_u64());
    if flags.work.is_on_stream() {
        let measured = async {
            stream::create(env, flags, &run).await?;
            Ok(measure(env, flags, std::slice::from_ref(&run), stop).await)
        };
        let measured: anyhow::Result<_> = measured.await;
        // Delete the stream even if the benchmark failed.
        stream::delete(env, flags, &run).await;
        let (measures, took) = measured?;
        return print_report(flags, &measures, took);
    }
    let names = (0..flags.queues).map(|n| flags.name(&format!("{run}-{n}")));
    let queues = try_join_all(names.map(|name| create(env, flags, name))).await?;
    let measured = async {
        if flags.work.is_on_topic() {
            let arn = topic::create(env, flags, &run).await?;
            let measured = match topic::subscribe(env, flags, &arn, &queues).await {
                Ok(()) => measure_topic(env, flags, &arn, &queues, stop).await,
                Err(error) => Err(error),
            };
            topic::delete(env, flags, &arn).await;
            return measured;
        }
        if flags.work == BenchWorkload::Receive {
            let filled = try_join_all(workers(env, flags, &queues).map(BenchWorker::fill));
            stop.run_until_cancelled(filled).await.transpose()?;
        }
        Ok(measure(env, flags, &queues, stop).await)
    };
    let measured: anyhow::Result<_> = measured.await;
    // Delete the queues even if the benchmark failed.
    join_all(queues.iter().map(|queue| delete(env, flags, queue))).await;
    let (measures, took) = measured?;
    print_report(flags, &measures, took)
}

fn print_report(
    flags: &BenchFlags,
    measures: &BenchMeasurements,
    took: Duration,
) -> anyhow::Result<()> {
    report::print(flags, measures, took);
    ensure!(measures.has_succeeded(), "no call succeeded");
    Ok(())
}

async fn create(env: &Env, flags: &BenchFlags, name: String) -> anyhow::Result<String> {
    let mut attributes = if flags.fifo { json!({ "FifoQueue": "true" }) } else { json!({}) };
    if let Some(key) = flags.kms_key.as_deref().filter(|_| !flags.work.is_on_topic()) {
        attributes["KmsMasterKeyId"] = key.into();
    }
    let input = json!({ "QueueName": name, "Attributes": attributes });
    let created = flags.target.connect(env).await?.call_sqs("CreateQueue", &input).await?;
    let url = created["QueueUrl"].as_str().unwrap_or_default();
    ensure!(!url.is_empty(), "CreateQueue returned no QueueUrl");
    Ok(url.to_owned())
}

async fn delete(env: &Env, flags: &BenchFlags, queue: &str) {
    let deleted = async {
        let mut connection = flags.target.connect(env).await?;
        connection.call_sqs("DeleteQueue", &json!({ "QueueUrl": queue })).await
    };
    if let Err(error) = deleted.await {
        eprintln!("could not delete the queue {queue}: {error:#}");
    }
}

/// Creates one worker per connection.
fn workers(env: &Env, flags: &BenchFlags, queues: &[String]) -> impl Iterator<Item = BenchWorker> {
    let queues = queues.iter().cycle().take(flags.connections).enumerate();
    queues
        .map(|(number, queue)| BenchWorker::new(env.clone(), flags.clone(), queue.clone(), number))
}

/// Like [`measure`], for a topic. `fan-out` includes the time to deliver.
async fn measure_topic(
    env: &Env,
    flags: &BenchFlags,
    arn: &str,
    queues: &[String],
    stop: CancellationToken,
) -> anyhow::Result<(BenchMeasurements, Duration)> {
    let started_at = Instant::now();
    let (mut measures, _) = measure(env, flags, &[arn.to_owned()], stop.clone()).await;
    if flags.work == BenchWorkload::FanOut {
        topic::wait_for_deliveries(env, flags, queues, &mut measures, &stop).await?;
    }
    Ok((measures, started_at.elapsed()))
}

/// Returns the merged measurements of all connections, and the elapsed time.
async fn measure(
    env: &Env,
    flags: &BenchFlags,
    queues: &[String],
    stop: CancellationToken,
) -> (BenchMeasurements, Duration) {
    let started_at = Instant::now();
    let end = started_at + Duration::from_secs(flags.seconds);
    let start = |worker: BenchWorker| tokio::spawn(worker.work(end, stop.clone()));
    let workers: Vec<_> = workers(env, flags, queues).map(start).collect();
    let progress = ProgressBar::new(flags.seconds);
    let style = ProgressStyle::with_template("{bar:40} {pos} of {len} s");
    progress.set_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()));
    let ticking = async {
        let mut seconds = tokio::time::interval(Duration::from_secs(1));
        loop {
            seconds.tick().await;
            progress.set_position(started_at.elapsed().as_secs());
        }
    };
    let measured = tokio::select! {
        // The end takes priority.
        biased;
        measured = join_all(workers) => measured,
        () = ticking => Vec::new(),
    };
    progress.finish_and_clear();
    let mut all = BenchMeasurements::default();
    for measures in measured.into_iter().flatten() {
        all.add(measures);
    }
    (all, started_at.elapsed())
}
