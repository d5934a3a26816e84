//! Reports abnormal ends of a run as violations.

use std::any::Any;
use std::time::Duration;

use super::panics;
use crate::rules::Violation;

/// The simulation did not come to its end, and this was under way; or a workload failed.
pub(super) fn from_error(error: String, in_flight: &str, at: Duration) -> Violation {
    // The words of turmoil.
    if error.starts_with("Ran for duration") {
        let description = format!("not at its end in time:{in_flight}");
        return Violation::of_steps("comes to an end", description, at);
    }
    Violation::of_steps("workloads succeed", error, at)
}

/// Somebody panicked on this thread.
pub(super) fn from_panic(panic: &(dyn Any + Send), at: Duration) -> Violation {
    match panics::first() {
        Some((place, text)) => Violation::of_steps(&format!("no panic at {place}"), text, at),
        None => Violation::of_steps("no panic", panics::message_of(panic), at),
    }
}

/// Simulated time stood still.
pub(super) fn from_stall(timeout: Duration, at: Duration) -> Violation {
    let description =
        format!("simulated time has stood still at {at:?} for {timeout:?} of wall time");
    Violation::of_steps("time goes on", description, at)
}
