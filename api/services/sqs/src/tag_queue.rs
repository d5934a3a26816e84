//! `TagQueue`.

use api_wire::arn::Arn;
use api_wire::error::{ApiError, missing_parameter};
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::queue_url::QueueRef;
use super::tags::{self, Tags};
use super::wire;

/// Which tags to give which queue. A tag that it has gets the new value.
#[derive(Debug)]
pub struct Input {
    /// The queue.
    pub queue: QueueRef,
    /// The tags, at least one.
    pub tags: Tags,
}

/// The request as it comes.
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

/// Nothing.
pub type Output = super::Done;
