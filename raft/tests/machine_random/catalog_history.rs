//! Generates random commands for the catalog, which records all resources and where they live.
//!
//! The commands create and change queues, run move tasks, and change nodes and placements. Names
//! and ids come from small ranges, so that commands often collide or are rejected. Some are
//! repeated, as an SDK's retry would be. `rows.rs`, `parts.rs` and `documents.rs` apply them and
//! check the results.

use std::collections::BTreeMap;

use bytes::Bytes;
use prost::Message;
use raft::command::CommandBatch;
use raft::command::catalog::{
    AddPermission, CatalogCommand, CatalogOp, CatalogTransaction, CreateResource, NodeRecord,
    RangeRead, RecordRead, RemovePermission, ResourceKey, ResourceRecord, ResourceType,
    SetAttributes, TagResource, UntagResource,
};
use raft::command::cluster::{
    AdmitNode, CloseReplicas, DrainNode, EnterEpoch, MoveGroup, RaiseLevel, RecoverGroup,
    RemoveNode, SettleGroup,
};
use raft::command::move_tasks::{CancelMoveTask, MovePart, ReportMoveTask, StartMoveTask};

use crate::common::random::SplitMix64;

pub(crate) struct CatalogCommandGenerator {
    random: SplitMix64,
    now: u64,
    last: Option<Bytes>,
    fresh: usize,
    /// Whether the history includes transactions.
    has_transactions: bool,
    /// Fixed operations that run before the random ones, in reverse order.
    opening: Vec<CatalogOp>,
}

impl CatalogCommandGenerator {
    pub(crate) fn new(seed: u64) -> CatalogCommandGenerator {
        CatalogCommandGenerator {
            random: SplitMix64(seed),
            now: 1_000,
            last: None,
            fresh: 0,
            has_transactions: false,
            opening: Vec::new(),
        }
    }

    pub(crate) fn with_transactions(seed: u64) -> CatalogCommandGenerator {
        let register = CatalogOp::RegisterNode(NodeRecord { node_id: 9, ..NodeRecord::default() });
        CatalogCommandGenerator {
            has_transactions: true,
            opening: vec![register],
            ..CatalogCommandGenerator::new(seed)
        }
    }

    pub(crate) fn next_batch(&mut self) -> CommandBatch {
        self.now += self.random.below(20_000);
        let mut commands: Vec<Bytes> = Vec::new();
        for _ in 0..1 + self.random.below(4) {
            let invocation = Bytes::from(self.random.bits().to_be_bytes().repeat(2));
            let op = Some(match self.opening.pop() {
                Some(op) => op,
                None if self.has_transactions && self.random.chance(60) => self.transaction(),
                None => self.op(),
            });
            commands.push(CatalogCommand { invocation, op, room: None }.encode_to_vec().into());
        }
        self.fresh = commands.len();
        commands.extend(self.last.take().filter(|_| self.random.chance(30)));
        self.last = commands.first().cloned();
        CommandBatch { now_ms: self.now, seed: self.random.bits(), commands }
    }

    /// Returns how many commands of the last batch were new. Any further command is a retry.
    pub(crate) fn fresh(&self) -> usize {
        self.fresh
    }

    fn op(&mut self) -> CatalogOp {
        let key = ResourceKey {
            account: format!("{:012}", self.random.below(2)),
            region: "r".into(),
            name: format!("q{}", self.random.below(12)),
            ..ResourceKey::default()
        };
        let seconds = self.random.below(3).to_string();
        let mut attributes = BTreeMap::from([("VisibilityTimeout".to_owned(), seconds.clone())]);
        if self.random.chance(40) {
            attributes.insert("RedrivePolicy".to_owned(), self.redrive_policy());
        }
        match self.random.below(26) {
            20.. => self.cluster_op(),
            0..2 => CatalogOp::RegisterNode(NodeRecord {
                node_id: self.random.below(5),
                incarnation: Bytes::from(vec![self.random.below(2) as u8]),
                peer_address: format!("h:{}", self.random.below(3)),
                zone: format!("z{}", self.random.below(3)),
                version: "0.2.0+level.2".to_owned(),
                ..NodeRecord::default()
            }),
            2..6 => CatalogOp::CreateResource(CreateResource {
                key: Some(key),
                given: attributes.clone(),
                complete: attributes,
                tags: BTreeMap::new(),
                partitions: self.random.below(4) as u32,
                replicas: self.random.below(5) as u32,
                candidates: (0..self.random.below(4)).map(|_| self.random.below(6)).collect(),
                ..CreateResource::default()
            }),
            6..8 => CatalogOp::DeleteResource(key),
            8..10 => CatalogOp::SetAttributes(SetAttributes {
                key: Some(key),
                changes: attributes,
                version: if self.random.chance(20) { self.random.below(99) } else { 0 },
            }),
            10 => CatalogOp::TagResource(TagResource {
                key: Some(key),
                tags: BTreeMap::from([(format!("t{}", self.random.below(3)), seconds)]),
                tags_max: 2,
            }),
            11..13 => CatalogOp::AddPermission(AddPermission {
                key: Some(key),
                label: format!("l{}", self.random.below(4)),
                accounts: vec![seconds],
                actions: vec!["SendMessage".into()],
                statements_max: 3,
                policy_bytes_max: 8192,
            }),
            13 => CatalogOp::RemovePermission(RemovePermission {
                key: Some(key),
                label: format!("l{}", self.random.below(4)),
            }),
            drawn @ 14..=18 => self.move_task_op(drawn, key),
            _ => CatalogOp::UntagResource(UntagResource {
                key: Some(key),
                tag_keys: vec![format!("t{}", self.random.below(3))],
            }),
        }
    }

