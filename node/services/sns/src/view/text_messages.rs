//! The parsed view of an account's SMS resource in a region.

use api_sns::sms::SmsSettings;
use node_core::routing::catalog::{ParsedResource, ResourceView};
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};

/// The resource's name. An account has one per region.
const NAME: &str = "text-messages";

/// An account's SMS attributes in typed form.
pub(crate) struct TextMessages {
    /// The settings that apply to sending.
    pub settings: SmsSettings,
}

/// The view of an account's SMS resource. Its only partition stores the phone numbers.
pub(crate) type TextMessagesView = ResourceView<TextMessages>;

impl ParsedResource for TextMessages {
    const TYPE: ResourceType = ResourceType::TextMessages;

    fn parse(record: &ResourceRecord) -> TextMessages {
        TextMessages { settings: SmsSettings::of(&record.attributes) }
    }
}

/// The catalog key of an account's SMS resource.
pub(crate) fn text_messages_key(account: &str, region: &str) -> ResourceKey {
    ResourceKey::new(ResourceType::TextMessages, account, region, NAME)
}
