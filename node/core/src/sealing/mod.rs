//! Server-side encryption of bodies, such as a queue's messages, under data keys from KMS.
//!
//! A node *seals* (encrypts) a body before it proposes it, and *opens* (decrypts) it after reading
//! it. Logs, state machines and peers see only the encrypted envelopes, so an unusable key cannot
//! look like damage to them.

use std::sync::Arc;
use std::time::Duration;

use api_wire::arn::Arn;
use api_wire::error::{ApiError, ErrorSpec, service_unavailable};
use bytes::Bytes;
use futures::future::BoxFuture;
use raft::command::catalog::ResourceType;
use ring::aead::LessSafeKey;

use crate::access::Requester;
use crate::keys::{KeyError, KeyService, KeyServiceHandle, KeyUse, SealingRules};
use crate::routing::catalog::CatalogView;

mod cache;
mod envelope;

use cache::{DataKeyCache, DataKeySlot};
use envelope::Envelope;
pub use envelope::{SealingKey, is_envelope};

/// How long a data key is reused, unless its resource sets another period. AWS has the same
/// default.
const REUSE: Duration = Duration::from_secs(300);

/// The KMS key of a resource.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResourceEncryption {
    /// A key id, key ARN, alias or alias ARN.
    key_id: String,
    /// The resource's ARN.
    resource: String,
    reuse: Duration,
}

impl ResourceEncryption {
    /// The setting of the resource with this ARN.
    pub fn new(key_id: &str, resource: String, reuse: Option<Duration>) -> ResourceEncryption {
        ResourceEncryption { key_id: key_id.to_owned(), resource, reuse: reuse.unwrap_or(REUSE) }
    }

    /// The key and the resource that an envelope was sealed for.
    pub fn of_envelope(sealed: &[u8]) -> Option<ResourceEncryption> {
        let envelope = Envelope::parse(sealed)?;
        Some(ResourceEncryption::new(envelope.key_arn, envelope.resource.to_owned(), None))
    }
}

/// Seals and opens bodies, and caches the node's data keys. In all methods, no requester means the
/// cluster itself. A key's state then applies, but not its policy.
pub struct Sealer {
    key_service: KeyServiceHandle,
    catalog: Arc<CatalogView>,
    sealing: DataKeyCache<SealingKey>,
    opening: DataKeyCache<LessSafeKey>,
}

impl Sealer {
    /// Starts without data keys.
    pub fn new(key_service: KeyServiceHandle, catalog: Arc<CatalogView>) -> Sealer {
        Sealer { key_service, catalog, sealing: DataKeyCache::new(), opening: DataKeyCache::new() }
    }

    /// The data key for a requester's bodies. `None` if the resource has no key.
    ///
    /// # Errors
    /// If the requester cannot use the resource's key.
    pub fn key<'a>(
        &'a self,
        encryption: Option<&'a ResourceEncryption>,
        requester: Option<&'a Requester>,
    ) -> BoxFuture<'a, Result<Option<Arc<SealingKey>>, KeyError>> {
        Box::pin(async move {
            let Some(encryption) = encryption else {
                return Ok(None);
            };
            let slot = self
                .slot(requester, &[encryption.resource.as_bytes(), encryption.key_id.as_bytes()]);
            if let Some(key) = self.sealing.get(&slot, encryption.reuse) {
                return Ok(Some(key));
            }
            // Boxed, so that the future of every send stays small.
            let key = Box::pin(self.generate(encryption, requester)).await?;
            Ok(Some(self.sealing.insert(slot, key)))
        })
    }

    /// Opens envelopes for one call or one step of a worker. `encryption` gives only the reuse
    /// period, because each envelope names its own key.
    pub fn opener<'a>(
        &'a self,
        encryption: Option<&ResourceEncryption>,
        requester: Option<&'a Requester>,
    ) -> EnvelopeOpener<'a> {
        let reuse = encryption.map_or(REUSE, |encryption| encryption.reuse);
        EnvelopeOpener { sealer: self, requester, reuse, last: None }
    }

    /// Whether an envelope is under the key that a resource has now.
    pub async fn is_current(&self, encryption: &ResourceEncryption, sealed: &[u8]) -> bool {
        let current = self.resolve(encryption).await;
        Envelope::parse(sealed).is_some_and(|envelope| current.as_deref() == Ok(envelope.key_arn))
    }

    fn slot<'a>(&self, requester: Option<&'a Requester>, subject: &[&[u8]]) -> DataKeySlot<'a> {
        let holder = requester.map(|requester| &requester.identity);
        let types = [ResourceType::Key, ResourceType::KeyAlias];
        DataKeySlot::new(self.catalog.read(|c| c.version_of(&types)), holder, subject)
    }

    async fn resolve(&self, encryption: &ResourceEncryption) -> Result<String, KeyError> {
        let id = &encryption.key_id;
        let owner =
            Arn::parse(&encryption.resource).ok_or_else(|| KeyError::NotFound(id.clone()))?;
        self.key_service.service(id)?.resolve(owner.account, owner.region, id).await
    }

    async fn generate(
        &self,
        encryption: &ResourceEncryption,
        requester: Option<&Requester>,
    ) -> Result<SealingKey, KeyError> {
        let key_arn = &self.resolve(encryption).await?;
        let invalid = || KeyError::InvalidCiphertext(key_arn.clone());
        let key_service = self.key_service.service(key_arn)?;
        let (service, rules) = rules_of(key_service, &encryption.resource).ok_or_else(invalid)?;
        let context = &[(rules.context_key, encryption.resource.as_str())];
        let usage = KeyUse { key_arn, requester, service, context };
        let key = key_service.generate_data_key(usage).await?;
        if rules.verifies_data_keys {
            key_service.decrypt(usage, &key.wrapped).await?;
        }
        SealingKey::new(key_arn, &encryption.resource, &key).ok_or_else(invalid)
    }
}

