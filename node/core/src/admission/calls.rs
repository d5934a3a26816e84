//! Admits calls by account, so that the account which overloads a node is throttled first.
//!
//! Three rules apply at the HTTP edge, before a call does any work:
//!
//! - An account that has many requests in progress must leave room for the others.
//! - An account has a limit of calls per second.
//! - While the node cannot keep up and several accounts call, all get the same bound on their work.
//!   It falls until the node keeps up, so it affects only the busiest accounts.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use raft::command::catalog::CLUSTER_ACCOUNT;
use raft::env::RateLimiter;
use tokio::time::Instant;

/// An account may be this far ahead of its rate.
const BURST: Duration = Duration::from_secs(1);
/// An account may hold at most this many request slots for each slot that is still free.
const REQUESTS_FACTOR: usize = 15;
/// A call is one unit of work, plus one unit each time that its body has this many bytes.
const WORK_BYTES: u64 = 32 << 10;
/// The bound on work does not fall below this number of units a second.
const WORK_MIN: u64 = 200;

/// Why a call is throttled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CallThrottled {
    /// The account has too many calls in progress.
    Concurrency,
    /// The account calls too often.
    Rate,
}

/// Counts and limits the calls of all accounts to this node. Clones share the state.
#[derive(Clone)]
pub(super) struct CallLimiter(Arc<Mutex<LimiterState>>);

struct LimiterState {
    /// The limits on ordinary requests and on long polls. All such arrays are indexed by
    /// `may_wait`.
    limits: [usize; 2],
    in_progress: [usize; 2],
    nodes: usize,
    accounts: BTreeMap<Arc<str>, AccountCalls>,
    work_max: Option<u64>,
    since: Instant,
}

#[derive(Default)]
struct AccountCalls {
    in_progress: [usize; 2],
    /// This node's share of the account's calls per second.
    calls_max: Option<u64>,
    calls: Rate,
    work: Rate,
}

#[derive(Default)]
struct Rate {
    limiter: RateLimiter,
    /// The units since the last period ended.
    count: u64,
}

/// A call's slot among those in progress. Dropping it releases the slot.
pub(crate) struct AccountPermit {
    calls: CallLimiter,
    account: Arc<str>,
    kind: usize,
}

impl CallLimiter {
    pub(super) fn new(requests: usize, polls: usize) -> CallLimiter {
        CallLimiter(Arc::new(Mutex::new(LimiterState {
            limits: [requests, polls],
            in_progress: [0; 2],
            nodes: 1,
            accounts: BTreeMap::new(),
            work_max: None,
            since: Instant::now(),
        })))
    }

    /// Admits a call. `calls_max` gives the rate limit, and runs only if the account is not tracked
    /// yet.
    pub(super) fn enter(
        &self,
        account: &str,
        may_wait: bool,
        body_bytes: usize,
        calls_max: impl FnOnce() -> Option<u64>,
    ) -> Result<AccountPermit, CallThrottled> {
        let mut state = self.0.lock();
        let account = if let Some((known, _)) = state.accounts.get_key_value(account) {
            known.clone()
        } else {
            drop(state);
            let caller = AccountCalls { calls_max: calls_max(), ..AccountCalls::default() };
            state = self.0.lock();
            let account = Arc::<str>::from(account);
            state.accounts.entry(account.clone()).or_insert(caller);
            account
        };
        state.admit(&account, may_wait, 1 + body_bytes as u64 / WORK_BYTES)?;
        Ok(AccountPermit { calls: self.clone(), account, kind: usize::from(may_wait) })
    }

    /// Ends a measuring period, and adjusts the bound on work. Returns the calls per second of each
    /// account that is still active.
    pub(super) fn end_period(&self, is_overloaded: bool, nodes: usize) -> Vec<(Arc<str>, u64)> {
        let mut state = self.0.lock();
        let millis = std::mem::replace(&mut state.since, Instant::now()).elapsed().as_millis();
        let per_second = |count: u64| (count * 1_000).div_ceil(millis.max(1) as u64);
        let (mut rates, mut busiest, now) = (Vec::new(), 0, Instant::now());
        state.accounts.retain(|account, caller| {
            let calls = per_second(std::mem::take(&mut caller.calls.count));
            busiest = busiest.max(per_second(std::mem::take(&mut caller.work.count)));
            let is_kept = calls > 0 || caller.in_progress != [0; 2] || caller.is_ahead(now);
            rates.extend(is_kept.then(|| (account.clone(), calls)));
            is_kept
        });
        state.nodes = nodes.max(1);
        state.work_max = match state.work_max {
            max if is_overloaded => Some(WORK_MIN.max(busiest.min(max.unwrap_or(busiest)) / 3 * 2)),
            max => max.map(|max| max + max / 8).filter(|max| *max / 2 < busiest),
        };
        rates
    }

