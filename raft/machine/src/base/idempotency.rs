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

/// For how long an answer is remembered after the last attempt at its call.
pub(crate) const SPAN: Millis = Millis(5 * 60 * 1000);

/// A retry renews an answer that is older than this; a client that repeats a call all the time
/// does not fill the window with it.
pub(crate) const RENEWED_AFTER: Millis = Millis(15 * 1000);

/// What a queue partition remembers unless the leader says how much it may: see
/// [`crate::command::Batch::remember_bytes`].
pub(crate) const QUEUE_BYTES: u64 = 64 << 20;

/// The catalog's limits. Its answers contain whole records.
pub(crate) const CATALOG: Limits = limits(16 << 20);

/// Answers, and other things that are remembered, that are forgotten at a time: more than come with
/// one batch (1,024 commands with ten entries each), and no long work.
pub(crate) const FORGOTTEN_AT_ONCE: usize = 12_288;

/// The limits of a window that may hold `bytes` of answers.
pub(crate) const fn limits(bytes: u64) -> Limits {
    Limits {
        bytes,
        at_once: FORGOTTEN_AT_ONCE,
        ..Limits::of_time(SPAN, tables::INVOCATIONS)
    }
}

/// The key of an invocation. `None` if the command carries none, or one of a length that no
/// version of Millrace sends.
pub(crate) fn key(invocation: &[u8]) -> Option<Key> {
    Key::try_from(invocation).ok()
}
