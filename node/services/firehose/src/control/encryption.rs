//! The KMS key of a stream's buffers. A change applies to the records that arrive after it.

use api_firehose::settings::DeliverySettings;
use api_firehose::*;
use api_wire::error::{ApiError, service_unavailable};
use node_core::keys::KeyError;
use node_core::sealing::ResourceEncryption;

use super::{Result, change, current};
use crate::Context;
use crate::stored::DeliveryAttributes;

/// The key that stands in for `AWS_OWNED_CMK`. No user can disable or delete it.
const OWNED_KEY: &str = "alias/aws/kinesis";

pub(crate) async fn start_delivery_stream_encryption(
    context: &Context<'_>,
    input: StartDeliveryStreamEncryptionInput,
) -> Result {
    let stream = DeliveryAttributes::read(&current(context, &input.delivery_stream_name).await?)?;
    let given = input.delivery_stream_encryption_configuration_input.as_ref();
    let key = usable_key(context, &stream.settings, given).await?;
    set_key(context, &input.delivery_stream_name, Some(key)).await
}

pub(crate) async fn stop_delivery_stream_encryption(
    context: &Context<'_>,
    input: StopDeliveryStreamEncryptionInput,
) -> Result {
    set_key(context, &input.delivery_stream_name, None).await
}

/// The key that a request names. The caller must be allowed to use it, because from now on the
/// cluster does so without asking the key's policy.
pub(super) async fn usable_key(
    context: &Context<'_>,
    stream: &DeliverySettings,
    given: Option<&DeliveryStreamEncryptionConfigurationInput>,
) -> Result<String> {
    if stream.source.is_some() {
        return Err(errors::has_source());
    }
    let (key, user) = match given.map(|given| (given.key_type, given.key_arn.as_deref())) {
        None | Some((KeyType::AwsOwnedCmk, None)) => (OWNED_KEY, None),
        Some((KeyType::CustomerManagedCmk, Some(arn))) => (arn, Some(&context.requester)),
        _ => {
            return Err(errors::invalid("KeyARN and CUSTOMER_MANAGED_CMK require each other."));
        }
    };
    let encryption = ResourceEncryption::new(key, stream.arn.clone(), None);
    match context.backend.sealer.key(Some(&encryption), user).await {
        Ok(Some(_)) => Ok(key.to_owned()),
        Ok(None) | Err(KeyError::Unavailable(_)) => Err(service_unavailable()),
        Err(error) => Err(ApiError::new(&specs::INVALID_KMS_RESOURCE, error.to_string())),
    }
}

pub(super) fn description(key: Option<String>) -> DeliveryStreamEncryptionConfiguration {
    use DeliveryStreamEncryptionStatus::{Disabled, Enabled};
    let (status, key_type, key_arn) = match key.as_deref() {
        None => (Disabled, None, None),
        Some(OWNED_KEY) => (Enabled, Some(KeyType::AwsOwnedCmk), None),
        Some(_) => (Enabled, Some(KeyType::CustomerManagedCmk), key),
    };
    DeliveryStreamEncryptionConfiguration { key_arn, key_type, status: Some(status) }
}

async fn set_key(context: &Context<'_>, name: &str, key: Option<String>) -> Result {
    change(context, name, |stream, _| {
        if stream.settings.source.is_some() {
            return Err(errors::has_source());
        }
        stream.settings.key.clone_from(&key);
        Ok(())
    })
    .await
}
