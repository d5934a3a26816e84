//! How functions share the processes and the memory of one runner.
//!
//! Only the runner knows the invocations of all coordinators, so it decides what starts. Each poll
//! has a copy of its [`RunnerCapacity`], and the coordinator applies the same rules to choose a
//! runner. No running invocation is ever ended to make room, so the rules keep some room free.

use std::collections::BTreeMap;
use std::ops::{Add, Sub};

use serde::{Deserialize, Serialize};

/// Reservations together get at most one in this many parts of a runner.
const RESERVED_PARTS: u32 = 2;
/// Invocations without a waiting caller leave one in this many parts of a runner free.
const SPARE_PARTS: u32 = 8;
/// A function grows only while it has at most this many times what it leaves free.
const GROWTH_FACTOR: u32 = 4;

/// What a runner has, and who uses it.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct RunnerCapacity {
    /// The runner's limits.
    pub total: Capacity,
    /// The function that has waited longest for its only process, over all coordinators.
    /// Only the copy in a poll has it.
    pub next: Option<InvocationDemand>,
    used: Capacity,
    reserved: Capacity,
    /// The part of `reserved` that its functions do not use.
    idle: Capacity,
    /// By [`InvocationDemand::function`]. A poll has only the functions of its coordinator.
    shares: BTreeMap<String, Share>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
struct Share {
    used: Capacity,
    reserved: Capacity,
}

/// An amount of processes and memory. Its arithmetic saturates.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Capacity {
    /// Each runs one invocation at a time.
    pub processes: u32,
    /// The sum of their `MemorySize`.
    pub memory_mb: u32,
}

/// What one invocation asks of a runner.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct InvocationDemand {
    /// The function's account.
    pub account: String,
    /// The function's unqualified ARN.
    pub function: String,
    /// The function's `MemorySize`.
    pub memory_mb: u32,
    /// Whether a caller of `Invoke` waits for the result.
    pub is_awaited: bool,
}

/// One runner's part of a function's reserved concurrency.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ConcurrencyReservation {
    /// What each process needs.
    pub demand: InvocationDemand,
    /// The number of processes.
    pub processes: u32,
    /// An account's lower ranks are served first. Ranks differ between runners.
    pub rank: u32,
}

/// What a coordinator asks a runner to keep free.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct CapacityClaims {
    /// `None` keeps the earlier ones, because a new coordinator has not read the catalog yet.
    pub reservations: Option<Vec<ConcurrencyReservation>>,
    /// Its candidate for [`RunnerCapacity::next`], and the milliseconds that this has waited.
    pub next: Option<(InvocationDemand, u64)>,
}

impl RunnerCapacity {
    /// A runner without invocations.
    pub fn new(total: Capacity) -> RunnerCapacity {
        RunnerCapacity { total, ..RunnerCapacity::default() }
    }

    /// Whether an invocation may start now.
    pub fn admits(&self, demand: &InvocationDemand) -> bool {
        if self.has_reserved(demand) {
            return self.free().contains(demand.capacity());
        }
        let next = self.next.as_ref().filter(|next| next.function != demand.function);
        // A first process need not wait while room for a larger function is collected.
        let next = next.filter(|next| self.runs(demand) || self.fits(next, Capacity::default()));
        self.fits(demand, next.map(InvocationDemand::capacity).unwrap_or_default())
    }

    /// Whether the function's reservation covers one more invocation.
    pub fn has_reserved(&self, demand: &InvocationDemand) -> bool {
        let share = self.share(demand);
        share.reserved.contains(share.used + demand.capacity())
    }

    /// Whether the function has an invocation here.
    pub fn runs(&self, demand: &InvocationDemand) -> bool {
        self.share(demand).used.processes > 0
    }

    /// What no invocation uses. Idle processes may have it.
    pub fn free(&self) -> Capacity {
        self.total - self.used
    }

    /// Counts an invocation.
    pub fn occupy(&mut self, demand: &InvocationDemand) {
        self.change(&demand.function, |share| share.used = share.used + demand.capacity());
    }

    /// Undoes [`RunnerCapacity::occupy`].
    pub fn release(&mut self, demand: &InvocationDemand) {
        self.change(&demand.function, |share| share.used = share.used - demand.capacity());
    }

    /// Replaces all reservations by what [`grant`] allows of `wanted`.
    pub fn reserve(&mut self, wanted: Vec<ConcurrencyReservation>) {
        for function in Vec::from_iter(self.shares.keys().cloned()) {
            self.change(&function, |share| share.reserved = Capacity::default());
        }
        for ConcurrencyReservation { demand, processes, .. } in grant(self.total, wanted) {
            let reserved = Capacity { processes, memory_mb: processes * demand.memory_mb };
            self.change(&demand.function, |share| share.reserved = reserved);
        }
    }

    /// The copy for a coordinator with these invocations and reservations. It leaves the
    /// invocations out, because the coordinator knows sooner when they start and end.
    pub fn for_coordinator(
        &self,
        running: &[InvocationDemand],
        reservations: &[ConcurrencyReservation],
    ) -> RunnerCapacity {
        let own = running.iter().chain(reservations.iter().map(|one| &one.demand));
        let shares = own.map(|demand| (demand.function.clone(), self.share(demand))).collect();
        let mut room = RunnerCapacity { shares, next: None, ..*self };
        running.iter().for_each(|demand| room.release(demand));
        room
    }

