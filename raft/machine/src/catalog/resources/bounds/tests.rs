use bytes::Bytes;

use super::*;
use crate::command::Batch;
use crate::command::catalog::{
    CatalogAnswer, CatalogCommand, CatalogReply, ConsumerRecord, CreateResource, NodeRecord,
    ResourceType, SetAttributes, SetStream, StreamRecord, TagResource,
};
use crate::{Machine, MachineKind, Reply};

/// Whether the catalog rejects an operation for its record's size. Any other rejection panics.
fn is_too_large(catalog: &mut Machine, op: CatalogOp) -> bool {
    let mut replies = catalog.apply(&Batch {
        now_ms: 1_000,
        commands: vec![CatalogCommand::new(Bytes::new(), op).encode_to_vec().into()],
        ..Batch::default()
    });
    let reply = replies.pop().and_then(Reply::into_message::<CatalogReply>);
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

/// A map with one value of so many tenths of the bound.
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
    assert_eq!(record_bytes(catalog) >> 19, 1);
    assert!(!is_too_large(catalog, CatalogOp::DeleteResource(key)));
    assert_eq!(record_bytes(catalog), 0);
}
