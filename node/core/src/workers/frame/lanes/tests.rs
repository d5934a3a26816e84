//! Tests the lanes' rate and concurrency limits, the probing of targets that are down, and which
//! lanes are reported as busy. Paused tokio time makes the pauses exact.
//!
use futures::FutureExt;

use super::*;

const LIMITS: LaneLimits =
    LaneLimits { calls_max: CALLS_MAX, per_second_max: None, pause_max: Duration::from_secs(4) };
const NONE: [&str; 0] = [];

fn seconds(count: u64) -> Duration {
    Duration::from_secs(count)
}

async fn call(ticket: &LaneTicket) -> Result<CallPermit<'_>, CallDenied> {
    ticket.call(LIMITS, Instant::now() + seconds(12)).await
}

async fn bring_down(lanes: &Lanes, target: &str) {
    let ticket = lanes.enter(target);
    for _ in 0..FAILURES_MAX {
        assert!(ticket.outage().is_none());
        call(&ticket).await.unwrap().failed("no", Duration::ZERO);
    }
}

fn busy(lanes: &Lanes) -> Vec<String> {
    lanes.busy(Instant::now(), false)
}

#[tokio::test(start_paused = true)]
async fn a_throttled_target_gets_its_calls_one_after_the_other() {
    let (lanes, begin) = (Lanes::default(), Instant::now());
    let limits = LaneLimits { per_second_max: Some(2), ..LIMITS };
    let ticket = lanes.enter("a");
    for expected_ms in [0, 500, 1_000] {
        ticket.call(limits, begin + seconds(1)).await.unwrap().answered();
        assert_eq!(begin.elapsed().as_millis(), expected_ms);
    }
    assert_eq!(busy(&lanes), NONE);
    for _ in 0..2 {
        let denied = ticket.call(limits, begin + seconds(1)).await;
        assert!(matches!(denied, Err(CallDenied::Busy(_))));
    }
    assert_eq!(busy(&lanes), ["a"]);
}

#[tokio::test(start_paused = true)]
async fn a_target_gets_no_more_calls_at_a_time_than_its_limit() {
    let (lanes, deadline) = (Lanes::default(), Instant::now() + seconds(12));
    let limits = LaneLimits { calls_max: 1, ..LIMITS };
    let tickets = [lanes.enter("a"), lanes.enter("a"), lanes.enter("a")];
    let first = tickets[0].call(limits, deadline).await.unwrap();
    assert_eq!(busy(&lanes), ["a"]);
    let mut second = tickets[1].call(limits, deadline).boxed();
    assert!((&mut second).now_or_never().is_none());
    first.answered();
    let _second = second.await.unwrap();
    assert!(matches!(tickets[2].call(limits, deadline).await, Err(CallDenied::Busy(_))));
}

#[tokio::test(start_paused = true)]
async fn scarce_room_is_kept_for_targets_that_answer() {
    let lanes = Lanes::default();
    let (hung, healthy) = (lanes.enter("hung"), lanes.enter("healthy"));
    let _hung = call(&hung).await.unwrap();
    tokio::time::sleep(SLOW).await;
    let _healthy = call(&healthy).await.unwrap();
    let mut many: Vec<LaneTicket> = (0..CALLS_MAX).map(|_| lanes.enter("many")).collect();
    assert_eq!(busy(&lanes), ["many"]);
    many.truncate(2);
    assert_eq!(busy(&lanes), NONE);
    assert_eq!(lanes.busy(Instant::now(), true), ["hung", "many"]);
}

#[tokio::test(start_paused = true)]
async fn a_target_that_is_down_is_probed_with_growing_pauses_until_it_answers() {
    let lanes = Lanes::default();
    bring_down(&lanes, "a").await;
    for pause in [1, 2, 4, 4] {
        tokio::time::sleep(seconds(pause) - Duration::from_millis(10)).await;
        assert_eq!(busy(&lanes), ["a"]);
        assert!(matches!(call(&lanes.enter("a")).await, Err(CallDenied::Down(_))));
        tokio::time::sleep(Duration::from_millis(10)).await;
        assert_eq!(busy(&lanes), NONE);
        call(&lanes.enter("a")).await.unwrap().failed("no", Duration::ZERO);
    }
    let (probe, next) = (lanes.enter("a"), lanes.enter("a"));
    let outage = probe.outage().unwrap();
    assert_eq!(outage.last - outage.first, seconds(11));
    tokio::time::sleep_until(outage.next_probe).await;
    let probe = call(&probe).await.unwrap();
    let mut next = call(&next).boxed();
    assert!((&mut next).now_or_never().is_none(), "it waits for the probe");
    probe.answered();
    assert!(next.await.is_ok());
}

#[tokio::test(start_paused = true)]
async fn a_lane_takes_messages_while_they_are_exhausted() {
    let lanes = Lanes::default();
    bring_down(&lanes, "a").await;
    lanes.enter("a").set_draining(true);
    assert_eq!(busy(&lanes), NONE);
    lanes.enter("a").set_draining(false);
    assert_eq!(busy(&lanes), ["a"]);
    assert!(!lanes.forget_idle(Instant::now()));
    assert!(lanes.forget_idle(Instant::now() + FORGET_AFTER));
}

#[tokio::test(start_paused = true)]
async fn of_many_targets_that_are_down_those_with_a_backlog_are_passed_over() {
    let lanes = Lanes::default();
    for number in 0..2 * PAUSED_MAX {
        bring_down(&lanes, &number.to_string()).await;
    }
    bring_down(&lanes, "with a backlog").await;
    assert!(call(&lanes.enter("with a backlog")).await.is_err());
    let busy = busy(&lanes);
    assert_eq!((busy.len(), busy[0].as_str()), (PAUSED_MAX, "with a backlog"));
}
