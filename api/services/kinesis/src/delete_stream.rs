//! `DeleteStream`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::stream_ref::StreamRef;
use super::violations::Violations;
use super::wire;

/// The stream to delete.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// Whether to delete it although it has consumers, and them with it.
    pub enforce_consumer_deletion: bool,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    stream_name: Option<String>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    enforce_consumer_deletion: Option<bool>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let (name, arn) = (wire.stream_name.as_deref(), wire.stream_arn.as_deref());
        Ok(Input {
            stream: wire::stream(Violations::default(), name, arn, caller)?,
            enforce_consumer_deletion: wire.enforce_consumer_deletion.unwrap_or(false),
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}
