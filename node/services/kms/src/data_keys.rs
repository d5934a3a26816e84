//! Data keys for the node's other services. A call that succeeds sends no message.

use api_kms::{EncryptionContext, KeyRef, policy};
use node_core::access::AccessMode;
use node_core::keys::{
    DATA_KEY_BYTES, DataKey, KeyError, KeyFuture, KeyService, KeyUse, SealingRules,
};

use crate::cipher;
use crate::key::KmsKey;
use crate::permission::{GrantContext, KeyPermission};
use crate::store::KeyStore;

pub(crate) struct DataKeys(pub(crate) KeyStore);

impl KeyService for DataKeys {
    fn resolve<'a>(
        &'a self,
        account: &'a str,
        region: &'a str,
        id: &'a str,
    ) -> KeyFuture<'a, String> {
        Box::pin(async move {
            let name = KeyRef::parse(account, region, id);
            let name = name.ok_or_else(|| KeyError::NotFound(id.to_owned()))?;
            match self.0.find(name) {
                Ok(key) => Ok(key.arn()),
                Err(_) => Ok(self.0.find_or_create(account, name).await?.arn()),
            }
        })
    }

    fn generate_data_key<'a>(&'a self, usage: KeyUse<'a>) -> KeyFuture<'a, DataKey> {
        Box::pin(self.perform("GenerateDataKey", usage, |key, context| {
            let plaintext = cipher::random([0; DATA_KEY_BYTES]);
            let (wrapped, _) = key.encrypt(context, &plaintext)?;
            Ok(DataKey { plaintext, wrapped })
        }))
    }

    fn decrypt<'a>(&'a self, usage: KeyUse<'a>, wrapped: &'a [u8]) -> KeyFuture<'a, DataKey> {
        Box::pin(self.perform("Decrypt", usage, move |key, context| {
            let (plaintext, _) = key.decrypt(context, wrapped)?;
            let plaintext =
                plaintext.try_into().map_err(|_| KeyError::InvalidCiphertext(key.arn()))?;
            Ok(DataKey { plaintext, wrapped: wrapped.to_vec() })
        }))
    }

    fn sealing_rules(&self, service: &str) -> Option<SealingRules> {
        let (context_key, verifies_data_keys) = match service {
            "sqs" => ("aws:sqs:arn", true),
            "sns" => ("aws:sns:topicArn", true),
            "kinesis" => ("aws:kinesis:arn", false),
            "kinesisvideo" => ("aws:kinesisvideo:arn", false),
            "firehose" => ("aws:firehose:arn", true),
            _ => return None,
        };
        Some(SealingRules { context_key, verifies_data_keys })
    }
}

impl DataKeys {
    /// Tries with the local catalog. After any failure it catches up and tries again, because the
    /// key, its newest material or a permission may be new.
    async fn perform(
        &self,
        operation: &str,
        usage: KeyUse<'_>,
        apply: impl Fn(&KmsKey, &EncryptionContext) -> Result<DataKey, KeyError>,
    ) -> Result<DataKey, KeyError> {
        let (store, access) = (&self.0, &self.0.access);
        let context: EncryptionContext = usage
            .context
            .iter()
            .map(|(name, value)| (name.to_string(), value.to_string()))
            .collect();
        let attempt = |is_final: bool| {
            let key = store.by_arn(usage.key_arn)?;
            if let Some(requester) = usage.requester.filter(|_| access.mode() != AccessMode::Off) {
                let permission = KeyPermission::new(operation, GrantContext::Context(&context))
                    .with(
                        "kms:ViaService",
                        policy::via_service(usage.service, &key.location.region),
                    );
                let (action, (target, keys)) =
                    (permission.action(), permission.on(store, requester, &key));
                // Only `check` records a denial.
                let denied = if is_final || access.mode() == AccessMode::Audit {
                    access.check(requester, &action, &target, &keys).err()
                } else {
                    access.denial(requester, &action, &target, &keys)
                };
                if let Some(denied) = denied {
                    return Err(KeyError::Denied(denied.to_string()));
                }
            }
            apply(&key, &context)
        };
        if let Ok(data_key) = attempt(false) {
            return Ok(data_key);
        }
        store.catch_up(usage.key_arn).await?;
        attempt(true)
    }
}
