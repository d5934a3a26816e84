//! `RemoveTagsFromStream`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::stream_ref::StreamRef;
use super::tags;
use super::violations::Violations;
use super::wire;

/// Tags that a stream is to lose.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// Their keys. It need not have them.
    pub keys: Vec<String>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    stream_name: Option<String>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    tag_keys: Option<Vec<String>>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let keys = tags::needed_keys(&mut model, wire.tag_keys);
        let (name, arn) = (wire.stream_name.as_deref(), wire.stream_arn.as_deref());
        let stream = wire::stream(model, name, arn, caller)?;
        Ok(Input { stream, keys })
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
    fn a_stream_loses_tags() {
        let wire = json!({ "StreamName": "s", "TagKeys": ["a", "b"] });
        assert_eq!(input::<Input>(wire).unwrap().keys, ["a", "b"]);
        let message = refusal::<Input>(json!({ "StreamName": "s" }));
        assert!(message.contains("null at 'tagKeys'"), "{message}");
    }
}
