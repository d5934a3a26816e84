//! `UpdateStreamRecordDistributionStrategy`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::stream_ref::StreamRef;
use super::stream_settings::RecordDistributionStrategy;
use super::violations::Violations;
use super::wire;

/// What is to decide which shard of an on-demand stream gets a record.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// Who decides.
    pub strategy: RecordDistributionStrategy,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    record_distribution_strategy: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let strategy = wire.record_distribution_strategy.as_deref();
        let strategy = model.needed_choice("recordDistributionStrategy", strategy);
        let stream = wire::stream_of_arn(model, wire.stream_arn.as_deref(), caller)?;
        Ok(Input { stream, strategy })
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
    fn a_strategy_is_one_of_two() {
        let of =
            |name: &str| json!({ "StreamARN": stream("s"), "RecordDistributionStrategy": name });
        let auto: Input = input(of("AUTO")).unwrap();
        assert_eq!(auto.strategy, RecordDistributionStrategy::Auto);
        let message = refusal::<Input>(of("RANDOM"));
        assert!(
            message.ends_with("enum value set: [AUTO, USER_PARTITION_KEY]"),
            "{message}"
        );
    }
}
