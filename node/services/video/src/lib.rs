//! Amazon Kinesis Video Streams on a node. A stream is a resource in the catalog, with one group
//! that stores its fragments. See `README.md`.

use std::path::PathBuf;
use std::sync::Arc;

use api_video::specs;
use api_wire::arn::Arn;
use api_wire::error::{ApiError, quota_reached};
use bytes::Bytes;
use futures::future::BoxFuture;
use http::request::Parts;
use node_core::access::PolicyTarget;
use node_core::metrics::MetricsPage;
use node_core::routing::catalog::CatalogView;
use node_core::service::{Backend, Service, StreamingService};
use node_core::workers::Workers;
use raft::command::catalog::{QuotaExceeded, ResourceKey};
use raft::machine::Machine;
use tokio::sync::Semaphore;

mod capture;
mod control;
mod images;
mod metrics;
mod notifications;
mod operations;
mod permissions;
mod play;
mod read;
mod routes;
mod store;
mod streams;

pub use metrics::METRICS;
pub use store::VideoHandler;
pub use streams::{VideoStream, VideoStreamSettings};

type Context<'a> = node_core::service::HandlerContext<'a, VideoService>;
type Result<T, E = ApiError> = std::result::Result<T, E>;

/// The settings of video streams on a node.
#[derive(Clone, Debug, Default)]
pub struct VideoConfig {
    /// The program that decodes video for `GetImages`.
    pub ffmpeg: Option<PathBuf>,
}

/// The Kinesis Video Streams service.
pub struct VideoService {
    notifications: Arc<notifications::NotificationOutcomes>,
    connections: capture::CaptureConnections,
    config: VideoConfig,
    readers: Arc<Semaphore>,
    decoders: Semaphore,
    read_budget: store::ReadBudget,
    playback: play::PlaybackSlots,
}

impl VideoService {
    /// Creates the service for one node.
    pub fn new(backend: &Backend, config: &VideoConfig) -> VideoService {
        VideoService {
            notifications: Arc::default(),
            connections: capture::CaptureConnections::new(backend),
            config: config.clone(),
            readers: Arc::new(Semaphore::new(read::READERS_MAX)),
            decoders: Semaphore::new(images::DECODERS_MAX),
            read_budget: store::ReadBudget::default(),
            playback: play::PlaybackSlots::default(),
        }
    }
}

impl Service for VideoService {
    fn data_operations(&self) -> &'static [&'static str] {
        &[
            "PutMedia",
            "GetMedia",
            "ListFragments",
            "GetMediaForFragmentList",
            "GetImages",
            "GetClip",
            "GetHLSStreamingSessionURL",
            "GetDASHStreamingSessionURL",
            "GetDataEndpoint",
        ]
    }

    fn streaming(&self, head: &Parts) -> Option<&dyn StreamingService> {
        routes::claims(head).then_some(self)
    }

    fn collect<'a>(&'a self, _: &'a Backend, page: &'a mut MetricsPage) -> BoxFuture<'a, ()> {
        self.notifications.collect(page);
        page.gauge(&metrics::READERS, [], read::READERS_MAX - self.readers.available_permits());
        self.connections.collect(page);
        Box::pin(async {})
    }

    fn target(&self, backend: &Backend, arn: Arn<'_>) -> Option<Arc<PolicyTarget>> {
        permissions::target(backend, arn)
    }

    fn newer_settings(
        &self,
        catalog: &CatalogView,
        key: &ResourceKey,
        machine: &Machine,
    ) -> Option<Bytes> {
        store::newer_settings(catalog, key, machine)
    }

    fn add_workers(&self, backend: &Backend, workers: &mut Workers) {
        workers.add(notifications::FragmentNotifier {
            backend: backend.clone(),
            outcomes: self.notifications.clone(),
        });
    }

    fn over_quota(&self, _: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
        let message = quota_reached(exceeded.limit, "video streams");
        ApiError::new(&specs::ACCOUNT_STREAM_LIMIT_EXCEEDED, message)
    }
}
