//! `SetQueueAttributes`.

use std::collections::BTreeMap;

use api_wire::arn::Arn;
use api_wire::error::{ApiError, missing_parameter};
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::attributes::Changes;
use super::queue_url::QueueRef;
use super::{attributes, wire};

/// What to change of which queue.
#[derive(Debug)]
pub struct Input {
    /// The queue.
    pub queue: QueueRef,
    /// The attributes, yet to be seen [against](Changes::against) the queue's present ones.
    pub changes: Changes,
    /// The new redrive policy as the caller wrote it, which refusals quote.
    pub redrive_policy: Option<String>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    queue_url: Option<String>,
    attributes: Option<BTreeMap<String, String>>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let queue = wire::queue(wire.queue_url, caller)?;
        let given = wire.attributes.filter(|given| !given.is_empty());
        let mut given = given.ok_or_else(|| missing_parameter("Attribute.Name"))?;
        attributes::expand_principals(&mut given, &queue.region);
        let redrive_policy = given.get(attributes::REDRIVE_POLICY).cloned();
        let in_region = attributes::check_region(&given, &queue.region);
        let changes = attributes::changes(given, queue.name.is_fifo())?;
        in_region?;
        Ok(Input {
            queue,
            changes,
            redrive_policy,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}

/// Nothing.
pub type Output = super::Done;
