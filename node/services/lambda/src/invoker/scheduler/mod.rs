//! Hands a coordinator's invocations to runners. Functions take turns, and each prefers one runner,
//! where its processes are warm. Only a runner with an open poll gets work, and only if its room
//! admits it: see [`api_lambda::room`].

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;

use api_lambda::room::ConcurrencyReservation;
use api_lambda::runner::{InvocationEnd, InvocationReport, LEASE, PAYLOAD_BYTES_MAX, RunnerPoll};
use raft::command::catalog::ResourceKey;
use tokio::sync::oneshot;
use tokio::time::Instant;

use crate::partitions::hash;

mod claims;

pub(super) use claims::RunnerRequirements;
use claims::ThrottledClaim;

/// The time that a runner has to end its invocations after its lease.
const LEASE_MARGIN: Duration = Duration::from_millis(500);
const RUNNERS_MAX: usize = 1_000;
/// The most invocations in one answer.
const BATCH_MAX: usize = 100;
/// Runners count as equally busy within each of this many parts of their capacity.
const LOAD_STEPS: u32 = 4;

/// An invocation. `T` is what its runner needs to know.
pub(super) struct ScheduledInvocation<T> {
    pub(super) function: ResourceKey,
    pub(super) needs: RunnerRequirements,
    pub(super) bytes: usize,
    pub(super) contents: T,
    /// Dropped if the runner is lost.
    pub(super) done: oneshot::Sender<InvocationReport>,
}

/// The answer to a poll: attempts to cancel, and attempts to start.
pub(super) type PollBatch<T> = (Vec<String>, Vec<(String, T)>);

pub(super) struct InvocationScheduler<T> {
    /// Makes the ids of attempts differ from those of other coordinators and terms.
    prefix: String,
    last_number: u64,
    /// Each job by its number, with the id of its attempt if a runner has it.
    jobs: BTreeMap<u64, (ScheduledInvocation<T>, Option<String>)>,
    waiting: BTreeMap<ResourceKey, Line>,
    /// The keys of `waiting`, in the order of their turns.
    turns: VecDeque<ResourceKey>,
    /// The functions that found no room in time, and are likely to try again.
    throttled_claims: BTreeMap<ResourceKey, ThrottledClaim>,
    runners: BTreeMap<String, Runner<T>>,
    /// The functions with reserved concurrency. `None` until the catalog has been read.
    reserved: Option<Vec<(RunnerRequirements, u32)>>,
    /// Each runner's part of them.
    reservations: BTreeMap<String, Vec<ConcurrencyReservation>>,
}

/// The waiting jobs of one function.
struct Line {
    numbers: BTreeSet<u64>,
    /// When the function began to wait, or last had its turn.
    since: Instant,
}

struct Runner<T> {
    /// Its room also counts `attempts`.
    poll: RunnerPoll,
    last_seen: Instant,
    open: Option<oneshot::Sender<PollBatch<T>>>,
    /// The job of each attempt that it was given.
    attempts: BTreeMap<String, u64>,
    /// Attempts that it has reported, and may still list as running.
    reported: BTreeSet<String>,
    /// The answer that is being put together, and the bytes of its payloads.
    batch: PollBatch<T>,
    batch_bytes: usize,
}

impl<T: Clone> InvocationScheduler<T> {
    pub(super) fn new(prefix: String) -> Self {
        InvocationScheduler {
            prefix,
            last_number: 0,
            jobs: BTreeMap::new(),
            waiting: BTreeMap::new(),
            turns: VecDeque::new(),
            throttled_claims: BTreeMap::new(),
            runners: BTreeMap::new(),
            reserved: None,
            reservations: BTreeMap::new(),
        }
    }

    /// Adds a job, and returns its number.
    pub(super) fn submit(&mut self, job: ScheduledInvocation<T>) -> u64 {
        self.last_number += 1;
        let number = self.last_number;
        self.jobs.insert(number, (job, None));
        self.enqueue(number);
        self.dispatch();
        number
    }

    /// Adds a job that a runner has from an earlier coordinator, and returns its number.
    pub(super) fn adopt(&mut self, job: ScheduledInvocation<T>, runner: String, id: String) -> u64 {
        self.last_number += 1;
        let number = self.last_number;
        if !self.runners.contains_key(&runner) {
            drop(self.poll(
                RunnerPoll { runner: runner.clone(), ..RunnerPoll::default() },
                Instant::now(),
            ));
        }
        if let Some(runner) = self.runners.get_mut(&runner) {
            // It has arrived, so it is never handed out again.
            runner.poll.running.push(id.clone());
            runner.attempts.insert(id.clone(), number);
            self.jobs.insert(number, (job, Some(id)));
        }
        number
    }

