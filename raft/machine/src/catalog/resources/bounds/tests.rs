//! Tests the catalog's limits on the size of a record, and on the memory of accounts.
//!
//! Each test applies commands with large attributes to a real catalog. Growth beyond a limit must
//! be rejected without any change, while shrinking and deleting must always succeed.

use bytes::Bytes;

use super::*;
use crate::command::CommandBatch;
use crate::command::catalog::{
    CLUSTER_ACCOUNT, CatalogAnswer, CatalogCommand, CatalogReply, CatalogRoom, CatalogTransaction,
    ConsumerRecord, CreateResource, NodeRecord, ResourceType, SetAttributes, SetStream,
    StreamRecord, TagResource,
};
use crate::{Machine, MachineKind, MachineReply};

/// Whether the catalog rejects an operation for its record's size. Any other rejection panics.
fn is_too_large(catalog: &mut Machine, op: CatalogOp) -> bool {
    let mut replies = catalog.apply(&CommandBatch {
        now_ms: 1_000,
        commands: vec![CatalogCommand::new(Bytes::new(), op).encode_to_vec().into()],
        ..CommandBatch::default()
    });
    let reply = replies.pop().and_then(MachineReply::into_message::<CatalogReply>);
    let CatalogAnswer::Rejected(rejection) = reply.unwrap().answer.unwrap() else {
        return false;
    };
    assert_eq!(rejection.reason(), RejectionReason::RecordTooLarge);
    true
}

fn catalog() -> Machine {
    let mut catalog = Machine::new(MachineKind::Catalog);
    let node = NodeRecord { node_id: 1, ..NodeRecord::default() };
    is_too_large(&mut catalog, CatalogOp::RegisterNode(node));
    catalog
}

/// A map with one value, whose size is given in tenths of the limit on a record.
fn tenths(name: &str, tenths: usize) -> BTreeMap<String, String> {
    [(name.to_owned(), "x".repeat(RECORD_BYTES_MAX / 10 * tenths))].into()
}

fn create(key: &ResourceKey, size: usize) -> CatalogOp {
    CatalogOp::CreateResource(CreateResource {
        key: Some(key.clone()),
        complete: tenths("First", size),
        ..CreateResource::default()
    })
}

fn set(key: &ResourceKey, name: &str, size: usize) -> CatalogOp {
    CatalogOp::SetAttributes(SetAttributes {
        key: Some(key.clone()),
        changes: tenths(name, size),
        version: 0,
    })
}

#[test]
fn no_operation_grows_a_record_beyond_the_bound() {
    use ResourceType::{PlatformApplication, Queue, Stream, Table, Topic};
    for resource_type in [Queue, Topic, PlatformApplication, Stream, Table] {
        let (catalog, key) = (&mut catalog(), ResourceKey::default().with_type(resource_type));
        assert!(is_too_large(catalog, create(&key, 11)));
        assert!(!is_too_large(catalog, create(&key, 6)));
        let before = catalog.as_catalog().unwrap().resource(&key).unwrap().clone();
        let tag = TagResource { key: Some(key.clone()), tags: tenths("tag", 6), tags_max: 50 };
        let consumer = ConsumerRecord { tags: tenths("tag", 6), ..ConsumerRecord::default() };
        let consumers = SetStream {
            key: Some(key.clone()),
            version: before.version,
            stream: Some(StreamRecord { consumers: vec![consumer], ..StreamRecord::default() }),
            ..SetStream::default()
        };
        assert!(is_too_large(catalog, set(&key, "Second", 6)));
        assert!(is_too_large(catalog, CatalogOp::TagResource(tag)));
        assert!(is_too_large(catalog, CatalogOp::SetStream(consumers)));
        assert!(catalog.as_catalog().unwrap().resource(&key) == Some(&before));
        assert!(!is_too_large(catalog, set(&key, "First", 9)));
    }
}

