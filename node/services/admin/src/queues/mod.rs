//! Reads of queues that change nothing: peeks, summaries of dead letters, and diagnoses.

use api_wire::types::MessageId;

mod diagnose;
mod facts;
mod function_errors;
mod peek;
mod read;
mod report;
mod scan;
mod verdicts;

pub(crate) use diagnose::{AskReport, diagnose_queue};
pub(crate) use facts::{QueueFacts, is_only_slow};
pub(crate) use peek::{peek, summarize_dead_letters};
pub(crate) use read::{PeekRead, WakeReplica};
pub(crate) use report::{QueueReport, report};
pub(crate) use verdicts::{counted, no_majority_of, span, verdicts};

/// The text of a stored message id. Empty if the id was not read.
fn message_id(stored: &[u8]) -> String {
    let id = stored.try_into().map(|id| MessageId(id).to_string());
    id.unwrap_or_default()
}
