//! Which runners can serve a function, and what they should keep free for it.

use std::collections::BTreeMap;
use std::time::Duration;

use api_lambda::room::{CapacityClaims, ConcurrencyReservation, InvocationDemand, grant};
use api_lambda::runner::{REFRESH, family};
use tokio::time::Instant;

use super::{InvocationScheduler, Runner};
use crate::function::ResolvedFunction;
use crate::invoker::START_WAIT;
use crate::partitions::hash;

/// How long a throttled function keeps its place. A poller tries again within about a second.
const CLAIM_TTL: Duration = Duration::from_secs(3);

/// A function's claim between a throttle and its next attempt.
pub(super) struct ThrottledClaim {
    needs: RunnerRequirements,
    pub(super) since: Instant,
    pub(super) until: Instant,
}

/// What a function's version needs of a runner.
#[derive(Clone)]
pub(crate) struct RunnerRequirements {
    /// Such as `python3.12`.
    pub(crate) runtime: String,
    pub(crate) demand: InvocationDemand,
}

/// Why no runner can serve a function.
pub(crate) struct UnservedReason {
    /// It says what to do.
    pub(crate) reason: String,
    /// Whether a connected runner is unfit. Otherwise one may just be starting.
    pub(crate) is_definite: bool,
}

impl RunnerRequirements {
    pub(crate) fn of(found: &ResolvedFunction, is_awaited: bool) -> RunnerRequirements {
        let config = &found.version.config;
        let demand = InvocationDemand {
            account: found.name.key.account.clone(),
            function: found.name.unqualified_arn(),
            memory_mb: config.memory_mb,
            is_awaited,
        };
        RunnerRequirements { runtime: config.runtime.clone(), demand }
    }
}

impl<T> InvocationScheduler<T> {
    /// Checks that a runner can serve a function, now or when it has room.
    pub(crate) fn check(&self, needs: &RunnerRequirements) -> Result<(), UnservedReason> {
        if self.runners.values().any(|runner| runner.can_serve(needs)) {
            return Ok(());
        }
        let (family, wanted_mb) = (family(&needs.runtime), needs.demand.memory_mb);
        let account = &needs.demand.account;
        let own = || self.runners.values().filter(|runner| runner.poll.serves(account));
        let too_small = own().filter(|runner| runner.has_language(needs));
        let largest_mb = too_small.map(|runner| runner.poll.room.total.memory_mb).max();
        let advice = own().find_map(|runner| runner.poll.missing.get(family));
        let reason = match (largest_mb, advice) {
            (Some(largest_mb), _) => format!(
                "its MemorySize is {wanted_mb} MB, but the largest runner for {family} has \
                 {largest_mb} MB; lower MemorySize, or start a runner with more memory"
            ),
            (None, Some(advice)) => format!("no runner has the runtime {family}: {advice}"),
            (None, None) if !self.runners.is_empty() && own().next().is_none() => {
                format!("no runner serves the account {account}; add it to a runner's --accounts")
            }
            (None, None) => format!(
                "no runner for {family} is connected; start one with `millrace functions run`"
            ),
        };
        Err(UnservedReason { reason, is_definite: largest_mb.is_some() || advice.is_some() })
    }

    /// The ids of the runners that get a function's invocations. Other versions of its language
    /// count only if no runner has the exact one, because native modules may fail there.
    pub(super) fn eligible(&self, needs: &RunnerRequirements) -> Vec<&String> {
        let mut able = Vec::from_iter(self.runners.values().filter(|one| one.can_serve(needs)));
        if able.iter().any(|runner| runner.poll.runtimes.contains(&needs.runtime)) {
            able.retain(|runner| runner.poll.runtimes.contains(&needs.runtime));
        }
        able.into_iter().map(|runner| &runner.poll.runner).collect()
    }

    /// Sets the reserved concurrency of all functions.
    pub(crate) fn reserve(&mut self, reserved: Vec<(RunnerRequirements, u32)>) {
        self.reserved = Some(reserved);
        self.spread_reservations();
    }

