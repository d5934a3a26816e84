//! Settings for signing notifications.

use std::fmt::Debug;
use std::sync::Arc;

use futures::future::BoxFuture;
use node_rsa::TextDigest;

/// Selects which notifications are signed, and the implementation that signs them.
#[derive(Clone, Debug, Default)]
pub struct SignatureConfig {
    /// Whether notifications to queues are left unsigned, unless their topic sets
    /// `SignatureVersion`.
    pub unsigned_for_queues: bool,
    /// A replacement for RSA. `None` except in the simulation.
    pub cryptography: Option<Arc<dyn SigningBackend>>,
}

/// Generates keys and signatures. The simulation replaces it, because RSA needs system randomness
/// and its own threads. Either would make a run nondeterministic.
pub trait SigningBackend: Debug + Send + Sync {
    /// Generates a key. This may take seconds, and must not block the caller's thread.
    fn generate(&self) -> BoxFuture<'static, anyhow::Result<NewSigningKey>>;

    /// Reads [`NewSigningKey::private_key`].
    ///
    /// # Errors
    /// If the string is not such a key.
    fn read(&self, private_key: &str) -> anyhow::Result<Arc<dyn SigningKey>>;
}

/// A new key and its certificate, as stored in the catalog.
pub struct NewSigningKey {
    /// The key, in a form that only [`SigningBackend::read`] knows.
    pub private_key: String,
    /// The certificate, in PEM.
    pub certificate: String,
}

/// A key that is ready for use.
pub trait SigningKey: Send + Sync {
    /// The fingerprint that identifies the certificate in URLs.
    fn fingerprint(&self) -> &str;

    /// How many calls of [`SigningKey::sign`] run at a time. Further calls wait.
    fn threads(&self) -> usize;

    /// Whether a call of [`SigningKey::sign`] would have to wait.
    fn is_busy(&self) -> bool;

    /// The signature of each digest, in base64. Must not block the caller's thread.
    fn sign(
        self: Arc<Self>,
        digests: Vec<TextDigest>,
    ) -> BoxFuture<'static, anyhow::Result<Vec<String>>>;

    /// Whether a signature in base64 is this key's. Much cheaper than signing.
    fn verifies(&self, digest: &TextDigest, signature: &str) -> bool;
}
