//! An account and a region: their records in the catalog, and their ARNs.

use api_admin::Kind;
use api_wire::arn::{Arn, partition_of};
use node_core::service::Backend;
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::machine::catalog::Catalog;
use serde::{Deserialize, Serialize};

/// The most queues on a map, and the most resources of each other kind.
const QUEUES_MAX: usize = 10_000;
pub(super) const OTHERS_MAX: usize = 1_000;
const REGIONS_MAX: usize = 100;

/// The kinds that the catalog keeps by account and region, with the service and the prefix of
/// their ARNs.
pub(super) const RECORDED: [(Kind, ResourceType, &str, &str); 7] = [
    (Kind::Queue, ResourceType::Queue, "sqs", ""),
    (Kind::Topic, ResourceType::Topic, "sns", ""),
    (Kind::Stream, ResourceType::Stream, "kinesis", "stream/"),
    (Kind::VideoStream, ResourceType::VideoStream, "kinesisvideo", "stream/"),
    (Kind::Function, ResourceType::Function, "lambda", "function:"),
    (Kind::Application, ResourceType::Application, "kinesisanalytics", "application/"),
    (Kind::DeliveryStream, ResourceType::DeliveryStream, "firehose", "deliverystream/"),
];

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct OverviewScope {
    pub(super) account: String,
    pub(super) region: String,
}

impl OverviewScope {
    pub(super) fn key(&self, of: ResourceType, name: &str) -> ResourceKey {
        ResourceKey::new(of, &self.account, &self.region, name)
    }

    /// The first keys of a type, and whether there are more.
    pub(super) fn keys(&self, backend: &Backend, of: ResourceType) -> (Vec<ResourceKey>, bool) {
        let max = if of == ResourceType::Queue { QUEUES_MAX } else { OTHERS_MAX };
        let first = self.key(of, "");
        backend.catalog.read(|catalog| {
            let mut keys = catalog.resources(&first, None).filter_map(|one| one.key.clone());
            (keys.by_ref().take(max).collect(), keys.next().is_some())
        })
    }

    /// The groups of the resource with this type and name. There are none if it does not exist.
    pub(super) fn groups(&self, backend: &Backend, of: ResourceType, name: &str) -> Vec<u64> {
        let key = self.key(of, name);
        backend.catalog.read(|c| Some(c.resource(&key)?.partitions.clone())).unwrap_or_default()
    }

    /// The same for a type of which a scope has at most one resource.
    pub(super) fn groups_of_all(&self, backend: &Backend, of: ResourceType) -> Vec<u64> {
        let first = self.key(of, "");
        let groups = |c: &Catalog| Some(c.resources(&first, None).next()?.partitions.clone());
        backend.catalog.read(groups).unwrap_or_default()
    }

    /// The regions in which the account has a resource of this type.
    pub(super) fn regions(&self, backend: &Backend, of: ResourceType) -> Vec<String> {
        let after = |region: &str| {
            let mut from = self.key(of, "");
            from.region = format!("{region}\0");
            let key = backend.catalog.read(|c| c.all_from(from.clone()).next()?.key.clone())?;
            (key.account == self.account).then_some(key.region)
        };
        std::iter::successors(after(""), |region| after(region)).take(REGIONS_MAX).collect()
    }
}

/// The kind and the ARN of a key, if its type is in [`RECORDED`]. A video stream's ARN lacks its
/// creation time.
pub(super) fn describe(key: &ResourceKey) -> Option<(Kind, String)> {
    let (kind, _, service, prefix) = RECORDED.iter().find(|row| row.1 == key.resource_type())?;
    let resource = format!("{prefix}{}", key.name);
    Some((*kind, Arn::new(service, &key.region, &key.account, &resource).to_string()))
}

/// The key of an ARN, without a function's qualifier or a stream's consumer.
pub(super) fn key_of(arn: Arn<'_>) -> Option<ResourceKey> {
    let (_, of, _, prefix) = RECORDED.iter().find(|row| row.2 == arn.service)?;
    let scope = OverviewScope { account: arn.account.to_owned(), region: arn.region.to_owned() };
    Some(scope.key(*of, arn.resource.strip_prefix(prefix)?.split([':', '/']).next()?))
}

pub(super) fn bucket_arn(region: &str, name: &str) -> String {
    format!("arn:{}:s3:::{name}", partition_of(region))
}