/// A decrypted data key, or the error from KMS.
type Unwrapped = Result<Arc<LessSafeKey>, KeyError>;

/// Opens envelopes for one requester. It keeps KMS's last answer, so it must be short-lived.
pub struct EnvelopeOpener<'a> {
    sealer: &'a Sealer,
    requester: Option<&'a Requester>,
    reuse: Duration,
    /// The last envelope's header and key. Consecutive envelopes usually share them.
    last: Option<(Vec<u8>, Unwrapped)>,
}

impl EnvelopeOpener<'_> {
    /// Replaces an envelope with its body.
    ///
    /// # Errors
    /// If the requester cannot use the envelope's key. `sealed` is then unchanged.
    pub async fn open(&mut self, sealed: &mut Bytes) -> Result<(), KeyError> {
        let invalid = |key: &str| KeyError::InvalidCiphertext(key.to_owned());
        let envelope = Envelope::parse(sealed).ok_or_else(|| invalid("any key"))?;
        let last = match self.last.take() {
            Some(last) if last.0 == envelope.header => last,
            _ => (envelope.header.to_vec(), Box::pin(self.key(&envelope)).await),
        };
        let key = self.last.insert(last).1.as_ref().map_err(KeyError::clone)?;
        *sealed = envelope.open(key).ok_or_else(|| invalid(envelope.key_arn))?;
        Ok(())
    }

    /// Like `open`, for text that may also be plain.
    ///
    /// # Errors
    /// As for [`EnvelopeOpener::open`].
    pub async fn open_text(&mut self, text: &mut Bytes) -> Result<(), KeyError> {
        if is_envelope(text) { self.open(text).await } else { Ok(()) }
    }

    async fn key(&self, envelope: &Envelope<'_>) -> Unwrapped {
        let (sealer, requester, key_arn) = (self.sealer, self.requester, envelope.key_arn);
        let slot = sealer.slot(requester, &[envelope.header]);
        if let Some(key) = sealer.opening.get(&slot, self.reuse) {
            return Ok(key);
        }
        let invalid = || KeyError::InvalidCiphertext(key_arn.to_owned());
        let key_service = sealer.key_service.service(key_arn)?;
        let (service, rules) = rules_of(key_service, envelope.resource).ok_or_else(invalid)?;
        let context = &[(rules.context_key, envelope.resource)];
        let usage = KeyUse { key_arn, requester, service, context };
        let key = key_service.decrypt(usage, envelope.wrapped).await?;
        Ok(sealer.opening.insert(slot, envelope::cipher(&key)))
    }
}

/// The service in a resource's ARN, and how that service uses data keys.
fn rules_of<'a>(
    key_service: &dyn KeyService,
    resource: &'a str,
) -> Option<(&'a str, SealingRules)> {
    let service = Arn::parse(resource)?.service;
    Some((service, key_service.sealing_rules(service)?))
}

/// A service's own errors for a key that cannot be used.
pub struct KeyErrors {
    /// The key does not exist.
    pub not_found: &'static ErrorSpec,
    /// The key is disabled.
    pub disabled: &'static ErrorSpec,
    /// The key is pending deletion, or does not fit the ciphertext.
    pub invalid_state: &'static ErrorSpec,
    /// The caller may not use the key.
    pub denied: &'static ErrorSpec,
}

impl KeyErrors {
    /// The error for a caller. Its message names the key.
    pub fn of(&self, error: &KeyError) -> ApiError {
        let spec = match error {
            KeyError::NotFound(_) => self.not_found,
            KeyError::Disabled(_) => self.disabled,
            KeyError::PendingDeletion(_) | KeyError::InvalidCiphertext(_) => self.invalid_state,
            KeyError::Denied(_) => self.denied,
            KeyError::Unavailable(_) => service_unavailable().spec(),
        };
        ApiError::new(spec, error.to_string())
    }
}
