//! Prepares records for a buffer, and appends those that come from topics.

use api_firehose::specs;
use api_wire::error::ApiError;
use bytes::Bytes;
use node_core::access::ConditionKeys;
use node_core::sealing::{KeyErrors, ResourceEncryption, Sealer};
use node_core::service::Backend;
use node_core::service::destinations::{MessageTransfer, TransferError};
use raft::command::buffer::{BufferEntries, ImportRecords};
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::command::shard::{RecordEntry, ShardOp};

use crate::meters::DeliveryMeter;
use crate::metrics::FirehoseTotals;
use crate::view::DeliveryStreamView;

pub(crate) static KEY_ERRORS: KeyErrors = KeyErrors {
    not_found: &specs::INVALID_KMS_RESOURCE,
    disabled: &specs::INVALID_KMS_RESOURCE,
    invalid_state: &specs::INVALID_KMS_RESOURCE,
    denied: &specs::INVALID_KMS_RESOURCE,
};

/// Appends a subscription's messages to one partition, each once.
pub(crate) async fn accept(
    backend: &Backend,
    totals: &FirehoseTotals,
    transfer: MessageTransfer<'_>,
) -> Result<usize, TransferError> {
    let MessageTransfer { to, messages, .. } = transfer;
    let key = ResourceKey::new(
        ResourceType::DeliveryStream,
        to.account,
        to.region,
        to.resource.strip_prefix("deliverystream/").ok_or(TransferError::Missing)?,
    );
    let view = backend.catalog.resource(&key, backend.limits.timeout).await;
    let stream = view.map_err(|_| TransferError::Unavailable)?.and_then(DeliveryStreamView::new);
    let stream =
        stream.filter(|stream| stream.settings.source.is_none()).ok_or(TransferError::Missing)?;
    let target = stream.view.target(to);
    let allowed = backend.access.check(
        transfer.sender,
        "firehose:PutRecordBatch",
        &target,
        &ConditionKeys::default(),
    );
    allowed.map_err(|_| TransferError::Denied)?;
    let partition = stream
        .view
        .partitions
        .get(transfer.partition as usize)
        .ok_or(TransferError::Unavailable)?;
    let bodies = messages.iter().map(|message| message.body.clone()).collect();
    let entries = arrivals(&backend.sealer, &stream, bodies).await;
    let import = ImportRecords {
        origin: transfer.origin,
        ended_before: transfer.ended_before,
        numbers: messages.iter().map(|message| message.number).collect(),
        entries: entries.map_err(|_| TransferError::Unavailable)?,
    };
    backend.internal().shard(partition.group, ShardOp::Import(import)).await?;
    totals.count(&stream, |totals| totals.records_in += messages.len() as u64);
    let bytes = messages.iter().map(|message| message.body.len() as u64).sum();
    DeliveryMeter(&backend.meters, &stream).put(messages.len() as u64, bytes);
    Ok(0)
}

/// The entries for records that a producer or a topic has sent.
pub(crate) async fn arrivals(
    sealer: &Sealer,
    stream: &DeliveryStreamView,
    records: Vec<Bytes>,
) -> Result<BufferEntries, ApiError> {
    let mark = stream.mark(stream.has_processors());
    let entry = |data| RecordEntry { number: 0, partition_key: mark.into(), data };
    seal(sealer, stream.encryption(), records.into_iter().map(entry).collect()).await
}

/// Encrypts records if there is a key. As on AWS, producers need no permission to use it.
pub(crate) async fn seal(
    sealer: &Sealer,
    encryption: Option<ResourceEncryption>,
    mut records: Vec<RecordEntry>,
) -> Result<BufferEntries, ApiError> {
    let key = sealer.key(encryption.as_ref(), None).await.map_err(|error| KEY_ERRORS.of(&error))?;
    if let Some(key) = &key {
        for record in &mut records {
            record.data = key.seal(&record.data);
        }
    }
    Ok(BufferEntries { records, are_envelopes: key.is_some() })
}