    /// Removes a job that has not ended, and tells its runner.
    pub(super) fn cancel(&mut self, number: u64) {
        if let Some((_, Some(id))) = self.jobs.get(&number) {
            let id = id.clone();
            if let Some((runner, _)) = self.take_attempt(&id) {
                runner.batch.0.push(id);
            }
        }
        let Some((job, _)) = self.jobs.remove(&number) else {
            return;
        };
        if let Some(line) = self.waiting.get_mut(&job.function) {
            line.numbers.remove(&number);
        }
        self.dispatch();
    }

    /// Opens a poll. Its sender is dropped if the poll is outdated or there are too many runners.
    pub(super) fn poll(
        &mut self,
        mut poll: RunnerPoll,
        now: Instant,
    ) -> oneshot::Receiver<PollBatch<T>> {
        let (open, answer) = oneshot::channel();
        let known = self.runners.get(&poll.runner);
        if known
            .map_or(self.runners.len() >= RUNNERS_MAX, |known| known.poll.sequence > poll.sequence)
        {
            return answer;
        }
        let has_new_offer = known.is_none_or(|known| known.poll.runtimes != poll.runtimes);
        let before = self.runners.remove(&poll.runner);
        let before = before.map(|runner| (runner.poll.running, runner.attempts, runner.reported));
        let (arrived, given, mut reported) = before.unwrap_or_default();
        let running = BTreeSet::from_iter(&poll.running);
        let (attempts, absent): (BTreeMap<_, _>, _) =
            given.into_iter().partition(|(id, _)| running.contains(id));
        for (id, number) in absent {
            if arrived.contains(&id) {
                self.jobs.remove(&number);
            } else {
                // The answer to the last poll was lost.
                self.enqueue(number)
            }
        }
        reported.retain(|id| running.contains(id));
        let unknown =
            running.into_iter().filter(|id| !attempts.contains_key(*id) && !reported.contains(*id));
        for (job, _) in attempts.values().filter_map(|number| self.jobs.get(number)) {
            poll.room.occupy(&job.needs.demand);
        }
        let runner = Runner {
            batch: (unknown.cloned().collect(), Vec::new()),
            batch_bytes: 0,
            last_seen: now,
            open: Some(open),
            poll,
            attempts,
            reported,
        };
        self.runners.insert(runner.poll.runner.clone(), runner);
        self.dispatch();
        if has_new_offer {
            self.spread_reservations();
        }
        answer
    }

    /// Ends an attempt. A repeated or late report is ignored.
    pub(super) fn report(&mut self, report: InvocationReport) {
        let Some((runner, number)) = self.take_attempt(&report.id) else {
            return;
        };
        runner.reported.insert(report.id.clone());
        if report.ending == InvocationEnd::Busy {
            // Its next poll tells how much room it has.
            runner.open = None;
            self.enqueue(number);
        } else if let Some((job, _)) = self.jobs.remove(&number) {
            // The caller may just have left.
            let _ = job.done.send(report);
        }
        self.dispatch();
    }

    /// Gives up silent runners with their jobs, and forgets functions that have no jobs.
    pub(super) fn expire(&mut self, now: Instant) {
        self.runners.retain(|id, runner| {
            let is_alive = now.duration_since(runner.last_seen) < LEASE + LEASE_MARGIN;
            if !is_alive && !runner.attempts.is_empty() {
                tracing::warn!(runner = id, invocations = runner.attempts.len(), "lost a runner");
                runner.attempts.values().for_each(|number| drop(self.jobs.remove(number)));
            }
            is_alive
        });
        if self.reservations.len() != self.runners.len() {
            self.spread_reservations();
        }
        self.throttled_claims.retain(|_, place| now < place.until);
        self.waiting.retain(|_, line| !line.numbers.is_empty());
        self.turns.retain(|function| self.waiting.contains_key(function));
    }

    /// Why each runner of an account that has no sandbox has none.
    pub(super) fn unsandboxed(&self, account: &str) -> Vec<String> {
        let polls = self.runners.values().map(|runner| &runner.poll);
        let own = polls.filter(|poll| poll.serves(account));
        own.filter_map(|poll| poll.unsandboxed.as_deref()).map(api_wire::foreign::excerpt).collect()
    }

    pub(super) fn is_waiting(&self, number: u64) -> bool {
        matches!(self.jobs.get(&number), Some((_, None)))
    }

