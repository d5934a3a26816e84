//! Lets the planner skip passes, because each pass reads all groups.

use std::time::Duration;

use tokio::time::Instant;

use crate::placement::plan::PlanNode;

/// A pass over many groups is slow. While no group moves, the pause is this multiple of its
/// duration.
const PAUSE_FACTOR: u32 = 300;
/// The longest pause. A stall during one pass must not stop the planner for minutes.
const PAUSE_MAX: Duration = Duration::from_secs(30);

/// The inputs of a plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct PlanInputs {
    pub(super) nodes: Vec<PlanNode>,
    /// The catalog's version.
    pub(super) version: u64,
    /// See [`PlacementSurvey::resized`](crate::placement::survey::PlacementSurvey::resized).
    pub(super) resized: u64,
}

/// The idle period after a pass that found nothing to move.
pub(super) struct IdleCheck {
    inputs: PlanInputs,
    pause_end: Instant,
    /// Whether the pass knew all sizes, and found no missing node or stuck group. If so, time alone
    /// changes nothing.
    is_final: bool,
}

impl IdleCheck {
    /// Starts the idle period after a pass that lasted `took`.
    pub(super) fn begin(inputs: PlanInputs, took: Duration, is_final: bool) -> IdleCheck {
        IdleCheck {
            inputs,
            pause_end: Instant::now() + took.saturating_mul(PAUSE_FACTOR).min(PAUSE_MAX),
            is_final,
        }
    }

    /// Whether the planner can stay idle. A node change ends the period immediately, and other
    /// changes end it after the pause.
    pub(super) fn can_stay_idle(&self, inputs: &PlanInputs) -> bool {
        let is_pause = Instant::now() < self.pause_end && self.inputs.nodes == inputs.nodes;
        is_pause || (self.is_final && self.inputs == *inputs)
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::advance;

    use super::*;

    const PASS_DURATION: Duration = Duration::from_millis(10);

    fn inputs(is_reachable: bool, version: u64, resized: u64) -> PlanInputs {
        let node = PlanNode {
            id: 1,
            zone: String::new(),
            is_open: true,
            is_reachable,
            free: raft::group::FreeSpace::UNKNOWN,
        };
        PlanInputs { nodes: vec![node], version, resized }
    }

    #[tokio::test(start_paused = true)]
    async fn the_planner_rests_until_something_changes() {
        let rest = IdleCheck::begin(inputs(true, 1, 1), PASS_DURATION, true);
        assert!(rest.can_stay_idle(&inputs(true, 2, 2)));
        assert!(!rest.can_stay_idle(&inputs(false, 1, 1)), "a node is gone");
        advance(PASS_DURATION * PAUSE_FACTOR).await;
        assert!(rest.can_stay_idle(&inputs(true, 1, 1)));
        assert!(!rest.can_stay_idle(&inputs(true, 2, 1)));
        assert!(!rest.can_stay_idle(&inputs(true, 1, 2)));
    }

    #[tokio::test(start_paused = true)]
    async fn a_look_that_stalled_is_followed_by_a_bounded_pause() {
        let rest = IdleCheck::begin(inputs(true, 1, 1), Duration::from_secs(5), false);
        advance(PAUSE_MAX - PASS_DURATION).await;
        assert!(rest.can_stay_idle(&inputs(true, 1, 1)));
        advance(PASS_DURATION).await;
        assert!(!rest.can_stay_idle(&inputs(true, 1, 1)));
    }
}
