//! Creating, listing and deleting topics, and their attributes.

use std::collections::BTreeMap;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use crate::page::Page;
use crate::tags::{self, TagWire, Tags};
use crate::topic_arn::{TopicRef, topic_arn};
use crate::topic_attributes::{self, Change, Map, NewAttributes};
use crate::topic_name::TopicName;
use crate::wire::{self, OnlyTopic};

/// `CreateTopic`.
pub mod create_topic {
    use super::*;

    /// The topic to create, or to find if it is already there.
    #[derive(Debug)]
    pub struct Input {
        pub name: TopicName,
        pub attributes: NewAttributes,
        /// Its tags, if the caller set any.
        pub tags: Option<Tags>,
    }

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
            let fifo = topic_attributes::requests_fifo(&given);
            wire::reject_data_protection(&wire.data_protection_policy.unwrap_or_default())?;
            let tags = wire.tags.filter(|tags| !tags.is_empty());
            Ok(Input {
                name: TopicName::of_new_topic(&name, fifo)?,
                attributes: topic_attributes::of_new_topic(given, fifo, &caller.account)?,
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
        pub topic_arn: TopicRef,
    }
}

/// `DeleteTopic`.
pub mod delete_topic {
    use super::*;

    /// The topic to delete. It need not exist.
    #[derive(Debug)]
    pub struct Input {
        pub topic: TopicRef,
    }

    impl protocol::Input for Input {
        type Wire = OnlyTopic;

        fn check(wire: OnlyTopic, caller: &Caller) -> Result<Input, ApiError> {
            Ok(Input { topic: wire.topic(caller)? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.topic.arn())
        }
    }

    pub type Output = crate::Done;
}

/// `ListTopics`.
pub mod list_topics {
    use super::*;

    /// The page of the caller's topics to list.
    #[derive(Debug)]
    pub struct Input {
        /// The page, by name.
        pub page: Page<TopicName>,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        next_token: Option<String>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            let list = ["ListTopics", caller.region.as_str(), caller.account.as_str()];
            Ok(Input { page: Page::check(wire.next_token, &list, TopicName::parse)? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            None
        }
    }

    /// A page of topics.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        topics: Vec<Topic>,
        #[serde(skip_serializing_if = "Option::is_none")]
        next_token: Option<String>,
    }

    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    struct Topic {
        topic_arn: TopicRef,
    }

    impl Output {
        /// Fills the page from the caller's topics, which are sorted by name and all after
        /// [`Page::after`].
        pub fn new(page: &Page<TopicName>, topics: impl Iterator<Item = TopicRef>) -> Output {
            let topics = topics.map(|topic_arn| Topic { topic_arn });
            let (topics, next_token) = page.fill(topics, |topic| topic.topic_arn.name.clone());
            Output { topics, next_token }
        }
    }
}

/// `GetTopicAttributes`.
pub mod get_topic_attributes {
    use super::*;

    pub use crate::delete_topic::Input;

    /// All attributes that the topic [shows](crate::topic_attributes::shown).
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        pub attributes: Map,
    }
}

/// `SetTopicAttributes`.
pub mod set_topic_attributes {
    use super::*;

    /// The topic and its attribute change.
    #[derive(Debug)]
    pub struct Input {
        pub topic: TopicRef,
        /// The change, which still has to be [applied](Change::apply_to) to the topic.
        pub change: Change,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        topic_arn: Option<String>,
        attribute_name: Option<String>,
        attribute_value: Option<String>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            let topic = wire::topic(wire.topic_arn, caller)?;
            let change = Change::check(wire.attribute_name, wire.attribute_value, &topic)?;
            Ok(Input { topic, change })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.topic.arn())
        }
    }

    pub type Output = crate::Done;
}
