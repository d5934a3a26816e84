//! The operator's master keys, which wrap the data key of a directory.
//!
//! Data is encrypted with the data key, and the disk holds that key only in wrapped form. Rotating
//! a master key therefore rewraps one key and rewrites no data. During a rotation, the key file
//! lists the new key first and the old ones after it.

use std::fmt;
use std::io::{self, Read};
use std::path::Path;
use std::sync::Arc;

use base64::prelude::{BASE64_STANDARD, Engine};
use ring::digest::{SHA256, digest};
use serde::{Deserialize, Serialize};

use super::{Cipher, CipherContext, CipherPurpose, KEY_BYTES, random_bytes};
use crate::RandomSource;

const FILE_BYTES_MAX: usize = 64 << 10;
const ID_BYTES: usize = 8;
const WRAPPING: CipherContext = CipherContext(CipherPurpose::DataKey, [0; 4]);

/// One or more master keys. The first is current; the others only unwrap.
#[derive(Clone)]
pub struct MasterKeys {
    keys: Vec<[u8; KEY_BYTES]>,
    /// The source of data keys and salts.
    random: Arc<dyn RandomSource>,
}

/// A data key, encrypted with a master key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WrappedKey {
    /// The first 16 hexadecimal digits of the master key's SHA-256.
    pub master_key_id: String,
    /// The encrypted data key, in base64.
    ciphertext: String,
}

/// Why master keys cannot be read or used. No message contains a key.
#[derive(Debug, thiserror::Error)]
pub enum KeyError {
    /// The key file cannot be read.
    #[error(transparent)]
    Io(#[from] io::Error),
    /// A line of the key file is not a key.
    #[error("line {0} is not 32 bytes in base64; create a key with `openssl rand -base64 32`")]
    Malformed(usize),
    /// The key file is empty.
    #[error("the file has no key; create one with `openssl rand -base64 32`")]
    Empty,
    /// None of the keys has wrapped the data key.
    #[error("it is encrypted with master key {needed}, but the key file has only {given}")]
    Wrong {
        /// The id of the right key.
        needed: String,
        /// The ids of the keys in the file.
        given: String,
    },
    /// The master key is right, but the wrapped key was modified.
    #[error("master key {0} is the right one, but the stored data key was modified")]
    Modified(String),
}

impl MasterKeys {
    /// Reads a file with one key per line, in base64. Skips empty lines and `#` comments.
    ///
    /// # Errors
    /// If the file cannot be read, has no key, or has any other line.
    pub fn read(path: &Path) -> Result<MasterKeys, KeyError> {
        let mut bytes = Vec::new();
        std::fs::File::open(path)?.take(FILE_BYTES_MAX as u64 + 1).read_to_end(&mut bytes)?;
        if bytes.len() > FILE_BYTES_MAX {
            return Err(io::Error::from(io::ErrorKind::FileTooLarge).into());
        }
        let lines = (1..).zip(bytes.split(|byte| *byte == b'\n').map(<[u8]>::trim_ascii));
        let lines = lines.filter(|(_, line)| !line.is_empty() && !line.starts_with(b"#"));
        let keys = lines.map(|(number, line)| {
            let key = BASE64_STANDARD.decode(line).ok().and_then(|key| key.try_into().ok());
            key.ok_or(KeyError::Malformed(number))
        });
        let keys = keys.collect::<Result<Vec<_>, _>>()?;
        if keys.is_empty() {
            return Err(KeyError::Empty);
        }
        let random = Arc::new(SecureRandom);
        Ok(MasterKeys { keys, random })
    }

    /// Insecure keys for tests and the simulation, which must be repeatable. Each key is one byte
    /// repeated, and data keys and salts come from `random`.
    ///
    /// # Panics
    /// If there is no key.
    pub fn for_tests(keys: &[u8], random: Arc<dyn RandomSource>) -> MasterKeys {
        assert!(!keys.is_empty(), "there must be a current key");
        let keys = keys.iter().map(|byte| [*byte; KEY_BYTES]).collect();
        MasterKeys { keys, random }
    }

    /// Generates a data key, wrapped by the current key.
    pub fn generate(&self) -> WrappedKey {
        self.wrap(random_bytes(&*self.random))
    }

    /// Returns the cipher of a data key.
    ///
    /// # Errors
    /// If no key can unwrap it.
    pub fn unlock(&self, wrapped: &WrappedKey) -> Result<Cipher, KeyError> {
        Ok(Cipher::new(&self.data_key(wrapped)?, self.random.clone()))
    }

    /// Wraps a data key with the current key. Returns `None` if that already wraps it.
    ///
    /// # Errors
    /// If no key can unwrap it.
    pub fn rewrap(&self, wrapped: &WrappedKey) -> Result<Option<WrappedKey>, KeyError> {
        let key = self.data_key(wrapped)?;
        Ok((wrapped.master_key_id != id(&self.keys[0])).then(|| self.wrap(key)))
    }

    fn wrap(&self, data_key: [u8; KEY_BYTES]) -> WrappedKey {
        let mut record = data_key.to_vec();
        Cipher::new(&self.keys[0], self.random.clone()).encrypt(WRAPPING, &mut record, 0);
        WrappedKey { master_key_id: id(&self.keys[0]), ciphertext: BASE64_STANDARD.encode(record) }
    }

    fn data_key(&self, wrapped: &WrappedKey) -> Result<[u8; KEY_BYTES], KeyError> {
        let needed = wrapped.master_key_id.clone();
        let Some(master) = self.keys.iter().find(|key| id(key) == needed) else {
            let given = self.ids();
            return Err(KeyError::Wrong { needed, given });
        };
        let cipher = Cipher::new(master, self.random.clone());
        let record = BASE64_STANDARD.decode(&wrapped.ciphertext).ok();
        record
            .and_then(|mut record| cipher.decrypt(WRAPPING, &mut record).ok()?.try_into().ok())
            .ok_or(KeyError::Modified(needed))
    }

    fn ids(&self) -> String {
        self.keys.iter().map(id).collect::<Vec<_>>().join(", ")
    }
}

impl fmt::Debug for MasterKeys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "MasterKeys({})", self.ids())
    }
}

fn id(key: &[u8; KEY_BYTES]) -> String {
    hex::encode(&digest(&SHA256, key).as_ref()[..ID_BYTES])
}

/// Asks the operating system for every number, so no copy of a secret stays in a buffer.
struct SecureRandom;

impl RandomSource for SecureRandom {
    fn next_u64(&self) -> u64 {
        getrandom::u64().expect("the operating system provided randomness at startup")
    }
}
