//! The parsed view of a delivery stream, and when its buffers are flushed.

use std::sync::Arc;

use api_firehose::settings::{BufferLimits, DeliverySettings, ProcessingSteps};
use node_core::routing::catalog::{CatalogView, ParsedResource, ResourceView};
use node_core::sealing::ResourceEncryption;
use raft::command::buffer::{BufferStage, StageCursor};
use raft::command::catalog::{ResourceRecord, ResourceType};
use raft::types::GroupId;

use crate::config::FirehoseConfig;
use crate::stored;

/// Processing without a function does not wait.
const NO_BUFFERING: BufferLimits = BufferLimits { bytes: 1 << 20, interval_seconds: 0 };

/// A delivery stream's parsed attributes.
pub(crate) struct DeliveryStream {
    /// `None` if they cannot be read.
    settings: Option<Arc<DeliverySettings>>,
    pub(crate) source_start: stored::ShardPositions,
}

impl ParsedResource for DeliveryStream {
    const TYPE: ResourceType = ResourceType::DeliveryStream;

    fn parse(record: &ResourceRecord) -> DeliveryStream {
        let start = record.attributes.get(stored::SOURCE_START);
        DeliveryStream {
            settings: stored::settings(record).map(Arc::new),
            source_start: start
                .and_then(|json| serde_json::from_str(json).ok())
                .unwrap_or_default(),
        }
    }
}

/// A delivery stream's record, partitions and settings.
#[derive(Clone)]
pub(crate) struct DeliveryStreamView {
    pub(crate) view: Arc<ResourceView<DeliveryStream>>,
    pub(crate) settings: Arc<DeliverySettings>,
}

impl DeliveryStreamView {
    pub(crate) fn new(view: Arc<ResourceView<DeliveryStream>>) -> Option<DeliveryStreamView> {
        Some(DeliveryStreamView { settings: view.settings.clone()?, view })
    }

    /// The delivery stream that a group belongs to, if there is one.
    pub(crate) fn of_group(catalog: &CatalogView, group: GroupId) -> Option<DeliveryStreamView> {
        let key = catalog.read(|c| {
            let key = c.group(group)?.resource.as_ref();
            key.filter(|key| key.resource_type() == DeliveryStream::TYPE).cloned()
        })?;
        DeliveryStreamView::new(catalog.local_resource(&key)?)
            .filter(|stream| stream.view.of_group(group).is_some())
    }

    /// The KMS key for new records.
    pub(crate) fn encryption(&self) -> Option<ResourceEncryption> {
        Some(ResourceEncryption::new(self.settings.key.as_ref()?, self.settings.arn.clone(), None))
    }

    pub(crate) fn has_processors(&self) -> bool {
        self.settings.processing != ProcessingSteps::default()
    }

    /// The mark of a record that has just arrived.
    pub(crate) fn mark(&self, needs_processing: bool) -> char {
        let first = if needs_processing { BufferStage::Processing } else { BufferStage::Delivery };
        let backup = self.settings.backup.as_ref().map(|_| BufferStage::Backup);
        BufferStage::mark(backup.into_iter().chain([first]))
    }

    pub(crate) fn buffering(&self, stage: BufferStage) -> BufferLimits {
        match (stage, &self.settings.processing.function) {
            (BufferStage::Processing, Some(function)) => function.buffering,
            (BufferStage::Processing, None) => NO_BUFFERING,
            (BufferStage::Delivery, _) => self.settings.buffering,
            (BufferStage::Backup, _) => {
                self.settings.backup.as_ref().unwrap_or(&self.settings.bucket).buffering
            }
            (BufferStage::Errors, _) => self.settings.bucket.buffering,
        }
    }

    /// When a stage's records are due, in milliseconds since the Unix epoch. 0 means at once.
    pub(crate) fn due_ms(
        &self,
        config: &FirehoseConfig,
        stage: BufferStage,
        cursor: &StageCursor,
    ) -> u64 {
        let buffering = self.buffering(stage);
        if !cursor.intent.is_empty() || cursor.bytes >= buffering.bytes {
            return 0;
        }
        let seconds_max = config.interval_max.map_or(u64::MAX, |max| max.as_secs());
        cursor.oldest_ms + buffering.interval_seconds.min(seconds_max) * 1_000
    }
}
