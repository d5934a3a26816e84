//! Tags of queues.

use api_wire::arn::Arn;
use api_wire::error::{ApiError, missing_parameter};
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use crate::queue_url::QueueRef;
use crate::tags::{self, Tags};
use crate::wire;

/// `TagQueue`.
pub mod tag_queue {
    use super::*;

    /// The tags to set on a queue. Existing keys get the new value.
    #[derive(Debug)]
    pub struct Input {
        pub queue: QueueRef,
        /// The tags, at least one.
        pub tags: Tags,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        queue_url: Option<String>,
        tags: Option<Tags>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            let queue = wire::queue(wire.queue_url, caller)?;
            let tags = wire.tags.filter(|tags| !tags.is_empty());
            let tags = tags.ok_or_else(|| missing_parameter("Tags"))?;
            let tags = tags::check(tags, queue.name.as_str())?;
            Ok(Input { queue, tags })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.queue.arn())
        }
    }

    pub type Output = crate::Done;
}

/// `UntagQueue`.
pub mod untag_queue {
    use super::*;

    /// The tags to remove from a queue.
    #[derive(Debug)]
    pub struct Input {
        pub queue: QueueRef,
        /// Their keys, at least one. The queue need not have them.
        pub keys: Vec<String>,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        queue_url: Option<String>,
        tag_keys: Option<Vec<String>>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            let queue = wire::queue(wire.queue_url, caller)?;
            let keys = wire.tag_keys.filter(|keys| !keys.is_empty());
            let keys = keys.ok_or_else(|| missing_parameter("TagKeys"))?;
            Ok(Input { queue, keys: tags::check_keys(keys)? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.queue.arn())
        }
    }

    pub type Output = crate::Done;
}

/// `ListQueueTags`.
pub mod list_queue_tags {
    use super::*;

    pub use crate::delete_queue::Input;

    /// All tags of the queue; no member at all if there are none.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        #[serde(skip_serializing_if = "Tags::is_empty")]
        pub tags: Tags,
    }
}
