//! The catalog: the state machine that records what exists in the cluster, and where it runs.
//!
//! Each queue partition, topic and shard is its own Raft group on a few nodes. Any node may get a
//! request for any of them, so all nodes must agree on names, settings and placement. The catalog
//! is one more Raft group for that. Every node has a replica, so a lookup is a local read.
//!
//! ```text
//! resource (type, account, region, name)      group             node
//!   attributes, tags, version                   replicas --------> addresses, zone
//!   partitions -------------------------------> members            release, feature level
//! ```
//!
//! The catalog only records decisions. Nodes watch it, and start, move or delete their replicas to
//! match. Messages never pass through it.
//!
//! # Example
//!
//! A new cluster has the nodes 1 to 4.
//!
//! 1. `CreateResource` asks for the queue `jobs`, with two partitions of three replicas. The
//!    catalog creates group 1 on nodes 1, 2 and 3. Group 2 gets the unused node 4, and nodes 2 and
//!    3.
//! 2. Each node applies that entry, and learns which of these replicas are its own.
//! 3. `DeleteResource` removes the queue and both groups. The name stays reserved for 60 seconds,
//!    and until two of each group's three nodes report their replicas closed.
//!
//! # Modules
//!
//! This file decodes commands, answers retries from the reply cache, checks limits and dispatches.
//! `cluster` has the nodes and groups. `resources` has what all resource types share: attributes,
//! tags and groups. `view.rs` has the queries, and `rows.rs` the stored form. A new resource type
//! is a variant of [`ResourceType`], with its rules in `resources/rules.rs`.

use std::collections::BTreeSet;

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use crate::base::clock::MachineClock;
use crate::base::idempotency;
use crate::base::window::ExpiringWindow;
use crate::command::CommandBatch;
use crate::command::catalog::{
    CatalogAnswer, CatalogCommand, CatalogOp, CatalogRejection, CatalogReply, CatalogRoom,
    RejectionReason, ResourceKey, ResourceType,
};
use crate::feature_level::FeatureLevel;
use crate::scan::RowName;
use crate::{
    DeferredRows, Delta, MachineKind, MachineReply, ParkedMessages, RecoverySkip, ScanCursor,
    StateMachine, StateRow, WindowStats, WorkerWake,
};

mod cached_reply;
mod changes;
mod cluster;
mod deliveries;
mod queues;
mod resources;
mod restore;
mod rows;
mod view;

pub use changes::TypesVersion;
pub use queues::arn;
pub use resources::GROWTH_SPAN;

use cached_reply::CachedCatalogReply;
use cluster::CatalogCluster;
use resources::CatalogResources;
use rows::CatalogMetaRecord;

/// The state of the catalog.
pub struct Catalog {
    clock: MachineClock,
    cluster: CatalogCluster,
    resources: CatalogResources,
    invocations: ExpiringWindow<CachedCatalogReply>,
    /// The meta row at the last delta.
    saved_meta: Option<CatalogMetaRecord>,
}

/// The result of a catalog command.
type CatalogResult = Result<CatalogAnswer, CatalogRejection>;

impl Catalog {
    pub(crate) fn new() -> Catalog {
        Catalog {
            clock: MachineClock::default(),
            cluster: CatalogCluster::new(),
            resources: CatalogResources::default(),
            invocations: ExpiringWindow::new(idempotency::CATALOG),
            saved_meta: None,
        }
    }

    fn apply_batch(&mut self, batch: &CommandBatch) -> Vec<MachineReply> {
        let now = self.clock.advance(batch.now_ms);
        self.invocations.expire(now);
        for key in self.resources.deleted_names.expire(now) {
            self.cluster.changes.touch(RowName::DeletedName(key));
        }
        let commands = batch.commands.iter();
        commands.map(|command| self.reply(now, command)).collect()
    }

