//! A host's fault controls. Faults set them, and the simulated environment reads them.

use std::fmt;
use std::io;
use std::sync::atomic::{AtomicBool, AtomicI64, AtomicU64, Ordering};
use std::time::Duration;

use parking_lot::Mutex;

use super::bit_rot::BitRot;
use super::pages::HostPages;

/// Where a process ends within a step of its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CrashPoint {
    /// After so many more calls that change the disk.
    AfterCalls(u64),
    /// Before it writes the first batch of the next segment.
    AtSegment,
}

impl fmt::Display for CrashPoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CrashPoint::AfterCalls(calls) => write!(f, "after {calls} calls of its disk"),
            CrashPoint::AtSegment => write!(f, "where its log goes on to another segment"),
        }
    }
}

/// The dials of one host. They stay as they are when it dies.
#[derive(Debug, Default)]
pub struct HostFaults {
    clock_offset_ms: AtomicI64,
    /// How far all clocks were set forward together.
    pub(super) clock_steps_ms: AtomicU64,
    /// The size of the host's payload files. Measured only in runs with tiered storage.
    pub(crate) payload_bytes: AtomicU64,
    disk_delay_ms: AtomicU64,
    disk_is_full: AtomicBool,
    disk_is_nearly_full: AtomicBool,
    sync_fails: AtomicBool,
    next_sync_fails: AtomicBool,
    crash_point: Mutex<Option<CrashPoint>>,
    /// The process has ended within a call of its disk, and all that comes after it fails.
    has_ended: AtomicBool,
    /// The disk has rejected something in this life, in a way that ends a process.
    has_failed: AtomicBool,
    pub(super) pages: Mutex<HostPages>,
    pub(crate) bit_rot: Mutex<BitRot>,
}

impl HostFaults {
    /// What the host's clock would show without a fault.
    pub(super) fn correct_time(&self) -> Duration {
        let steps = Duration::from_millis(self.clock_steps_ms.load(Ordering::Relaxed));
        turmoil::since_epoch().unwrap_or_default() + steps
    }

    /// How far the host's clock is off.
    pub(crate) fn clock_offset_ms(&self) -> i64 {
        self.clock_offset_ms.load(Ordering::Relaxed)
    }

    /// Sets the clock so far off.
    pub(crate) fn set_clock_offset_ms(&self, offset: i64) {
        self.clock_offset_ms.store(offset, Ordering::Relaxed);
    }

    /// How long each round of the disk's workers waits.
    pub(crate) fn disk_delay(&self) -> Duration {
        Duration::from_millis(self.disk_delay_ms.load(Ordering::Relaxed))
    }

    /// Makes the disk slow.
    pub(crate) fn set_disk_delay(&self, delay: Duration) {
        let delay = u64::try_from(delay.as_millis()).unwrap_or(u64::MAX);
        self.disk_delay_ms.store(delay, Ordering::Relaxed);
    }

    /// Whether nothing can be added to the disk.
    pub(crate) fn disk_is_full(&self) -> bool {
        self.disk_is_full.load(Ordering::Relaxed)
    }

    /// Fills the disk, or makes room again.
    pub(crate) fn set_disk_full(&self, full: bool) {
        self.disk_is_full.store(full, Ordering::Relaxed);
    }

    /// Whether the disk has little room left, which is not used up.
    pub(crate) fn disk_is_nearly_full(&self) -> bool {
        self.disk_is_nearly_full.load(Ordering::Relaxed)
    }

    /// Takes most of the room away, or gives it back.
    pub(crate) fn set_disk_nearly_full(&self, full: bool) {
        self.disk_is_nearly_full.store(full, Ordering::Relaxed);
    }

    /// Whether making data durable fails.
    pub(crate) fn sync_fails(&self) -> bool {
        self.sync_fails.load(Ordering::Relaxed)
    }

    /// Whether the next sync of the log is to fail.
    pub(super) fn next_sync_fails(&self) -> bool {
        self.next_sync_fails.load(Ordering::Relaxed)
    }

    /// Has the next sync of the log fail, and no other.
    pub(crate) fn set_next_sync_fails(&self, fails: bool) {
        self.next_sync_fails.store(fails, Ordering::Relaxed);
    }

    /// Has the process end within a call of its disk, or not any more.
    pub(crate) fn set_crash_point(&self, crash_point: Option<CrashPoint>) {
        *self.crash_point.lock() = crash_point;
    }

    /// Another process begins; the disk works for it.
    pub(super) fn begin_incarnation(&self) {
        self.set_crash_point(None);
        self.has_ended.store(false, Ordering::Relaxed);
        self.has_failed.store(false, Ordering::Relaxed);
    }

    /// Whether the disk has failed in this life, so that a node is right to give up.
    pub(crate) fn disk_has_failed(&self) -> bool {
        self.has_failed.load(Ordering::Relaxed)
    }

    /// A failure that a node is right to give up for.
    pub(super) fn failure(&self, error: io::Error) -> io::Error {
        self.has_failed.store(true, Ordering::Relaxed);
        error
    }

    /// Power was lost: pages whose sync had failed are as they were before. Says how many there
    /// were.
    pub(crate) fn lose_pages(&self) -> io::Result<usize> {
        self.pages.lock().lose()
    }

    /// The size of the current host's linked segments that the log still has. They take no space
    /// of their own.
    pub(crate) fn bytes_shared_with_log(&self) -> u64 {
        let pages = self.pages.lock();
        let files = pages.links.values().flat_map(turmoil::fs::shim::std::fs::metadata);
        files.map(|file| file.len()).sum()
    }

    /// The disk is another one.
    pub(crate) fn forget_pages(&self) {
        self.pages.lock().clear();
    }

    /// To be called before each change of the disk; `is_new_segment` says that it is the first
    /// batch of one.
    pub(super) fn change(&self, is_new_segment: bool) -> io::Result<()> {
        let mut crash_point = self.crash_point.lock();
        let ends = match &mut *crash_point {
            Some(CrashPoint::AfterCalls(left)) => {
                *left = left.saturating_sub(1);
                *left == 0
            }
            Some(CrashPoint::AtSegment) => is_new_segment,
            None => false,
        };
        if ends {
            *crash_point = None;
            self.has_ended.store(true, Ordering::Relaxed);
        }
        if self.has_ended.load(Ordering::Relaxed) {
            return Err(self.failure(io::Error::other("the process has ended")));
        }
        Ok(())
    }

    /// Breaks or repairs that.
    pub(crate) fn set_sync_fails(&self, fails: bool) {
        self.sync_fails.store(fails, Ordering::Relaxed);
    }
}