    pub(super) fn has_waiting(&self, function: &ResourceKey) -> bool {
        self.waiting.get(function).is_some_and(|line| !line.numbers.is_empty())
    }

    /// The numbers of running jobs, waiting jobs and runners.
    pub(super) fn counts(&self) -> [usize; 3] {
        let waiting = self.waiting.values().map(|line| line.numbers.len()).sum();
        [self.jobs.len() - waiting, waiting, self.runners.len()]
    }

    fn take_attempt(&mut self, id: &str) -> Option<(&mut Runner<T>, u64)> {
        let mut runners = self.runners.values_mut();
        let (runner, number) =
            runners.find_map(|runner| runner.attempts.remove(id).map(|number| (runner, number)))?;
        if let Some((job, _)) = self.jobs.get(&number) {
            runner.poll.room.release(&job.needs.demand);
        }
        Some((runner, number))
    }

    fn enqueue(&mut self, number: u64) {
        let Some((job, attempt)) = self.jobs.get_mut(&number) else {
            return;
        };
        *attempt = None;
        if !self.waiting.contains_key(&job.function) {
            self.turns.push_back(job.function.clone());
        }
        let since =
            self.throttled_claims.get(&job.function).map_or_else(Instant::now, |place| place.since);
        let line = self.waiting.entry(job.function.clone());
        let line = line.or_insert_with(|| Line { numbers: BTreeSet::new(), since });
        line.numbers.insert(number);
    }

    /// Fills the open polls, and answers those that have news.
    fn dispatch(&mut self) {
        let mut passed = Vec::new();
        while self.runners.values().any(Runner::has_capacity)
            && let Some(function) = self.turns.pop_front()
        {
            match self.assign(&function) {
                _ if !self.has_waiting(&function) => drop(self.waiting.remove(&function)),
                Some(()) => self.turns.push_back(function),
                None => passed.push(function),
            }
        }
        passed.into_iter().rev().for_each(|function| self.turns.push_front(function));
        for runner in self.runners.values_mut() {
            let has_updates = !runner.batch.0.is_empty() || !runner.batch.1.is_empty();
            if let Some(open) = runner.open.take_if(|_| has_updates) {
                // If the answer is lost, the next poll shows it.
                let _ = open.send(std::mem::take(&mut runner.batch));
            }
        }
    }

    /// Gives a function's oldest job to a runner, if one can take it.
    fn assign(&mut self, function: &ResourceKey) -> Option<()> {
        let number = *self.waiting.get(function)?.numbers.first()?;
        let chosen = self.choose(&self.jobs.get(&number)?.0)?.clone();
        let (line, runner) = (self.waiting.get_mut(function)?, self.runners.get_mut(&chosen)?);
        let (job, attempt) = self.jobs.get_mut(&number)?;
        line.numbers.remove(&number);
        line.since = Instant::now();
        self.throttled_claims.remove(function);
        runner.poll.room.occupy(&job.needs.demand);
        // The function has had its turn, so the rest of the answer need not leave room for it.
        runner.poll.room.next.take_if(|next| next.function == job.needs.demand.function);
        self.last_number += 1;
        let id = attempt.insert(format!("{}-{}", self.prefix, self.last_number));
        runner.attempts.insert(id.clone(), number);
        runner.batch.1.push((id.clone(), job.contents.clone()));
        runner.batch_bytes += job.bytes;
        Some(())
    }

    /// The id of the best runner that has room for a job.
    fn choose(&self, job: &ScheduledInvocation<T>) -> Option<&String> {
        let demand = &job.needs.demand;
        let eligible = self.eligible(&job.needs).into_iter().filter_map(|id| self.runners.get(id));
        let able = eligible.filter(|runner| {
            let fits =
                runner.batch_bytes == 0 || runner.batch_bytes + job.bytes <= PAYLOAD_BYTES_MAX;
            fits && runner.has_capacity() && runner.poll.room.admits(demand)
        });
        let best = able.min_by_key(|runner| {
            let RunnerPoll { room, runner: id, .. } = &runner.poll;
            let (all, free) = (room.total.processes, room.free().processes);
            let load = (all - free).saturating_mul(LOAD_STEPS).checked_div(all);
            (!room.has_reserved(demand), load, hash(&[id, &job.function.name]))
        })?;
        Some(&best.poll.runner)
    }
}

impl<T> Runner<T> {
    fn has_capacity(&self) -> bool {
        self.open.as_ref().is_some_and(|open| !open.is_closed())
            && self.poll.room.free().processes > 0
            && self.batch.1.len() < BATCH_MAX
    }
}

#[cfg(test)]
mod tests;
