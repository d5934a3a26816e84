//! `UpdateAccountSettings`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::account_settings::{CommitmentStatus, CommitmentWire};
use super::violations::Violations;

pub use super::account_settings::AccountSettings as Output;

/// New settings of the caller's account.
#[derive(Debug)]
pub struct Input {
    /// Whether it commits itself to a least throughput.
    pub commitment: CommitmentStatus,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    minimum_throughput_billing_commitment: Option<CommitmentWire>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let place = "minimumThroughputBillingCommitment";
        let commitment = match wire.minimum_throughput_billing_commitment {
            Some(commitment) => {
                let place = format!("{place}.status");
                model.needed_choice(&place, commitment.status.as_deref())
            }
            None => model.needed_choice(place, None),
        };
        model.refuse()?;
        Ok(Input { commitment })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

#[cfg(test)]
mod tests {
    use api_wire::timestamp::Timestamp;
    use serde_json::json;

    use super::*;
    use crate::account_settings::Commitment;
    use crate::example::{input, refusal};

    #[test]
    fn an_account_commits_itself_or_does_not() {
        let of = |name: &str| json!({ "MinimumThroughputBillingCommitment": { "Status": name } });
        let enable: Input = input(of("ENABLED")).unwrap();
        assert_eq!(enable.commitment, CommitmentStatus::Enabled);
        let message = refusal::<Input>(of("X"));
        assert!(
            message.contains("'X' at 'minimumThroughputBillingCommitment.status'"),
            "{message}"
        );
        let message = refusal::<Input>(json!({}));
        assert!(
            message.contains("null at 'minimumThroughputBillingCommitment'"),
            "{message}"
        );
        let output = Output {
            minimum_throughput_billing_commitment: Commitment {
                status: CommitmentStatus::Enabled,
                started_at: Timestamp::from_millis(1_500),
                ended_at: None,
            },
        };
        let status = json!({ "Status": "ENABLED", "StartedAt": 1.5 });
        let expected = json!({ "MinimumThroughputBillingCommitment": status });
        assert_eq!(serde_json::to_value(output).unwrap(), expected);
    }
}
