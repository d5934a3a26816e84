//! `ListStreams`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::page::Page;
use super::rules::{NAME, NEXT_TOKEN};
use super::shape::StreamSummary;
use super::stream_name::StreamName;
use super::violations::Violations;

/// A page never has more streams, whatever is asked for.
const STREAMS_MAX: u32 = 100;
const LIMIT: (u32, u32) = (1, 10_000);

/// Which of the caller's streams to list.
#[derive(Debug)]
pub struct Input {
    /// The page, by name.
    pub page: Page<StreamName>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    limit: Option<Integer>,
    exclusive_start_stream_name: Option<String>,
    next_token: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let start = wire.exclusive_start_stream_name.as_deref();
        model.text("exclusiveStartStreamName", start, &NAME);
        let limit = model.number("limit", wire.limit, LIMIT);
        model.text("nextToken", wire.next_token.as_deref(), &NEXT_TOKEN);
        model.refuse()?;
        let list = ["ListStreams", caller.region.as_str(), caller.account.as_str()];
        let length = limit.unwrap_or(STREAMS_MAX).min(STREAMS_MAX);
        let page = Page::check(wire.next_token.as_deref(), &list, length, StreamName::parse)?;
        Ok(Input {
            page: page.or_after(start.and_then(StreamName::parse)),
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// A page of streams.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    stream_names: Vec<StreamName>,
    has_more_streams: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    next_token: Option<String>,
    stream_summaries: Vec<StreamSummary>,
}

impl Output {
    /// Fills the page from the caller's streams, which are sorted by name and all behind
    /// [`Page::after`].
    ///
    /// # Errors
    /// `ExpiredNextTokenException`.
    pub fn new(
        page: &Page<StreamName>,
        streams: impl Iterator<Item = StreamSummary>,
        now_ms: u64,
    ) -> Result<Output, ApiError> {
        let name = |stream: &StreamSummary| stream.name().clone();
        let (streams, next_token) = page.fill(streams, name, now_ms)?;
        Ok(Output {
            stream_names: streams.iter().map(name).collect(),
            has_more_streams: next_token.is_some(),
            next_token,
            stream_summaries: streams,
        })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::example::{input, state};

    fn page(wire: Value) -> Value {
        let input: Input = input(wire).unwrap();
        let after = input.page.after().map(StreamName::to_string).unwrap_or_default();
        let names = ["a", "b", "c"].into_iter().filter(|name| **name > *after);
        let streams = names.map(|name| {
            let state = state(name);
            StreamSummary::new(state.stream, state.status, state.settings.mode, state.created)
        });
        serde_json::to_value(Output::new(&input.page, streams, 0).unwrap()).unwrap()
    }

    #[test]
    fn names_and_summaries_come_in_pages() {
        let first = page(json!({ "Limit": 2 }));
        assert_eq!(
            (&first["StreamNames"], &first["HasMoreStreams"]),
            (&json!(["a", "b"]), &json!(true))
        );
        let expected = json!({
            "StreamName": "a",
            "StreamARN": "arn:aws:kinesis:us-east-1:000000000000:stream/a",
            "StreamStatus": "ACTIVE",
            "StreamModeDetails": { "StreamMode": "PROVISIONED" },
            "StreamCreationTimestamp": 1_700_000_000.25,
        });
        assert_eq!(first["StreamSummaries"][0], expected);
        let second = page(json!({ "NextToken": first["NextToken"] }));
        let same = page(json!({ "ExclusiveStartStreamName": "b" }));
        assert_eq!(second, same);
        assert_eq!(
            (&second["StreamNames"], &second["HasMoreStreams"]),
            (&json!(["c"]), &json!(false))
        );
    }
}
