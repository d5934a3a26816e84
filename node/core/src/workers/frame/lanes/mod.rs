//! Limits and back-off for each target outside the cluster, such as an HTTP endpoint or a function.
//!
//! One slow or dead target must not use up a worker's capacity. So each target has a *lane*, which
//! counts its messages and calls. A message enters the lane when the worker takes it from its
//! queue, and then waits for a [`CallPermit`]. The worker takes no messages for a
//! [busy](Lanes::busy) lane.
//!
//! A target that has failed many times in a row is *down*. It gets one call at a time, the probe,
//! with growing pauses in between. Its messages stay in their queue, so the size of its backlog
//! costs nothing. The worker derives their attempt counts from the length of the [`TargetOutage`].

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use raft::env::{Backoff, RateLimiter};
use tokio::sync::Notify;
use tokio::time::Instant;

use super::after;

/// The most calls that a lane makes at a time.
pub const CALLS_MAX: usize = 32;
/// A target that has not answered for this long is slow. A lane is also busy if its rate would keep
/// a message waiting for longer.
const SLOW: Duration = Duration::from_secs(1);
/// The number of consecutive failures after which a target is down.
const FAILURES_MAX: u32 = 10;
/// The pause before the first probe. It doubles with each probe that fails.
const PAUSE_MIN: Duration = Duration::from_secs(1);
/// The most lanes that are reported as busy only because they wait for a probe. Every command that
/// takes messages lists them. Messages of further lanes are taken and put back without a call.
const PAUSED_MAX: usize = 256;
/// An idle lane is forgotten when nothing has failed for this long.
const FORGET_AFTER: Duration = Duration::from_secs(60);

/// The limits on calls to one target.
#[derive(Clone, Copy)]
pub struct LaneLimits {
    /// Concurrent calls.
    pub calls_max: usize,
    /// Calls per second.
    pub per_second_max: Option<u32>,
    /// The longest pause between probes.
    pub pause_max: Duration,
}

/// A series of failed calls without a success in between.
#[derive(Clone, Debug)]
pub struct TargetOutage {
    /// When the first call failed.
    pub first: Instant,
    /// When the latest call failed.
    pub last: Instant,
    /// Why the latest call failed.
    pub reason: String,
    /// When the next probe is due.
    pub next_probe: Instant,
}

/// Why a message gets no call.
#[derive(Debug)]
pub enum CallDenied {
    /// The target is at its limit of calls. The message may be retried after this time.
    Busy(Duration),
    /// The target is down.
    Down(TargetOutage),
}

/// The lanes of one group, by the name of their target.
#[derive(Default)]
pub struct Lanes(Mutex<BTreeMap<String, Arc<Lane>>>);

#[derive(Default)]
struct Lane {
    state: Mutex<State>,
    call_ended: Notify,
}

#[derive(Default)]
struct State {
    /// Messages that have entered, with or without a call.
    messages: usize,
    calls: usize,
    calls_max: Option<usize>,
    /// When the target last answered, or when its running calls began if that is later.
    silent_since: Option<Instant>,
    /// The target gets no call while this has a backlog.
    rate: RateLimiter,
    failures: u32,
    outage: Option<TargetOutage>,
    pause: Duration,
    /// Messages that got no call because the target was down: a measure of its backlog.
    denied: u64,
    /// See [`LaneTicket::set_draining`].
    is_draining: bool,
}

/// Counts a message as being in a lane, until it is dropped.
pub struct LaneTicket(Arc<Lane>);

/// The permission for one call, until it is dropped.
pub struct CallPermit<'a> {
    lane: &'a Lane,
    pause_max: Duration,
    is_probe: bool,
}

impl Lanes {
    /// The targets for which the worker must not take messages now. `is_crowded` means that the
    /// worker is short of capacity, which is then reserved for targets that answer promptly.
    pub fn busy(&self, now: Instant, is_crowded: bool) -> Vec<String> {
        let (mut busy, mut paused) = (Vec::new(), Vec::new());
        self.0.lock().retain(|name, lane| {
            let state = lane.state.lock();
            if state.is_busy(now, is_crowded) {
                busy.push(name.clone());
            } else if state.is_paused(now) {
                paused.push((Reverse(state.denied), name.clone()));
            }
            state.is_remembered(now)
        });
        paused.sort_unstable();
        busy.extend(paused.into_iter().take(PAUSED_MAX).map(|(_, name)| name));
        busy
    }

    /// Adds a message to its target's lane.
    pub fn enter(&self, target: &str) -> LaneTicket {
        let mut lanes = self.0.lock();
        let lane = lanes.entry(target.to_owned()).or_default().clone();
        lane.state.lock().messages += 1;
        LaneTicket(lane)
    }

    /// Forgets idle lanes. Returns whether none is left.
    pub fn forget_idle(&self, now: Instant) -> bool {
        let mut lanes = self.0.lock();
        lanes.retain(|_, lane| lane.state.lock().is_remembered(now));
        lanes.is_empty()
    }
}

