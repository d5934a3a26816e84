//! The metrics of topics in CloudWatch. Names and units are those of the SNS developer guide.

use api_sns::filter::Unmatched;
use node_core::meters::{Events, Namespace, Part, Tally};

const SNS: Namespace = Namespace { name: "AWS/SNS", dimension: "TopicName" };

/// Records published messages, by their sizes in bytes.
pub(crate) fn published(events: &mut Events, sizes: Tally) {
    events.add(SNS.count("NumberOfMessagesPublished"), sizes.count);
    events.add_to(Part::Whole, SNS.bytes("PublishSize"), sizes);
}

/// Records the outcomes of notifications. A success also gives the failures a 0, so that an alarm
/// on them has data.
pub(crate) fn ended(events: &mut Events, [delivered, failed, redriven, lost]: [u64; 4]) {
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
pub(crate) fn filtered(events: &mut Events, why: Unmatched, count: u64) {
    let name = match why {
        Unmatched::ByAttributes => "NumberOfNotificationsFilteredOut-MessageAttributes",
        Unmatched::NoAttributes => "NumberOfNotificationsFilteredOut-NoMessageAttributes",
        Unmatched::InvalidAttributes => "NumberOfNotificationsFilteredOut-InvalidAttributes",
        Unmatched::ByBody => "NumberOfNotificationsFilteredOut-MessageBody",
        Unmatched::InvalidBody => "NumberOfNotificationsFilteredOut-InvalidMessageBody",
    };
    events.add(SNS.count(name), count);
    if matches!(why, Unmatched::ByAttributes | Unmatched::ByBody) {
        events.add(SNS.count("NumberOfNotificationsFilteredOut"), count);
    }
}
