//! Tags of queues.

use api_wire::arn::Arn;
use api_wire::error::{ApiError, missing_parameter};
use api_wire::sigv4::Caller;
use api_wire::validation::FromRequest;

use crate::generated::{TagQueueInput, UntagQueueInput};
use crate::queue_url::QueueRef;
use crate::tags::{self, Tags};
use crate::wire;

/// The tags to set on a queue. Existing keys get the new value.
#[derive(Debug)]
pub struct TagQueue {
    pub queue: QueueRef,
    /// The tags, at least one.
    pub tags: Tags,
}

impl FromRequest for TagQueue {
    type Request = TagQueueInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let queue = wire::queue(request.queue_url, caller)?;
        let tags = request.tags.filter(|tags| !tags.is_empty());
        let tags = tags.ok_or_else(|| missing_parameter("Tags"))?;
        let tags = tags::check(tags, queue.name.as_str())?;
        Ok(Self { queue, tags })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}

/// The tags to remove from a queue.
#[derive(Debug)]
pub struct UntagQueue {
    pub queue: QueueRef,
    /// Their keys, at least one. The queue need not have them.
    pub keys: Vec<String>,
}

impl FromRequest for UntagQueue {
    type Request = UntagQueueInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let queue = wire::queue(request.queue_url, caller)?;
        let keys = request.tag_keys.filter(|keys| !keys.is_empty());
        let keys = keys.ok_or_else(|| missing_parameter("TagKeys"))?;
        Ok(Self { queue, keys: tags::check_keys(keys)? })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}
