//! A queue as requests need it.

use api_sqs::attributes::{QueueSettings, Redrive};
use api_sqs::queue_url::QueueRef;
use api_sqs::sequence_number::SequenceNumber;
use bytes::Bytes;
use node_core::routing::catalog::{Resource, View};
use prost::Message;
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};
use raft::command::queue::{Configure, QueueCommand, QueueOp};
use raft::machine::Machine;
use raft::machine::queue::share;

/// A queue's attributes in typed form.
pub struct Queue {
    /// All but where its dead letters go.
    pub settings: QueueSettings,
    /// When its messages become dead letters, and the queue for those.
    pub redrive: Option<(Redrive, ResourceKey)>,
}

/// A queue as requests need it.
pub type QueueView = View<Queue>;

impl Resource for Queue {
    const TYPE: ResourceType = ResourceType::Queue;

    fn parse(record: &ResourceRecord) -> Queue {
        let redrive = Redrive::of(&record.attributes);
        Queue {
            settings: QueueSettings::of(&record.attributes),
            redrive: redrive.map(|redrive| {
                let target = key_of(&redrive.target.0);
                (redrive, target)
            }),
        }
    }
}

/// What follows from a queue's settings and its partitions together.
pub trait QueueViewExt {
    /// The place of a message group among the partitions of a FIFO queue.
    fn share(&self, group: &str) -> usize;

    /// What its partitions have to know of its settings.
    fn configure(&self) -> Configure;
}

impl QueueViewExt for QueueView {
    fn share(&self, group: &str) -> usize {
        share(group, self.partitions.len())
    }

    fn configure(&self) -> Configure {
        Configure {
            version: self.record.version,
            fifo: self.settings.fifo,
            retention_ms: self.settings.retention_ms,
            deduplicate_by_group: self.settings.deduplicate_by_group,
            delay_ms: Some(self.settings.delay_ms),
            partitions: self.partitions.len() as u32,
        }
    }
}

/// The resource that a queue is.
pub fn key_of(queue: &QueueRef) -> ResourceKey {
    ResourceKey {
        account: queue.account.to_string(),
        region: queue.region.to_string(),
        name: queue.name.to_string(),
        ..ResourceKey::default()
    }
}

/// What clients see as the sequence number 0 of a FIFO queue or topic. It never changes, so shown
/// numbers rise whenever the counters do.
pub fn first_sequence_number(record: &ResourceRecord) -> SequenceNumber {
    match record.partitions.first().filter(|_| record.has_own_numbers) {
        Some(group) => SequenceNumber::start(group ^ record.created_ms.rotate_left(20)),
        None => SequenceNumber(0),
    }
}

/// The command that configures a queue's machine, if the machine has an older version.
pub fn configure_if_newer(machine: &Machine, configure: Configure) -> Option<Bytes> {
    let is_newer = configure.version > machine.as_queue()?.config_version();
    is_newer.then(|| {
        let command = QueueCommand {
            invocation: Bytes::new(),
            op: Some(QueueOp::Configure(configure)),
        };
        command.encode_to_vec().into()
    })
}
