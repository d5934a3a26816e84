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
pub(super) type ClientAddress = Option<IpAddr>;

pub(super) struct UnverifiedPool {
    pub(super) bytes_max: usize,
    /// The bytes of all shares, including evicted ones that are not dropped yet.
    bytes: AtomicUsize,
    active: Mutex<ActiveShares>,
}

/// Identifies a share within its pool.
pub(super) struct PoolTicket {
    source: ClientAddress,
    number: u64,
    since: Instant,
    /// Closes the share's connection.
    evict: CancellationToken,
}

/// The shares that have not been evicted.
#[derive(Default)]
struct ActiveShares {
    tickets: u64,
    bytes: usize,
    large_bytes: usize,
    sources: BTreeMap<ClientAddress, AddressShares>,
    by_bytes: BTreeSet<(usize, ClientAddress)>,
}

/// The shares of one source.
#[derive(Default)]
struct AddressShares {
    bytes: usize,
    shares: BTreeMap<EvictionRank, PooledShare>,
}

/// The order of eviction: large shares before small ones, and then the oldest.
type EvictionRank = (bool, u64);

struct PooledShare {
    bytes: usize,
    since: Instant,
    evict: CancellationToken,
}

impl UnverifiedPool {
    pub(super) fn new(bytes_max: usize) -> UnverifiedPool {
        UnverifiedPool { bytes_max, bytes: AtomicUsize::new(0), active: Mutex::default() }
    }

    pub(super) fn bytes(&self) -> usize {
        self.bytes.load(Ordering::Relaxed)
    }

    pub(super) fn ticket(&self, source: ClientAddress, evict: CancellationToken) -> PoolTicket {
        let mut active = self.active.lock();
        active.tickets += 1;
        PoolTicket { source, number: active.tickets, since: Instant::now(), evict }
    }

    /// Changes the size of a share. Returns whether that fits. Evictions keep an eighth of the
    /// pool free, because their memory returns a moment later.
    pub(super) fn resize(&self, ticket: &PoolTicket, from: usize, to: usize) -> bool {
        let mut active = self.active.lock();
        let total = self.bytes() - from + to;
        let fits = to <= from || (total <= self.bytes_max && !ticket.evict.is_cancelled());
        if fits {
            self.bytes.store(total, Ordering::Relaxed);
            active.remove(ticket.source, (from <= SMALL_BYTES, ticket.number));
            if to > 0 && !ticket.evict.is_cancelled() {
                active.insert(ticket, to);
            }
        }
        while to > from && active.bytes > self.bytes_max / 8 * 7 && active.evict() {}
        fits
    }

    /// The bound on large bodies. It leaves room for new connections, so that they cause no
    /// evictions.
    pub(super) fn bodies_bytes_max(&self) -> usize {
        self.bytes_max / 4 * 3
    }

    /// Evicts slow bodies until a large one can grow by `more`. Returns whether it can.
    pub(super) fn make_room(&self, ticket: &PoolTicket, more: usize) -> bool {
        let is_slow = |(is_small, number): EvictionRank, share: &PooledShare| {
            !is_small && number != ticket.number && share.since.elapsed() >= BODY_GRACE
        };
        let mut active = self.active.lock();
        while active.large_bytes + more > self.bodies_bytes_max() {
            if !active.evict_if(is_slow) {
                return false;
            }
        }
        true
    }

    /// Evicts a share, unless it is too young. Returns whether the pool holds any memory.
    pub(super) fn evict(&self) -> bool {
        self.active.lock().evict();
        self.bytes() > 0
    }
}

impl ActiveShares {
    fn insert(&mut self, ticket: &PoolTicket, bytes: usize) {
        let address_shares = self.sources.entry(ticket.source).or_default();
        self.by_bytes.remove(&(address_shares.bytes, ticket.source));
        let share = PooledShare { bytes, since: ticket.since, evict: ticket.evict.clone() };
        address_shares.shares.insert((bytes <= SMALL_BYTES, ticket.number), share);
        address_shares.bytes += bytes;
        self.bytes += bytes;
        self.large_bytes += if bytes > SMALL_BYTES { bytes } else { 0 };
        self.by_bytes.insert((address_shares.bytes, ticket.source));
    }

    fn remove(&mut self, source: ClientAddress, rank: EvictionRank) -> Option<PooledShare> {
        let address_shares = self.sources.get_mut(&source)?;
        let share = address_shares.shares.remove(&rank)?;
        self.by_bytes.remove(&(address_shares.bytes, source));
        address_shares.bytes -= share.bytes;
        self.bytes -= share.bytes;
        self.large_bytes -= if share.bytes > SMALL_BYTES { share.bytes } else { 0 };
        if address_shares.shares.is_empty() {
            self.sources.remove(&source);
        } else {
            self.by_bytes.insert((address_shares.bytes, source));
        }
        Some(share)
    }

    /// Returns whether a share was evicted.
    fn evict(&mut self) -> bool {
        self.evict_if(|(is_small, _), share| !is_small || share.since.elapsed() >= GRACE)
    }

    fn evict_if(&mut self, may_evict: impl Fn(EvictionRank, &PooledShare) -> bool) -> bool {
        let victim = self.by_bytes.last().and_then(|(_, source)| {
            let (rank, share) = self.sources.get(source)?.shares.first_key_value()?;
            may_evict(*rank, share).then_some((*source, *rank))
        });
        let share = victim.and_then(|(source, rank)| self.remove(source, rank));
        share.map(|share| share.evict.cancel()).is_some()
    }
}
