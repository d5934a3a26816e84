//! Derives message ids that look like random UUIDs, but are the same on every replica.
//!
//! A machine may not draw random numbers. So an id is a hash of the seed and time that the leader
//! stamped on the batch, and of the message's sequence.

use raft_types::Millis;

use super::mix::mix;

/// 16 bytes in the form of a version 4 UUID.
pub(crate) type MessageId = [u8; 16];

/// The golden ratio in 64 bits, splitmix64's step.
const STEP: u64 = 0x9e37_79b9_7f4a_7c15;

/// The id of the message with `sequence`, sent at `now` in a batch with `seed`. The time and the
/// sequence are mixed in, because a 64-bit seed would repeat after some billions of batches.
pub(crate) fn message_id(seed: u64, now: Millis, sequence: u64) -> MessageId {
    let position = STEP.wrapping_mul(sequence);
    let high = mix(mix(seed).wrapping_add(position));
    let low = mix(mix(seed.rotate_left(32) ^ mix(now.0.wrapping_add(STEP))).wrapping_add(position));
    let mut id = [0; 16];
    id[..8].copy_from_slice(&high.to_be_bytes());
    id[8..].copy_from_slice(&low.to_be_bytes());
    id[6] = (id[6] & 0x0f) | 0x40;
    id[8] = (id[8] & 0x3f) | 0x80;
    id
}