    /// Generates a transaction. There are so few users that it often writes one twice.
    fn transaction(&mut self) -> CatalogOp {
        let mut transaction = CatalogTransaction::default();
        for _ in 0..self.random.below(5) {
            let key = ResourceKey {
                resource_type: ResourceType::User.into(),
                account: format!("{:012}", self.random.below(2)),
                region: String::new(),
                name: format!("u{}", self.random.below(4)),
            };
            match self.random.below(8) {
                0 => transaction.reads.push(RecordRead { key: Some(key), version: 0 }),
                1 => transaction.ranges.push(RangeRead {
                    first: Some(ResourceKey { name: String::new(), ..key }),
                    count_max: Some(self.random.below(5)),
                    version_max: Some(self.random.below(500)),
                }),
                2..4 => transaction.deletes.push(key),
                _ => transaction.puts.push(ResourceRecord {
                    key: Some(key),
                    attributes: [("Id".to_owned(), self.random.bits().to_string())].into(),
                    ..ResourceRecord::default()
                }),
            }
        }
        transaction.result = transaction.puts.first().cloned();
        CatalogOp::Transaction(Box::new(transaction))
    }

    /// Generates an operation on a move task. The random number `drawn` selects which.
    fn move_task_op(&mut self, drawn: u64, key: ResourceKey) -> CatalogOp {
        match drawn {
            14..17 => CatalogOp::StartMoveTask(StartMoveTask {
                id: Bytes::from(vec![self.random.below(3) as u8]),
                destination: self.random.chance(30).then(|| key.clone()),
                source: Some(key),
                rate_max: 0,
                tasks_max: 3,
            }),
            17 => CatalogOp::CancelMoveTask(CancelMoveTask {
                id: Bytes::from(vec![self.random.below(3) as u8]),
                source: Some(key),
            }),
            _ => CatalogOp::ReportMoveTask(ReportMoveTask {
                number: self.random.below(200),
                part: Some(MovePart {
                    group: self.random.below(40),
                    to_move: Some(9),
                    moved: self.random.below(9),
                    ended: self.random.chance(60),
                }),
                failure: String::new(),
            }),
        }
    }

    /// Generates an operation that changes the nodes, or the placement of groups.
    fn cluster_op(&mut self) -> CatalogOp {
        let node_id = self.random.below(7);
        match self.random.below(16) {
            0..2 => CatalogOp::DrainNode(DrainNode { node_id, drain: self.random.chance(60) }),
            2 => CatalogOp::RemoveNode(RemoveNode { node_id }),
            3 => CatalogOp::AdmitNode(AdmitNode {
                node: self.random.chance(90).then(|| NodeRecord {
                    node_id,
                    incarnation: Bytes::from(vec![self.random.below(9) as u8]),
                    version: "0.2.0+level.2".to_owned(),
                    ..NodeRecord::default()
                }),
                above: self.random.below(6),
            }),
            4..9 => CatalogOp::MoveGroup(MoveGroup {
                group_id: self.random.below(40),
                version: self.random.below(4),
                replicas: (0..self.random.below(4)).map(|_| self.random.below(6)).collect(),
            }),
            9..12 => CatalogOp::SettleGroup(SettleGroup {
                group_id: self.random.below(40),
                version: self.random.below(4),
            }),
            12 => CatalogOp::RaiseLevel(RaiseLevel { to: 2 }),
            13 => CatalogOp::RecoverGroup(RecoverGroup {
                group_id: self.random.below(40),
                version: self.random.below(4),
                survivor: node_id,
                epoch: 1 + self.random.below(2),
                begins_empty: self.random.chance(3),
            }),
            14 if self.random.chance(5) => {
                CatalogOp::EnterEpoch(EnterEpoch { epoch: self.random.below(3) })
            }
            _ => CatalogOp::CloseReplicas(CloseReplicas {
                node_id,
                groups: (0..self.random.below(20)).map(|_| self.random.below(40)).collect(),
            }),
        }
    }

    /// Generates a redrive policy, which often names a missing queue or another account's.
    fn redrive_policy(&mut self) -> String {
        let (account, name) = (self.random.below(2), self.random.below(14));
        format!(
            r#"{{"deadLetterTargetArn":"arn:aws:sqs:r:{account:012}:q{name}","maxReceiveCount":3}}"#
        )
    }
}
