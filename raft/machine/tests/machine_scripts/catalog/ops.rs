//! Turns the input lines of a catalog script into catalog commands.
//!
//! Omitted arguments get defaults, so that a script shows only what matters to it. `mod.rs` lists
//! the verbs and their arguments.

use std::collections::BTreeMap;

use bytes::Bytes;
use raft_machine::command::catalog::{
    AddPartitions, AddPermission, CatalogOp, CatalogTransaction, CreateResource, NodeRecord,
    QuotaKind, RangeRead, RecordRead, RemovePermission, ResourceKey, ResourceRecord, ResourceType,
    SetAttributes, TagResource, UntagResource,
};
use raft_machine::command::cluster::{
    AdmitNode, CloseReplicas, DrainNode, EnterEpoch, MoveGroup, RaiseLevel, RecoverGroup,
    RemoveNode, SettleGroup,
};
use raft_machine::command::move_tasks::{CancelMoveTask, MovePart, ReportMoveTask, StartMoveTask};

use crate::line::{ScriptLine, number};

/// Builds a command about nodes or placement. Returns `None` for other verbs.
pub(super) fn cluster_op(line: &ScriptLine) -> Option<CatalogOp> {
    Some(match line.verb {
        "node" => node(line),
        "admit" => CatalogOp::AdmitNode(AdmitNode {
            node: match node(line) {
                CatalogOp::RegisterNode(node) => Some(node),
                _ => None,
            },
            above: line.number("above").unwrap_or(0),
        }),
        "drain" | "undrain" => CatalogOp::DrainNode(DrainNode {
            node_id: number(line.words()[0]),
            drain: line.verb == "drain",
        }),
        "raise" => CatalogOp::RaiseLevel(RaiseLevel { to: number(line.words()[0]) as u32 }),
        "remove" => CatalogOp::RemoveNode(RemoveNode { node_id: number(line.words()[0]) }),
        "place" => CatalogOp::MoveGroup(MoveGroup {
            group_id: number(line.words()[0]),
            version: line.number("version").unwrap_or(0),
            replicas: line.value("on").unwrap_or("").split_terminator(',').map(number).collect(),
        }),
        "settle" => CatalogOp::SettleGroup(SettleGroup {
            group_id: number(line.words()[0]),
            version: line.number("version").unwrap_or(1),
        }),
        "close" => CatalogOp::CloseReplicas(CloseReplicas {
            node_id: number(line.words()[0]),
            groups: numbers(line.value("groups")),
        }),
        "recover" => CatalogOp::RecoverGroup(RecoverGroup {
            group_id: number(line.words()[0]),
            version: line.number("version").unwrap_or(0),
            survivor: line.number("on").unwrap_or(0),
            epoch: line.number("epoch").unwrap_or(1),
            begins_empty: line.words().contains(&"empty"),
        }),
        "epoch" => CatalogOp::EnterEpoch(EnterEpoch { epoch: number(line.words()[0]) }),
        _ => return None,
    })
}

/// Builds a command about a queue, or a transaction. Panics on an unknown verb.
pub(super) fn queue_op(line: &ScriptLine) -> CatalogOp {
    match line.verb {
        "create" => create(line),
        "grow" => CatalogOp::AddPartitions(AddPartitions {
            key: Some(key(line.words()[0])),
            seen: line.number("from").unwrap_or(1) as u32,
            wanted: line.number("to").unwrap_or(2) as u32,
            replicas: line.number("replicas").unwrap_or(3) as u32,
            candidates: numbers(line.value("there")),
        }),
        "delete" => CatalogOp::DeleteResource(key(line.words()[0])),
        "set" => CatalogOp::SetAttributes(SetAttributes {
            key: Some(key(line.words()[0])),
            changes: attributes(line),
            version: line.number("version").unwrap_or(0),
        }),
        "tag" => CatalogOp::TagResource(TagResource {
            key: Some(key(line.words()[0])),
            tags: tags(line),
            tags_max: line.number("max").unwrap_or(50) as u32,
        }),
        "untag" => CatalogOp::UntagResource(UntagResource {
            key: Some(key(line.words()[0])),
            tag_keys: rest(line).map(str::to_owned).collect(),
        }),
        "permit" => permit(line),
        "forbid" => CatalogOp::RemovePermission(RemovePermission {
            key: Some(key(line.words()[0])),
            label: line.value("label").unwrap_or("").into(),
        }),
        "start" => CatalogOp::StartMoveTask(StartMoveTask {
            id: id(line),
            source: Some(key(line.words()[0])),
            destination: line.value("to").map(key),
            rate_max: line.number("rate").unwrap_or(0) as u32,
            tasks_max: line.number("most").unwrap_or(100) as u32,
        }),
        "cancel" => CatalogOp::CancelMoveTask(CancelMoveTask {
            id: id(line),
            source: Some(key(line.words()[0])),
        }),
        "report" => report(line),
        "transact" => transact(line),
        verb => panic!("no such verb: {verb}"),
    }
}

