//! The fragments that were read and are not yet persisted.

use std::cell::Cell;
use std::sync::Arc;

use bytes::Bytes;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};

/// Four minutes at 2 Mbit/s, and more than the largest fragment.
const BYTES_MAX: usize = 64 << 20;
/// The bookkeeping for a fragment, so that tiny ones are bounded too.
const OVERHEAD_BYTES: usize = 1024;

/// What all fragments of one PutMedia request share.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct MediaSegment {
    pub(super) header: Bytes,
    /// The time of timecode 0.
    pub(super) start_ms: u64,
}

pub(super) struct UploadFragment {
    pub(super) segment: MediaSegment,
    pub(super) timecode: u64,
    /// A cluster of known size, and the tags after it.
    pub(super) bytes: Bytes,
}

/// A fragment with its share of the buffer.
pub(super) type BufferedFragment = (UploadFragment, OwnedSemaphorePermit);

/// The source's end. Dropping it ends the input.
pub(super) struct FragmentBuffer<'a> {
    sender: mpsc::UnboundedSender<BufferedFragment>,
    room: Arc<Semaphore>,
    /// Counts all fragments, also those that were dropped.
    read: &'a Cell<u64>,
}

impl FragmentBuffer<'_> {
    pub(super) fn new(
        read: &Cell<u64>,
    ) -> (FragmentBuffer<'_>, mpsc::UnboundedReceiver<BufferedFragment>) {
        let (sender, receiver) = mpsc::unbounded_channel();
        let room = Arc::new(Semaphore::new(BYTES_MAX));
        (FragmentBuffer { sender, room, read }, receiver)
    }

    /// Waits for room.
    pub(super) async fn push(&self, fragment: UploadFragment) {
        if let Ok(share) = self.room.clone().acquire_many_owned(self.count(&fragment)).await {
            let _ = self.sender.send((fragment, share));
        }
    }

    /// Drops the fragment and returns false if there is no room.
    pub(super) fn offer(&self, fragment: UploadFragment) -> bool {
        let share = self.room.clone().try_acquire_many_owned(self.count(&fragment));
        share.is_ok_and(|share| self.sender.send((fragment, share)).is_ok())
    }

    /// Returns the size of its share.
    fn count(&self, fragment: &UploadFragment) -> u32 {
        self.read.set(self.read.get() + 1);
        (fragment.bytes.len() + OVERHEAD_BYTES).min(BYTES_MAX) as u32
    }
}

#[test]
fn a_full_buffer_drops_and_counts_fragments_until_one_is_released() {
    let read = Cell::new(0);
    let (buffer, mut receiver) = FragmentBuffer::new(&read);
    let offer = || {
        let (segment, bytes) = (MediaSegment::default(), vec![0; BYTES_MAX / 2].into());
        buffer.offer(UploadFragment { segment, timecode: 0, bytes })
    };
    assert!(offer());
    let unpersisted = receiver.try_recv();
    assert!(!offer());
    drop(unpersisted);
    assert!(offer());
    assert_eq!(read.get(), 3);
}
