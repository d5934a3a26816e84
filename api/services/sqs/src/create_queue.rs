//! `CreateQueue`.

use std::collections::BTreeMap;

use api_wire::arn::Arn;
use api_wire::error::{ApiError, INVALID_PARAMETER_VALUE};
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::attributes::NewAttributes;
use super::errors::OVER_LIMIT;
use super::queue_name::QueueName;
use super::queue_url::queue_arn;
use super::tags::{self, Tags};
use super::{attributes, wire};

/// The queue to create, or to find if it is already there.
#[derive(Debug)]
pub struct Input {
    /// Its name.
    pub name: QueueName,
    /// Its attributes.
    pub attributes: NewAttributes,
    /// Its redrive policy as the caller wrote it, which refusals quote.
    pub redrive_policy: Option<String>,
    /// Its tags.
    pub tags: Tags,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
pub struct Wire {
    #[serde(rename = "QueueName")]
    queue_name: Option<String>,
    #[serde(rename = "Attributes")]
    attributes: Option<BTreeMap<String, String>>,
    tags: Option<Tags>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let name = wire::required(wire.queue_name, "QueueName")?;
        let mut given = wire.attributes.unwrap_or_default();
        attributes::expand_principals(&mut given, &caller.region);
        let fifo = attributes::ask_for_fifo(&given);
        let redrive_policy = given.get(attributes::REDRIVE_POLICY).cloned();
        let in_region = attributes::check_region(&given, &caller.region);
        let name_checked = QueueName::of_new_queue(&name, fifo)?;
        let attributes = attributes::of_new_queue(given, fifo).map_err(over_limit)?;
        in_region?;
        Ok(Input {
            name: name_checked,
            attributes,
            redrive_policy,
            tags: tags::check(wire.tags.unwrap_or_default(), &name)?,
        })
    }

    fn resource<'a>(&'a self, caller: &'a Caller) -> Option<Arn<'a>> {
        Some(queue_arn(&caller.region, &caller.account, &self.name))
    }
}

/// That a policy has too much of something has another code here than when it is set later.
fn over_limit(error: ApiError) -> ApiError {
    if error.is(&OVER_LIMIT) {
        ApiError::new(&INVALID_PARAMETER_VALUE, error.message().to_owned())
    } else {
        error
    }
}

/// The queue's URL.
pub type Output = super::get_queue_url::Output;
