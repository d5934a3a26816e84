//! Tests that the agreed clock stamps the correct time, or none, while a minority of clocks is
//! wrong.
//!
//! Each test plays node 1 on paused tokio time. It sets the local wall clock, feeds in readings of
//! the other nodes' clocks, and checks the error of the stamp.
//!
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use super::reading::millis;
use super::*;

const NOW: u64 = 2_000_000_000_000;
const YEAR: u64 = 365 * 86_400_000;

/// A wall clock that can be set. It advances with tokio's clock, which the test controls.
struct SettableClock {
    began: Instant,
    base: AtomicU64,
}

impl Clock for SettableClock {
    fn now(&self) -> Millis {
        Millis(self.base.load(Ordering::Relaxed)).after(millis(self.began.elapsed()))
    }
}

struct Case {
    wall: Arc<SettableClock>,
    clock: Arc<AgreedClock>,
    voters: BTreeSet<NodeId>,
    learners: BTreeSet<NodeId>,
}

impl Case {
    fn new(voters: u64, base: u64) -> Case {
        let wall = Arc::new(SettableClock { began: Instant::now(), base: AtomicU64::new(base) });
        Case {
            clock: AgreedClock::new(wall.clone(), NodeId(1)),
            wall,
            voters: (1..=voters).map(NodeId).collect(),
            learners: BTreeSet::new(),
        }
    }

    /// The true time.
    fn time(&self) -> Millis {
        Millis(NOW).after(millis(self.wall.began.elapsed()))
    }

    /// Records readings with these offsets for nodes 2, 3 and so on. Then decides the time.
    fn receive_offsets(&self, offsets: &[i64]) {
        for (node, offset) in (2..).map(NodeId).zip(offsets) {
            let clock = Millis(self.time().0.saturating_add_signed(*offset));
            self.clock.record_reading(node, Instant::now(), clock);
        }
        self.decide();
    }

    fn decide(&self) {
        self.clock.decide(self.voters.clone(), self.learners.clone());
    }

    /// The error of the clock's stamp in milliseconds, or `None` if it stamps nothing.
    fn stamp_error_ms(&self) -> Option<i64> {
        let stamp = self.clock.stamp()?;
        Some(stamp.0 as i64 - self.time().0 as i64)
    }
}

async fn advance_seconds(seconds: u64) {
    tokio::time::advance(Duration::from_secs(seconds)).await;
}

#[tokio::test(start_paused = true)]
async fn a_clock_that_is_right_is_used_as_it_is() {
    let case = Case::new(3, NOW + 300);
    case.receive_offsets(&[-200, 100]);
    assert_eq!(case.stamp_error_ms(), Some(300));
    assert_eq!(case.clock.status().offset_ms, Some(200));
    advance_seconds(100).await;
    assert_eq!(case.stamp_error_ms(), Some(300));
}

#[tokio::test(start_paused = true)]
async fn a_jump_of_the_own_clock_is_rejected_at_once() {
    for jump in [YEAR as i64, -(YEAR as i64), 1_500, -1_500] {
        let case = Case::new(3, NOW);
        case.receive_offsets(&[0, 0]);
        case.wall.base.store(NOW.saturating_add_signed(jump), Ordering::Relaxed);
        assert_eq!(case.stamp_error_ms(), Some(0), "before anybody is asked again");
        advance_seconds(1).await;
        case.receive_offsets(&[0, 0]);
        assert_eq!(case.stamp_error_ms(), Some(0));
        assert_eq!(case.clock.status().offset_ms, Some(jump));
        assert!(case.clock.status().is_off());
    }
}

