//! The metrics of topics in CloudWatch. Names and units are those of the SNS developer guide.

use api_sns::filter::FilterMismatch;
use node_core::meters::{MeterNamespace, MeterTally, MeteredEvents, ResourcePart};

const SNS: MeterNamespace = MeterNamespace { name: "AWS/SNS", dimension: "TopicName" };

/// Records published messages, by their sizes in bytes.
pub(crate) fn published(events: &mut MeteredEvents, sizes: MeterTally) {
    events.add(SNS.count("NumberOfMessagesPublished"), sizes.count);
    events.add_to(ResourcePart::Whole, SNS.bytes("PublishSize"), sizes);
}

/// Records the outcomes of notifications. A success also gives the failures a 0, so that an alarm
/// on them has data.
pub(crate) fn ended(events: &mut MeteredEvents, [delivered, failed, redriven, lost]: [u64; 4]) {
    if delivered + failed > 0 {
        events.add(SNS.count("NumberOfNotificationsDelivered"), delivered);
        events.add(SNS.count("NumberOfNotificationsFailed"), failed);
    }
    if redriven + lost > 0 {
        events.add(SNS.count("NumberOfNotificationsRedrivenToDlq"), redriven);
        events.add(SNS.count("NumberOfNotificationsFailedToRedriveToDlq"), lost);
    }
}

/// Records notifications that a filter policy rejected.
pub(crate) fn filtered(events: &mut MeteredEvents, reason: FilterMismatch, count: u64) {
    let name = match reason {
        FilterMismatch::ByAttributes => "NumberOfNotificationsFilteredOut-MessageAttributes",
        FilterMismatch::NoAttributes => "NumberOfNotificationsFilteredOut-NoMessageAttributes",
        FilterMismatch::InvalidAttributes => "NumberOfNotificationsFilteredOut-InvalidAttributes",
        FilterMismatch::ByBody => "NumberOfNotificationsFilteredOut-MessageBody",
        FilterMismatch::InvalidBody => "NumberOfNotificationsFilteredOut-InvalidMessageBody",
    };
    events.add(SNS.count(name), count);
    if matches!(reason, FilterMismatch::ByAttributes | FilterMismatch::ByBody) {
        events.add(SNS.count("NumberOfNotificationsFilteredOut"), count);
    }
}