    /// Spreads each reservation evenly over its function's runners, and tells those that differ.
    pub(super) fn spread_reservations(&mut self) {
        let mut parts = BTreeMap::<String, Vec<ConcurrencyReservation>>::new();
        for (needs, wanted) in self.reserved.iter().flatten() {
            let ids = self.eligible(needs).into_iter();
            let mut ranked =
                Vec::from_iter(ids.map(|id| (hash(&[id, &needs.demand.function]), id)));
            ranked.sort_unstable();
            let runners = ranked.len() as u32;
            for (index, (rank, id)) in (0..*wanted).zip(ranked) {
                let processes = (wanted - index).div_ceil(runners);
                let part = ConcurrencyReservation { demand: needs.demand.clone(), processes, rank };
                parts.entry(id.clone()).or_default().push(part);
            }
        }
        let before = std::mem::take(&mut self.reservations);
        for (id, runner) in &mut self.runners {
            // The runner grants them again, beside those of others. This bounds the answer.
            let granted = grant(runner.poll.room.total, parts.remove(id).unwrap_or_default());
            if before.get(id).map_or(!granted.is_empty(), |before| *before != granted) {
                runner.open = None;
            }
            self.reservations.insert(id.clone(), granted);
        }
    }

    /// What a runner should keep free for this coordinator's functions.
    pub(crate) fn claims(&self, runner: &str, now: Instant) -> CapacityClaims {
        let next = self.next(runner, now);
        let reservations = self.reservations.get(runner).filter(|_| self.reserved.is_some());
        CapacityClaims { reservations: reservations.cloned(), next }
    }

    /// The function without an invocation that has waited longest for this runner, and for how many
    /// milliseconds.
    pub(crate) fn next(&self, runner: &str, now: Instant) -> Option<(InvocationDemand, u64)> {
        let mut all =
            Vec::from_iter(self.throttled_claims.values().map(|place| (place.since, &place.needs)));
        for line in self.waiting.values() {
            let first = line.numbers.first().and_then(|number| self.jobs.get(number));
            all.extend(first.map(|(job, _)| (line.since, &job.needs)));
        }
        all.sort_by_key(|(since, _)| *since);
        all.into_iter().find_map(|(since, needs)| {
            let (waited, mut ids) = (now.duration_since(since), self.eligible(needs));
            if waited >= START_WAIT {
                // Long jobs are in the way. One runner collects room, and the others work on.
                ids.sort_by_key(|id| hash(&[id, &needs.demand.function]));
                ids.truncate(1);
            }
            let runs = self.runners.values().any(|one| one.poll.room.runs(&needs.demand));
            (!runs && ids.iter().any(|id| *id == runner))
                .then(|| (needs.demand.clone(), waited.as_millis() as u64))
        })
    }

    /// Keeps the place of a waiting job's function. Otherwise others would take the room that was
    /// collected for it, and it would never start beside long jobs.
    pub(crate) fn keep_claim(&mut self, number: u64, now: Instant) {
        if let Some((job, _)) = self.jobs.get(&number)
            && let Some(line) = self.waiting.get(&job.function)
        {
            let (needs, since, until) = (job.needs.clone(), line.since, now + CLAIM_TTL);
            self.throttled_claims
                .insert(job.function.clone(), ThrottledClaim { needs, since, until });
        }
    }

    /// Answers the old polls of a waiting job's runners. Their next polls show the room that other
    /// coordinators have freed.
    pub(crate) fn refresh(&mut self, number: u64, now: Instant) {
        let Some((job, None)) = self.jobs.get(&number) else {
            return;
        };
        for runner in self.runners.values_mut() {
            if now.duration_since(runner.last_seen) >= REFRESH && runner.can_serve(&job.needs) {
                runner.open = None;
            }
        }
    }
}

impl<T> Runner<T> {
    fn has_language(&self, needs: &RunnerRequirements) -> bool {
        self.poll.runtimes.iter().any(|known| family(known) == family(&needs.runtime))
    }

    fn can_serve(&self, needs: &RunnerRequirements) -> bool {
        self.poll.serves(&needs.demand.account)
            && self.has_language(needs)
            && self.poll.room.total.contains(needs.demand.capacity())
    }
}
