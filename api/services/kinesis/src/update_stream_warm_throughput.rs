//! `UpdateStreamWarmThroughput`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::stream_name::StreamName;
use super::stream_ref::StreamRef;
use super::violations::Violations;
use super::wire;

/// The traffic that an on-demand stream is to be ready for.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// How much.
    pub mibps: u32,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    stream_name: Option<String>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    #[serde(rename = "WarmThroughputMiBps")]
    mibps: Option<Integer>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let mibps = model.needed_number("warmThroughputMiBps", wire.mibps, (0, i32::MAX as u32));
        let (name, arn) = (wire.stream_name.as_deref(), wire.stream_arn.as_deref());
        let stream = wire::stream(model, name, arn, caller)?;
        Ok(Input { stream, mibps })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

/// The traffic that a stream is ready for, and is to be ready for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct WarmThroughput {
    #[serde(rename = "TargetMiBps")]
    target: u32,
    #[serde(rename = "CurrentMiBps")]
    current: u32,
}

impl WarmThroughput {
    /// That of a stream which is ready.
    pub(super) fn reached(mibps: u32) -> WarmThroughput {
        WarmThroughput {
            target: mibps,
            current: mibps,
        }
    }
}

/// The change.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    #[serde(rename = "StreamARN")]
    stream_arn: StreamRef,
    stream_name: StreamName,
    warm_throughput: WarmThroughput,
}

impl From<Input> for Output {
    /// Streams here are ready for any traffic at once.
    fn from(input: Input) -> Output {
        Output {
            stream_name: input.stream.name.clone(),
            stream_arn: input.stream,
            warm_throughput: WarmThroughput::reached(input.mibps),
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::{input, refusal};

    #[test]
    fn the_change_is_shown() {
        let wire = json!({ "StreamName": "s", "WarmThroughputMiBps": 0 });
        let output = Output::from(input::<Input>(wire).unwrap());
        let expected = json!({
            "StreamARN": "arn:aws:kinesis:us-east-1:000000000000:stream/s",
            "StreamName": "s",
            "WarmThroughput": { "TargetMiBps": 0, "CurrentMiBps": 0 },
        });
        assert_eq!(serde_json::to_value(output).unwrap(), expected);
        let message = refusal::<Input>(json!({ "StreamName": "s" }));
        assert!(message.contains("null at 'warmThroughputMiBps'"), "{message}");
    }
}
