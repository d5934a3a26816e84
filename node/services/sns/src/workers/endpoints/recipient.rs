//! Resolves a subscription's protocol and address to a recipient.

use std::collections::BTreeMap;

use api_sns::endpoint::Protocol;
use api_sns::platform::EndpointRef;
use api_sns::sms::SmsSettings;
use node_core::routing::catalog::CatalogView;
use raft::command::catalog::ResourceKey;

use crate::view::{TextMessages, text_messages_key};

/// The recipient of a message.
pub(super) enum Recipient {
    Url(String),
    /// The ARN of a function.
    Function(String),
    Mailbox {
        address: String,
        is_json: bool,
    },
    Phone {
        number: String,
        account: Account,
    },
    Device(EndpointRef),
}

impl Recipient {
    /// The address as it appears in a subscription.
    pub(super) fn address(&self) -> String {
        match self {
            Recipient::Url(address)
            | Recipient::Function(address)
            | Recipient::Mailbox { address, .. }
            | Recipient::Phone { number: address, .. } => address.clone(),
            Recipient::Device(device) => device.to_string(),
        }
    }
}

/// The account that sends an SMS message.
pub(super) struct Account {
    pub(super) key: ResourceKey,
    pub(super) settings: SmsSettings,
}

pub(super) fn recipient(
    catalog: &CatalogView,
    sender: &ResourceKey,
    protocol: Protocol,
    address: &str,
) -> Option<Recipient> {
    let address = address.to_owned();
    Some(match protocol {
        Protocol::Http | Protocol::Https => Recipient::Url(address),
        Protocol::Lambda => Recipient::Function(address),
        Protocol::Email | Protocol::EmailJson => {
            Recipient::Mailbox { address, is_json: protocol == Protocol::EmailJson }
        }
        Protocol::Sms => {
            Recipient::Phone { number: address, account: Account::of(catalog, sender) }
        }
        Protocol::Application => Recipient::Device(EndpointRef::read(&address)?),
        // Topics deliver to queues and delivery streams directly.
        Protocol::Sqs | Protocol::Firehose => return None,
    })
}

impl Account {
    /// The account that a resource belongs to.
    fn of(catalog: &CatalogView, sender: &ResourceKey) -> Account {
        let key = text_messages_key(&sender.account, &sender.region);
        let view = catalog.resource_here::<TextMessages>(&key);
        let settings =
            view.map_or_else(|| SmsSettings::of(&BTreeMap::new()), |view| view.settings.clone());
        Account { key, settings }
    }
}