    /// Sets this node's share of an account's calls per second.
    pub(super) fn set_rate_limit(&self, account: &str, calls_max: Option<u64>) {
        if let Some(caller) = self.0.lock().accounts.get_mut(account) {
            caller.calls_max = calls_max;
        }
    }
}

impl LimiterState {
    fn admit(&mut self, account: &str, may_wait: bool, work: u64) -> Result<(), CallThrottled> {
        let kind = usize::from(may_wait);
        // Long polls wait at their leaders, where the polls from all nodes share one such limit.
        let limit = self.limits[kind] / if may_wait { self.nodes } else { 1 };
        let free = limit.saturating_sub(self.in_progress[kind]);
        let caller = self.accounts.get_mut(account).ok_or(CallThrottled::Concurrency)?;
        let is_exempt = may_wait && account == CLUSTER_ACCOUNT;
        if !is_exempt && caller.in_progress[kind] >= free * REQUESTS_FACTOR {
            return Err(CallThrottled::Concurrency);
        }
        let now = Instant::now();
        if caller.calls_max == Some(0) || caller.is_ahead(now) {
            return Err(CallThrottled::Rate);
        }
        caller.calls.add(now, 1, caller.calls_max);
        caller.work.add(now, work, self.work_max);
        caller.in_progress[kind] += 1;
        self.in_progress[kind] += usize::from(!is_exempt);
        Ok(())
    }
}

impl AccountCalls {
    fn is_ahead(&self, now: Instant) -> bool {
        self.calls.limiter.backlog(now).max(self.work.limiter.backlog(now)) >= BURST
    }
}

impl Rate {
    fn add(&mut self, now: Instant, units: u64, per_second: Option<u64>) {
        self.count += units;
        if let Some(nanos) = per_second.and_then(|rate| (units * 1_000_000_000).checked_div(rate)) {
            self.limiter.charge(now, Duration::from_nanos(nanos));
        }
    }
}

impl Drop for AccountPermit {
    fn drop(&mut self) {
        let mut state = self.calls.0.lock();
        let is_exempt = self.kind == 1 && *self.account == *CLUSTER_ACCOUNT;
        state.in_progress[self.kind] -= usize::from(!is_exempt);
        if let Some(caller) = state.accounts.get_mut(&self.account) {
            caller.in_progress[self.kind] -= 1;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn calls() -> CallLimiter {
        CallLimiter::new(160, 480)
    }

    /// Makes 1,000 calls in one second, and returns how many were admitted.
    async fn admitted(calls: &CallLimiter, account: &str, calls_max: Option<u64>) -> usize {
        let mut admitted = 0;
        for _ in 0..1_000 {
            admitted += usize::from(calls.enter(account, false, 0, || calls_max).is_ok());
            tokio::time::advance(Duration::from_millis(1)).await;
        }
        admitted
    }

    #[tokio::test(start_paused = true)]
    async fn a_busy_account_leaves_requests_and_polls_for_others() {
        let calls = calls();
        calls.end_period(false, 3);
        for may_wait in [false, true] {
            let enter = |account| calls.enter(account, may_wait, 0, || None).ok();
            let busy = Vec::from_iter(std::iter::from_fn(|| enter("busy")).take(1_000));
            assert_eq!(busy.len(), 150);
            assert!(enter("other").is_some());
            drop(busy);
            assert!(enter("busy").is_some());
        }
    }

    #[tokio::test(start_paused = true)]
    async fn an_account_gets_its_rate_and_one_burst() {
        let calls = calls();
        assert_eq!(admitted(&calls, "limited", Some(100)).await, 200);
        assert_eq!(admitted(&calls, "limited", Some(100)).await, 100);
        assert_eq!(admitted(&calls, "suspended", Some(0)).await, 0);
    }

    #[tokio::test(start_paused = true)]
    async fn overload_throttles_only_the_busiest_account_and_ends() {
        let calls = calls();
        for _ in 0..10 {
            assert!(calls.enter("quiet", false, 0, || None).is_ok());
            admitted(&calls, "flood", None).await;
            calls.end_period(true, 1);
        }
        assert_eq!(admitted(&calls, "flood", None).await, WORK_MIN as usize);
        for _ in 0..20 {
            calls.end_period(false, 1);
            admitted(&calls, "flood", None).await;
        }
        assert_eq!(admitted(&calls, "flood", None).await, 1_000);
    }
}
