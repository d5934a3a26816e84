//! The parsed view of a topic.

use api_sns::topic_arn::TopicRef;
use api_sns::topic_attributes::TopicSettings;
use api_sns::topic_name::TopicName;
use api_wire::types::{AccountId, Region};
use node_core::routing::catalog::{ParsedResource, Partition, ResourceView};
use node_core::sealing::ResourceEncryption;
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};
use raft::command::topic::ConfigureTopic;

/// A topic's attributes in typed form.
pub struct TopicResource {
    /// The settings that apply to publishing.
    pub settings: TopicSettings,
    /// The KMS key for new messages.
    pub encryption: Option<ResourceEncryption>,
}

/// A topic's record, partition and parsed attributes.
pub(crate) type TopicView = ResourceView<TopicResource>;

impl ParsedResource for TopicResource {
    const TYPE: ResourceType = ResourceType::Topic;

    fn parse(record: &ResourceRecord) -> TopicResource {
        TopicResource {
            settings: TopicSettings::of(&record.attributes),
            encryption: encryption(record),
        }
    }
}

fn encryption(record: &ResourceRecord) -> Option<ResourceEncryption> {
    let key_id = record.attributes.get("KmsMasterKeyId").filter(|id| !id.is_empty())?;
    let topic = topic_of(record.key.as_ref()?)?;
    Some(ResourceEncryption::new(key_id, topic.to_string(), None))
}

/// Values derived from a topic's settings and record.
pub(crate) trait TopicViewExt {
    /// The topic's only partition.
    fn log(&self) -> &Partition;

    /// The settings that the topic's state machine needs.
    fn configure(&self) -> ConfigureTopic;
}

impl TopicViewExt for TopicView {
    fn log(&self) -> &Partition {
        self.partition(0)
    }

    fn configure(&self) -> ConfigureTopic {
        ConfigureTopic {
            version: self.record.version,
            deduplicate_by_group: self.settings.deduplicate_by_group,
            archive_ms: self.settings.archive_ms.unwrap_or_default(),
        }
    }
}

/// The catalog key of a topic.
pub(crate) fn topic_key(topic: &TopicRef) -> ResourceKey {
    ResourceKey::new(
        ResourceType::Topic,
        topic.account.as_str(),
        topic.region.as_str(),
        topic.name.as_str(),
    )
}

/// The topic that a catalog key names.
pub(crate) fn topic_of(key: &ResourceKey) -> Option<TopicRef> {
    Some(TopicRef {
        region: Region::parse(&key.region)?,
        account: AccountId::parse(&key.account)?,
        name: TopicName::parse(&key.name)?,
    })
}