#[test]
fn the_memory_of_a_record_is_counted_until_it_is_deleted() {
    let (catalog, key) = (&mut catalog(), ResourceKey::default());
    assert!(!is_too_large(catalog, create(&key, 6)));
    let record_bytes =
        |catalog: &Machine| catalog.as_catalog().unwrap().resources.totals.memory_bytes;
    assert_eq!(record_bytes(catalog) >> 19, 2);
    assert!(!is_too_large(catalog, CatalogOp::DeleteResource(key)));
    assert_eq!(record_bytes(catalog), 0);
}

/// Applies an operation with limits of 3 MiB for each account and 8 MiB in total. Returns the
/// reason if it is rejected.
fn apply_with_limits(catalog: &mut Machine, op: CatalogOp) -> Option<RejectionReason> {
    let room = Some(CatalogRoom { total_bytes: Some(8 << 20), account_bytes: Some(3 << 20) });
    let command = CatalogCommand { room, ..CatalogCommand::new(Bytes::new(), op) };
    let commands = vec![command.encode_to_vec().into()];
    let mut replies =
        catalog.apply(&CommandBatch { now_ms: 1_000, commands, ..CommandBatch::default() });
    match replies
        .pop()
        .and_then(MachineReply::into_message::<CatalogReply>)
        .unwrap()
        .answer
        .unwrap()
    {
        CatalogAnswer::Rejected(rejection) => Some(rejection.reason()),
        _ => None,
    }
}

fn put(key: ResourceKey, attributes: BTreeMap<String, String>) -> CatalogOp {
    let puts = vec![ResourceRecord { key: Some(key), attributes, ..ResourceRecord::default() }];
    CatalogOp::Transaction(Box::new(CatalogTransaction { puts, ..CatalogTransaction::default() }))
}

#[test]
fn an_account_has_one_limit_for_all_regions_and_can_always_shrink() {
    let full = Some(RejectionReason::AccountFull);
    let (catalog, key) = (&mut catalog(), |at| ResourceKey::new(ResourceType::Queue, "1", at, "q"));
    assert_eq!(apply_with_limits(catalog, create(&key("a"), 7)), None);
    assert_eq!(apply_with_limits(catalog, create(&key("b"), 7)), None);
    let user = ResourceKey::new(ResourceType::User, "1", "", "u");
    let mut of_key = tenths("Secret", 2);
    of_key.insert("Account".to_owned(), "1".to_owned());
    for growth in [
        create(&key("c"), 2),
        set(&key("a"), "Second", 2),
        put(user, tenths("Inline", 2)),
        put(ResourceKey::new(ResourceType::AccessKey, "", "", "k"), of_key),
    ] {
        assert_eq!(apply_with_limits(catalog, growth), full);
    }
    let account = ResourceKey::new(ResourceType::Account, "", "", "1");
    let limit =
        |bytes: u64| put(account.clone(), [("catalog-bytes".into(), bytes.to_string())].into());
    assert_eq!(apply_with_limits(catalog, limit(0)), None);
    assert_eq!(apply_with_limits(catalog, create(&key("a"), 7)), None, "it exists already");
    assert_eq!(apply_with_limits(catalog, set(&key("a"), "First", 6)), None);
    assert_eq!(apply_with_limits(catalog, CatalogOp::DeleteResource(key("b"))), None);
    assert_eq!(apply_with_limits(catalog, create(&key("c"), 0)), full);
    assert_eq!(apply_with_limits(catalog, limit(4 << 20)), None);
    assert_eq!(apply_with_limits(catalog, create(&key("c"), 9)), None);
}

#[test]
fn the_account_of_the_cluster_is_bounded_only_by_the_total() {
    let catalog = &mut catalog();
    let key =
        |name: u8| ResourceKey::new(ResourceType::Queue, CLUSTER_ACCOUNT, "", &name.to_string());
    let answers =
        Vec::from_iter((0..5).map(|name| apply_with_limits(catalog, create(&key(name), 9))));
    assert_eq!(answers, [None, None, None, None, Some(RejectionReason::CatalogFull)]);
}
