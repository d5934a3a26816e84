//! `CreateTopic`.

use std::collections::BTreeMap;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::tags::{self, TagWire, Tags};
use super::topic_arn::{TopicRef, topic_arn};
use super::topic_attributes::{self, NewAttributes};
use super::topic_name::TopicName;
use super::{data_protection, wire};

/// The topic to create, or to find if it is already there.
#[derive(Debug)]
pub struct Input {
    /// Its name.
    pub name: TopicName,
    /// Its attributes.
    pub attributes: NewAttributes,
    /// Its data protection policy.
    pub data_protection_policy: Option<String>,
    /// Its tags, if the caller says which.
    pub tags: Option<Tags>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    name: Option<String>,
    attributes: Option<BTreeMap<String, String>>,
    tags: Option<Vec<TagWire>>,
    data_protection_policy: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let name = wire::required(wire.name, "name")?;
        let given = wire.attributes.unwrap_or_default();
        let fifo = topic_attributes::ask_for_fifo(&given);
        let policy = wire.data_protection_policy.map(data_protection::check);
        let tags = wire.tags.filter(|tags| !tags.is_empty());
        Ok(Input {
            name: TopicName::of_new_topic(&name, fifo)?,
            attributes: topic_attributes::of_new_topic(given, fifo, &caller.account)?,
            data_protection_policy: policy.transpose()?.filter(|policy| !policy.is_empty()),
            tags: tags.map(tags::check).transpose()?,
        })
    }

    fn resource<'a>(&'a self, caller: &'a Caller) -> Option<Arn<'a>> {
        Some(topic_arn(&caller.region, &caller.account, &self.name))
    }
}

/// The topic's ARN.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    /// The topic.
    pub topic_arn: TopicRef,
}
