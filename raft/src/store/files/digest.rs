//! The hash of one row, from which the digest of a group's state is built.
//!
//! The digest is the sum of all rows' hashes. So order does not matter, and an update is
//! incremental. Checkpoint files store it to detect missing or stale rows, and replicas compare it
//! to detect divergence. The function must therefore never change.

/// The finalizer of SplitMix64. The machines have the same `mix`, but this copy defines a format on
/// disk.
fn mix(mut bits: u64) -> u64 {
    bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ (bits >> 31)
}

/// The hash of a row. It detects accidents, not attacks.
pub(crate) fn row_hash(key: &[u8], value: &[u8]) -> u64 {
    let state = mix(0x6d69_6c6c_7261_6365 ^ key.len() as u64);
    let state = hash_bytes(state, key);
    hash_bytes(mix(state ^ value.len() as u64), value)
}

fn hash_bytes(mut state: u64, bytes: &[u8]) -> u64 {
    let (words, rest) = bytes.as_chunks::<8>();
    for word in words {
        // The multiplication ensures that a zero word still changes the state.
        state = mix(state.wrapping_mul(0x9e37_79b9_7f4a_7c15) ^ u64::from_le_bytes(*word));
    }
    let mut last = [0; 8];
    last[..rest.len()].copy_from_slice(rest);
    mix(state.wrapping_mul(0x9e37_79b9_7f4a_7c15) ^ u64::from_le_bytes(last))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hashes_are_what_they_were() {
        let hashes = [
            row_hash(b"", b""),
            row_hash(b"key", b"value"),
            row_hash(b"keyv", b"alue"),
            row_hash(b"\x21\0\0\0\0\0\0\0\x07", &[7; 300]),
        ];
        assert_eq!(hashes, HASHES);
    }

    const HASHES: [u64; 4] = [
        285_536_303_333_778_077,
        13_146_696_426_942_848_180,
        10_709_518_360_839_289_450,
        3_010_596_201_049_739_337,
    ];
}
