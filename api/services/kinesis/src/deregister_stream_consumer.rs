//! `DeregisterStreamConsumer`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;

use super::consumer_id::{NamedConsumer, OnlyConsumer};

/// The consumer that is to go.
#[derive(Debug)]
pub struct Input {
    /// The consumer.
    pub consumer: NamedConsumer,
}

impl protocol::Input for Input {
    type Wire = OnlyConsumer;

    fn check(wire: OnlyConsumer, caller: &Caller) -> Result<Input, ApiError> {
        let consumer = wire.consumer(caller)?;
        Ok(Input { consumer })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.consumer.arn())
    }
}
