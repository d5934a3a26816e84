//! `UpdateShardCount`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::choices::choices;
use super::errors;
use super::stream_name::StreamName;
use super::stream_ref::StreamRef;
use super::violations::Violations;
use super::wire;

const COUNT: (u32, u32) = (1, i32::MAX as u32);

choices! {
    /// How shards are made more or fewer.
    ScalingType {
        /// All get equally many hash keys.
        UniformScaling = "UNIFORM_SCALING",
    }
}

/// How many shards a stream is to have.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// The number of open shards.
    pub target: usize,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    stream_name: Option<String>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    target_shard_count: Option<Integer>,
    scaling_type: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let scaling = wire.scaling_type.as_deref();
        let ScalingType::UniformScaling = model.needed_choice("scalingType", scaling);
        let target = model.needed_number("targetShardCount", wire.target_shard_count, COUNT);
        let (name, arn) = (wire.stream_name.as_deref(), wire.stream_arn.as_deref());
        Ok(Input {
            stream: wire::stream(model, name, arn, caller)?,
            target: target as usize,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

impl Input {
    /// Refuses a number that is too far from that of the shards that are open.
    ///
    /// # Errors
    /// `InvalidArgumentException`.
    pub fn check_target(&self, open: usize) -> Result<(), ApiError> {
        match self.target {
            target if target > 2 * open => Err(errors::more_than_double(open, target)),
            target if 2 * target < open => Err(errors::less_than_half(open, target)),
            _ => Ok(()),
        }
    }
}

/// The change.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    stream_name: StreamName,
    current_shard_count: usize,
    target_shard_count: usize,
    #[serde(rename = "StreamARN")]
    stream_arn: StreamRef,
}

impl Output {
    /// The change of a stream that has so many open shards.
    pub fn new(input: Input, open: usize) -> Output {
        Output {
            stream_name: input.stream.name.clone(),
            current_shard_count: open,
            target_shard_count: input.target,
            stream_arn: input.stream,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::{input, refusal};

    fn to(target: u32) -> Input {
        let wire = json!({
            "StreamName": "s",
            "TargetShardCount": target,
            "ScalingType": "UNIFORM_SCALING",
        });
        input(wire).unwrap()
    }

    #[test]
    fn shards_are_doubled_or_halved_at_most() {
        for (open, target) in [(2, 4), (2, 1), (3, 2), (5, 10)] {
            assert_eq!(to(target).check_target(open), Ok(()));
        }
        let counts =
            |open, target| format!("Current open shard count: {open} Target shard count: {target}");
        for (open, target, how) in [(2, 5, "up over double"), (3, 1, "down below half")] {
            let message = format!(
                "InvalidArgumentException: UpdateShardCount cannot scale {how} your current open \
                 shard count. {}",
                counts(open, target)
            );
            assert_eq!(to(target).check_target(open).unwrap_err().to_string(), message);
        }
    }

    #[test]
    fn the_change_is_shown() {
        let expected = json!({
            "StreamName": "s",
            "CurrentShardCount": 2,
            "TargetShardCount": 4,
            "StreamARN": "arn:aws:kinesis:us-east-1:000000000000:stream/s",
        });
        assert_eq!(serde_json::to_value(Output::new(to(4), 2)).unwrap(), expected);
        let wire = json!({ "StreamName": "s", "ScalingType": "X", "TargetShardCount": 0 });
        let message = refusal::<Input>(wire);
        for text in ["enum value set: [UNIFORM_SCALING]", "'0' at 'targetShardCount'"] {
            assert!(message.contains(text), "{message}");
        }
    }
}
