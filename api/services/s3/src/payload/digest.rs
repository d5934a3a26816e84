//! The checksum algorithms of uploads.

use md5::{Digest as _, Md5};
use ring::digest::{Context, SHA1_FOR_LEGACY_USE_ONLY, SHA256, SHA512};

static CRC_64: crc::Crc<u64, crc::Table<16>> =
    crc::Crc::<u64, crc::Table<16>>::new(&crc::CRC_64_NVME);

/// A checksum in progress.
pub enum RunningChecksum {
    Crc32(crc32fast::Hasher),
    Crc32c(u32),
    Crc64(crc::Digest<'static, u64, crc::Table<16>>),
    Md5(Md5),
    Sha(Box<Context>),
}

impl RunningChecksum {
    /// `name` is the end of a header `x-amz-checksum-…`.
    pub fn named(name: &str) -> Option<RunningChecksum> {
        let sha = |algorithm| RunningChecksum::Sha(Box::new(Context::new(algorithm)));
        Some(match name {
            "crc32" => RunningChecksum::Crc32(crc32fast::Hasher::new()),
            "crc32c" => RunningChecksum::Crc32c(0),
            "crc64nvme" => RunningChecksum::Crc64(CRC_64.digest()),
            "md5" => RunningChecksum::Md5(Md5::new()),
            "sha1" => sha(&SHA1_FOR_LEGACY_USE_ONLY),
            "sha256" => sha(&SHA256),
            "sha512" => sha(&SHA512),
            _ => return None,
        })
    }

    /// Adds data.
    pub fn update(&mut self, data: &[u8]) {
        match self {
            RunningChecksum::Crc32(state) => state.update(data),
            RunningChecksum::Crc32c(state) => *state = crc32c::crc32c_append(*state, data),
            RunningChecksum::Crc64(state) => state.update(data),
            RunningChecksum::Md5(state) => state.update(data),
            RunningChecksum::Sha(state) => state.update(data),
        }
    }

    /// The checksum of all data.
    pub fn finish(self) -> Vec<u8> {
        match self {
            RunningChecksum::Crc32(state) => state.finalize().to_be_bytes().to_vec(),
            RunningChecksum::Crc32c(state) => state.to_be_bytes().to_vec(),
            RunningChecksum::Crc64(state) => state.finalize().to_be_bytes().to_vec(),
            RunningChecksum::Md5(state) => state.finalize().to_vec(),
            RunningChecksum::Sha(state) => state.finish().as_ref().to_vec(),
        }
    }
}
