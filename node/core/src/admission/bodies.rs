//! The shared memory budget for request and reply bodies.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use bytes::Bytes;

/// Bodies above this size must leave a quarter of the budget free for smaller ones.
const SMALL_BYTES: usize = 64 << 10;
const SHARE_OF_SMALL: usize = 4;
/// Replies up to this size are always sent, because they may acknowledge a write. If they exceed
/// the budget, new requests are throttled.
const ACKNOWLEDGEMENT_BYTES: usize = 256 << 10;
/// The budget is at most a quarter of the node's memory, but always fits a few of the largest
/// bodies.
const SHARE_OF_MEMORY: u64 = 4;
const ROOM_BYTES_MIN: usize = 64 << 20;

/// The memory that the bodies of all requests and replies may take together.
pub struct BodyBudget {
    bytes_max: usize,
    bytes: AtomicUsize,
}

/// One request's share of a `BodyBudget`, released on drop.
pub struct Share<'a> {
    room: &'a BodyBudget,
    bytes: usize,
}

impl BodyBudget {
    fn new(bytes_max: usize) -> BodyBudget {
        BodyBudget { bytes_max, bytes: AtomicUsize::new(0) }
    }

    /// Creates a budget of at most `bytes_max` for a node with this memory limit.
    pub fn within(bytes_max: usize, memory_limit_bytes: Option<u64>) -> BodyBudget {
        let share = memory_limit_bytes.and_then(|all| usize::try_from(all / SHARE_OF_MEMORY).ok());
        BodyBudget::new(share.map_or(bytes_max, |share| share.max(ROOM_BYTES_MIN).min(bytes_max)))
    }

    /// Counts a reply until the last slice of the returned bytes is dropped, which is when it has
    /// been written. `None` if the reply is large and there is no room for it.
    pub fn hold(self: &Arc<BodyBudget>, reply: Bytes) -> Option<Bytes> {
        let _counted = self.count_reply(reply.len())?;
        Some(Bytes::from_owner(HeldReply { reply, _counted }))
    }

    /// Like [`BodyBudget::hold`], until the result is dropped.
    pub(crate) fn count_reply(self: &Arc<BodyBudget>, bytes: usize) -> Option<Counted> {
        let fits = self.take(bytes, bytes) || bytes <= ACKNOWLEDGEMENT_BYTES;
        let room = self.clone();
        // It exists even if it does not fit, because dropping it returns the bytes.
        let counted = Counted { room, bytes };
        fits.then_some(counted)
    }

    /// Adds bytes for a body that then has `own` bytes. Returns whether they fit.
    fn take(&self, bytes: usize, own: usize) -> bool {
        let max = match self.bytes_max {
            all if own <= SMALL_BYTES => all,
            all => all - all / SHARE_OF_SMALL,
        };
        self.bytes.fetch_add(bytes, Ordering::Relaxed) + bytes <= max
    }

    /// Returns an empty share.
    pub fn share(&self) -> Share<'_> {
        Share { room: self, bytes: 0 }
    }
}

impl Share<'_> {
    /// Grows the share. Returns whether the budget had room.
    pub fn grow(&mut self, bytes: usize) -> bool {
        self.bytes += bytes;
        self.room.take(bytes, self.bytes)
    }

    /// The size of the share.
    pub fn bytes(&self) -> usize {
        self.bytes
    }

    /// Releases the whole share.
    pub fn release(&mut self) {
        self.room.bytes.fetch_sub(self.bytes, Ordering::Relaxed);
        self.bytes = 0;
    }
}

impl Drop for Share<'_> {
    fn drop(&mut self) {
        self.release();
    }
}

/// A reply that counts against the budget until it is dropped.
struct HeldReply {
    reply: Bytes,
    _counted: Counted,
}

/// Marks a streamed response that holds this many bytes in memory until it is written.
#[derive(Clone, Copy)]
pub(crate) struct Resident(pub(crate) usize);

/// A reply's part of the budget.
pub(crate) struct Counted {
    room: Arc<BodyBudget>,
    bytes: usize,
}

impl AsRef<[u8]> for HeldReply {
    fn as_ref(&self) -> &[u8] {
        &self.reply
    }
}

impl Drop for Counted {
    fn drop(&mut self) {
        self.room.bytes.fetch_sub(self.bytes, Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reply_counts_until_its_last_slice_is_dropped() {
        let room = Arc::new(BodyBudget::new(4 << 20));
        let reply = |bytes| room.hold(vec![0; bytes].into());
        let slice = reply(3 << 20).unwrap().slice(..1);
        assert!(reply(ACKNOWLEDGEMENT_BYTES + 1).is_none());
        // Acknowledgements are never withheld. They keep further requests out.
        let small: Vec<Bytes> = (0..5).map(|_| reply(ACKNOWLEDGEMENT_BYTES).unwrap()).collect();
        assert!(!room.share().grow(1));
        drop((slice, small));
        assert_eq!(room.bytes.load(Ordering::Relaxed), 0);
    }

    #[test]
    fn long_bodies_leave_room_to_small_ones() {
        let room = BodyBudget::new(4 << 20);
        let (mut long, mut longer) = (room.share(), room.share());
        assert!(long.grow(3 << 20));
        assert!(!longer.grow(SMALL_BYTES + 1));
        longer.release();
        let mut small: Vec<Share<'_>> = (0..16).map(|_| room.share()).collect();
        assert!(small.iter_mut().all(|share| share.grow(SMALL_BYTES)));
        assert!(!room.share().grow(1));
        // A small one that grows is one of the long ones.
        small.clear();
        let mut growing = room.share();
        assert!(growing.grow(SMALL_BYTES));
        assert!(!growing.grow(1));
        drop(growing);
        drop(long);
        assert!(longer.grow(3 << 20));
        drop(longer);
        assert_eq!(room.bytes.load(Ordering::Relaxed), 0);
    }
}
