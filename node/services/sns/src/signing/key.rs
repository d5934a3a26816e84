//! Generates, encodes and uses the RSA signing key.

use std::sync::{Arc, LazyLock};

use anyhow::Context;
use api_sns::notification::SignatureVersion;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use futures::future::BoxFuture;
use rand::rngs::SysRng;
use rcgen::{CertificateParams, DnType, KeyPair, PKCS_RSA_SHA256};
use ring::digest::{SHA1_FOR_LEGACY_USE_ONLY, SHA256, digest};
use ring::rand::SystemRandom;
use ring::signature::{RSA_PKCS1_SHA256, RsaKeyPair};
use rsa::Pkcs1v15Sign;
use rsa::pkcs8::{DecodePrivateKey, EncodePrivateKey};
use tokio::sync::Semaphore;
use tokio_rustls::rustls::pki_types::PrivatePkcs8KeyDer;
use x509_parser::pem::parse_x509_pem;

use crate::config::{Cryptography, NewKey, SigningKey};

const BITS: usize = 2048;
/// AWS's Java library rejects certificates with any other name.
const COMMON_NAME: &str = "sns.amazonaws.com";
/// The prefix of a SHA-1 digest in a signature (RFC 8017, section 9.2).
const SHA1_PREFIX: [u8; 15] =
    [0x30, 0x21, 0x30, 0x09, 0x06, 0x05, 0x2b, 0x0e, 0x03, 0x02, 0x1a, 0x05, 0x00, 0x04, 0x14];
const SHA1_BYTES: usize = 20;
/// Bytes taken from the certificate's SHA-256 digest. AWS's names also have 32 hexadecimal digits.
const FINGERPRINT_BYTES: usize = 16;

/// One permit for each thread that may sign at a time. A busy topic would otherwise take every
/// core from the runtime, whose heartbeats must not be late.
static THREADS: LazyLock<Semaphore> = LazyLock::new(|| {
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    Semaphore::new(cores.saturating_sub(1).max(1))
});

/// RSA with 2,048 bits, as SNS uses it.
#[derive(Debug)]
pub(super) struct Rsa;

impl Cryptography for Rsa {
    fn generate(&self) -> BoxFuture<'static, anyhow::Result<NewKey>> {
        Box::pin(compute(generate))
    }

    fn read(&self, private_key: &str) -> anyhow::Result<Arc<dyn SigningKey>> {
        Ok(Arc::new(Key::read(private_key)?))
    }
}

impl SigningKey for Key {
    fn fingerprint(&self) -> &str {
        &self.fingerprint
    }

    fn sign(
        self: Arc<Self>,
        version: SignatureVersion,
        text: String,
    ) -> BoxFuture<'static, anyhow::Result<String>> {
        Box::pin(compute(move || self.signature(version, &text)))
    }
}

/// Runs `work` off the runtime's threads. Callers take turns in the order of their arrival.
async fn compute<T: Send + 'static>(
    work: impl FnOnce() -> anyhow::Result<T> + Send + 'static,
) -> anyhow::Result<T> {
    let permit = THREADS.acquire().await?;
    let work = move || {
        let _held_until_done = permit;
        work()
    };
    tokio::task::spawn_blocking(work).await?
}

/// May take several seconds. The private key is stored as the certificate's fingerprint, a space,
/// and PKCS #8 in base64.
fn generate() -> anyhow::Result<NewKey> {
    let key = rsa::PrivateKey::new(&mut SysRng, BITS)?;
    let key = key.to_pkcs8_der()?;
    let pair = PrivatePkcs8KeyDer::from(key.as_bytes());
    let pair = KeyPair::from_pkcs8_der_and_sign_algo(&pair, &PKCS_RSA_SHA256)?;
    let mut params = CertificateParams::default();
    let name = &mut params.distinguished_name;
    name.push(DnType::CommonName, COMMON_NAME);
    name.push(DnType::OrganizationName, "Millrace");
    let certificate = params.self_signed(&pair)?.pem();
    let fingerprint = fingerprint(&certificate).context("the certificate has no digest")?;
    Ok(NewKey {
        private_key: format!("{fingerprint} {}", STANDARD.encode(key.as_bytes())),
        certificate,
    })
}

