//! Decides which invocations start, for all coordinators together. [`api_lambda::room`] has the
//! rules. A coordinator's view may be old, so it can send more than is admitted.

use std::time::Duration;

use api_lambda::room::{Capacity, Claims, Demand, Reservation, Room};
use api_lambda::runner::{COORDINATORS, REFRESH};
use parking_lot::Mutex;
use tokio::time::Instant;

/// A function loses its place as the next one unless its coordinator repeats the claim this soon.
const CLAIM_LIFETIME: Duration = REFRESH.saturating_mul(5);

pub(crate) struct Admission(Mutex<State>);

struct State {
    room: Room,
    coordinators: [Coordinator; COORDINATORS as usize],
}

#[derive(Default)]
struct Coordinator {
    running: Vec<Demand>,
    reservations: Vec<Reservation>,
    /// [`Claims::next`], and when it arrived.
    next: Option<((Demand, u64), Instant)>,
}

/// One invocation's room. Dropping it frees the room.
pub(crate) struct Slot<'a> {
    of: &'a Admission,
    coordinator: usize,
    demand: &'a Demand,
}

impl Admission {
    pub(crate) fn new(total: Capacity) -> Admission {
        tracing::info!(total.processes, total.memory_mb, "limits of all functions together");
        Admission(Mutex::new(State { room: Room::new(total), coordinators: Default::default() }))
    }

    pub(crate) fn admit<'a>(&'a self, coordinator: u32, demand: &'a Demand) -> Option<Slot<'a>> {
        let (mut state, coordinator) = (self.0.lock(), coordinator as usize);
        state.choose_next();
        if !state.room.admits(demand) {
            return None;
        }
        state.room.occupy(demand);
        let own = &mut state.coordinators[coordinator];
        own.running.push(demand.clone());
        own.next.take_if(|((next, _), _)| next.function == demand.function);
        Some(Slot { of: self, coordinator, demand })
    }

    /// Replaces a coordinator's claims.
    pub(crate) fn claim(&self, coordinator: u32, claims: Claims) {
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
    pub(crate) fn room_for(&self, coordinator: u32) -> Room {
        let mut state = self.0.lock();
        state.choose_next();
        let own = &state.coordinators[coordinator as usize];
        state.room.for_coordinator(&own.running, &own.reservations)
    }

    /// See [`Room::free`].
    pub(crate) fn free(&self) -> Capacity {
        self.0.lock().room.free()
    }
}

impl State {
    fn choose_next(&mut self) {
        let claims = self.coordinators.iter().filter_map(|one| one.next.as_ref());
        let current = claims.filter(|(_, arrived)| arrived.elapsed() < CLAIM_LIFETIME);
        let oldest = current.max_by_key(|((_, waited_ms), arrived)| {
            Duration::from_millis(*waited_ms) + arrived.elapsed()
        });
        self.room.next = oldest.map(|((demand, _), _)| demand.clone());
    }
}

impl Drop for Slot<'_> {
    fn drop(&mut self) {
        let mut state = self.of.0.lock();
        state.room.release(self.demand);
        let running = &mut state.coordinators[self.coordinator].running;
        if let Some(index) = running.iter().position(|one| one == self.demand) {
            running.swap_remove(index);
        }
    }
}