#[tokio::test(start_paused = true)]
async fn a_node_that_starts_with_a_wrong_clock_stamps_nothing_before_a_majority_is_heard() {
    let case = Case::new(3, NOW + YEAR);
    case.receive_offsets(&[]);
    assert_eq!(case.stamp_error_ms(), None);
    assert_eq!(case.clock.now(), Millis(0), "nothing is due");
    // With one clock against another, the node cannot know which is right.
    case.receive_offsets(&[0]);
    assert_eq!(case.stamp_error_ms(), None);
    assert!(!case.clock.status().agreed);
    case.receive_offsets(&[0, 20]);
    assert_eq!(case.stamp_error_ms(), Some(20));
}

#[tokio::test(start_paused = true)]
async fn all_nodes_of_a_cluster_start_and_two_of_three_are_enough_if_they_agree() {
    let case = Case::new(3, NOW);
    case.receive_offsets(&[]);
    assert_eq!(case.stamp_error_ms(), None);
    case.receive_offsets(&[700]);
    assert_eq!(case.stamp_error_ms(), Some(0));
}

#[tokio::test(start_paused = true)]
async fn what_was_agreed_goes_on_while_too_few_are_heard_or_they_contradict() {
    let case = Case::new(3, NOW);
    case.receive_offsets(&[0, 0]);
    advance_seconds(3_600).await;
    // No other node answers, and the local clock jumps.
    case.wall.base.store(NOW + YEAR, Ordering::Relaxed);
    case.receive_offsets(&[]);
    assert_eq!(case.stamp_error_ms(), Some(0));
    assert!(!case.clock.status().agreed);
    // One node answers, and contradicts the local clock.
    case.receive_offsets(&[0]);
    assert_eq!(case.stamp_error_ms(), Some(0));
    // The local clock is right again, and the other clock is a year behind.
    case.wall.base.store(NOW, Ordering::Relaxed);
    advance_seconds(20).await;
    case.receive_offsets(&[-(YEAR as i64)]);
    assert_eq!(case.stamp_error_ms(), Some(0));
    case.receive_offsets(&[-(YEAR as i64), 0]);
    assert!(case.clock.status().agreed);
}

#[tokio::test(start_paused = true)]
async fn when_all_clocks_are_set_forward_the_time_follows() {
    // This happens after all machines were suspended, which stops their monotonic clocks.
    let case = Case::new(3, NOW);
    case.receive_offsets(&[0, 0]);
    case.wall.base.store(NOW + 600_000, Ordering::Relaxed);
    advance_seconds(1).await;
    case.receive_offsets(&[600_000, 600_000]);
    assert_eq!(case.stamp_error_ms(), Some(600_000));
    assert!(!case.clock.status().is_off());
}

/// Records a reading of node 3 with this offset, and none of node 2. Then decides the time.
fn receive_only_from_third(case: &Case, offset: u64) {
    let clock = case.time().after(Millis(offset));
    case.clock.record_reading(NodeId(3), Instant::now(), clock);
    case.decide();
}

#[tokio::test(start_paused = true)]
async fn two_clocks_that_were_wrong_one_after_the_other_are_no_majority() {
    let year = YEAR as i64;
    let case = Case::new(3, NOW);
    for _ in 0..20 {
        case.receive_offsets(&[0, 0]);
        advance_seconds(1).await;
    }
    case.receive_offsets(&[year, 0]);
    // Node 2's clock is right again, but node 2 does not answer. Node 3's clock jumps even farther.
    for _ in 0..30 {
        advance_seconds(1).await;
        receive_only_from_third(&case, 3 * YEAR);
        assert_eq!(case.stamp_error_ms(), Some(0));
    }
    // Node 2 answers again.
    for _ in 0..30 {
        advance_seconds(1).await;
        case.receive_offsets(&[0, 3 * year]);
        assert_eq!(case.stamp_error_ms(), Some(0));
    }
}

#[tokio::test(start_paused = true)]
async fn nor_are_they_for_a_node_that_has_just_started() {
    let year = YEAR as i64;
    let case = Case::new(3, NOW);
    case.receive_offsets(&[year]);
    for _ in 0..30 {
        advance_seconds(1).await;
        receive_only_from_third(&case, 2 * YEAR);
        assert_eq!(case.stamp_error_ms(), None);
    }
    case.receive_offsets(&[0, 2 * year]);
    assert_eq!(case.stamp_error_ms(), Some(0));
}

