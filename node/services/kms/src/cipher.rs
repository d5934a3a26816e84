//! The format of ciphertexts.
//!
//! ```text
//! version: 1 | account: 5 | key id: 16 | material: 2 | salt: 20 | AES-256-GCM of the plaintext
//! ```
//!
//! Each ciphertext has an AES key of its own, which HKDF derives from the key material and the
//! whole header. So the header is authenticated, and GCM's limit on random nonces does not apply.
//! The encryption context is the associated data.

use api_kms::EncryptionContext;
use api_wire::types::MessageId;
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce};
use ring::hkdf::{HKDF_SHA256, Prk};
use ring::rand::{SecureRandom, SystemRandom};

const VERSION: u8 = 1;
const SALT_BYTES: usize = 20;
const HEADER_BYTES: usize = 24 + SALT_BYTES;

/// The secret of one key material.
pub(crate) type KeySecret = [u8; 32];

/// The key material that a ciphertext was made with.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct CiphertextHeader {
    pub(crate) account: String,
    pub(crate) key_id: String,
    /// The number of rotations before it.
    pub(crate) material: u16,
}

impl CiphertextHeader {
    /// What a ciphertext claims. Only [`open`] proves it.
    pub(crate) fn parse(ciphertext: &[u8]) -> Option<CiphertextHeader> {
        let (account, rest) = ciphertext.strip_prefix(&[VERSION])?.split_first_chunk::<5>()?;
        let (key_id, rest) = rest.split_first_chunk()?;
        let account = account.iter().fold(0, |sum, byte| sum << 8 | u64::from(*byte));
        Some(CiphertextHeader {
            account: format!("{account:012}"),
            key_id: MessageId(*key_id).to_string(),
            material: u16::from_be_bytes(*rest.first_chunk()?),
        })
    }
}

/// Encrypts. Returns `None` if the header's account or key id is malformed.
pub(crate) fn seal(
    header: &CiphertextHeader,
    secret: &KeySecret,
    context: &EncryptionContext,
    plaintext: &[u8],
) -> Option<Vec<u8>> {
    let mut bytes = vec![VERSION];
    bytes.extend(&header.account.parse::<u64>().ok()?.to_be_bytes()[3..]);
    bytes.extend(MessageId::parse(&header.key_id)?.0);
    bytes.extend(header.material.to_be_bytes());
    bytes.extend(random([0; SALT_BYTES]));
    let (key, nonce) = derive(secret, &bytes)?;
    let mut body = plaintext.to_vec();
    key.seal_in_place_append_tag(nonce, associated(context), &mut body).ok()?;
    bytes.extend(body);
    Some(bytes)
}

/// Decrypts. Returns `None` unless the secret, the context and every byte are the original ones.
pub(crate) fn open(
    secret: &KeySecret,
    context: &EncryptionContext,
    ciphertext: &[u8],
) -> Option<Vec<u8>> {
    let (header, body) = ciphertext.split_at_checked(HEADER_BYTES)?;
    let (key, nonce) = derive(secret, header)?;
    let mut body = body.to_vec();
    let length = key.open_in_place(nonce, associated(context), &mut body).ok()?.len();
    body.truncate(length);
    Some(body)
}

/// Fills a buffer from the operating system's generator.
pub(crate) fn random<B: AsMut<[u8]>>(mut buffer: B) -> B {
    let filled = SystemRandom::new().fill(buffer.as_mut());
    filled.expect("the operating system has random numbers");
    buffer
}

/// The nonce is constant, because the key encrypts only once.
fn derive(secret: &KeySecret, header: &[u8]) -> Option<(LessSafeKey, Nonce)> {
    let secret = Prk::new_less_safe(HKDF_SHA256, secret);
    let key = LessSafeKey::new(secret.expand(&[header], &AES_256_GCM).ok()?.into());
    Some((key, Nonce::assume_unique_for_key([0; NONCE_LEN])))
}

fn associated(context: &EncryptionContext) -> Aad<Vec<u8>> {
    let mut bytes = Vec::new();
    for text in context.iter().flat_map(|(name, value)| [name, value]) {
        bytes.extend((text.len() as u64).to_be_bytes());
        bytes.extend(text.as_bytes());
    }
    Aad::from(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn header() -> CiphertextHeader {
        CiphertextHeader {
            account: "999999999999".into(),
            key_id: MessageId([3; 16]).to_string(),
            material: 258,
        }
    }

    fn context(name: &str, value: &str) -> EncryptionContext {
        [(name.into(), value.into())].into()
    }

    #[test]
    fn any_change_makes_a_ciphertext_invalid() {
        let (secret, own) = ([7; 32], context("ab", "c"));
        let sealed = seal(&header(), &secret, &own, b"text").unwrap();
        assert_ne!(sealed, seal(&header(), &secret, &own, b"text").unwrap());
        assert_eq!(CiphertextHeader::parse(&sealed), Some(header()));
        assert_eq!(open(&secret, &own, &sealed).unwrap(), b"text");
        assert_eq!(open(&[8; 32], &own, &sealed), None);
        assert_eq!(open(&secret, &context("a", "bc"), &sealed), None);
        for at in 0..sealed.len() {
            let mut changed = sealed.clone();
            changed[at] ^= 1;
            assert_eq!(open(&secret, &own, &changed), None);
            assert_eq!(open(&secret, &own, &sealed[..at]), None);
        }
    }

    /// Clients keep ciphertexts for years. This one was made with Python's `cryptography`.
    #[test]
    fn the_format_does_not_change() {
        let sealed = "01e8d4a50fff0303030303030303030303030303030301020001020304050607\
                      08090a0b0c0d0e0f1011121389bf5c84de86a6848cf40ed85e562855eae851a8";
        let sealed = hex::decode(sealed).unwrap();
        assert_eq!(CiphertextHeader::parse(&sealed), Some(header()));
        assert_eq!(open(&[7; 32], &context("a", "b"), &sealed).unwrap(), b"text");
    }
}