    fn reply(&mut self, now: Millis, command: &Bytes) -> MachineReply {
        let Ok(command) = CatalogCommand::decode(command.clone()) else {
            return MachineReply::Unintelligible;
        };
        let (invocation, room) = (command.invocation.clone(), command.room);
        match command.into_op().filter(has_valid_names) {
            Some(op) => MachineReply::of(CatalogReply {
                answer: Some(self.apply_once(now, &invocation, op, room)),
            }),
            None => MachineReply::Unintelligible,
        }
    }

    /// Performs an operation, or returns its cached reply if this is a retry.
    fn apply_once(
        &mut self,
        now: Millis,
        invocation: &[u8],
        op: CatalogOp,
        room: Option<CatalogRoom>,
    ) -> CatalogAnswer {
        let Some(key) = idempotency::key(invocation) else {
            return self.apply_within_limits(now, op, room);
        };
        let kind = cached_reply::kind(&op);
        if let Some(first) = self.invocations.get(&key).filter(|first| first.kind == kind) {
            self.invocations.renew(&key, now, idempotency::RENEWED_AFTER);
            return first.answer;
        }
        let answer = self.apply_within_limits(now, op, room);
        if is_transient(&answer) {
            return answer;
        }
        let cached = CachedCatalogReply { kind, answer };
        self.invocations.record(key, now, &cached);
        cached.answer
    }

    /// Performs an operation unless it exceeds a limit, and updates the usage totals.
    fn apply_within_limits(
        &mut self,
        now: Millis,
        op: CatalogOp,
        room: Option<CatalogRoom>,
    ) -> CatalogAnswer {
        if self.must_wait_for_restore(&op) {
            return CatalogAnswer::Rejected(rejection(RejectionReason::NoNodes, "restore"));
        }
        let has_room = |()| room.map_or(Ok(()), |room| self.resources.check_room(&op, room));
        if let Err(rejection) = self.resources.admit(&op).and_then(has_room) {
            return CatalogAnswer::Rejected(rejection);
        }
        let touched = self.resources.touched_by(&op);
        self.resources.update_totals(&touched, u64::saturating_sub);
        let answer = self.apply_op(now, op);
        self.resources.update_totals(&touched, u64::saturating_add);
        answer
    }

    fn apply_op(&mut self, now: Millis, op: CatalogOp) -> CatalogAnswer {
        let (cluster, resources) = (&mut self.cluster, &mut self.resources);
        let answer = match op {
            CatalogOp::RegisterNode(node) => cluster.register_node(node),
            CatalogOp::MoveGroup(placed) => cluster.move_group(placed),
            CatalogOp::SettleGroup(settle) => cluster.settle_group(settle),
            CatalogOp::DrainNode(drain) => cluster.drain_node(drain),
            CatalogOp::RemoveNode(remove) => cluster.remove_node(remove),
            CatalogOp::AdmitNode(admit) => cluster.admit_node(admit),
            CatalogOp::RaiseLevel(raise) => cluster.raise_level(raise),
            CatalogOp::RecoverGroup(recover) => cluster.recover_group(recover),
            CatalogOp::EnterEpoch(enter) => cluster.enter_epoch(enter),
            CatalogOp::Restore(restore) => {
                return self.restore(restore).unwrap_or_else(CatalogAnswer::Rejected);
            }
            CatalogOp::CloseReplicas(close) => cluster.close_replicas(close),
            CatalogOp::CreateResource(create) => resources.create(cluster, now, create),
            CatalogOp::DeleteResource(key) => resources.delete(cluster, now, key),
            CatalogOp::SetAttributes(set) => resources.set_attributes(cluster, now, set),
            CatalogOp::TagResource(tag) => resources.tag(cluster, tag),
            CatalogOp::UntagResource(untag) => resources.untag(cluster, untag),
            CatalogOp::AddPartitions(add) => resources.add_partitions(cluster, now, add),
            CatalogOp::SetStream(set) => resources.set_stream(cluster, now, set),
            CatalogOp::EndShard(end) => resources.end_shard(cluster, now, end),
            CatalogOp::AddPermission(add) => resources.add_permission(cluster, now, add),
            CatalogOp::RemovePermission(remove) => {
                resources.remove_permission(cluster, now, remove)
            }
            CatalogOp::StartMoveTask(start) => resources.start_move_task(cluster, now, start),
            CatalogOp::CancelMoveTask(cancel) => resources.cancel_move_task(cluster, &cancel),
            CatalogOp::ReportMoveTask(report) => resources.report_move_task(cluster, report),
            CatalogOp::Transaction(command) => resources.transact(cluster, now, *command),
        };
        answer.unwrap_or_else(CatalogAnswer::Rejected)
    }
}

