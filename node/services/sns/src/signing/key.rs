//! Generates, encodes and uses the RSA signing key.

use std::sync::{Arc, LazyLock};

use anyhow::Context;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use futures::future::BoxFuture;
use node_rsa::{RsaKey, TextDigest};
use rcgen::{CertificateParams, DnType, KeyPair, PKCS_RSA_SHA256};
use tokio::sync::Semaphore;
use tokio_rustls::rustls::pki_types::PrivatePkcs8KeyDer;
use x509_parser::pem::parse_x509_pem;

use crate::config::{NewSigningKey, SigningBackend, SigningKey};

/// AWS's Java library rejects certificates with any other name.
const COMMON_NAME: &str = "sns.amazonaws.com";
/// Bytes taken from the certificate's SHA-256 digest. AWS's names also have 32 hexadecimal digits.
const FINGERPRINT_BYTES: usize = 16;

/// How many threads may sign at a time. A busy topic would otherwise take every core from the
/// runtime, whose heartbeats must not be late.
static THREAD_COUNT: LazyLock<usize> = LazyLock::new(|| {
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    cores.saturating_sub(1).max(1)
});
/// One permit for each of those threads.
static THREADS: LazyLock<Semaphore> = LazyLock::new(|| Semaphore::new(*THREAD_COUNT));

/// RSA with 2,048 bits, as SNS uses it.
#[derive(Debug)]
pub(super) struct RsaBackend;

impl SigningBackend for RsaBackend {
    fn generate(&self) -> BoxFuture<'static, anyhow::Result<NewSigningKey>> {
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

    fn threads(&self) -> usize {
        *THREAD_COUNT
    }

    fn is_busy(&self) -> bool {
        THREADS.available_permits() == 0
    }

    fn sign(
        self: Arc<Self>,
        digests: Vec<TextDigest>,
    ) -> BoxFuture<'static, anyhow::Result<Vec<String>>> {
        Box::pin(compute(move || digests.iter().map(|digest| self.signature(digest)).collect()))
    }

    fn verifies(&self, digest: &TextDigest, signature: &str) -> bool {
        STANDARD.decode(signature).is_ok_and(|signature| self.rsa.verifies(digest, &signature))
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

/// May take a second. The private key is stored as the certificate's fingerprint, a space, and
/// PKCS #8 in base64.
fn generate() -> anyhow::Result<NewSigningKey> {
    let key = node_rsa::generate_pkcs8()?;
    let pair = PrivatePkcs8KeyDer::from(key.as_slice());
    let pair = KeyPair::from_pkcs8_der_and_sign_algo(&pair, &PKCS_RSA_SHA256)?;
    let mut params = CertificateParams::default();
    let name = &mut params.distinguished_name;
    name.push(DnType::CommonName, COMMON_NAME);
    name.push(DnType::OrganizationName, "Millrace");
    let certificate = params.self_signed(&pair)?.pem();
    let fingerprint = fingerprint(&certificate).context("the certificate has no digest")?;
    Ok(NewSigningKey {
        private_key: format!("{fingerprint} {}", STANDARD.encode(&key)),
        certificate,
    })
}

/// The fingerprint that appears in a certificate's path.
pub(super) fn fingerprint(certificate: &str) -> Option<String> {
    let (_, pem) = parse_x509_pem(certificate.as_bytes()).ok()?;
    let digest = TextDigest::sha256(&pem.contents);
    Some(hex::encode(&digest.as_bytes()[..FINGERPRINT_BYTES]))
}

/// The cluster's key.
struct Key {
    /// The certificate's fingerprint.
    fingerprint: String,
    rsa: RsaKey,
}

impl Key {
    /// Reads [`NewSigningKey::private_key`].
    fn read(text: &str) -> anyhow::Result<Key> {
        let (fingerprint, key) = text.split_once(' ').context("the key is malformed")?;
        let rsa = RsaKey::from_pkcs8(&STANDARD.decode(key)?)?;
        Ok(Key { fingerprint: fingerprint.to_owned(), rsa })
    }

    /// Signs a digest and returns the signature in base64.
    fn signature(&self, digest: &TextDigest) -> anyhow::Result<String> {
        Ok(STANDARD.encode(self.rsa.sign(digest)?))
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
        let check = |algorithm: &'static dyn VerificationAlgorithm, digest: TextDigest| {
            let signature = key.signature(&digest).unwrap();
            assert!(key.verifies(&digest, &signature));
            assert!(!key.verifies(&digest, &format!("{signature}\"")));
            let signature = STANDARD.decode(signature).unwrap();
            let public = UnparsedPublicKey::new(algorithm, public);
            public.verify(b"a text", &signature).unwrap();
            assert!(public.verify(b"another text", &signature).is_err());
        };
        check(&RSA_PKCS1_2048_8192_SHA1_FOR_LEGACY_USE_ONLY, TextDigest::sha1(b"a text"));
        check(&RSA_PKCS1_2048_8192_SHA256, TextDigest::sha256(b"a text"));
    }
}
