//! Resolves a subscription's protocol and address to a recipient.

use std::collections::BTreeMap;

use api_sns::endpoint::DeliveryProtocol;
use api_sns::platform::EndpointRef;
use api_sns::sms::SmsSettings;
use node_core::routing::catalog::CatalogView;
use raft::command::catalog::ResourceKey;

use crate::view::{TextMessages, text_messages_key};

/// The recipient of a message.
pub(super) enum DeliveryRecipient {
    Url(String),
    /// The ARN of a function.
    Function(String),
    Mailbox {
        address: String,
        is_json: bool,
    },
    Phone {
        number: String,
        account: SmsAccount,
    },
    Device(EndpointRef),
}

impl DeliveryRecipient {
    /// The address as it appears in a subscription.
    pub(super) fn address(&self) -> String {
        match self {
            DeliveryRecipient::Url(address)
            | DeliveryRecipient::Function(address)
            | DeliveryRecipient::Mailbox { address, .. }
            | DeliveryRecipient::Phone { number: address, .. } => address.clone(),
            DeliveryRecipient::Device(device) => device.to_string(),
        }
    }
}

/// The account that sends an SMS message.
pub(super) struct SmsAccount {
    pub(super) key: ResourceKey,
    pub(super) settings: SmsSettings,
}

pub(super) fn recipient(
    catalog: &CatalogView,
    sender: &ResourceKey,
    protocol: DeliveryProtocol,
    address: &str,
) -> Option<DeliveryRecipient> {
    let address = address.to_owned();
    Some(match protocol {
        DeliveryProtocol::Http | DeliveryProtocol::Https => DeliveryRecipient::Url(address),
        DeliveryProtocol::Lambda => DeliveryRecipient::Function(address),
        DeliveryProtocol::Email | DeliveryProtocol::EmailJson => {
            DeliveryRecipient::Mailbox { address, is_json: protocol == DeliveryProtocol::EmailJson }
        }
        DeliveryProtocol::Sms => {
            DeliveryRecipient::Phone { number: address, account: SmsAccount::of(catalog, sender) }
        }
        DeliveryProtocol::Application => DeliveryRecipient::Device(EndpointRef::read(&address)?),
        // Topics deliver to queues and delivery streams directly.
        DeliveryProtocol::Sqs | DeliveryProtocol::Firehose => return None,
    })
}

impl SmsAccount {
    /// The account that a resource belongs to.
    fn of(catalog: &CatalogView, sender: &ResourceKey) -> SmsAccount {
        let key = text_messages_key(&sender.account, &sender.region);
        let view = catalog.local_resource::<TextMessages>(&key);
        let settings =
            view.map_or_else(|| SmsSettings::of(&BTreeMap::new()), |view| view.settings.clone());
        SmsAccount { key, settings }
    }
}
