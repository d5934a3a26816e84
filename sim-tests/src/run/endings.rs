//! Reports abnormal ends of a run as violations.

use std::any::Any;
use std::time::Duration;

use super::panics;
use crate::rules::Violation;

/// The simulation did not come to its end, and this was under way; or a workload failed.
pub(super) fn of_error(error: String, under_way: &str, at: Duration) -> Violation {
    // The words of turmoil.
    if error.starts_with("Ran for duration") {
        let what = format!("not at its end in time:{under_way}");
        return Violation::of_steps("comes to an end", what, at);
    }
    Violation::of_steps("workloads succeed", error, at)
}

/// Somebody panicked on this thread.
pub(super) fn of_panic(panic: &(dyn Any + Send), at: Duration) -> Violation {
    match panics::first() {
        Some((place, text)) => Violation::of_steps(&format!("no panic at {place}"), text, at),
        None => Violation::of_steps("no panic", panics::text_of(panic), at),
    }
}

/// Simulated time stood still.
pub(super) fn of_standstill(timeout: Duration, at: Duration) -> Violation {
    let what = format!("simulated time has stood still at {at:?} for {timeout:?} of wall time");
    Violation::of_steps("time goes on", what, at)
}
