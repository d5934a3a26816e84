//! Bounds the memory that the clients of one port may take, so that no client can exhaust the node.
//!
//! Connections, streams, request heads, bodies and unwritten replies each hold a *share* of the
//! budget. Callers that are not verified yet use one of two [pools](super::unverified). One is for
//! anonymous callers, and one for *claimants*, who name a real access key but have not proved that
//! they own it. Key ids are not secret, so that pool is bounded too. Accounts share the rest, and
//! one that holds much must leave room for the others.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Weak};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::Notify;

use super::unverified::{PoolTicket, UnverifiedPool};

/// The limit of a small share. A larger one must leave more of the budget free, and is evicted
/// first.
pub(super) const SMALL_BYTES: usize = 64 << 10;
/// The largest read buffer that a server may keep for a connection.
pub const BUFFER_BYTES_MAX: usize = 128 << 10;
/// The smallest budget fits a few of the largest bodies.
const BYTES_MIN: usize = 64 << 20;
const BYTES_MAX: usize = 1 << 30;
const ANONYMOUS_BYTES_MIN: usize = 16 << 20;
/// The pause of a share that waits for evicted ones to be dropped.
pub(super) const RETRY_PAUSE: Duration = Duration::from_millis(5);

/// An account may hold this many times what it leaves free: the dynamic thresholds of Choudhury and
/// Hahne. So a lone account gets three quarters with large shares. Open connections go furthest,
/// because they carry the throttling errors.
const LARGE_FACTOR: usize = 3;
pub(super) const SMALL_FACTOR: usize = 15;
pub(super) const CONNECTION_FACTOR: usize = 31;

/// The memory and the connections of one port.
pub struct PortBudget {
    bytes_max: usize,
    pub(super) connections_max: usize,
    pub(super) anonymous: UnverifiedPool,
    pub(super) claimants: UnverifiedPool,
    /// The bytes that all accounts hold together. `connections` is the same sum for connections.
    bytes: AtomicUsize,
    connections: AtomicUsize,
    accounts: Mutex<BTreeMap<String, Weak<AccountBudget>>>,
}

/// What one account holds. It exists while the account has a connection.
pub(super) struct AccountBudget {
    pub(super) id: String,
    budget: Arc<PortBudget>,
    bytes: AtomicUsize,
    connections: AtomicUsize,
    /// Asks the account's longest idle connection to close.
    pub(super) over_limit: Notify,
}

/// A part of a [`PortBudget`], released on drop. The default belongs to no budget.
#[derive(Default)]
pub struct MemoryShare {
    pub(super) owner: ShareOwner,
    bytes: usize,
}

#[derive(Default)]
pub(super) enum ShareOwner {
    #[default]
    Nobody,
    Anonymous(Arc<PortBudget>, PoolTicket),
    Claimant(Arc<PortBudget>, PoolTicket),
    Account(Arc<AccountBudget>),
}

impl PortBudget {
    /// A budget of a quarter of the node's memory, from 64 MiB to 1 GiB.
    pub fn new(connections_max: usize, memory_limit_bytes: Option<u64>) -> Arc<PortBudget> {
        let quarter = memory_limit_bytes.and_then(|bytes| usize::try_from(bytes / 4).ok());
        let bytes_max = quarter.unwrap_or(BYTES_MAX).clamp(BYTES_MIN, BYTES_MAX);
        Arc::new(PortBudget {
            bytes_max,
            connections_max,
            anonymous: UnverifiedPool::new(ANONYMOUS_BYTES_MIN.max(bytes_max / 8)),
            claimants: UnverifiedPool::new(bytes_max / 8 * 3),
            bytes: AtomicUsize::new(0),
            connections: AtomicUsize::new(0),
            accounts: Mutex::default(),
        })
    }

    pub(super) fn account(self: &Arc<Self>, id: &str) -> Arc<AccountBudget> {
        let mut accounts = self.accounts.lock();
        accounts.get(id).and_then(Weak::upgrade).unwrap_or_else(|| {
            let account = Arc::new(AccountBudget {
                id: id.to_owned(),
                budget: self.clone(),
                bytes: AtomicUsize::new(0),
                connections: AtomicUsize::new(0),
                over_limit: Notify::new(),
            });
            accounts.insert(id.to_owned(), Arc::downgrade(&account));
            account
        })
    }

    /// The bytes that accounts can still take. The anonymous pool is reserved, so that new clients
    /// can connect.
    fn free_bytes(&self) -> usize {
        let taken = self.bytes.load(Ordering::Relaxed) + self.claimants.bytes();
        (self.bytes_max - self.anonymous.bytes_max).saturating_sub(taken)
    }
}