    /// Whether an invocation fits outside all reservations, and leaves `headroom` free.
    fn fits(&self, demand: &InvocationDemand, headroom: Capacity) -> bool {
        let (share, own) = (self.share(demand), demand.capacity());
        let spare =
            if demand.is_awaited { Capacity::default() } else { self.total.part(SPARE_PARTS) };
        let is_oversized = !(self.total - self.reserved).contains(own + spare);
        // The function could otherwise never start.
        if is_oversized && !self.runs(demand) {
            return self.free().contains(own + headroom);
        }
        let for_others = (share.used - share.reserved).map(|used| used.div_ceil(GROWTH_FACTOR));
        // A quarter of a few large processes is too little for a helper of the same size.
        let for_others = if self.runs(demand) { for_others.zip(own, u32::max) } else { for_others };
        self.free().contains(own + headroom + self.idle + spare.zip(for_others, u32::max))
    }

    fn share(&self, demand: &InvocationDemand) -> Share {
        self.shares.get(&demand.function).copied().unwrap_or_default()
    }

    /// Changes a function's share, and the sums.
    fn change(&mut self, function: &str, edit: impl FnOnce(&mut Share)) {
        let before = self.shares.remove(function).unwrap_or_default();
        let mut after = before;
        edit(&mut after);
        self.used = self.used - before.used + after.used;
        self.reserved = self.reserved - before.reserved + after.reserved;
        self.idle = self.idle - (before.reserved - before.used) + (after.reserved - after.used);
        if after != Share::default() {
            self.shares.insert(function.to_owned(), after);
        }
    }
}

/// Cuts reservations down to what a runner of `total` sets aside. Accounts get equal parts of that,
/// and the functions of an account take turns.
pub fn grant(
    total: Capacity,
    mut wanted: Vec<ConcurrencyReservation>,
) -> Vec<ConcurrencyReservation> {
    let mut left = total.part(RESERVED_PARTS);
    wanted.retain(|one| left.contains(one.demand.capacity()));
    wanted.sort_by(|a, b| (&a.demand.account, a.rank).cmp(&(&b.demand.account, b.rank)));
    // Each wanted process, with the part of the runner that its account would then have.
    let mut steps = Vec::new();
    for account in wanted.chunk_by(|a, b| a.demand.account == b.demand.account) {
        let rounds = 0..account.iter().map(|one| one.processes).max().unwrap_or(0);
        let turns =
            rounds.flat_map(|round| account.iter().filter(move |one| one.processes > round));
        let mut sum = Capacity::default();
        for one in turns.take(left.processes as usize) {
            sum = sum + one.demand.capacity();
            steps.push((sum.weight_in(total), one));
        }
    }
    steps.sort_by_key(|(weight, one)| (*weight, one.rank));
    let mut granted = BTreeMap::new();
    for (_, one) in steps {
        if left.contains(one.demand.capacity()) {
            left = left - one.demand.capacity();
            let entry = granted.entry(&one.demand.function);
            entry
                .or_insert_with(|| ConcurrencyReservation { processes: 0, ..one.clone() })
                .processes += 1;
        }
    }
    granted.into_values().collect()
}

impl InvocationDemand {
    /// One process with its memory.
    pub fn capacity(&self) -> Capacity {
        Capacity { processes: 1, memory_mb: self.memory_mb }
    }
}

impl Capacity {
    /// Whether `other` has no more processes and no more memory.
    pub fn contains(self, other: Capacity) -> bool {
        self.processes >= other.processes && self.memory_mb >= other.memory_mb
    }

    /// Orders amounts by the larger of their two fractions of `total`.
    fn weight_in(self, total: Capacity) -> u64 {
        let of_processes = u64::from(self.processes) * u64::from(total.memory_mb);
        of_processes.max(u64::from(self.memory_mb) * u64::from(total.processes))
    }

    fn part(self, parts: u32) -> Capacity {
        self.map(|amount| amount / parts)
    }

    fn map(self, change: impl Fn(u32) -> u32) -> Capacity {
        Capacity { processes: change(self.processes), memory_mb: change(self.memory_mb) }
    }

    fn zip(self, other: Capacity, combine: fn(u32, u32) -> u32) -> Capacity {
        Capacity {
            processes: combine(self.processes, other.processes),
            memory_mb: combine(self.memory_mb, other.memory_mb),
        }
    }
}

impl Add for Capacity {
    type Output = Capacity;

    fn add(self, other: Capacity) -> Capacity {
        self.zip(other, u32::saturating_add)
    }
}

impl Sub for Capacity {
    type Output = Capacity;

    fn sub(self, other: Capacity) -> Capacity {
        self.zip(other, u32::saturating_sub)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backlogs_leave_room_for_each_other_and_together_for_calls() {
        let mut room = RunnerCapacity::new(Capacity { processes: 16, memory_mb: 4096 });
        let mut fill = |function: &str, is_awaited: bool| {
            let function = function.to_owned();
            let demand = InvocationDemand {
                function,
                memory_mb: 128,
                is_awaited,
                ..InvocationDemand::default()
            };
            let mut started = 0;
            while room.admits(&demand) {
                room.occupy(&demand);
                started += 1;
            }
            started
        };
        assert_eq!(["a", "b", "c"].map(|backlog| fill(backlog, false)), [13, 1, 0]);
        assert_eq!(["d", "e", "f"].map(|called| fill(called, true)), [1, 1, 0]);
    }
}
