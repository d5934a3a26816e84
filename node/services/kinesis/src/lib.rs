//! Amazon Kinesis Data Streams on a node. A stream is a resource in the catalog, and each of its
//! shards is a group with a shard machine (`raft::machine::shard`).

use std::collections::BTreeMap;
use std::future::ready;
use std::sync::Arc;

use api_kinesis::errors;
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use bytes::Bytes;
use futures::future::BoxFuture;
use node_core::access::PolicyTarget;
use node_core::metrics::MetricsPage;
use node_core::routing::catalog::CatalogView;
use node_core::service::{Backend, Service};
use node_core::workers::Workers;
use node_streams::{ParsedStream, StreamReader, StreamViewExt};
use raft::command::catalog::{QuotaExceeded, QuotaKind, ResourceKey, StreamRecord};
use raft::command::shard::{ShardCommand, ShardOp};
use raft::machine::Machine;

pub mod config;
mod metrics;
mod ops;
mod permissions;
mod read_ahead;
mod streams;
mod workers;

use config::KinesisConfig;
use metrics::KinesisTotals;
pub use metrics::METRICS;
use workers::resharding::ReshardingWorker;
use workers::shard_scaling::ShardScaling;

/// The Kinesis service.
pub struct KinesisService {
    config: KinesisConfig,
    streams: Arc<KinesisTotals>,
    read_ahead: read_ahead::ReadAhead,
}

impl KinesisService {
    /// Creates the service for one node.
    pub fn new(config: KinesisConfig) -> KinesisService {
        let (streams, read_ahead) = Default::default();
        KinesisService { config, streams, read_ahead }
    }

    /// What this node has counted for a stream, by shard.
    pub fn traffic(&self, key: &ResourceKey) -> BTreeMap<u32, api_admin::ShardTraffic> {
        self.streams.traffic(key)
    }

    /// A stream's fan-out consumers, with what this node has pushed to them.
    pub fn readers(&self, key: &ResourceKey, stream: &StreamRecord) -> Vec<StreamReader> {
        let readers = stream.consumers.iter().map(|consumer| StreamReader {
            name: consumer.name.clone(),
            detail: None,
            shards: self.streams.progress(key, consumer),
        });
        readers.collect()
    }
}

impl Service for KinesisService {
    fn data_operations(&self) -> &'static [&'static str] {
        &["PutRecord", "PutRecords", "GetRecords", "GetShardIterator", "SubscribeToShard"]
    }

    fn target(&self, backend: &Backend, arn: Arn<'_>) -> Option<Arc<PolicyTarget>> {
        node_streams::target(&backend.catalog, arn)
    }

    fn over_quota(&self, key: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
        let limit = exceeded.limit;
        match exceeded.quota() {
            QuotaKind::Shards => {
                let [used, more, limit] = [exceeded.used, exceeded.more, limit].map(|n| n as usize);
                errors::shard_limit_exceeded(&key.account, &key.region, used, more, limit)
            }
            QuotaKind::OnDemandStreams => errors::too_many_streams(limit, "on-demand streams"),
            _ => errors::too_many_streams(limit, "streams"),
        }
    }

    fn newer_settings(
        &self,
        catalog: &CatalogView,
        key: &ResourceKey,
        machine: &Machine,
    ) -> Option<Bytes> {
        let known = machine.as_shard()?.config_version();
        let view = catalog.local_resource::<ParsedStream>(key)?;
        let configure = || ShardOp::Configure(view.configure(self.config.limits_shards));
        (view.record.version > known).then(|| ShardCommand::encoded(configure()))
    }

    fn add_workers(&self, backend: &Backend, workers: &mut Workers) {
        workers
            .add(ReshardingWorker { internal: backend.internal(), groups: backend.groups.clone() });
        if self.config.limits_shards {
            workers.add_sweep(ShardScaling {
                internal: backend.internal(),
                groups: backend.groups.clone(),
                after: self.config.shard_scaling,
                replicas: backend.partitions.replicas,
                warned: Default::default(),
            });
        }
    }

    fn collect<'a>(&'a self, backend: &'a Backend, page: &'a mut MetricsPage) -> BoxFuture<'a, ()> {
        let first_shard = |stream: &ResourceKey| {
            backend.catalog.read(|c| {
                let shards = &c.resource(stream)?.stream.as_ref()?.shards;
                Some(shards.first()?.number)
            })
        };
        self.streams.collect(first_shard, page);
        Box::pin(ready(()))
    }
}
