//! How each function's last invocations through this node ended, for the map of an account.

use std::collections::BTreeMap;

use api_wire::foreign::excerpt;
use raft::command::catalog::ResourceKey;
use serde::{Deserialize, Serialize};

use super::InvokeOutcome;

/// A node forgets all functions when it knows this many. Their next invocations bring them back.
const FUNCTIONS_MAX: usize = 20_000;
/// A larger error is not parsed.
const PARSED_BYTES_MAX: usize = 64 << 10;

/// A function's last success and last failure. Nodes exchange it as JSON.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct LastInvocations {
    /// 0 if there was none.
    pub succeeded_ms: u64,
    /// The time and the start of the error, which may quote an event.
    pub failed: Option<(u64, String)>,
}

#[derive(Default)]
pub(super) struct RecentInvocations(pub(super) BTreeMap<ResourceKey, LastInvocations>);

impl RecentInvocations {
    /// `error` is `None` after a success.
    pub(super) fn note(&mut self, function: &ResourceKey, error: Option<String>, now_ms: u64) {
        let last = match self.0.get_mut(function) {
            Some(last) => last,
            None => {
                if self.0.len() >= FUNCTIONS_MAX {
                    self.0.clear();
                }
                self.0.entry(function.clone()).or_default()
            }
        };
        match error {
            Some(error) => last.failed = Some((now_ms, error)),
            None => last.succeeded_ms = now_ms,
        }
    }
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Thrown {
    error_type: String,
    error_message: String,
}

/// One line, such as `KeyError: 'total'`.
pub(super) fn error_of(outcome: &InvokeOutcome) -> String {
    let thrown = match outcome {
        InvokeOutcome::Failed(ran) if ran.payload.len() <= PARSED_BYTES_MAX => {
            serde_json::from_slice::<Thrown>(&ran.payload).ok()
        }
        _ => None,
    };
    match thrown {
        Some(thrown) => excerpt(&format!("{}: {}", thrown.error_type, thrown.error_message)),
        None => excerpt(&outcome.to_string()),
    }
}
