//! Writes and reads a stream's fragments. It hides the stream's group, retries and encryption.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use api_video::errors;
use api_wire::error::{ApiError, data_damaged, service_unavailable};
use bytes::Bytes;
use node_core::access::Requester;
use node_core::keys::KeyError;
use node_core::routing::catalog::CatalogView;
use node_core::routing::internal_client::InternalClient;
use node_core::routing::router::RouteError;
use node_core::sealing::{ResourceEncryption, Sealer};
use node_core::service::Backend;
use raft::command::catalog::ResourceKey;
use raft::command::shard::ConfigureShard;
pub(crate) use raft::command::video::{FragmentFilter, FragmentRow};
use raft::command::video::{VideoCommand, VideoOp, VideoReply};
use raft::env::{Backoff, Clock};
use raft::machine::Machine;
use raft::types::GroupId;
use tokio::time::Instant;

use crate::VideoService;
use crate::streams::{KEY_ERRORS, VideoStream, VideoStreamSettings};

mod handler;
mod reader;
mod writer;

pub use handler::VideoHandler;
pub(crate) use reader::ReadBudget;
pub(crate) use writer::{FragmentEnd, FragmentWriter};

/// Fills a fragment number up to AWS's 47 digits.
const NUMBER_PREFIX: &str = "913438523331814323926820626";
/// Without retention, fragments are kept this long, as on AWS.
const BUFFER_MS: u64 = 300_000;
/// Without retention, at most this much is kept, as on AWS.
const BUFFER_BYTES: u64 = 200_000_000;
/// How long a write is retried while the group has no leader.
const OUTAGE_MAX: Duration = Duration::from_secs(30);
/// How long a throttled command is retried.
const THROTTLED_MAX: Duration = Duration::from_secs(5);
const RETRY: Backoff = Backoff::new(Duration::from_millis(20), Duration::from_millis(500));

type Result<T> = std::result::Result<T, VideoStoreError>;

/// One caller's access to one stream.
#[derive(Clone)]
pub(crate) struct VideoStore {
    group: GroupId,
    client: InternalClient,
    clock: Arc<dyn Clock>,
    sealer: Arc<Sealer>,
    encryption: Option<Arc<ResourceEncryption>>,
    requester: Option<Arc<Requester>>,
    budget: ReadBudget,
}

impl VideoStore {
    /// Without a requester, the state of the stream's key applies, but not its policy.
    pub(crate) fn new(
        backend: &Backend,
        stream: &VideoStream,
        requester: Option<Requester>,
    ) -> VideoStore {
        let budget = backend.with_service(|video: &VideoService| video.read_budget.clone());
        VideoStore {
            group: stream.partition(0).group,
            client: backend.internal(),
            clock: backend.env.clock.clone(),
            sealer: backend.sealer.clone(),
            encryption: stream.encryption.clone().map(Arc::new),
            requester: requester.map(Arc::new),
            budget: budget.unwrap_or_default(),
        }
    }

    /// Applies a stream's settings now, even if its group is parked or its leader lacks them.
    pub(crate) async fn configure(&self, stream: &VideoStream) -> Result<()> {
        self.execute(settings(stream), None).await.map(drop)
    }

    /// Waits for the time, which a node may not know just after its start.
    async fn now_ms(&self) -> Result<u64> {
        let started = Instant::now();
        while started.elapsed() < OUTAGE_MAX {
            if let Some(now) = self.clock.stamp() {
                return Ok(now.0);
            }
            tokio::time::sleep(RETRY.pause(0)).await;
        }
        Err(VideoStoreError::Unavailable)
    }

    /// `wait` is set for a query. The router retries through an election. Writes are retried for
    /// longer, because an error would cost the producer its connection.
    async fn execute(&self, op: VideoOp, wait: Option<Duration>) -> Result<VideoReply> {
        let (command, started, mut attempt) = (VideoCommand::encoded(op), Instant::now(), 0);
        loop {
            let (error, wait_max) =
                match self.client.execute(self.group, command.clone(), wait).await {
                    Ok(reply) => return Ok(reply),
                    Err(RouteError::NoSuchGroup(_)) => return Err(VideoStoreError::Deleted),
                    Err(RouteError::Damaged(_)) => return Err(VideoStoreError::Damaged),
                    Err(RouteError::Busy(_)) => (VideoStoreError::Throttled, THROTTLED_MAX),
                    Err(RouteError::Unavailable(_)) if wait.is_none() => {
                        (VideoStoreError::Unavailable, OUTAGE_MAX)
                    }
                    Err(_) => return Err(VideoStoreError::Unavailable),
                };
            if started.elapsed() >= wait_max {
                return Err(error);
            }
            tokio::time::sleep(RETRY.pause(attempt)).await;
            attempt += 1;
        }
    }
}

/// See [`Service::newer_settings`](node_core::service::Service::newer_settings).
pub(crate) fn newer_settings(
    catalog: &CatalogView,
    key: &ResourceKey,
    machine: &Machine,
) -> Option<Bytes> {
    let known = machine.as_video()?.config_version();
    let stream = catalog.local_resource::<VideoStreamSettings>(key)?;
    (stream.record.version > known).then(|| VideoCommand::encoded(settings(&stream)))
}

fn settings(stream: &VideoStream) -> VideoOp {
    let (retention_ms, bytes_max) = match stream.retention_hours {
        0 => (BUFFER_MS, BUFFER_BYTES),
        hours => (u64::from(hours) * 3_600_000, 0),
    };
    VideoOp::Configure(ConfigureShard {
        version: stream.record.version,
        retention_ms,
        bytes_max,
        kept_since_ms: stream.kept_since_ms,
        ..ConfigureShard::default()
    })
}

/// A fragment number as clients see it.
pub(crate) fn format_number(number: u64) -> String {
    format!("{NUMBER_PREFIX}{number:020}")
}

/// The inverse of [`format_number`].
pub(crate) fn parse_number(text: &str) -> Option<u64> {
    let number = text.strip_prefix(NUMBER_PREFIX)?.parse().ok()?;
    (format_number(number) == text).then_some(number)
}

/// Why a read or a write failed.
#[derive(Debug)]
pub(crate) enum VideoStoreError {
    /// The stream was deleted.
    Deleted,
    /// The fragment has expired, or was open for too long.
    Expired,
    /// Disk or memory is full.
    Throttled,
    /// No leader answered. A write may have taken effect.
    Unavailable,
    /// The data has no good copy.
    Damaged,
    /// The stream's key cannot be used.
    Key(KeyError),
}

impl fmt::Display for VideoStoreError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            VideoStoreError::Deleted => "the stream was deleted",
            VideoStoreError::Expired => "the fragment has expired",
            VideoStoreError::Throttled => "the stream is throttled",
            VideoStoreError::Unavailable => "the stream is unavailable",
            VideoStoreError::Damaged => "the stream's data is missing or damaged",
            VideoStoreError::Key(error) => return write!(f, "{error}"),
        })
    }
}

impl std::error::Error for VideoStoreError {}

impl From<VideoStoreError> for ApiError {
    fn from(error: VideoStoreError) -> ApiError {
        match error {
            VideoStoreError::Deleted => errors::stream_not_found(),
            VideoStoreError::Expired => errors::not_found("The fragment has expired."),
            VideoStoreError::Throttled => errors::throttled(),
            VideoStoreError::Unavailable => service_unavailable(),
            VideoStoreError::Damaged => data_damaged(),
            VideoStoreError::Key(error) => KEY_ERRORS.of(&error),
        }
    }
}
