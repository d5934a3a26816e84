//! Creates a cipher for the tests of encryption at rest.
//!
//! A node unwraps its data key with a master key when it starts. This helper does the same with a
//! fixed test key, so that a test can encrypt a log or a checkpoint without any key files.

use raft::env::Env;
use raft::env::encryption::{Cipher, MasterKeys};

/// Returns a cipher with a new random data key.
pub(crate) fn new_cipher() -> Cipher {
    let keys = MasterKeys::for_tests(&[1], Env::real().unwrap().random);
    keys.unlock(&keys.generate()).unwrap()
}
