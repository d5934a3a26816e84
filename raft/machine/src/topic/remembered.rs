//! What the idempotency window keeps of a publish: the messages that it made.

use std::sync::Arc;

use bytes::Bytes;

use crate::base::dedup::Original;
use crate::base::row::LoadError;
use crate::base::window::Remember;

/// The messages of one call. For a call that made or changed a subscription: its id and number.
#[derive(Clone)]
pub(super) struct Remembered(pub(super) Arc<[Original]>);

/// As a row holds them: one after the other.
impl Remember for Remembered {
    fn to_bytes(&self) -> Bytes {
        let messages = self.0.iter().map(Original::to_bytes);
        messages.collect::<Vec<Bytes>>().concat().into()
    }

    fn from_bytes(bytes: &Bytes) -> Result<Remembered, LoadError> {
        let messages = bytes.chunks(Original::BYTES);
        let messages = messages.map(|message| Original::from_bytes(&bytes.slice_ref(message)));
        messages.collect::<Result<_, _>>().map(Remembered)
    }

    fn heap_bytes(&self) -> u64 {
        size_of_val(&*self.0) as u64
    }
}
