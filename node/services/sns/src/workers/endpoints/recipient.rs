//! Who gets a message: what a subscription's protocol and address stand for.

use std::collections::BTreeMap;

use api_sns::endpoint::Protocol;
use api_sns::platform::EndpointRef;
use api_sns::sms::SmsSettings;
use node_core::routing::catalog::CatalogView;
use raft::command::catalog::ResourceKey;

use crate::view::{TextMessages, text_messages_key};

/// Who gets a message.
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
    /// What a subscription calls it.
    pub(super) fn address(&self) -> String {
        match self {
            Recipient::Url(address)
            | Recipient::Function(address)
            | Recipient::Mailbox { address, .. }
            | Recipient::Phone {
                number: address, ..
            } => address.clone(),
            Recipient::Device(device) => device.to_string(),
        }
    }
}

/// Whose text message it is.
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
        Protocol::Email | Protocol::EmailJson => Recipient::Mailbox {
            address,
            is_json: protocol == Protocol::EmailJson,
        },
        Protocol::Sms => Recipient::Phone {
            number: address,
            account: Account::of(catalog, sender),
        },
        Protocol::Application => Recipient::Device(EndpointRef::read(&address)?),
        // Topics hand messages to queues themselves, and nothing else can subscribe.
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
