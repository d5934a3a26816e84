//! Exactly once across retries: what the first try of an API call was answered.
//!
//! AWS SDKs keep one invocation id over all retries of a call. A command that carries one which
//! the window knows is answered as before and changes nothing but when the answer is forgotten, on
//! whichever node the retry lands and whoever leads by then. What exactly is remembered is each
//! machine's own matter.
//!
//! How long, follows from what SDKs do by default when replies are lost. boto3 waits 60 s for a
//! reply and makes up to five attempts, with pauses of up to 20 s: the last one leaves 255 s after
//! the first. A retry that arrives renews the answer, so that slower clients are served, too.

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
