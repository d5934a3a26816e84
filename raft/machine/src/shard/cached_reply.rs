//! A shard's entries in the idempotency window: the positions of a call's records.

use std::sync::Arc;

use bytes::{Buf, BufMut, Bytes};
use raft_types::Millis;

use crate::base::row::LoadError;
use crate::base::window::Remember;
use crate::command::shard::Placed;

/// The records of one call.
#[derive(Clone)]
pub(super) struct CachedReply {
    first: u64,
    arrived: Millis,
    numbers: Arc<[u32]>,
}

/// The size of a row's header: first index and time.
const HEADER_BYTES: usize = 16;
const NUMBER_BYTES: usize = 4;

impl From<&Placed> for CachedReply {
    fn from(placed: &Placed) -> CachedReply {
        CachedReply {
            first: placed.first,
            arrived: Millis(placed.arrived_ms),
            numbers: placed.numbers[..].into(),
        }
    }
}

impl From<&CachedReply> for Placed {
    fn from(remembered: &CachedReply) -> Placed {
        Placed {
            first: remembered.first,
            arrived_ms: remembered.arrived.0,
            numbers: remembered.numbers.to_vec(),
        }
    }
}

/// A row has the index of the first record and its time (8 bytes each), and then the records'
/// numbers in the call (4 each), all little-endian.
impl Remember for CachedReply {
    fn to_bytes(&self) -> Bytes {
        let length = HEADER_BYTES + NUMBER_BYTES * self.numbers.len();
        let mut bytes = Vec::with_capacity(length);
        bytes.put_u64_le(self.first);
        bytes.put_u64_le(self.arrived.0);
        self.numbers.iter().for_each(|number| bytes.put_u32_le(*number));
        bytes.into()
    }

    fn from_bytes(bytes: &Bytes) -> Result<CachedReply, LoadError> {
        let numbers = bytes.len().checked_sub(HEADER_BYTES);
        if numbers.is_none_or(|numbers| numbers % NUMBER_BYTES != 0) {
            let what = format!("an answer of a shard with {} bytes", bytes.len());
            return Err(LoadError::Damaged(what));
        }
        let mut bytes = bytes.clone();
        let (first, arrived) = (bytes.get_u64_le(), Millis(bytes.get_u64_le()));
        let numbers = std::iter::from_fn(|| bytes.has_remaining().then(|| bytes.get_u32_le()));
        Ok(CachedReply { first, arrived, numbers: numbers.collect() })
    }

    fn heap_bytes(&self) -> u64 {
        size_of_val(&*self.numbers) as u64
    }
}
