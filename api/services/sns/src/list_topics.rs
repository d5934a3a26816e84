//! `ListTopics`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::page::Page;
use super::topic_arn::TopicRef;
use super::topic_name::TopicName;

/// Which of the caller's topics to list.
#[derive(Debug)]
pub struct Input {
    /// The page, by name.
    pub page: Page<TopicName>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    next_token: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let list = ["ListTopics", caller.region.as_str(), caller.account.as_str()];
        Ok(Input {
            page: Page::check(wire.next_token, &list, TopicName::parse)?,
        })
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
    /// Fills the page from the caller's topics, which are sorted by name and all behind
    /// [`Page::after`].
    pub fn new(page: &Page<TopicName>, topics: impl Iterator<Item = TopicRef>) -> Output {
        let topics = topics.map(|topic_arn| Topic { topic_arn });
        let (topics, next_token) = page.fill(topics, |topic| topic.topic_arn.name.clone());
        Output { topics, next_token }
    }
}
