//! Catalog rules for SNS resources that send messages: topics, push applications and SMS accounts.
//!
//! Each such *sender* may have a companion resource with the same name. The companion is a queue of
//! deliveries to endpoints other than SQS. These rules keep it from being orphaned: it can be
//! created only while its sender exists, and is deleted with the sender.

use super::rejection;
use super::resources::{ResourceAttributes, ResourceRecords, ResourceRules};
use crate::command::catalog::{CatalogRejection, RejectionReason, ResourceKey};

/// The rules for resources that deliver, and for their deliveries.
#[derive(Default)]
pub(super) struct DeliveryRules;

impl ResourceRules for DeliveryRules {
    fn dependent(&self, key: &ResourceKey) -> Option<ResourceKey> {
        let deliveries = key.resource_type().deliveries()?;
        Some(key.with_type(deliveries))
    }

    fn check(
        &self,
        records: &ResourceRecords,
        key: &ResourceKey,
        _attributes: &ResourceAttributes,
    ) -> Result<(), CatalogRejection> {
        let sender = key.resource_type().sender();
        if sender.is_none_or(|sender| records.contains_key(&key.with_type(sender))) {
            Ok(())
        } else {
            Err(rejection(RejectionReason::NoSuchResource, &key.name))
        }
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use prost::Message as _;

    use super::*;
    use crate::command::CommandBatch;
    use crate::command::catalog::{
        CatalogAnswer, CatalogCommand, CatalogOp, CatalogReply, CreateResource, NodeRecord,
        ResourceType,
    };
    use crate::command::cluster::CloseReplicas;
    use crate::{Machine, MachineKind, MachineReply};

    fn apply(catalog: &mut Machine, op: CatalogOp) -> CatalogAnswer {
        let command = CatalogCommand::new(Bytes::new(), op);
        let mut replies = catalog.apply(&CommandBatch {
            now_ms: 1_000,
            commands: vec![command.encode_to_vec().into()],
            ..CommandBatch::default()
        });
        let reply = replies.pop().and_then(MachineReply::into_message::<CatalogReply>);
        reply.and_then(|reply| reply.answer).unwrap()
    }

    fn create(catalog: &mut Machine, resource_type: ResourceType) -> CatalogAnswer {
        let create = CreateResource {
            key: Some(key(resource_type)),
            partitions: 1,
            replicas: 1,
            ..CreateResource::default()
        };
        apply(catalog, CatalogOp::CreateResource(create))
    }

    fn key(resource_type: ResourceType) -> ResourceKey {
        let key = ResourceKey { name: "news".to_owned(), ..ResourceKey::default() };
        key.with_type(resource_type)
    }

    /// A catalog with one node.
    fn catalog() -> Machine {
        let mut catalog = Machine::new(MachineKind::Catalog);
        let node = NodeRecord { node_id: 1, ..NodeRecord::default() };
        apply(&mut catalog, CatalogOp::RegisterNode(node));
        catalog
    }

    #[test]
    fn a_name_is_free_once_the_groups_of_its_topic_are_closed() {
        let (mut catalog, key) = (catalog(), key(ResourceType::Topic));
        let keeps_name =
            |catalog: &Machine| catalog.as_catalog().is_some_and(|c| c.is_name_reserved(&key));
        let CatalogAnswer::Resource(topic) = create(&mut catalog, ResourceType::Topic) else {
            panic!("there is no topic");
        };
        assert!(!keeps_name(&catalog));
        apply(&mut catalog, CatalogOp::DeleteResource(key.clone()));
        assert!(keeps_name(&catalog));
        let rejected = create(&mut catalog, ResourceType::Topic);
        assert!(matches!(rejected, CatalogAnswer::Rejected(_)), "{rejected:?}");
        let close = CloseReplicas { node_id: 1, groups: topic.partitions };
        apply(&mut catalog, CatalogOp::CloseReplicas(close));
        assert!(!keeps_name(&catalog));
        let created = create(&mut catalog, ResourceType::Topic);
        assert!(matches!(created, CatalogAnswer::Resource(_)), "{created:?}");
    }

    #[test]
    fn a_function_needs_its_code_and_its_events_go_with_it() {
        let catalog = &mut catalog();
        let works = |answer| !matches!(answer, CatalogAnswer::Rejected(_));
        let (function, mut code) = (key(ResourceType::Function), key(ResourceType::FunctionCode));
        code.name.push_str(".1");
        let listing = |key: &ResourceKey| {
            CatalogOp::CreateResource(CreateResource {
                key: Some(key.clone()),
                complete: ResourceAttributes::from([("Code".to_owned(), "news.1".to_owned())]),
                replicas: 1,
                ..CreateResource::default()
            })
        };
        assert!(!works(create(catalog, ResourceType::FunctionEvents)));
        assert!(!works(apply(catalog, listing(&function))));
        assert!(works(apply(catalog, listing(&code))));
        assert!(works(apply(catalog, listing(&function))));
        assert!(works(create(catalog, ResourceType::FunctionEvents)));
        assert!(!works(apply(catalog, CatalogOp::DeleteResource(code.clone()))));
        let other = ResourceKey { name: "other".to_owned(), ..function.clone() };
        assert!(works(apply(catalog, listing(&other))));
        assert!(works(apply(catalog, CatalogOp::DeleteResource(function))));
        assert!(!works(apply(catalog, CatalogOp::DeleteResource(code.clone()))));
        assert!(works(apply(catalog, CatalogOp::DeleteResource(other))));
        assert!(works(apply(catalog, CatalogOp::DeleteResource(code))));
        assert_eq!(catalog.as_catalog().unwrap().groups().count(), 0);
    }

    #[test]
    fn deliveries_come_after_their_sender_and_go_with_it() {
        let mut catalog = catalog();
        let rejected = create(&mut catalog, ResourceType::Deliveries);
        assert!(matches!(rejected, CatalogAnswer::Rejected(_)), "{rejected:?}");
        for resource_type in [ResourceType::Topic, ResourceType::Deliveries, ResourceType::Signer] {
            let created = create(&mut catalog, resource_type);
            assert!(matches!(created, CatalogAnswer::Resource(_)), "{created:?}");
        }
        let count = |catalog: &Machine| catalog.as_catalog().unwrap().groups().count();
        assert_eq!(count(&catalog), 2, "a signer has no group");
        apply(&mut catalog, CatalogOp::DeleteResource(key(ResourceType::Topic)));
        assert_eq!(count(&catalog), 0);
        let left = catalog.as_catalog().unwrap();
        assert!(left.resource(&key(ResourceType::Deliveries)).is_none());
        assert!(left.resource(&key(ResourceType::Signer)).is_some());
    }
}