/// The fingerprint that appears in a certificate's path.
pub(super) fn fingerprint(certificate: &str) -> Option<String> {
    let (_, pem) = parse_x509_pem(certificate.as_bytes()).ok()?;
    let digest = digest(&SHA256, &pem.contents);
    Some(hex::encode(&digest.as_ref()[..FINGERPRINT_BYTES]))
}

/// The cluster's key.
struct Key {
    /// The certificate's fingerprint.
    fingerprint: String,
    /// For SHA-1, which `ring` does not sign.
    sha1: rsa::PrivateKey,
    /// For SHA-256: `ring` takes a third of the time.
    sha256: RsaKeyPair,
}

impl Key {
    /// Reads [`NewKey::private_key`].
    fn read(text: &str) -> anyhow::Result<Key> {
        let (fingerprint, key) = text.split_once(' ').context("the key is malformed")?;
        let key = STANDARD.decode(key)?;
        let sha256 = RsaKeyPair::from_pkcs8(&key);
        Ok(Key {
            fingerprint: fingerprint.to_owned(),
            sha1: rsa::PrivateKey::from_pkcs8_der(&key)?,
            sha256: sha256.map_err(|error| anyhow::anyhow!("the key is not usable: {error}"))?,
        })
    }

    /// Signs a string and returns the signature in base64.
    fn signature(&self, version: SignatureVersion, text: &str) -> anyhow::Result<String> {
        let signature = match version {
            SignatureVersion::Sha1 => {
                let scheme =
                    Pkcs1v15Sign { hash_len: Some(SHA1_BYTES), prefix: SHA1_PREFIX.into() };
                let digest = digest(&SHA1_FOR_LEGACY_USE_ONLY, text.as_bytes());
                self.sha1.sign(scheme, digest.as_ref())?
            }
            SignatureVersion::Sha256 => {
                let mut signature = vec![0; self.sha256.public().modulus_len()];
                let random = SystemRandom::new();
                self.sha256
                    .sign(&RSA_PKCS1_SHA256, &random, text.as_bytes(), &mut signature)
                    .map_err(|error| anyhow::anyhow!("signing failed: {error}"))?;
                signature
            }
        };
        Ok(STANDARD.encode(signature))
    }
}

#[cfg(test)]
mod tests {
    use ring::signature::{
        RSA_PKCS1_2048_8192_SHA1_FOR_LEGACY_USE_ONLY, RSA_PKCS1_2048_8192_SHA256,
        UnparsedPublicKey, VerificationAlgorithm,
    };

    use super::*;

    #[test]
    fn who_has_the_certificate_can_check_signatures() {
        let new = generate().unwrap();
        let key = Key::read(&new.private_key).unwrap();
        assert_eq!(key.fingerprint.len(), 32);
        assert_eq!(fingerprint(&new.certificate), Some(key.fingerprint.clone()));
        let (_, pem) = parse_x509_pem(new.certificate.as_bytes()).unwrap();
        let certificate = pem.parse_x509().unwrap();
        let public = &*certificate.public_key().subject_public_key.data;
        let check = |algorithm: &'static dyn VerificationAlgorithm, version| {
            let signature = STANDARD.decode(key.signature(version, "a text").unwrap()).unwrap();
            let public = UnparsedPublicKey::new(algorithm, public);
            public.verify(b"a text", &signature).unwrap();
            assert!(public.verify(b"another text", &signature).is_err());
        };
        check(&RSA_PKCS1_2048_8192_SHA1_FOR_LEGACY_USE_ONLY, SignatureVersion::Sha1);
        check(&RSA_PKCS1_2048_8192_SHA256, SignatureVersion::Sha256);
    }
}
