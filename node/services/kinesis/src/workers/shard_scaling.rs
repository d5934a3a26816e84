//! Splits and merges the shards of on-demand streams as their load changes.
//!
//! A shard's load is computed from its records alone, so any leader knows it. The leader requests a
//! split, or a merge with the next shard. Parked shards cost nothing and are left alone.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_kinesis::StreamMode;
use futures::future::{BoxFuture, FutureExt};
use futures::stream::{self, StreamExt};
use node_core::routing::internal_client::InternalClient;
use node_core::workers::frame::{PanicGuard, Sweep};
use node_streams::{ParsedStream, StreamView, StreamViewExt};
use parking_lot::Mutex;
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, ResourceKey, SetStream, ShardPhase, ShardRecord, StreamRecord,
};
use raft::command::shard::ReadRecords;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::MachineKind;
use raft::types::Millis;
use tokio::time::{Instant, MissedTickBehavior};

use crate::config;
use crate::streams::{scaling, without_expired};

/// The shortest and longest interval between checks.
const INTERVALS: [Duration; 2] = [Duration::from_millis(500), Duration::from_secs(10)];
/// Number of checks per `split_after` period.
const CHECKS_PER_PERIOD: u32 = 6;
/// Number of shards checked concurrently.
const CONCURRENCY_MAX: usize = 16;
/// The interval between warnings about one stream.
const WARN_INTERVAL: Duration = Duration::from_secs(600);

/// The worker that scales on-demand streams.
pub(crate) struct ShardScaling {
    /// Sends the worker's commands.
    pub internal: InternalClient,
    /// The Raft groups on this node.
    pub groups: Arc<Groups>,
    /// The observation periods for splits and merges.
    pub after: config::ShardScaling,
    /// The replica count of new shards.
    pub replicas: u32,
    /// The streams that could not scale recently.
    pub warned: Mutex<BTreeMap<ResourceKey, Instant>>,
}

impl Sweep for ShardScaling {
    const NAME: &'static str = "shard_scaling";

    async fn sweep(&self, guard: &PanicGuard) {
        let [least, most] = INTERVALS;
        let period = self.after.split_after.checked_div(CHECKS_PER_PERIOD).unwrap_or(least);
        let mut interval = tokio::time::interval(period.clamp(least, most));
        interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            interval.tick().await;
            let open = self.groups.list().into_iter();
            let shards = open.filter(|group| group.kind() == MachineKind::Shard);
            let shards: Vec<Arc<Group>> = shards.filter(|group| group.leadership().leads).collect();
            // Boxed, because the compiler cannot prove that these futures are `Send`.
            let checks =
                shards.iter().map(|group| guard.run(group.id(), self.check_shard(group)).boxed());
            let checks: Vec<BoxFuture<'_, _>> = checks.collect();
            stream::iter(checks).buffer_unordered(CONCURRENCY_MAX).count().await;
        }
    }
}

impl ShardScaling {
    /// Splits or merges a shard if its load calls for it. Returns `None` otherwise, or on a
    /// failure, which the next check retries.
    async fn check_shard(&self, group: &Group) -> Option<()> {
        let catalog = &self.internal.catalog;
        let key = catalog.read(|c| c.group(group.id())?.resource.clone())?;
        let view = catalog.local_resource::<ParsedStream>(&key)?;
        if view.settings.mode != StreamMode::OnDemand {
            return None;
        }
        let now = catalog.time();
        let stream = view.content();
        let shard = stream.shard_of_group(group.id().0)?;
        if shard.phase() != ShardPhase::Open {
            return None;
        }
        let share = |span: Duration| {
            let since = Millis(now.0.saturating_sub(span.as_millis() as u64));
            let load = group
                .replica()
                .read(|machine| machine.as_shard().map(|shard| shard.load_since(since)));
            let share = scaling::share(load?, span);
            is_as_old(shard, span, now).then_some(share)
        };
        if let Some(share) = share(self.after.split_after)
            && share > scaling::SPLIT_ABOVE
        {
            let Some(after) = scaling::split(stream, shard, share, now) else {
                self.warn(&view, "it has the most open shards, or a busy shard has one hash key");
                return None;
            };
            self.set(&view, after).await?;
            tracing::info!(stream = key.name, shard = shard.number, "splitting a busy shard");
            return Some(());
        }
        let share = share(self.after.merge_after)?;
        let partner = scaling::partner(stream, shard, share)?;
        let of_partner = self.share_of(&view, partner, now).await?;
        let after = scaling::merge(stream, (shard, partner), share + of_partner, now)?;
        let shards = [shard.number, partner.number];
        self.set(&view, after).await?;
        tracing::info!(stream = key.name, ?shards, "merging quiet shards");
        Some(())
    }

    /// Another shard's load share over the merge period, as reported by its leader.
    async fn share_of(&self, view: &StreamView, shard: &ShardRecord, now: Millis) -> Option<f64> {
        let span = self.after.merge_after;
        if !is_as_old(shard, span, now) {
            return None;
        }
        let (_, partition) = view.shard(shard.number)?;
        let only_load = ReadRecords {
            since_ms: now.0.saturating_sub(span.as_millis() as u64).max(1),
            ..ReadRecords::default()
        };
        let read = self.internal.records(partition?, only_load, Duration::ZERO);
        let load = read.await.ok()?.ok()?.load?;
        Some(scaling::share(load, span))
    }

    /// Writes the new stream record to the catalog. Returns `None` if the stream has changed
    /// meanwhile.
    async fn set(&self, view: &StreamView, stream: StreamRecord) -> Option<()> {
        let catalog = &self.internal.catalog;
        let stream = without_expired(&stream, view.retention(), catalog.time());
        if stream.shards.len() > StreamRecord::SHARDS_MAX {
            self.warn(view, "it has too many closed shards within its retention");
            return None;
        }
        let set =
            SetStream { replicas: self.replicas, ..SetStream::new(&view.record, Some(stream)) };
        let answer = self.internal.catalog(CatalogOp::SetStream(set)).await;
        matches!(answer, Ok(CatalogAnswer::Resource(_))).then_some(())
    }

    fn warn(&self, view: &StreamView, reason: &str) {
        let mut warned = self.warned.lock();
        warned.retain(|_, at| at.elapsed() < WARN_INTERVAL);
        let key = view.record.key.clone().unwrap_or_default();
        warned.entry(key).or_insert_with_key(|stream| {
            tracing::warn!(%stream, reason, "an on-demand stream cannot scale");
            Instant::now()
        });
    }
}

fn is_as_old(shard: &ShardRecord, span: Duration, now: Millis) -> bool {
    let created = Millis(shard.created_seconds.saturating_mul(1_000));
    created.after(Millis(span.as_millis() as u64)) <= now
}
