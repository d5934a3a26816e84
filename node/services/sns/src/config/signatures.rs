//! How the notifications of topics are signed.

use std::fmt::Debug;
use std::sync::Arc;

use api_sns::notification::SignatureVersion;
use futures::future::BoxFuture;

/// Which notifications are signed, and by what.
#[derive(Clone, Debug, Default)]
pub struct Signatures {
    /// Whether notifications to queues are left unsigned, unless their topic sets
    /// `SignatureVersion`.
    pub unsigned_for_queues: bool,
    /// What replaces RSA. `None` except in the simulation.
    pub cryptography: Option<Arc<dyn Cryptography>>,
}

/// Makes keys and signatures. This is a seam: RSA needs the system's randomness and threads of its
/// own, and with either the simulation could not repeat a run.
pub trait Cryptography: Debug + Send + Sync {
    /// Makes a key. That may take seconds, and must not block the caller's thread.
    fn generate(&self) -> BoxFuture<'static, anyhow::Result<NewKey>>;

    /// Reads [`NewKey::private_key`].
    ///
    /// # Errors
    /// If the string is not such a key.
    fn read(&self, private_key: &str) -> anyhow::Result<Arc<dyn SigningKey>>;
}

/// A new key and its certificate, as the catalog keeps them.
pub struct NewKey {
    /// The key, in a form that only [`Cryptography::read`] knows.
    pub private_key: String,
    /// The certificate, in PEM.
    pub certificate: String,
}

/// A key that is ready for use.
pub trait SigningKey: Send + Sync {
    /// What names its certificate in URLs.
    fn fingerprint(&self) -> &str;

    /// The signature of a string, in base64. Must not block the caller's thread.
    fn sign(
        self: Arc<Self>,
        version: SignatureVersion,
        text: String,
    ) -> BoxFuture<'static, anyhow::Result<String>>;
}
