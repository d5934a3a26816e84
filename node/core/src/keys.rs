//! The interface through which services get data keys to encrypt the bodies that they store.
//!
//! A data key encrypts bodies, and is stored only in wrapped form: encrypted under a KMS key. The
//! service that manages keys provides the implementation when it starts, so no other service
//! depends on its crate. Data keys are not cached here.

use std::sync::{Arc, OnceLock};

use futures::future::BoxFuture;

use crate::access::Requester;

/// The length of a data key, which is for AES-256.
pub const DATA_KEY_BYTES: usize = 32;

/// The operations of KMS for other services. They read the local catalog, and catch up with it
/// before they return an error.
pub trait KeyService: Send + Sync {
    /// Resolves a key id, key ARN, alias or alias ARN to a key's ARN, in an account and a region.
    /// An AWS managed key, such as `alias/aws/sqs`, is created on first use. Neither the key's
    /// state nor any policy is checked.
    fn resolve<'a>(
        &'a self,
        account: &'a str,
        region: &'a str,
        id: &'a str,
    ) -> KeyFuture<'a, String>;

    /// Makes a data key. The requester needs `kms:GenerateDataKey`.
    fn generate_data_key<'a>(&'a self, usage: KeyUse<'a>) -> KeyFuture<'a, DataKey>;

    /// Decrypts [`DataKey::wrapped`]. The requester needs `kms:Decrypt`.
    fn decrypt<'a>(&'a self, usage: KeyUse<'a>, wrapped: &'a [u8]) -> KeyFuture<'a, DataKey>;

    /// How the service of this name in ARNs uses data keys. `None` if it seals nothing.
    fn sealing_rules(&self, service: &str) -> Option<SealingRules>;
}

/// How one service uses data keys on AWS. Key policies can depend on these rules.
#[derive(Clone, Copy)]
pub struct SealingRules {
    /// The name of the resource's ARN in the encryption context, such as `aws:sqs:arn`.
    pub context_key: &'static str,
    /// Whether it decrypts each new data key, so that its senders need `kms:Decrypt` too.
    pub verifies_data_keys: bool,
}

/// The future result of a [`KeyService`] call.
pub type KeyFuture<'a, T> = BoxFuture<'a, Result<T, KeyError>>;

/// Who uses a key, and for what.
#[derive(Clone, Copy)]
pub struct KeyUse<'a> {
    /// The ARN that [`KeyService::resolve`] returned.
    pub key_arn: &'a str,
    /// `None` means the cluster itself. The key's state is then checked, but no policy.
    pub requester: Option<&'a Requester>,
    /// The calling service. For example, `sqs` sets `kms:ViaService` to `sqs.REGION.amazonaws.com`.
    pub service: &'a str,
    /// The encryption context. Decryption needs the same one.
    pub context: &'a [(&'a str, &'a str)],
}

/// A data key. It has no `Debug`, because it is a secret.
#[derive(Clone)]
pub struct DataKey {
    /// The key itself. Never store it.
    pub plaintext: [u8; DATA_KEY_BYTES],
    /// The key, encrypted under the KMS key.
    pub wrapped: Vec<u8>,
}

/// Why a key cannot be used. Each message names the key.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum KeyError {
    /// No key or alias has this name.
    #[error("Key '{0}' does not exist")]
    NotFound(String),
    /// The key with this ARN is disabled.
    #[error("{0} is disabled.")]
    Disabled(String),
    /// The key with this ARN is scheduled for deletion.
    #[error("{0} is pending deletion.")]
    PendingDeletion(String),
    /// The requester may not use the key. The string is the whole error message.
    #[error("{0}")]
    Denied(String),
    /// The ciphertext is damaged, or was made with another key or context.
    #[error("The ciphertext cannot be decrypted with {0} and this encryption context.")]
    InvalidCiphertext(String),
    /// The catalog did not answer. A retry may succeed.
    #[error("The key {0} is not available now.")]
    Unavailable(String),
}

/// A handle to the node's [`KeyService`], which is set after startup. Workers may keep a clone.
#[derive(Clone, Default)]
pub struct KeyServiceHandle(Arc<OnceLock<Arc<dyn KeyService>>>);

impl KeyServiceHandle {
    /// Sets the implementation. Only the first call counts.
    pub fn provide(&self, service: Arc<dyn KeyService>) {
        let _ = self.0.set(service);
    }

    /// The implementation, for a call about the key `id`.
    ///
    /// # Errors
    /// [`KeyError::Unavailable`] before the services have started.
    pub fn service(&self, id: &str) -> Result<&dyn KeyService, KeyError> {
        let service = self.0.get().map(Arc::as_ref);
        service.ok_or_else(|| KeyError::Unavailable(id.to_owned()))
    }
}
