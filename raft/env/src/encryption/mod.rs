//! Encryption at rest with AES-256-GCM.
//!
//! ```text
//! master key ──wraps──► data key ──HKDF with a random salt──► subkey ──encrypts──► record
//! (the operator's)      (one per data directory)              (at most 16 GiB)
//!
//! record    ciphertext, tag (16), salt (12), counter (4, little-endian)
//! ```
//!
//! The nonce is the counter, which exists only in memory. A process encrypts only with subkeys that
//! it has drawn itself. So a crash, a reused file or a restored backup cannot repeat a nonce.
//!
//! Callers compute their checksums over the encrypted record. They therefore recognise a torn write
//! without the key, and never mistake a wrong key for one.

use std::io;
use std::sync::Arc;

use parking_lot::Mutex;
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce};
use ring::hkdf::{HKDF_SHA256, Prk};

use crate::RandomSource;

mod block_file;
mod master_keys;
#[cfg(test)]
mod tests;

pub use master_keys::{KeyError, MasterKeys, WrappedKey};

const KEY_BYTES: usize = 32;
const TAG_BYTES: usize = 16;
const SALT_BYTES: usize = 12;
const COUNTER_BYTES: usize = 4;
const OVERHEAD_BYTES: usize = TAG_BYTES + SALT_BYTES + COUNTER_BYTES;
const AES_BLOCK_BYTES: usize = 16;
/// A subkey is replaced after 16 GiB, far below the limits of AES-GCM.
const SUBKEY_BLOCKS_MAX: u64 = 1 << 30;

/// Encrypts and decrypts the records of one data directory. Clones share it. The default has no
/// key, and leaves all bytes as they are.
#[derive(Clone, Default)]
pub struct Cipher(Option<Arc<CipherKeys>>);

/// Where a record belongs: its kind of file, and numbers that the file's format chooses. A record
/// can only be decrypted in the context in which it was encrypted.
#[derive(Clone, Copy, Debug)]
pub struct CipherContext(pub CipherPurpose, pub [u64; 4]);

/// What a record is part of. The numbers are authenticated and never reused.
#[derive(Clone, Copy, Debug)]
pub enum CipherPurpose {
    /// A data key under a master key.
    DataKey = 1,
    /// The write-ahead log.
    Log = 2,
    /// A checkpoint.
    Checkpoint = 3,
    /// A payload file.
    Payload = 4,
    /// The log of a quarantined replica.
    EvictedLog = 5,
    /// The reason for a quarantine.
    Quarantine = 6,
    /// The journal of events.
    Journal = 7,
    /// An object of tiered storage.
    Object = 9,
    /// A backup.
    Backup = 20,
}

/// A record failed authentication.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("a record cannot be decrypted: it was modified, or written with another data key")]
pub struct DecryptError;

impl From<DecryptError> for io::Error {
    fn from(error: DecryptError) -> io::Error {
        io::Error::new(io::ErrorKind::InvalidData, error)
    }
}

impl Cipher {
    fn new(key: &[u8; KEY_BYTES], random: Arc<dyn RandomSource>) -> Cipher {
        let root = Prk::new_less_safe(HKDF_SHA256, key);
        let first = Subkey::derive(&root, random_bytes(&*random));
        Cipher(Some(Arc::new(CipherKeys {
            root,
            random,
            writing: Mutex::new((first.clone(), 0)),
            last_read: Mutex::new(first),
        })))
    }

    /// Creates a cipher for data that nodes share. `random` provides the salts, which are not
    /// secret.
    pub fn of_key(key: Option<[u8; KEY_BYTES]>, random: Arc<dyn RandomSource>) -> Cipher {
        key.map(|key| Cipher::new(&key, random)).unwrap_or_default()
    }

    /// Generates a key for [`Cipher::of_key`], if this cipher encrypts.
    pub fn new_key(&self) -> Option<[u8; KEY_BYTES]> {
        self.0.as_ref().map(|keys| random_bytes(&*keys.random))
    }

    /// Whether it has a key.
    #[inline]
    pub fn is_enabled(&self) -> bool {
        self.0.is_some()
    }

    /// The bytes that encryption adds to each record.
    #[inline]
    pub fn overhead_bytes(&self) -> usize {
        if self.is_enabled() { OVERHEAD_BYTES } else { 0 }
    }

    /// A bit to XOR with the byte for a record's kind. A reader that is wrong about whether a file
    /// is encrypted then sees an unknown kind, and leaves the file alone.
    #[inline]
    pub fn kind_bit(&self) -> u8 {
        if self.is_enabled() { 0x80 } else { 0 }
    }

