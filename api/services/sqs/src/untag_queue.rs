//! `UntagQueue`.

use api_wire::arn::Arn;
use api_wire::error::{ApiError, missing_parameter};
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::queue_url::QueueRef;
use super::{tags, wire};

/// Which tags to take from which queue.
#[derive(Debug)]
pub struct Input {
    /// The queue.
    pub queue: QueueRef,
    /// Their keys, at least one. The queue need not have them.
    pub keys: Vec<String>,
}

/// The request as it comes.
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
        Ok(Input {
            queue,
            keys: tags::check_keys(keys)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}

/// Nothing.
pub type Output = super::Done;
