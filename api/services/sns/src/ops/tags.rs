//! Tags of topics.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::tags::{Tag, to_list};
use serde::{Deserialize, Serialize};

use crate::tags::{self, TagWire, Tags};
use crate::topic_arn::TopicRef;
use crate::wire::{self, OnlyResource};

/// `TagResource`.
pub mod tag_resource {
    use super::*;

    /// The tags to set on a topic. Existing keys get the new value.
    #[derive(Debug)]
    pub struct Input {
        pub topic: TopicRef,
        pub tags: Tags,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        resource_arn: Option<String>,
        tags: Option<Vec<TagWire>>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            Ok(Input {
                topic: wire::resource(wire.resource_arn, caller)?,
                tags: tags::check(wire::required(wire.tags, "tags")?)?,
            })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.topic.arn())
        }
    }

    pub type Output = crate::Done;
}

/// `UntagResource`.
pub mod untag_resource {
    use super::*;

    /// The tags to remove from a topic.
    #[derive(Debug)]
    pub struct Input {
        pub topic: TopicRef,
        /// The tag keys. The topic need not have them.
        pub tag_keys: Vec<String>,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        resource_arn: Option<String>,
        tag_keys: Option<Vec<String>>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            Ok(Input {
                topic: wire::resource(wire.resource_arn, caller)?,
                tag_keys: tags::check_keys(wire::required(wire.tag_keys, "tagKeys")?)?,
            })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.topic.arn())
        }
    }

    pub type Output = crate::Done;
}

/// `ListTagsForResource`.
pub mod list_tags_for_resource {
    use super::*;
    use api_wire::tags::Tags;

    /// The topic whose tags to list.
    #[derive(Debug)]
    pub struct Input {
        pub topic: TopicRef,
    }

    impl protocol::Input for Input {
        type Wire = OnlyResource;

        fn check(wire: OnlyResource, caller: &Caller) -> Result<Input, ApiError> {
            Ok(Input { topic: wire.topic(caller)? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.topic.arn())
        }
    }

    /// All tags of the topic.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        tags: Vec<Tag>,
    }

    impl Output {
        /// The tags, sorted by key.
        pub fn new(tags: Tags) -> Output {
            Output { tags: to_list(tags) }
        }
    }
}
