//! The idempotency window caches replies, so that a retried API call takes effect once.
//!
//! AWS SDKs keep one invocation id across the retries of a call. A command with a known id gets the
//! cached reply, on any node and under any leader. Each machine decides what it caches.
//!
//! The window's length follows from SDK defaults. boto3 waits 60 s for a reply and makes up to five
//! attempts, with pauses of up to 20 s. Its last attempt starts 255 s after the first. Each retry
//! renews the entry, which covers slower clients.

use raft_types::Millis;

use super::window::{Key, Limits};
use crate::tables;

/// How long a reply is cached after the call's last attempt.
pub(crate) const SPAN: Millis = Millis(5 * 60 * 1000);

/// A retry renews only entries older than this, so that constant retries cannot fill the window.
pub(crate) const RENEWED_AFTER: Millis = Millis(15 * 1000);

/// A partition's default limit: see [`crate::command::Batch::remember_bytes`].
pub(crate) const QUEUE_BYTES: u64 = 64 << 20;

/// The catalog's limits. Its answers contain whole records.
pub(crate) const CATALOG: Limits = limits(16 << 20);

/// Entries evicted at a time: more than one batch can add (1,024 commands of ten entries), but
/// still quick.
pub(crate) const FORGOTTEN_AT_ONCE: usize = 12_288;

/// The limits of a window that may hold `bytes` of answers.
pub(crate) const fn limits(bytes: u64) -> Limits {
    Limits { bytes, at_once: FORGOTTEN_AT_ONCE, ..Limits::of_time(SPAN, tables::INVOCATIONS) }
}

/// The key of an invocation. `None` if the command carries none, or one of a length that no
/// version of Millrace sends.
pub(crate) fn key(invocation: &[u8]) -> Option<Key> {
    Key::try_from(invocation).ok()
}
