//! `AddTagsToStream`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::stream_ref::StreamRef;
use super::tags::{self, Tags};
use super::violations::Violations;
use super::wire;

/// Tags for a stream.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// The tags. Those that it has already get new values.
    pub tags: Tags,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    stream_name: Option<String>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    tags: Option<Tags>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let tags = tags::needed(&mut model, wire.tags);
        let (name, arn) = (wire.stream_name.as_deref(), wire.stream_arn.as_deref());
        Ok(Input {
            stream: wire::stream(model, name, arn, caller)?,
            tags: tags::check(tags)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::{input, refusal};

    #[test]
    fn a_stream_gets_tags() {
        let wire = json!({ "StreamName": "s", "Tags": { "a": "b" } });
        assert_eq!(input::<Input>(wire).unwrap().tags["a"], "b");
        let message = refusal::<Input>(json!({ "StreamName": "s" }));
        assert!(message.contains("null at 'tags'"), "{message}");
    }
}