#[tokio::test(start_paused = true)]
async fn nor_are_they_when_voters_are_added() {
    let year = YEAR as i64;
    let mut case = Case::new(3, NOW);
    case.receive_offsets(&[0, 0]);
    advance_seconds(1).await;
    case.receive_offsets(&[year, 0]);
    advance_seconds(1).await;
    case.voters = (1..=5).map(NodeId).collect();
    for (node, years) in [(3, 0), (4, 2), (5, 3)] {
        let clock = case.time().after(Millis(years * YEAR));
        case.clock.record_reading(NodeId(node), Instant::now(), clock);
    }
    case.decide();
    assert_eq!(case.stamp_error_ms(), Some(0));
}

#[tokio::test(start_paused = true)]
async fn nor_are_they_when_votes_have_left_nodes_that_are_away() {
    let year = YEAR as i64;
    let mut case = Case::new(5, NOW);
    case.receive_offsets(&[0, 0, 0, 0]);
    case.learners = case.voters.split_off(&NodeId(4));
    for _ in 0..100 {
        advance_seconds(1).await;
        case.receive_offsets(&[year, year]);
        assert_eq!(case.stamp_error_ms(), Some(0));
    }
}

#[tokio::test(start_paused = true)]
async fn a_node_that_starts_takes_over_the_time_of_one_that_knows_it() {
    let case = Case::new(3, NOW + YEAR);
    case.receive_offsets(&[0]);
    assert_eq!(case.stamp_error_ms(), None, "one clock against one");
    case.clock.adopt(Instant::now(), case.time());
    assert_eq!(case.stamp_error_ms(), Some(0));
    // A node that knows the time ignores later reports.
    case.clock.adopt(Instant::now(), case.time().after(Millis(YEAR)));
    assert_eq!(case.stamp_error_ms(), Some(0));
}

#[tokio::test(start_paused = true)]
async fn a_cluster_that_starts_without_most_of_its_nodes_has_a_time_after_a_minute() {
    let mut case = Case::new(7, NOW);
    case.learners = case.voters.split_off(&NodeId(4));
    for _ in 0..60 {
        case.receive_offsets(&[0]);
        assert_eq!(case.stamp_error_ms(), None);
        advance_seconds(1).await;
    }
    case.receive_offsets(&[0]);
    assert_eq!(case.stamp_error_ms(), Some(0));
}

#[tokio::test(start_paused = true)]
async fn a_clock_that_is_some_seconds_off_counts_no_more_when_another_node_dies() {
    let case = Case::new(3, NOW + 25_000);
    case.receive_offsets(&[0, 0]);
    assert_eq!(case.stamp_error_ms(), Some(0));
    for _ in 0..30 {
        advance_seconds(1).await;
        case.receive_offsets(&[0]);
        assert_eq!(case.stamp_error_ms(), Some(0));
    }
}

#[tokio::test(start_paused = true)]
async fn a_node_alone_takes_its_clock_as_it_is_at_the_start_and_rejects_jumps() {
    let case = Case::new(1, NOW);
    case.receive_offsets(&[]);
    assert_eq!(case.stamp_error_ms(), Some(0));
    // Slow corrections are followed.
    for step in 1..10 {
        case.wall.base.store(NOW + 500 * step, Ordering::Relaxed);
        advance_seconds(1).await;
        case.receive_offsets(&[]);
    }
    assert_eq!(case.stamp_error_ms(), Some(4_500));
    case.wall.base.store(NOW + YEAR, Ordering::Relaxed);
    case.receive_offsets(&[]);
    advance_seconds(100_000).await;
    case.receive_offsets(&[]);
    assert_eq!(case.stamp_error_ms(), Some(4_500));
    assert!(case.clock.status().is_off());
}
