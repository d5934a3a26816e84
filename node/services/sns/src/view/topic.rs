//! The parsed view of a topic.

use std::sync::{Arc, OnceLock};

use api_sns::data_protection::{self, Protection};
use api_sns::topic_arn::TopicRef;
use api_sns::topic_attributes::TopicSettings;
use api_sns::topic_name::TopicName;
use api_wire::error::ApiError;
use api_wire::types::{AccountId, Region};
use node_core::routing::catalog::{Partition, Resource, View};
use node_core::sealing::Encryption;
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};
use raft::command::topic::Configure;

/// A topic's attributes in typed form.
pub struct Topic {
    /// The settings that apply to publishing.
    pub settings: TopicSettings,
    /// The KMS key for new messages.
    pub encryption: Option<Encryption>,
    /// The data protection policy. It is compiled lazily, because the catalog is locked while the
    /// view is built.
    protection: OnceLock<Compiled>,
}

/// A topic's data protection policy, if it has one.
type Compiled = Result<Option<Arc<Protection>>, ApiError>;

/// A topic's record, partition and parsed attributes.
pub(crate) type TopicView = View<Topic>;

impl Resource for Topic {
    const TYPE: ResourceType = ResourceType::Topic;

    fn parse(record: &ResourceRecord) -> Topic {
        let protection = match policy(record) {
            Some(_) => OnceLock::new(),
            None => OnceLock::from(Ok(None)),
        };
        Topic {
            settings: TopicSettings::of(&record.attributes),
            encryption: encryption(record),
            protection,
        }
    }
}

fn encryption(record: &ResourceRecord) -> Option<Encryption> {
    let key_id = record.attributes.get("KmsMasterKeyId").filter(|id| !id.is_empty())?;
    let topic = topic_of(record.key.as_ref()?)?;
    Some(Encryption::new(key_id, topic.to_string(), None))
}

fn policy(record: &ResourceRecord) -> Option<&String> {
    let policy = record.attributes.get(data_protection::ATTRIBUTE);
    policy.filter(|policy| !policy.is_empty())
}

fn compile(record: &ResourceRecord) -> Compiled {
    let protection = policy(record).map(|policy| Protection::parse(policy));
    Ok(protection.transpose()?.map(Arc::new))
}

/// Values derived from a topic's settings and record.
pub(crate) trait TopicViewExt {
    /// The topic's data protection policy, if it has one.
    ///
    /// # Errors
    /// If an earlier version stored a policy that this version rejects.
    fn protection(&self) -> Result<Option<&Arc<Protection>>, ApiError>;

    /// The topic's only partition.
    fn log(&self) -> &Partition;

    /// The settings that the topic's state machine needs.
    fn configure(&self) -> Configure;
}

impl TopicViewExt for TopicView {
    fn protection(&self) -> Result<Option<&Arc<Protection>>, ApiError> {
        match self.protection.get_or_init(|| compile(&self.record)) {
            Ok(protection) => Ok(protection.as_ref()),
            Err(error) => Err(error.clone()),
        }
    }

    fn log(&self) -> &Partition {
        self.partition(0)
    }

    fn configure(&self) -> Configure {
        Configure {
            version: self.record.version,
            deduplicate_by_group: self.settings.deduplicate_by_group,
            archive_ms: self.settings.archive_ms.unwrap_or_default(),
        }
    }
}

/// The catalog key of a topic.
pub(crate) fn topic_key(topic: &TopicRef) -> ResourceKey {
    ResourceKey {
        resource_type: ResourceType::Topic.into(),
        account: topic.account.to_string(),
        region: topic.region.to_string(),
        name: topic.name.to_string(),
    }
}

/// The topic that a catalog key names.
pub(crate) fn topic_of(key: &ResourceKey) -> Option<TopicRef> {
    Some(TopicRef {
        region: Region::parse(&key.region)?,
        account: AccountId::parse(&key.account)?,
        name: TopicName::parse(&key.name)?,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_policy_that_cannot_be_read_is_not_none() {
        let compiled = |policy: Option<&str>| {
            let attribute = |policy: &str| (data_protection::ATTRIBUTE.into(), policy.to_owned());
            let record = ResourceRecord {
                attributes: policy.map(attribute).into_iter().collect(),
                ..ResourceRecord::default()
            };
            compile(&record).map(|protection| protection.is_some())
        };
        assert_eq!(compiled(None), Ok(false));
        assert_eq!(compiled(Some("")), Ok(false));
        // Earlier versions have kept such policies.
        assert!(compiled(Some(r#"{"Statement":[{"DataDirection":"Inbound"}]}"#)).is_err());
        let policy = r#"{"Name": "n", "Version": "2021-06-01", "Statement": [{
            "DataDirection": "Inbound", "Principal": ["*"], "Operation": {"Deny": {}},
            "DataIdentifier": ["arn:aws:dataprotection::aws:data-identifier/EmailAddress"]}]}"#;
        assert_eq!(compiled(Some(policy)), Ok(true));
    }
}
