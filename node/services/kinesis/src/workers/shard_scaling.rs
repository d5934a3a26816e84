//! Gives on-demand streams more shards when load comes, and fewer once it has gone.
//!
//! How much a shard took is known from its records alone, and so by any leader. The leader of a
//! shard has it split, or merged with the shard behind it. Parked shards are left as they are: they
//! cost nothing.

use std::sync::Arc;
use std::time::Duration;

use api_kinesis::StreamMode;
use futures::future::{BoxFuture, FutureExt};
use futures::stream::{self, StreamExt};
use node_core::routing::internal_client::InternalClient;
use node_core::workers::frame::{Guard, Sweep};
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, SetStream, ShardPhase, ShardRecord, StreamRecord,
};
use raft::command::shard::ReadRecords;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::MachineKind;
use raft::types::Millis;
use tokio::time::MissedTickBehavior;

use crate::config;
use crate::streams::{scaling, without_expired};
use crate::view::{Stream, StreamView, StreamViewExt};

/// How often shards are looked at, at most and at least.
const INTERVALS: [Duration; 2] = [Duration::from_millis(500), Duration::from_secs(10)];
/// Looks at a shard within the time for which it must be busy to be split.
const LOOKS: u32 = 6;
/// Shards that are looked at together.
const AT_ONCE: usize = 16;

/// What it needs to know and to reach.
pub(crate) struct ShardScaling {
    /// Gives its commands.
    pub internal: InternalClient,
    /// Knows what this node leads.
    pub groups: Arc<Groups>,
    /// How long it watches.
    pub after: config::ShardScaling,
    /// Replicas of new shards.
    pub replicas: u32,
}

impl Sweep for ShardScaling {
    const NAME: &'static str = "shard_scaling";

    async fn sweep(&self, guard: &Guard) {
        let [least, most] = INTERVALS;
        let period = self.after.split_after.checked_div(LOOKS).unwrap_or(least);
        let mut interval = tokio::time::interval(period.clamp(least, most));
        interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            interval.tick().await;
            let open = self.groups.list().into_iter();
            let shards = open.filter(|group| group.kind() == MachineKind::Shard);
            let shards: Vec<Arc<Group>> = shards.filter(|group| group.leadership().leads).collect();
            // In boxes, because the compiler cannot tell that such a future can be sent.
            let looks = shards
                .iter()
                .map(|group| guard.run(group.id(), self.look(group)).boxed());
            let looks: Vec<BoxFuture<'_, _>> = looks.collect();
            stream::iter(looks).buffer_unordered(AT_ONCE).count().await;
        }
    }
}

impl ShardScaling {
    /// Has a shard split or merged if it is time. Nothing if it is not, or if something was in the
    /// way: it is looked at again.
    async fn look(&self, group: &Group) -> Option<()> {
        let catalog = &self.internal.catalog;
        let key = catalog.read(|c| c.group(group.id())?.resource.clone())?;
        let view = catalog.resource_here::<Stream>(&key)?;
        if view.settings.mode != StreamMode::OnDemand {
            return None;
        }
        let now = catalog.time();
        // Expired shards that are parked leave with the next change. They take no room from it.
        let stream = &without_expired(view.content(), view.retention(), now);
        let mut shards = stream.shards.iter();
        let shard = shards.find(|shard| shard.group == group.id().0)?;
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
            && let Some(after) = scaling::split(stream, shard, share, now)
        {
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

    /// What another shard took while it was watched for a merge, as its leader knows.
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

    /// Has the catalog write down what a stream is to be. Nothing if it has changed meanwhile.
    async fn set(&self, view: &StreamView, stream: StreamRecord) -> Option<()> {
        let set = SetStream {
            key: view.record.key.clone(),
            version: view.record.version,
            stream: Some(stream),
            replicas: self.replicas,
            ..SetStream::default()
        };
        let answer = self.internal.catalog(CatalogOp::SetStream(set)).await;
        matches!(answer, Ok(CatalogAnswer::Resource(_))).then_some(())
    }
}

fn is_as_old(shard: &ShardRecord, span: Duration, now: Millis) -> bool {
    let born = Millis(shard.born_seconds.saturating_mul(1_000));
    born.after(Millis(span.as_millis() as u64)) <= now
}