pub(super) fn key(text: &str) -> ResourceKey {
    let parts: Vec<&str> = text.split('/').collect();
    let (account, region, name) = match parts[..] {
        [account, region, name] => (account, region, name),
        _ => ("1", "r", text),
    };
    ResourceKey {
        account: account.into(),
        region: region.into(),
        name: name.into(),
        ..ResourceKey::default()
    }
}

pub(super) fn node(line: &ScriptLine) -> CatalogOp {
    CatalogOp::RegisterNode(NodeRecord {
        node_id: number(line.words()[0]),
        incarnation: Bytes::copy_from_slice(line.value("disk").unwrap_or("a").as_bytes()),
        peer_address: line.value("peer").unwrap_or("").into(),
        zone: line.value("zone").unwrap_or("").into(),
        version: line.value("runs").unwrap_or("").into(),
        ..NodeRecord::default()
    })
}

/// Words such as `DelaySeconds=5`: names that begin with a capital letter.
pub(super) fn attributes(line: &ScriptLine) -> BTreeMap<String, String> {
    let pairs = line.words().iter().filter_map(|word| word.split_once('='));
    let pairs = pairs.filter(|(name, _)| name.starts_with(char::is_uppercase));
    pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
}

/// The words after the queue's name, except `max=` and `call=`.
fn rest<'a>(line: &'a ScriptLine) -> impl Iterator<Item = &'a str> {
    let words = line.words().iter().skip(1).copied();
    words.filter(|word| !word.starts_with("max=") && !word.starts_with("call="))
}

pub(super) fn tags(line: &ScriptLine) -> BTreeMap<String, String> {
    let pairs = rest(line).filter_map(|word| word.split_once('='));
    pairs.map(|(key, value)| (key.to_owned(), value.to_owned())).collect()
}

fn permit(line: &ScriptLine) -> CatalogOp {
    let list = |name| {
        let texts = line.value(name).unwrap_or("").split(',');
        texts.map(str::to_owned).collect()
    };
    CatalogOp::AddPermission(AddPermission {
        key: Some(key(line.words()[0])),
        label: line.value("label").unwrap_or("").into(),
        accounts: list("accounts"),
        actions: list("actions"),
        statements_max: line.number("statements").unwrap_or(20) as u32,
        policy_bytes_max: line.number("bytes").unwrap_or(8192) as u32,
    })
}

pub(super) fn id(line: &ScriptLine) -> Bytes {
    Bytes::copy_from_slice(line.value("id").unwrap_or("").as_bytes())
}

fn report(line: &ScriptLine) -> CatalogOp {
    CatalogOp::ReportMoveTask(ReportMoveTask {
        number: number(line.words()[0]),
        part: Some(MovePart {
            group: line.number("group").unwrap_or(0),
            to_move: line.number("to-move"),
            moved: line.number("moved").unwrap_or(0),
            ended: line.words().contains(&"ended"),
        }),
        failure: line.value("failure").unwrap_or("").into(),
    })
}

fn create(line: &ScriptLine) -> CatalogOp {
    let given = attributes(line);
    let mut complete = BTreeMap::from([
        ("DelaySeconds".to_owned(), "0".to_owned()),
        ("VisibilityTimeout".to_owned(), "30".to_owned()),
    ]);
    complete.extend(given.clone());
    CatalogOp::CreateResource(CreateResource {
        key: Some(key(line.words()[0])),
        given,
        complete,
        tags: BTreeMap::new(),
        partitions: line.number("partitions").unwrap_or(1) as u32,
        replicas: line.number("replicas").unwrap_or(3) as u32,
        candidates: numbers(line.value("there")),
        quotas: line
            .number("quota")
            .map(|max| (QuotaKind::Queues.into(), max))
            .into_iter()
            .collect(),
        stream: None,
        skips_cooldown: line.words().contains(&"no-cooldown"),
    })
}

fn transact(line: &ScriptLine) -> CatalogOp {
    let user = |name| ResourceKey {
        resource_type: line.number("type").unwrap_or(ResourceType::User as u64) as i32,
        ..key(name)
    };
    let list = |name| line.value(name).unwrap_or("").split_terminator(',');
    let reads = list("read").filter_map(|read| read.split_once('@'));
    let reads =
        reads.map(|(name, version)| RecordRead { key: Some(user(name)), version: number(version) });
    let padding = line.number("bytes").map(|bytes| ("x".repeat(bytes as usize), String::new()));
    let puts = Vec::from_iter(list("put").map(|name| ResourceRecord {
        key: Some(user(name)),
        attributes: attributes(line),
        tags: padding.iter().cloned().collect(),
        ..ResourceRecord::default()
    }));
    CatalogOp::Transaction(Box::new(CatalogTransaction {
        reads: reads.collect(),
        ranges: vec![RangeRead {
            first: Some(user("")),
            count_max: line.number("count"),
            version_max: line.number("newest"),
        }],
        deletes: list("delete").map(user).collect(),
        result: puts.first().cloned(),
        puts,
    }))
}

/// Numbers such as `1,2`.
fn numbers(text: Option<&str>) -> Vec<u64> {
    text.into_iter().flat_map(|text| text.split(',')).map(number).collect()
}
