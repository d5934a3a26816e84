//! The settings of an account. AWS bills by them; here they are kept and shown.

use api_wire::timestamp::Timestamp;
use serde::{Deserialize, Serialize};

use super::choices::choices;

choices! {
    /// Whether an account has committed itself to a least throughput.
    pub CommitmentStatus {
        /// It has.
        Enabled = "ENABLED",
        /// It has not.
        Disabled = "DISABLED",
    }
}

/// An account's commitment to a least throughput.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Commitment {
    /// Whether it has one.
    pub status: CommitmentStatus,
    /// Since when, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub started_at: Option<Timestamp>,
    /// Until when it had one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended_at: Option<Timestamp>,
}

/// The settings as replies have them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct AccountSettings {
    /// The commitment.
    pub minimum_throughput_billing_commitment: Commitment,
}

/// A commitment as requests have it.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct CommitmentWire {
    pub(super) status: Option<String>,
}
