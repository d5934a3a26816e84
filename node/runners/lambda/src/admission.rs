//! Decides which invocations start, for all coordinators together. [`api_lambda::room`] has the
//! rules. A coordinator's view may be old, so it can send more than is admitted.

use std::time::Duration;

use api_lambda::room::{
    Capacity, CapacityClaims, ConcurrencyReservation, InvocationDemand, RunnerCapacity,
};
use api_lambda::runner::{COORDINATORS, REFRESH};
use parking_lot::Mutex;
use tokio::time::Instant;

/// A function loses its place as the next one unless its coordinator repeats the claim this soon.
const CLAIM_LIFETIME: Duration = REFRESH.saturating_mul(5);

pub(crate) struct RunnerAdmission(Mutex<State>);

struct State {
    room: RunnerCapacity,
    coordinators: [Coordinator; COORDINATORS as usize],
}

#[derive(Default)]
struct Coordinator {
    running: Vec<InvocationDemand>,
    reservations: Vec<ConcurrencyReservation>,
    /// [`CapacityClaims::next`], and when it arrived.
    next: Option<((InvocationDemand, u64), Instant)>,
}

/// One invocation's room. Dropping it frees the room.
pub(crate) struct RunnerSlot<'a> {
    of: &'a RunnerAdmission,
    coordinator: usize,
    demand: &'a InvocationDemand,
}

impl RunnerAdmission {
    pub(crate) fn new(total: Capacity) -> RunnerAdmission {
        tracing::info!(total.processes, total.memory_mb, "limits of all functions together");
        RunnerAdmission(Mutex::new(State {
            room: RunnerCapacity::new(total),
            coordinators: Default::default(),
        }))
    }

    pub(crate) fn admit<'a>(
        &'a self,
        coordinator: u32,
        demand: &'a InvocationDemand,
    ) -> Option<RunnerSlot<'a>> {
        let (mut state, coordinator) = (self.0.lock(), coordinator as usize);
        if !state.room.admits(demand) {
            return None;
        }
        state.room.occupy(demand);
        state.coordinators[coordinator].running.push(demand.clone());
        Some(RunnerSlot { of: self, coordinator, demand })
    }

    /// Replaces a coordinator's claims.
    pub(crate) fn claim(&self, coordinator: u32, claims: CapacityClaims) {
        let mut state = self.0.lock();
        let own = &mut state.coordinators[coordinator as usize];
        own.next = claims.next.map(|next| (next, Instant::now()));
        if let Some(reservations) = claims.reservations.filter(|new| *new != own.reservations) {
            own.reservations = reservations;
            let all = state.coordinators.iter().flat_map(|one| one.reservations.clone()).collect();
            state.room.reserve(all);
        }
    }

    /// The room for a coordinator's poll.
    pub(crate) fn room_for(&self, coordinator: u32) -> RunnerCapacity {
        let state = self.0.lock();
        let own = &state.coordinators[coordinator as usize];
        let mut room = state.room.for_coordinator(&own.running, &own.reservations);
        room.next = state.next();
        room
    }

    /// See [`RunnerCapacity::free`].
    pub(crate) fn free(&self) -> Capacity {
        self.0.lock().room.free()
    }
}

impl State {
    /// Only coordinators keep this order. The answer that brings a function's invocation also ends
    /// its claim, so a check here would reject each function in favour of the one after it.
    fn next(&self) -> Option<InvocationDemand> {
        let claims = self.coordinators.iter().filter_map(|one| one.next.as_ref());
        let current = claims.filter(|(_, arrived)| arrived.elapsed() < CLAIM_LIFETIME);
        let oldest = current.max_by_key(|((_, waited_ms), arrived)| {
            Duration::from_millis(*waited_ms) + arrived.elapsed()
        });
        oldest.map(|((demand, _), _)| demand.clone())
    }
}

impl Drop for RunnerSlot<'_> {
    fn drop(&mut self) {
        let mut state = self.of.0.lock();
        state.room.release(self.demand);
        let running = &mut state.coordinators[self.coordinator].running;
        if let Some(index) = running.iter().position(|one| one == self.demand) {
            running.swap_remove(index);
        }
    }
}