    /// Encrypts `buffer[start..]` in place, and appends the overhead.
    #[inline]
    pub fn encrypt(&self, context: CipherContext, buffer: &mut Vec<u8>, start: usize) {
        if let Some(keys) = &self.0 {
            keys.encrypt(context, buffer, start);
        }
    }

    /// Decrypts a record in place. Returns the plaintext, which starts where the record did.
    ///
    /// # Errors
    /// If the bytes, the key or the context differ from those of the encryption.
    #[inline]
    pub fn decrypt<'a>(
        &self,
        context: CipherContext,
        record: &'a mut [u8],
    ) -> Result<&'a [u8], DecryptError> {
        match &self.0 {
            Some(keys) => keys.decrypt(context, record).ok_or(DecryptError),
            None => Ok(record),
        }
    }
}

struct CipherKeys {
    root: Prk,
    random: Arc<dyn RandomSource>,
    /// The subkey for new records, and the AES blocks that it has encrypted.
    writing: Mutex<(Arc<Subkey>, u64)>,
    /// Neighbouring records mostly share a subkey, so this saves most derivations.
    last_read: Mutex<Arc<Subkey>>,
}

impl CipherKeys {
    fn encrypt(&self, context: CipherContext, buffer: &mut Vec<u8>, start: usize) {
        let plaintext = &mut buffer[start..];
        let (subkey, counter) = self.reserve(plaintext.len());
        let tag = subkey.key.seal_in_place_separate_tag(nonce(counter), context.aad(), plaintext);
        let tag = tag.expect("a record is far smaller than 64 GiB");
        buffer.extend_from_slice(tag.as_ref());
        buffer.extend_from_slice(&subkey.salt);
        buffer.extend_from_slice(&counter);
    }

    /// Returns a subkey and a counter that no other record gets.
    fn reserve(&self, bytes: usize) -> (Arc<Subkey>, [u8; COUNTER_BYTES]) {
        // The tag takes one block, so an empty record also advances the counter.
        let blocks = bytes.div_ceil(AES_BLOCK_BYTES) as u64 + 1;
        let (subkey, used) = &mut *self.writing.lock();
        if *used + blocks > SUBKEY_BLOCKS_MAX {
            (*subkey, *used) = (Subkey::derive(&self.root, random_bytes(&*self.random)), 0);
        }
        let counter = u32::try_from(*used).expect("a subkey's limit fits into the counter");
        *used += blocks;
        (subkey.clone(), counter.to_le_bytes())
    }

    fn decrypt<'a>(&self, context: CipherContext, record: &'a mut [u8]) -> Option<&'a [u8]> {
        let (rest, counter) = record.split_last_chunk_mut::<COUNTER_BYTES>()?;
        let (sealed, salt) = rest.split_last_chunk_mut::<SALT_BYTES>()?;
        let mut subkey = self.last_read.lock().clone();
        if subkey.salt != *salt {
            subkey = Subkey::derive(&self.root, *salt);
            *self.last_read.lock() = subkey.clone();
        }
        let plaintext = subkey.key.open_in_place(nonce(*counter), context.aad(), sealed);
        Some(plaintext.ok()?)
    }
}

struct Subkey {
    salt: [u8; SALT_BYTES],
    key: LessSafeKey,
}

impl Subkey {
    fn derive(root: &Prk, salt: [u8; SALT_BYTES]) -> Arc<Subkey> {
        let info = [b"millrace subkey".as_slice(), &salt];
        let key = root.expand(&info, &AES_256_GCM).expect("HKDF can produce 32 bytes");
        let key = LessSafeKey::new(key.into());
        Arc::new(Subkey { salt, key })
    }
}

impl CipherContext {
    fn aad(self) -> Aad<[u8; 33]> {
        let CipherContext(purpose, numbers) = self;
        let mut bytes = [purpose as u8; 33];
        bytes[1..].copy_from_slice(numbers.map(u64::to_le_bytes).as_flattened());
        Aad::from(bytes)
    }
}

fn nonce(counter: [u8; COUNTER_BYTES]) -> Nonce {
    let mut bytes = [0; NONCE_LEN];
    bytes[..COUNTER_BYTES].copy_from_slice(&counter);
    Nonce::assume_unique_for_key(bytes)
}

fn random_bytes<const N: usize>(random: &dyn RandomSource) -> [u8; N] {
    let mut bytes = [0; N];
    for part in bytes.chunks_mut(8) {
        part.copy_from_slice(&random.next_u64().to_le_bytes()[..part.len()]);
    }
    bytes
}
