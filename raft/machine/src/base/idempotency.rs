//! The reply cache, which makes a retried API call take effect once.
//!
//! # The problem
//!
//! A client whose call times out cannot know whether the command was committed. Its SDK retries,
//! perhaps through another node and to a new leader. Raft treats the retry as a new command, so a
//! send would add its message twice.
//!
//! # The solution
//!
//! AWS SDKs send the same *invocation id* with every attempt of a call. The node derives a 16-byte
//! key from that id and the request, and puts the key into the command. A call without an id gets a
//! random key, which covers only the node's own retries.
//!
//! A machine looks the key up before it applies a command. If the key is known, the machine returns
//! the cached reply instead. Otherwise it applies the command and caches the reply in the same
//! step. The cache is replicated state, so every future leader has it, even after a restart.
//!
//! ```text
//! time   log entry            cache          effect
//!  0 s   send "a", key K      K is new       adds message 7, caches K -> message 7
//!        (the leader fails before it replies)
//! 61 s   send "a", key K      K is known     adds nothing, replies with message 7
//! ```
//!
//! Keys are stored and compared whole, so a hash collision cannot confuse two calls. Each machine
//! decides which replies it caches. `window/` stores them; this file sets the limits.
//!
//! # The limits
//!
//! A reply is cached for five minutes, which follows from SDK defaults. boto3 waits 60 s for a
//! reply and makes up to five attempts, with pauses of up to 20 s. Its last attempt starts 255 s
//! after the first. A retry may renew the entry, which covers slower clients. In the example, K
//! then expires at 361 s instead of 300 s.
//!
//! A resource never evicts a reply early, because a retry would then take effect again. Instead,
//! its leader throttles new calls when memory is short (`node/core/src/admission/replies.rs`).

use raft_types::Millis;

use super::window::{LookupKey, WindowLimits};
use crate::tables;

/// How long a reply is cached after the call's last attempt.
const REPLY_LIFETIME: Millis = Millis(5 * 60 * 1000);

/// A retry renews only entries older than this, so that constant retries cannot fill the window.
pub(crate) const RENEWED_AFTER: Millis = Millis(15 * 1000);

/// The limits of a resource's window.
pub(crate) const LIMITS: WindowLimits = WindowLimits::of_time(REPLY_LIFETIME, tables::INVOCATIONS);

/// The catalog's limits. Its answers contain whole records. It evicts early instead of throttling,
/// because all accounts and the operator share it.
pub(crate) const CATALOG: WindowLimits = WindowLimits { bytes: 16 << 20, ..LIMITS };

/// Parses a command's idempotency key. Returns `None` if it is empty or does not have 16 bytes.
pub(crate) fn key(invocation: &[u8]) -> Option<LookupKey> {
    LookupKey::try_from(invocation).ok()
}
