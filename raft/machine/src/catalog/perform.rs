//! Performs the commands of a batch, each once.

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use super::Catalog;
use super::remembered::{self, Remembered};
use crate::base::idempotency;
use crate::command::catalog::{
    CatalogAnswer, CatalogCommand, CatalogOp, CatalogReply, RefusalReason, ResourceKey,
};
use crate::command::{Batch, need};
use crate::level::Level;
use crate::scan::RowName;
use crate::{MachineKind, Reply};

impl Catalog {
    pub(super) fn apply_batch(&mut self, batch: &Batch) -> Vec<Reply> {
        let now = self.clock.advance(batch.now_ms);
        self.invocations.expire(now);
        for key in self.resources.deleted_names.expire(now) {
            self.cluster.changes.touch(RowName::DeletedName(key));
        }
        let commands = batch.commands.iter();
        commands.map(|command| self.reply(now, command)).collect()
    }

    fn reply(&mut self, now: Millis, command: &Bytes) -> Reply {
        if !need(MachineKind::Catalog, command).is_met_by(self.cluster.level) {
            return Reply::Unintelligible;
        }
        let Ok(command) = CatalogCommand::decode(command.clone()) else {
            return Reply::Unintelligible;
        };
        let invocation = command.invocation.clone();
        match command.into_op().filter(is_complete) {
            Some(op) => Reply::of(CatalogReply {
                answer: Some(self.once(now, &invocation, op)),
            }),
            None => Reply::Unintelligible,
        }
    }

    /// Performs an operation unless it was performed before under the same invocation.
    fn once(&mut self, now: Millis, invocation: &[u8], op: CatalogOp) -> CatalogAnswer {
        let Some(key) = idempotency::key(invocation) else {
            return self.within_bounds(now, op);
        };
        let kind = remembered::kind(&op);
        if let Some(first) = self.invocations.get(&key).filter(|first| first.kind == kind) {
            let answer = first.answer.clone();
            self.invocations.renew(&key, now, idempotency::RENEWED_AFTER);
            return answer;
        }
        let answer = self.within_bounds(now, op);
        if is_passing(&answer) {
            return answer;
        }
        self.invocations.record(
            key,
            now,
            Remembered {
                kind,
                answer: answer.clone(),
            },
        );
        answer
    }

    /// Performs an operation unless it exceeds a bound, and keeps the totals in step.
    fn within_bounds(&mut self, now: Millis, op: CatalogOp) -> CatalogAnswer {
        if self.cluster.level >= Level::NINE
            && let Err(refusal) = self.resources.admit(&op)
        {
            return CatalogAnswer::Refused(refusal);
        }
        let touched = self.resources.touched_by(&op);
        self.resources.count(&touched, u64::saturating_sub);
        let answer = self.perform(now, op);
        self.resources.count(&touched, u64::saturating_add);
        answer
    }

    fn perform(&mut self, now: Millis, op: CatalogOp) -> CatalogAnswer {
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
            CatalogOp::CloseReplicas(close) => cluster.close_replicas(close),
            CatalogOp::CreateResource(create) => resources.create(cluster, now, create),
            CatalogOp::DeleteResource(key) => resources.delete(cluster, now, key),
            CatalogOp::SetAttributes(set) => resources.set_attributes(cluster, now, set),
            CatalogOp::TagResource(tag) => resources.tag(cluster, tag),
            CatalogOp::UntagResource(untag) => resources.untag(cluster, untag),
            CatalogOp::AddPartitions(add) => resources.add_partitions(cluster, now, add),
            CatalogOp::SetStream(set) => resources.set_stream(cluster, now, set),
            CatalogOp::AddPermission(add) => resources.add_permission(cluster, now, add),
            CatalogOp::RemovePermission(remove) => {
                resources.remove_permission(cluster, now, remove)
            }
            CatalogOp::StartMoveTask(start) => resources.start_move_task(cluster, now, start),
            CatalogOp::CancelMoveTask(cancel) => resources.cancel_move_task(cluster, &cancel),
            CatalogOp::ReportMoveTask(report) => resources.report_move_task(cluster, report),
            CatalogOp::OfType(_) => unreachable!("`into_op` gives what is inside"),
        };
        answer.unwrap_or_else(CatalogAnswer::Refused)
    }
}

/// Whether the same call may have another answer a moment later: then it is not remembered.
fn is_passing(answer: &CatalogAnswer) -> bool {
    let CatalogAnswer::Refused(refusal) = answer else {
        return false;
    };
    matches!(
        refusal.reason(),
        RefusalReason::ResourceChanged
            | RefusalReason::TooManyMoveTasks
            | RefusalReason::OverQuota
            | RefusalReason::RecordTooLarge
            | RefusalReason::NoNodes
            | RefusalReason::GroupChanged
            | RefusalReason::NodeHasReplicas
    )
}

/// Whether an operation on a resource names it. Rows are named by these texts, with zero bytes
/// between them.
fn is_complete(op: &CatalogOp) -> bool {
    let is_named = |key: &ResourceKey| {
        let texts = [&key.account, &key.region, &key.name];
        !texts.iter().any(|text| text.contains('\0'))
    };
    op.is_of_cluster() || op.resource().is_some_and(is_named)
}
