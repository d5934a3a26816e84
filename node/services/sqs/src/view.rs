//! The parsed view of a queue.

use std::time::Duration;

use api_sqs::attributes::{QueueRedrivePolicy, QueueSettings};
use api_sqs::queue_url::QueueRef;
use api_sqs::sequence_number::SequenceNumber;
use bytes::Bytes;
use node_core::routing::catalog::{ParsedResource, ResourceView};
use node_core::sealing::ResourceEncryption;
use prost::Message;
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};
use raft::command::queue::{ConfigureQueue, QueueCommand, QueueOp};
use raft::machine::Machine;
use raft::machine::catalog::arn::of_queue;
use raft::machine::queue::partition_of_group;

/// A queue's attributes in typed form.
pub struct ParsedQueue {
    /// All settings except the redrive policy.
    pub settings: QueueSettings,
    /// The KMS key for new messages.
    pub encryption: Option<ResourceEncryption>,
    /// The redrive policy and its dead-letter queue.
    pub redrive: Option<(QueueRedrivePolicy, ResourceKey)>,
}

/// A queue's record, partitions and parsed attributes.
pub type QueueView = ResourceView<ParsedQueue>;

impl ParsedResource for ParsedQueue {
    const TYPE: ResourceType = ResourceType::Queue;

    fn parse(record: &ResourceRecord) -> ParsedQueue {
        let redrive = QueueRedrivePolicy::of(&record.attributes);
        ParsedQueue {
            settings: QueueSettings::of(&record.attributes),
            encryption: encryption(record),
            redrive: redrive.map(|redrive| {
                let target = key_of(&redrive.target.0);
                (redrive, target)
            }),
        }
    }
}

fn encryption(record: &ResourceRecord) -> Option<ResourceEncryption> {
    let key_id = record.attributes.get("KmsMasterKeyId").filter(|id| !id.is_empty())?;
    let reuse = record.attributes.get("KmsDataKeyReusePeriodSeconds");
    let reuse = reuse.and_then(|seconds| seconds.parse().ok()).map(Duration::from_secs);
    Some(ResourceEncryption::new(key_id, of_queue(record.key.as_ref()?), reuse))
}

/// Values derived from a queue's settings and partitions.
pub trait QueueViewExt {
    /// The index of a message group's partition in a FIFO queue.
    fn share(&self, group: &str) -> usize;

    /// The settings that the queue's partitions need.
    fn configure(&self) -> ConfigureQueue;
}

impl QueueViewExt for QueueView {
    fn share(&self, group: &str) -> usize {
        partition_of_group(group, self.partitions.len())
    }

    fn configure(&self) -> ConfigureQueue {
        ConfigureQueue {
            version: self.record.version,
            fifo: self.settings.fifo,
            retention_ms: self.settings.retention_ms,
            deduplicate_by_group: self.settings.deduplicate_by_group,
            delay_ms: Some(self.settings.delay_ms),
            partitions: self.partitions.len() as u32,
        }
    }
}

/// The catalog key of a queue.
pub fn key_of(queue: &QueueRef) -> ResourceKey {
    let (account, region) = (queue.account.as_str(), queue.region.as_str());
    ResourceKey::new(ResourceType::Queue, account, region, queue.name.as_str())
}

/// What clients see as the sequence number 0 of a FIFO queue or topic. It never changes, so shown
/// numbers rise whenever the counters do.
pub fn first_sequence_number(record: &ResourceRecord) -> SequenceNumber {
    match record.partitions.first() {
        Some(group) => SequenceNumber::start(group ^ record.created_ms.rotate_left(20)),
        None => SequenceNumber(0),
    }
}

/// The command that configures a queue's machine, if the machine has an older version.
pub fn configure_if_newer(machine: &Machine, configure: ConfigureQueue) -> Option<Bytes> {
    let is_newer = configure.version > machine.as_queue()?.config_version();
    is_newer.then(|| {
        let command =
            QueueCommand { invocation: Bytes::new(), op: Some(QueueOp::Configure(configure)) };
        command.encode_to_vec().into()
    })
}
