//! Session tokens. A token holds its whole session, so no node stores anything for it.
//!
//! A token is base64 of a version byte, a random salt, and its [`TokenContents`] as JSON under
//! AES-256-GCM. The AES key is an HMAC of the version and the salt under the cluster's secret. So
//! each key seals one token, and a cluster can issue any number. The access key id is the
//! associated data.

use std::collections::BTreeMap;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::hmac;
use serde::{Deserialize, Serialize};

const VERSION: u8 = 1;
const SALT_BYTES: usize = 24;
/// The longest token. It fits into a header line of 8 KiB, the default limit of common proxies.
const TOKEN_BYTES_MAX: usize = 8_000;
/// The longest session as JSON. With its secret it gives a token below [`TOKEN_BYTES_MAX`].
const SESSION_BYTES_MAX: usize = 5_700;

/// A session that STS has granted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
// A node must not ignore a restriction that a newer version has added.
#[serde(deny_unknown_fields)]
pub struct TokenSession {
    /// The subject's account.
    pub account: String,
    /// The identity whose permissions the session has.
    pub subject: SessionSubject,
    /// The name of the role session or federated user. `None` for `GetSessionToken`.
    pub name: Option<String>,
    /// The inline session policy.
    pub policy: Option<String>,
    /// The managed session policies.
    pub policy_arns: Vec<String>,
    /// Session tags. They override the subject's tags.
    pub tags: BTreeMap<String, String>,
    /// Further condition keys with their values.
    pub keys: Vec<(String, String)>,
    /// When it was issued.
    pub issued_ms: u64,
    /// When it expires.
    pub expires_ms: u64,
}

/// The identity behind a session. A session ends when no entity has both the name and the id.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum SessionSubject {
    /// The account's root user.
    #[default]
    Root,
    /// An IAM user.
    User {
        /// Its name.
        name: String,
        /// Its unique id.
        id: String,
    },
    /// A role.
    Role {
        /// Its name.
        name: String,
        /// Its unique id.
        id: String,
    },
}

impl TokenSession {
    /// Its size as a percentage of what a token can hold. Above 100 it cannot be issued.
    pub fn packed_percent(&self) -> u32 {
        let bytes = serde_json::to_vec(self).map_or(usize::MAX, |json| json.len());
        u32::try_from(bytes.div_ceil(SESSION_BYTES_MAX / 100)).unwrap_or(u32::MAX)
    }
}

/// What a token holds.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TokenContents {
    /// The secret access key.
    pub secret: String,
    /// Binds a root user's session. It changes when the root keys are reset or rotated.
    pub root_id: String,
    /// The session.
    pub session: TokenSession,
}

impl TokenContents {
    /// Parses a decrypted token.
    pub fn decode(plaintext: &[u8]) -> Option<TokenContents> {
        serde_json::from_slice(plaintext).ok()
    }

    /// The token, or `None` if it would be too long. `salt` must be random.
    pub fn seal(&self, key: &[u8], access_key_id: &str, salt: [u8; SALT_BYTES]) -> Option<String> {
        let header = [&[VERSION][..], &salt].concat();
        let mut body = serde_json::to_vec(self).ok()?;
        let (cipher, nonce) = cipher(key, &header)?;
        cipher.seal_in_place_append_tag(nonce, Aad::from(access_key_id), &mut body).ok()?;
        let token = STANDARD.encode([header, body].concat());
        (token.len() <= TOKEN_BYTES_MAX).then_some(token)
    }
}

/// The contents of a token, if it was sealed under `key` for this access key id. It may be expired.
pub fn open(key: &[u8], access_key_id: &str, token: &str) -> Option<TokenContents> {
    if token.len() > TOKEN_BYTES_MAX {
        return None;
    }
    let mut bytes = STANDARD.decode(token).ok()?;
    let (header, body) = bytes.split_at_mut_checked(1 + SALT_BYTES)?;
    let (cipher, nonce) = cipher(key, header).filter(|_| header[0] == VERSION)?;
    TokenContents::decode(cipher.open_in_place(nonce, Aad::from(access_key_id), body).ok()?)
}

fn cipher(key: &[u8], header: &[u8]) -> Option<(LessSafeKey, Nonce)> {
    let derived = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key), header);
    let key = UnboundKey::new(&AES_256_GCM, derived.as_ref()).ok()?;
    Some((LessSafeKey::new(key), Nonce::assume_unique_for_key([0; NONCE_LEN])))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn contents(policy_bytes: usize) -> TokenContents {
        TokenContents {
            secret: "s".repeat(40),
            root_id: "r".repeat(44),
            session: TokenSession {
                policy: Some("p".repeat(policy_bytes)),
                ..TokenSession::default()
            },
        }
    }

    #[test]
    fn a_token_opens_only_unchanged_and_with_its_key_and_id() {
        let token = contents(9).seal(b"key", "ASIA1", [7; SALT_BYTES]).unwrap();
        assert!(open(b"key", "ASIA1", &token) == Some(contents(9)));
        assert!(open(b"other", "ASIA1", &token).is_none());
        assert!(open(b"key", "ASIA2", &token).is_none());
        let bytes = STANDARD.decode(&token).unwrap();
        assert!(!bytes.windows(8).any(|part| part == b"ssssssss"));
        for at in 0..bytes.len() {
            let mut flipped = bytes.clone();
            flipped[at] ^= 1;
            for damaged in [&flipped[..], &bytes[..at]] {
                assert!(open(b"key", "ASIA1", &STANDARD.encode(damaged)).is_none(), "{at}");
            }
        }
    }

    #[test]
    fn a_session_of_100_percent_fits_into_a_token() {
        let room = SESSION_BYTES_MAX - serde_json::to_vec(&contents(0).session).unwrap().len();
        let percent = |bytes| contents(bytes).session.packed_percent();
        assert_eq!([room, room + 1].map(percent), [100, 101]);
        let fits = |bytes| contents(bytes).seal(b"key", "id", [0; SALT_BYTES]).is_some();
        assert_eq!([room, TOKEN_BYTES_MAX].map(fits), [true, false]);
    }
}