impl LaneTicket {
    /// Waits until the target may be called.
    ///
    /// # Errors
    /// If no call is possible before `deadline`, or the target is down and no probe is due.
    pub async fn call(
        &self,
        limits: LaneLimits,
        deadline: Instant,
    ) -> Result<CallPermit<'_>, CallDenied> {
        let (lane, now) = (&*self.0, Instant::now());
        let start = lane.state.lock().next_start(now, limits.per_second_max);
        if start > deadline {
            return Err(CallDenied::Busy(start.duration_since(now)));
        }
        if start > now {
            tokio::time::sleep_until(start).await;
        }
        loop {
            let call_ended = lane.call_ended.notified();
            let wait = lane.state.lock().begin_call(limits.calls_max, deadline)?;
            let Some(until) = wait else {
                return Ok(CallPermit {
                    lane,
                    pause_max: limits.pause_max,
                    is_probe: self.outage().is_some(),
                });
            };
            // After a wake or a timeout, the loop checks the state again.
            let _ = tokio::time::timeout_at(until, call_ended).await;
        }
    }

    /// The outage, if the target is down.
    pub fn outage(&self) -> Option<TargetOutage> {
        self.0.state.lock().down().cloned()
    }

    /// Reports whether this message has used up its attempts. If so, the next oldest may have too.
    /// The lane of a target that is down then keeps taking messages until one has attempts left.
    pub fn set_draining(&self, is_exhausted: bool) {
        let mut state = self.0.state.lock();
        state.is_draining = is_exhausted && state.down().is_some();
    }
}

impl Drop for LaneTicket {
    fn drop(&mut self) {
        self.0.state.lock().messages -= 1;
    }
}

impl CallPermit<'_> {
    /// Records that the target answered, even if it rejected the message. This ends any outage.
    pub fn answered(self) {
        let mut state = self.lane.state.lock();
        (state.failures, state.outage, state.pause) = (0, None, Duration::ZERO);
        (state.is_draining, state.silent_since) = (false, Some(Instant::now()));
    }

    /// Records a failed call, and blocks further calls for `retry_after`. Returns whether this
    /// failure is the first of a series.
    pub fn failed(self, reason: &str, retry_after: Duration) -> bool {
        let (mut state, now) = (self.lane.state.lock(), Instant::now());
        let backoff = Backoff::new(PAUSE_MIN, self.pause_max);
        state.pause =
            if self.is_probe { backoff.next(state.pause) } else { backoff.clamp(state.pause) };
        state.failures = state.failures.saturating_add(1);
        state.rate.hold(now, retry_after);
        state.outage = Some(TargetOutage {
            first: state.outage.as_ref().map_or(now, |outage| outage.first),
            last: now,
            reason: reason.to_owned(),
            next_probe: after(now, state.pause),
        });
        state.failures == 1
    }
}

impl Drop for CallPermit<'_> {
    fn drop(&mut self) {
        self.lane.state.lock().calls -= 1;
        self.lane.call_ended.notify_waiters();
    }
}

impl State {
    fn down(&self) -> Option<&TargetOutage> {
        self.outage.as_ref().filter(|_| self.failures >= FAILURES_MAX)
    }

    /// Reserves the next start of a call that the rate allows.
    fn next_start(&mut self, now: Instant, per_second_max: Option<u32>) -> Instant {
        let start = after(now, self.rate.backlog(now));
        if let Some(gap) = per_second_max.and_then(|n| Duration::from_secs(1).checked_div(n)) {
            self.rate.charge(now, gap);
        }
        start
    }

    /// Starts a call and returns `None`, or returns a deadline for waiting until another call ends.
    fn begin_call(&mut self, max: usize, deadline: Instant) -> Result<Option<Instant>, CallDenied> {
        let now = Instant::now();
        self.calls_max = Some(max);
        match self.down().cloned() {
            Some(outage) if self.calls > 0 || now < outage.next_probe => {
                // A probe that succeeds promptly lets the waiting messages through.
                let running = self.silent_since.filter(|_| self.calls > 0);
                if let Some(until) = running.map(|since| after(since, SLOW))
                    && now < until
                {
                    return Ok(Some(until));
                }
                self.denied += 1;
                Err(CallDenied::Down(outage))
            }
            None if self.calls >= max && now < deadline => Ok(Some(deadline)),
            None if self.calls >= max => Err(CallDenied::Busy(SLOW)),
            _ => {
                if self.calls == 0 {
                    self.silent_since = Some(now);
                }
                self.calls += 1;
                Ok(None)
            }
        }
    }

    fn is_busy(&self, now: Instant, is_crowded: bool) -> bool {
        let is_silent = |since| now.duration_since(since) >= SLOW;
        let is_slow = self.calls > 0 && self.silent_since.is_some_and(is_silent);
        let messages_max = if self.is_draining {
            CALLS_MAX
        } else if self.down().is_some() || (is_crowded && (is_slow || self.failures > 0)) {
            1
        } else {
            let calls_max = self.calls_max.unwrap_or(CALLS_MAX);
            if is_crowded { calls_max.min(2) } else { calls_max }
        };
        self.messages >= messages_max || self.rate.backlog(now) > SLOW
    }

    fn is_paused(&self, now: Instant) -> bool {
        !self.is_draining && self.down().is_some_and(|outage| now < outage.next_probe)
    }

    fn is_remembered(&self, now: Instant) -> bool {
        let is_recent = |outage: &TargetOutage| now.duration_since(outage.last) < FORGET_AFTER;
        self.messages > 0
            || !self.rate.backlog(now).is_zero()
            || self.outage.as_ref().is_some_and(is_recent)
    }
}

#[cfg(test)]
mod tests;