impl AccountBudget {
    /// Whether the account may take `more` bytes. If not, one of its idle connections is asked to
    /// close.
    fn has_room(&self, more: usize, factor: usize) -> bool {
        let free = self.budget.free_bytes().saturating_sub(more);
        self.is_within(self.bytes.load(Ordering::Relaxed) + more, free * factor)
    }

    /// Whether the account may open another connection. If not, an idle one is asked to close.
    pub(super) fn may_connect(&self) -> bool {
        let taken = self.budget.connections.load(Ordering::Relaxed);
        let free = self.budget.connections_max.saturating_sub(taken);
        self.is_within(self.connections.load(Ordering::Relaxed) + 1, free * SMALL_FACTOR)
    }

    fn is_within(&self, wanted: usize, limit: usize) -> bool {
        if wanted > limit {
            self.over_limit.notify_one();
        }
        wanted <= limit
    }

    /// Counts a connection that opens or closes.
    pub(super) fn count(&self, from: usize, to: usize) {
        change([&self.connections, &self.budget.connections], from, to);
    }
}

impl Drop for AccountBudget {
    fn drop(&mut self) {
        let mut accounts = self.budget.accounts.lock();
        if accounts.get(&self.id).is_some_and(|account| account.strong_count() == 0) {
            accounts.remove(&self.id);
        }
    }
}

impl MemoryShare {
    pub(super) fn new(owner: ShareOwner) -> MemoryShare {
        MemoryShare { owner, bytes: 0 }
    }

    /// The size of the share.
    pub fn bytes(&self) -> usize {
        self.bytes
    }

    /// The size beyond which the share can never grow.
    pub fn bytes_max(&self) -> usize {
        let fits = |(pool, _): (&UnverifiedPool, _)| pool.bodies_bytes_max() - 2 * BUFFER_BYTES_MAX;
        self.pool().map_or(usize::MAX, fits)
    }

    /// Grows the share, if the budget has room.
    pub fn grow(&mut self, bytes: usize) -> bool {
        let to = self.bytes + bytes;
        self.make_room(bytes) && self.resize(to, factor(to))
    }

    /// Like [`MemoryShare::grow`], but an unverified share waits for evictions. It has no timeout.
    pub async fn grow_or_wait(&mut self, bytes: usize) -> bool {
        while !self.grow(bytes) {
            if self.pool().is_none() || !self.make_room(bytes) {
                return false;
            }
            Box::pin(tokio::time::sleep(RETRY_PAUSE)).await;
        }
        true
    }

    fn make_room(&self, more: usize) -> bool {
        let large = self.pool().filter(|_| self.bytes + more > SMALL_BYTES);
        large.is_none_or(|(pool, ticket)| pool.make_room(ticket, more))
    }

    /// Releases all bytes.
    pub fn release(&mut self) {
        self.resize(0, 0);
    }

    pub(super) fn pool(&self) -> Option<(&UnverifiedPool, &PoolTicket)> {
        match &self.owner {
            ShareOwner::Anonymous(budget, ticket) => Some((&budget.anonymous, ticket)),
            ShareOwner::Claimant(budget, ticket) => Some((&budget.claimants, ticket)),
            ShareOwner::Nobody | ShareOwner::Account(_) => None,
        }
    }

    pub(super) fn account(&self) -> Option<&Arc<AccountBudget>> {
        match &self.owner {
            ShareOwner::Account(account) => Some(account),
            _ => None,
        }
    }

    /// Changes the size, if it fits. With a `factor` of 0, it always fits an account.
    pub(super) fn resize(&mut self, to: usize, factor: usize) -> bool {
        let from = self.bytes;
        if from == to {
            return true;
        }
        if let Some(account) = self.account() {
            if to > from && factor > 0 && !account.has_room(to - from, factor) {
                return false;
            }
            change([&account.bytes, &account.budget.bytes], from, to);
        } else if self.pool().is_some_and(|(pool, ticket)| !pool.resize(ticket, from, to)) {
            return false;
        }
        self.bytes = to;
        true
    }
}

impl Drop for MemoryShare {
    fn drop(&mut self) {
        self.release();
    }
}

/// The factor for a body or a reply of this size.
pub(super) fn factor(bytes: usize) -> usize {
    if bytes <= SMALL_BYTES { SMALL_FACTOR } else { LARGE_FACTOR }
}

fn change(sums: [&AtomicUsize; 2], from: usize, to: usize) {
    for sum in sums {
        sum.fetch_add(to.wrapping_sub(from), Ordering::Relaxed);
    }
}
