//! Data keys for the records that a caller puts, and decryption of those that it reads.

use std::sync::Arc;

use api_kinesis::errors;
use node_core::access::Requester;
use node_core::sealing::{KeyErrors, ResourceEncryption, Sealer, SealingKey};
use raft::command::shard::RecordsPage;

use super::{Context, Result};

static KEY_ERRORS: KeyErrors = KeyErrors {
    not_found: &errors::KMS_NOT_FOUND,
    disabled: &errors::KMS_DISABLED,
    invalid_state: &errors::KMS_INVALID_STATE,
    denied: &errors::KMS_ACCESS_DENIED,
};

/// The caller's data key, if records are to be sealed.
pub(super) async fn data_key(
    context: &Context<'_>,
    encryption: Option<&ResourceEncryption>,
) -> Result<Option<Arc<SealingKey>>> {
    let key = context.backend.sealer.key(encryption, Some(&context.requester)).await;
    key.map_err(|error| KEY_ERRORS.of(&error))
}

/// Decrypts records, which keep their mark for `EncryptionType`. The read ends before the first
/// unreadable record, so no reader skips one.
///
/// # Errors
/// If that is the first record.
pub(super) async fn open_records(
    sealer: &Sealer,
    reader: &Requester,
    read: &mut RecordsPage,
) -> Result<()> {
    let mut opener = sealer.opener(None, Some(reader));
    for (place, record) in read.records.iter_mut().enumerate() {
        if record.is_envelope
            && let Err(error) = opener.open(&mut record.data).await
        {
            if place == 0 {
                return Err(KEY_ERRORS.of(&error));
            }
            (read.next, read.next_arrived_ms) = (record.index, record.arrived_ms);
            read.records.truncate(place);
            break;
        }
    }
    Ok(())
}
