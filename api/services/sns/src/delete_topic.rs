//! `DeleteTopic`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;

use super::topic_arn::TopicRef;
use super::wire::OnlyTopic;

/// Which topic to delete. It does not matter whether it is there.
#[derive(Debug)]
pub struct Input {
    /// The topic.
    pub topic: TopicRef,
}

impl protocol::Input for Input {
    type Wire = OnlyTopic;

    fn check(wire: OnlyTopic, caller: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            topic: wire.topic(caller)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// Nothing.
pub type Output = super::Done;
