//! `UpdateStreamMode`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::errors;
use super::stream_ref::StreamRef;
use super::stream_settings::{RecordDistributionStrategy, StreamMode};
use super::violations::Violations;
use super::wire;

/// The new mode of a stream.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// Its mode.
    pub mode: StreamMode,
    /// The traffic that it is to be ready for, if it becomes an on-demand stream.
    pub warm_throughput_mibps: Option<u32>,
}

impl Input {
    /// Checks the new mode against the stream's strategy.
    ///
    /// # Errors
    /// If the stream is to be provisioned, and ignores partition keys.
    pub fn check_existing(&self, strategy: RecordDistributionStrategy) -> Result<(), ApiError> {
        match (self.mode, strategy) {
            (StreamMode::Provisioned, RecordDistributionStrategy::Auto) => {
                Err(errors::not_in_mode("RecordDistributionStrategy AUTO", self.mode))
            }
            _ => Ok(()),
        }
    }
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    stream_mode_details: Option<ModeWire>,
    #[serde(rename = "WarmThroughputMiBps")]
    warm_throughput: Option<Integer>,
}

/// A mode as requests have it.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct ModeWire {
    stream_mode: Option<String>,
}

impl ModeWire {
    pub(super) fn check(&self, model: &mut Violations) -> StreamMode {
        model.needed_choice("streamModeDetails.streamMode", self.stream_mode.as_deref())
    }
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let mode = match wire.stream_mode_details {
            Some(details) => details.check(&mut model),
            None => model.needed_choice("streamModeDetails", None),
        };
        let warm = (0, i32::MAX as u32);
        let warm = model.number("warmThroughputMiBps", wire.warm_throughput, warm);
        let stream = wire::stream_of_arn(model, wire.stream_arn.as_deref(), caller)?;
        if warm.is_some() && mode == StreamMode::Provisioned {
            return Err(errors::not_in_mode("WarmThroughputMiBps", mode));
        }
        Ok(Input {
            stream,
            mode,
            warm_throughput_mibps: warm,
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
    use crate::example::{input, refusal, stream};

    #[test]
    fn a_stream_gets_another_mode() {
        let wire = json!({
            "StreamARN": stream("s"),
            "StreamModeDetails": { "StreamMode": "ON_DEMAND" },
            "WarmThroughputMiBps": 7,
        });
        let input: Input = input(wire).unwrap();
        assert_eq!((input.stream, input.mode), (stream("s"), StreamMode::OnDemand));
        assert_eq!(input.warm_throughput_mibps, Some(7));
        let wire = json!({
            "StreamARN": stream("s"),
            "StreamModeDetails": { "StreamMode": "PROVISIONED" },
            "WarmThroughputMiBps": 7,
        });
        let refused = errors::not_in_mode("WarmThroughputMiBps", StreamMode::Provisioned);
        assert_eq!(refusal::<Input>(wire), refused.to_string());
        let message = refusal::<Input>(json!({ "StreamModeDetails": {} }));
        for text in ["null at 'streamARN'", "null at 'streamModeDetails.streamMode'"] {
            assert!(message.contains(text), "{message}");
        }
    }
}
