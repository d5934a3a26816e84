//! The events of queues in CloudWatch. Names and units are those of the SQS developer guide.

use node_core::meters::{MeterNamespace, MeterTally, Meters, ResourcePart};

use crate::view::QueueView;

pub(crate) const SQS: MeterNamespace = MeterNamespace { name: "AWS/SQS", dimension: "QueueName" };

/// Records messages that were added to a queue, by their sizes in bytes.
pub fn sent(meters: &Meters, queue: &QueueView, sizes: Option<MeterTally>) {
    let Some(sizes) = sizes else { return };
    meters.record(queue.record.key.as_ref(), |events| {
        events.add(SQS.count("NumberOfMessagesSent"), sizes.count);
        events.add_to(ResourcePart::Whole, SQS.bytes("SentMessageSize"), sizes);
    });
}

pub(crate) fn deduplicated(meters: &Meters, queue: &QueueView, messages: usize) {
    count(meters, queue, "NumberOfDeduplicatedSentMessages", messages);
}

pub(crate) fn received(meters: &Meters, queue: &QueueView, messages: usize) {
    match messages {
        0 => count(meters, queue, "NumberOfEmptyReceives", 1),
        _ => count(meters, queue, "NumberOfMessagesReceived", messages),
    }
}

pub(crate) fn deleted(meters: &Meters, queue: &QueueView, messages: usize) {
    count(meters, queue, "NumberOfMessagesDeleted", messages);
}

fn count(meters: &Meters, queue: &QueueView, name: &'static str, count: usize) {
    meters.record(queue.record.key.as_ref(), |events| events.add(SQS.count(name), count as u64));
}
