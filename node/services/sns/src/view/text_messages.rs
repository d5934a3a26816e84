//! What an account has for text messages in a region.

use api_sns::sms::SmsSettings;
use node_core::routing::catalog::{Resource, View};
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};

/// The only such resource of an account in a region.
const NAME: &str = "text-messages";

/// An account's settings for text messages.
pub(crate) struct TextMessages {
    /// What sending obeys.
    pub settings: SmsSettings,
}

/// An account's text messages. The only partition has its phone numbers.
pub(crate) type TextMessagesView = View<TextMessages>;

impl Resource for TextMessages {
    const TYPE: ResourceType = ResourceType::TextMessages;

    fn parse(record: &ResourceRecord) -> TextMessages {
        TextMessages {
            settings: SmsSettings::of(&record.attributes),
        }
    }
}

/// The resource with an account's text messages.
pub(crate) fn text_messages_key(account: &str, region: &str) -> ResourceKey {
    ResourceKey {
        resource_type: ResourceType::TextMessages.into(),
        account: account.to_owned(),
        region: region.to_owned(),
        name: NAME.to_owned(),
    }
}