fn rejection(reason: RejectionReason, subject: impl Into<String>) -> CatalogRejection {
    CatalogRejection { reason: reason.into(), subject: subject.into(), exceeded: None }
}

impl StateMachine for Catalog {
    fn kind(&self) -> MachineKind {
        MachineKind::Catalog
    }

    fn now(&self) -> Millis {
        self.clock.now()
    }

    fn level(&self) -> FeatureLevel {
        self.cluster.level
    }

    fn apply(&mut self, batch: &CommandBatch) -> Vec<MachineReply> {
        self.apply_batch(batch)
    }

    /// A full disk does not stop the catalog. Consumers create their queues when they start, and
    /// deletes are how a full cluster gets room. [`CatalogRoom`] bounds its memory.
    fn adds_bytes(&self, _command: &Bytes) -> bool {
        false
    }

    fn stored_bytes(&self) -> u64 {
        0
    }

    /// The catalog raises its group ids and versions with a command: see
    /// `cluster/recovery.rs`.
    fn skip_numbers(&mut self, _skip: RecoverySkip) {}

    fn take_delta_deferred(&mut self) -> (Delta, DeferredRows) {
        (self.take_delta(), DeferredRows::default())
    }

    fn rows(&self) -> Vec<StateRow> {
        self.all_rows()
    }

    fn scan(&self) -> ScanCursor {
        self.cursor()
    }

    fn next_rows(&self, cursor: &mut ScanCursor, bytes_max: usize) -> Vec<StateRow> {
        self.read_rows(cursor, bytes_max)
    }

    /// The catalog's group is never parked.
    fn parked_messages(&self, _now: Millis) -> Option<ParkedMessages> {
        None
    }

    fn reply_cache_stats(&self) -> WindowStats {
        self.invocations.stats()
    }

    fn memory_bytes(&self) -> u64 {
        self.resources.memory_bytes() + self.reply_cache_stats().bytes
    }

    fn take_wakes(&mut self) -> BTreeSet<WorkerWake> {
        std::mem::take(&mut self.cluster.changes.wakes)
    }
}

/// Whether a rejection may not hold a moment later. It is not cached, so that a retry can succeed.
fn is_transient(answer: &CatalogAnswer) -> bool {
    let CatalogAnswer::Rejected(rejection) = answer else {
        return false;
    };
    matches!(
        rejection.reason(),
        RejectionReason::ResourceChanged
            | RejectionReason::TooManyMoveTasks
            | RejectionReason::OverQuota
            | RejectionReason::AccountFull
            | RejectionReason::CatalogFull
            | RejectionReason::RecordTooLarge
            | RejectionReason::NoNodes
            | RejectionReason::GroupChanged
            | RejectionReason::NodeHasReplicas
    )
}

/// Whether an operation names its resources validly. Names must not contain zero bytes, which
/// separate the parts of a row's key.
fn has_valid_names(op: &CatalogOp) -> bool {
    let is_named = |key: &ResourceKey| {
        let texts = [&key.account, &key.region, &key.name];
        !texts.iter().any(|text| text.contains('\0'))
    };
    if let CatalogOp::Transaction(transaction) = op {
        let is_writable =
            |key: &ResourceKey| is_named(key) && key.resource_type().allows_transactions();
        // A put would leave a video stream without its group.
        let mut puts = transaction.puts.iter().flat_map(|put| &put.key);
        return puts.all(|key| key.resource_type() != ResourceType::VideoStream)
            && transaction.written().all(|key| key.is_some_and(is_writable));
    }
    op.is_of_cluster() || op.resource().is_some_and(is_named)
}
