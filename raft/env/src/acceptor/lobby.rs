//! A bounded pool of memory for callers that have not proved who they are.
//!
//! Every client starts in such a pool, so rejecting new ones would let a flood lock everyone out. A
//! pool that fills up therefore evicts connections, from the address that holds the most. Each
//! holder of memory has a *share* (`budget.rs`). Large shares go first, and then the oldest.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::budget::SMALL_BYTES;

/// A small share is not evicted before it has this age. New connections wait meanwhile.
const GRACE: Duration = Duration::from_millis(250);
/// A large share may be evicted for another large body at this age. Until then the newer body is
/// throttled.
const BODY_GRACE: Duration = Duration::from_secs(1);

/// A client's address. An IPv6 host usually has a whole /64, so only that prefix counts.
pub(super) type Source = Option<IpAddr>;

pub(super) struct Lobby {
    pub(super) bytes_max: usize,
    /// The bytes of all shares, including evicted ones that are not dropped yet.
    bytes: AtomicUsize,
    staying: Mutex<Staying>,
}

/// Identifies a share within its pool.
pub(super) struct Ticket {
    source: Source,
    number: u64,
    since: Instant,
    /// Closes the share's connection.
    evict: CancellationToken,
}

/// The shares that have not been evicted.
#[derive(Default)]
struct Staying {
    tickets: u64,
    bytes: usize,
    large_bytes: usize,
    sources: BTreeMap<Source, Guests>,
    by_bytes: BTreeSet<(usize, Source)>,
}

/// The shares of one source.
#[derive(Default)]
struct Guests {
    bytes: usize,
    shares: BTreeMap<Rank, Guest>,
}

/// The order of eviction: large shares before small ones, and then the oldest.
type Rank = (bool, u64);

struct Guest {
    bytes: usize,
    since: Instant,
    evict: CancellationToken,
}

impl Lobby {
    pub(super) fn new(bytes_max: usize) -> Lobby {
        Lobby { bytes_max, bytes: AtomicUsize::new(0), staying: Mutex::default() }
    }

    pub(super) fn bytes(&self) -> usize {
        self.bytes.load(Ordering::Relaxed)
    }

    pub(super) fn ticket(&self, source: Source, evict: CancellationToken) -> Ticket {
        let mut staying = self.staying.lock();
        staying.tickets += 1;
        Ticket { source, number: staying.tickets, since: Instant::now(), evict }
    }

    /// Changes the size of a share. Returns whether that fits. Evictions keep an eighth of the
    /// pool free, because their memory returns a moment later.
    pub(super) fn resize(&self, ticket: &Ticket, from: usize, to: usize) -> bool {
        let mut staying = self.staying.lock();
        let total = self.bytes() - from + to;
        let fits = to <= from || (total <= self.bytes_max && !ticket.evict.is_cancelled());
        if fits {
            self.bytes.store(total, Ordering::Relaxed);
            staying.remove(ticket.source, (from <= SMALL_BYTES, ticket.number));
            if to > 0 && !ticket.evict.is_cancelled() {
                staying.insert(ticket, to);
            }
        }
        while to > from && staying.bytes > self.bytes_max / 8 * 7 && staying.evict() {}
        fits
    }

    /// The bound on large bodies. It leaves room for new connections, so that they cause no
    /// evictions.
    pub(super) fn bodies_bytes_max(&self) -> usize {
        self.bytes_max / 4 * 3
    }

    /// Evicts slow bodies until a large one can grow by `more`. Returns whether it can.
    pub(super) fn make_room(&self, ticket: &Ticket, more: usize) -> bool {
        let is_slow = |(is_small, number): Rank, guest: &Guest| {
            !is_small && number != ticket.number && guest.since.elapsed() >= BODY_GRACE
        };
        let mut staying = self.staying.lock();
        while staying.large_bytes + more > self.bodies_bytes_max() {
            if !staying.evict_if(is_slow) {
                return false;
            }
        }
        true
    }

    /// Evicts a share, unless it is too young. Returns whether the pool holds any memory.
    pub(super) fn evict(&self) -> bool {
        self.staying.lock().evict();
        self.bytes() > 0
    }
}

impl Staying {
    fn insert(&mut self, ticket: &Ticket, bytes: usize) {
        let guests = self.sources.entry(ticket.source).or_default();
        self.by_bytes.remove(&(guests.bytes, ticket.source));
        let guest = Guest { bytes, since: ticket.since, evict: ticket.evict.clone() };
        guests.shares.insert((bytes <= SMALL_BYTES, ticket.number), guest);
        guests.bytes += bytes;
        self.bytes += bytes;
        self.large_bytes += if bytes > SMALL_BYTES { bytes } else { 0 };
        self.by_bytes.insert((guests.bytes, ticket.source));
    }

    fn remove(&mut self, source: Source, rank: Rank) -> Option<Guest> {
        let guests = self.sources.get_mut(&source)?;
        let guest = guests.shares.remove(&rank)?;
        self.by_bytes.remove(&(guests.bytes, source));
        guests.bytes -= guest.bytes;
        self.bytes -= guest.bytes;
        self.large_bytes -= if guest.bytes > SMALL_BYTES { guest.bytes } else { 0 };
        if guests.shares.is_empty() {
            self.sources.remove(&source);
        } else {
            self.by_bytes.insert((guests.bytes, source));
        }
        Some(guest)
    }

    /// Returns whether a share was evicted.
    fn evict(&mut self) -> bool {
        self.evict_if(|(is_small, _), guest| !is_small || guest.since.elapsed() >= GRACE)
    }

    fn evict_if(&mut self, may_go: impl Fn(Rank, &Guest) -> bool) -> bool {
        let victim = self.by_bytes.last().and_then(|(_, source)| {
            let (rank, guest) = self.sources.get(source)?.shares.first_key_value()?;
            may_go(*rank, guest).then_some((*source, *rank))
        });
        let guest = victim.and_then(|(source, rank)| self.remove(source, rank));
        guest.map(|guest| guest.evict.cancel()).is_some()
    }
}
