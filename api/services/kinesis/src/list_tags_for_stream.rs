//! `ListTagsForStream`.

use std::ops::Bound;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::page;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::rules::TAG_KEY;
use super::stream_ref::StreamRef;
use super::tags::{self, TAGS_MAX, Tag, Tags};
use super::violations::Violations;
use super::wire;

const LIMIT: (u32, u32) = (1, TAGS_MAX as u32);

/// Which tags to list of which stream.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    after: Option<String>,
    limit: u32,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    stream_name: Option<String>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    exclusive_start_tag_key: Option<String>,
    limit: Option<Integer>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let after = wire.exclusive_start_tag_key;
        model.text("exclusiveStartTagKey", after.as_deref(), &TAG_KEY);
        let limit = model.number("limit", wire.limit, LIMIT);
        let (name, arn) = (wire.stream_name.as_deref(), wire.stream_arn.as_deref());
        Ok(Input {
            stream: wire::stream(model, name, arn, caller)?,
            after,
            limit: limit.unwrap_or(LIMIT.1),
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

/// A page of tags.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    tags: Vec<Tag>,
    has_more_tags: bool,
}

impl Output {
    /// The page of the stream's tags that is asked for.
    pub fn new(input: &Input, tags: &Tags) -> Output {
        let after = input.after.as_ref().map_or(Bound::Unbounded, Bound::Excluded);
        let behind = tags.range::<String, _>((after, Bound::Unbounded));
        let behind = behind.map(|(key, value)| (key.clone(), value.clone()));
        let (page, has_more_tags) = page::take(behind, input.limit as usize);
        Output {
            tags: tags::listed(page),
            has_more_tags,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::example::input;

    #[test]
    fn tags_come_in_pages() {
        let tags = ["a", "b", "c"].map(|key| (key.to_owned(), "v".to_owned()));
        let page = |wire: Value| {
            let input: Input = input(wire).unwrap();
            serde_json::to_value(Output::new(&input, &tags.clone().into())).unwrap()
        };
        let tag = |key: &str| json!({ "Key": key, "Value": "v" });
        assert_eq!(
            page(json!({ "StreamName": "s", "Limit": 2 })),
            json!({ "Tags": [tag("a"), tag("b")], "HasMoreTags": true })
        );
        assert_eq!(
            page(json!({ "StreamName": "s", "ExclusiveStartTagKey": "b" })),
            json!({ "Tags": [tag("c")], "HasMoreTags": false })
        );
    }
}
