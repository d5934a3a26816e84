//! A non-cryptographic bit mixer for message ids and state digests.
//!
//! Its results are compared between replicas, so they must be equal on every platform and in every
//! release. The standard library's hashers do not promise that.

/// splitmix64's finisher: a bijection in which each input bit changes about half of the output.
pub(crate) fn mix(mut bits: u64) -> u64 {
    bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ (bits >> 31)
}
