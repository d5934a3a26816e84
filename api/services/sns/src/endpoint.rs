//! Subscription endpoints: a protocol and a matching address.

use std::fmt;

use api_sqs::queue_arn::QueueArn;
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::types::AccountId;

use super::errors::{self, invalid, invalid_because};
use super::platform::EndpointRef;
use super::sms::PhoneNumber;
use super::topic_name::TopicName;
use super::wire::required;

/// A delivery protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DeliveryProtocol {
    /// To a platform endpoint.
    Application,
    /// As text in an email.
    Email,
    /// As JSON in an email.
    EmailJson,
    /// To a delivery stream.
    Firehose,
    /// By HTTP.
    Http,
    /// By HTTPS.
    Https,
    /// To a function.
    Lambda,
    /// As an SMS.
    Sms,
    /// To a queue.
    Sqs,
}

impl DeliveryProtocol {
    /// All protocols.
    pub const ALL: [DeliveryProtocol; 9] = [
        DeliveryProtocol::Application,
        DeliveryProtocol::Email,
        DeliveryProtocol::EmailJson,
        DeliveryProtocol::Firehose,
        DeliveryProtocol::Http,
        DeliveryProtocol::Https,
        DeliveryProtocol::Lambda,
        DeliveryProtocol::Sms,
        DeliveryProtocol::Sqs,
    ];

    /// Its name in requests.
    pub fn as_str(self) -> &'static str {
        match self {
            DeliveryProtocol::Application => "application",
            DeliveryProtocol::Email => "email",
            DeliveryProtocol::EmailJson => "email-json",
            DeliveryProtocol::Firehose => "firehose",
            DeliveryProtocol::Http => "http",
            DeliveryProtocol::Https => "https",
            DeliveryProtocol::Lambda => "lambda",
            DeliveryProtocol::Sms => "sms",
            DeliveryProtocol::Sqs => "sqs",
        }
    }

    /// The protocol of that name.
    pub fn named(name: &str) -> Option<DeliveryProtocol> {
        DeliveryProtocol::ALL.into_iter().find(|protocol| protocol.as_str() == name)
    }

    /// Whether the owner of an address has to confirm every subscription. For a queue, see
    /// [`SubscriptionEndpoint::needs_confirmation`].
    pub fn needs_confirmation(self) -> bool {
        use DeliveryProtocol::{Email, EmailJson, Http, Https};
        matches!(self, Email | EmailJson | Http | Https)
    }

    /// Whether it can deliver a message without the envelope around it.
    pub(crate) fn delivers_raw(self) -> bool {
        use DeliveryProtocol::{Firehose, Http, Https, Sqs};
        matches!(self, Firehose | Http | Https | Sqs)
    }

    /// Whether it takes messages of more than 256 KiB.
    pub(crate) fn takes_large_messages(self) -> bool {
        use DeliveryProtocol::{Firehose, Lambda, Sqs};
        matches!(self, Firehose | Lambda | Sqs)
    }
}

impl fmt::Display for DeliveryProtocol {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// The destination of a subscription's messages.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SubscriptionEndpoint {
    /// The delivery protocol.
    pub protocol: DeliveryProtocol,
    /// The URL, the ARN, the phone number or the address.
    pub address: String,
}

impl SubscriptionEndpoint {
    /// Validates an endpoint for a subscription to a topic.
    pub(super) fn check(
        protocol: Option<String>,
        address: Option<String>,
        topic: &TopicName,
    ) -> Result<SubscriptionEndpoint, ApiError> {
        let name = required(protocol, "protocol")?;
        let protocol = DeliveryProtocol::named(&name).ok_or_else(|| {
            invalid(format_args!("Amazon SNS does not support this protocol string: {name}"))
        })?;
        if topic.is_fifo() && protocol != DeliveryProtocol::Sqs {
            return Err(invalid(format_args!("Invalid protocol type: {protocol}")));
        }
        let address = check_address(protocol, address.unwrap_or_default())?;
        let endpoint = SubscriptionEndpoint { protocol, address };
        if endpoint.is_fifo_queue() && !topic.is_fifo() {
            let reason = "FIFO SQS Queues can not be subscribed to standard SNS topics";
            // AWS says twice that it is invalid.
            return Err(invalid(invalid_because("Endpoint", reason).message()));
        }
        Ok(endpoint)
    }

    /// Whether its owner has to confirm a subscription that the account `subscriber` makes.
    pub fn needs_confirmation(&self, subscriber: &AccountId) -> bool {
        self.protocol.needs_confirmation()
            || self.queue().is_some_and(|queue| queue.0.account != *subscriber)
    }

    /// The queue, if it is one.
    pub fn queue(&self) -> Option<QueueArn> {
        let is_queue = self.protocol == DeliveryProtocol::Sqs;
        is_queue.then(|| QueueArn::read(&self.address)).flatten()
    }

    /// The app on a device, if it is one.
    pub fn app(&self) -> Option<EndpointRef> {
        let is_app = self.protocol == DeliveryProtocol::Application;
        is_app.then(|| EndpointRef::read(&self.address)).flatten()
    }

    /// The phone, if it is one. Its address need not have the plus sign.
    pub fn phone(&self) -> Option<PhoneNumber> {
        let digits = self.address.trim_start_matches('+');
        let is_phone = self.protocol == DeliveryProtocol::Sms;
        is_phone.then(|| PhoneNumber::parse(&format!("+{digits}"))).flatten()
    }

    /// Whether it is a FIFO queue.
    pub(crate) fn is_fifo_queue(&self) -> bool {
        self.queue().is_some_and(|queue| queue.0.name.is_fifo())
    }
}

/// An endpoint's address as lists and logs show it: the password of a URL is `****`, as on AWS.
/// Only `GetSubscriptionAttributes` shows the whole URL.
pub fn hide_password(address: &str) -> String {
    let hidden = || {
        let (scheme, rest) = address.split_once("://")?;
        let authority = rest.split(['/', '?', '#']).next()?;
        let (credentials, _) = authority.rsplit_once('@')?;
        let (user, _) = credentials.split_once(':')?;
        Some(format!("{scheme}://{user}:****{}", &rest[credentials.len()..]))
    };
    hidden().unwrap_or_else(|| address.to_owned())
}

/// Validates and normalises an address. Phone numbers lose their separators.
fn check_address(protocol: DeliveryProtocol, address: String) -> Result<String, ApiError> {
    let (fits, rejection) = match protocol {
        DeliveryProtocol::Application => {
            let rejection = format!("Application endpoint arn invalid:{address}");
            (EndpointRef::read(&address).is_some(), rejection)
        }
        DeliveryProtocol::Email | DeliveryProtocol::EmailJson => {
            (is_email(&address), "Email address".to_owned())
        }
        DeliveryProtocol::Firehose => (
            is_resource(&address, "firehose", "deliverystream/"),
            "Firehose endpoint ARN".to_owned(),
        ),
        DeliveryProtocol::Http | DeliveryProtocol::Https => {
            let host = address.strip_prefix(protocol.as_str());
            let host = host.and_then(|rest| rest.strip_prefix("://"));
            (
                host.is_some_and(|host| !host.is_empty()),
                "Endpoint must match the specified protocol".to_owned(),
            )
        }
        DeliveryProtocol::Lambda => {
            (is_resource(&address, "lambda", "function:"), "Lambda endpoint ARN".to_owned())
        }
        DeliveryProtocol::Sms => {
            let number = phone_number(&address);
            return number.ok_or_else(|| {
                let message = format!("Invalid SMS endpoint: {address}");
                ApiError::new(&errors::INVALID_PARAMETER, message)
            });
        }
        DeliveryProtocol::Sqs => {
            (QueueArn::read(&address).is_some(), "SQS endpoint ARN".to_owned())
        }
    };
    if fits { Ok(address) } else { Err(invalid(rejection)) }
}

fn is_email(address: &str) -> bool {
    let parts = address.split_once('@');
    let plain = !address.contains(|c: char| c.is_whitespace() || c.is_control());
    plain
        && parts
            .is_some_and(|(who, host)| !who.is_empty() && !host.is_empty() && !host.contains('@'))
}

fn is_resource(arn: &str, service: &str, kind: &str) -> bool {
    Arn::parse(arn).is_some_and(|arn| {
        let name = arn.resource.strip_prefix(kind);
        arn.service == service
            && !arn.region.is_empty()
            && !arn.account.is_empty()
            && name.is_some_and(|name| !name.is_empty())
    })
}

/// A phone number without the single separators between its digits.
fn phone_number(text: &str) -> Option<String> {
    let digits = text.strip_prefix('+').unwrap_or(text);
    let groups: Vec<&str> = digits.split(['-', ' ', '.', '/']).collect();
    let is_number = |group: &&str| !group.is_empty() && group.bytes().all(|b| b.is_ascii_digit());
    let number = groups.concat();
    let fits = groups.iter().all(is_number) && PhoneNumber::parse(&format!("+{number}")).is_some();
    fits.then(|| format!("{}{number}", if text.starts_with('+') { "+" } else { "" }))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(topic: &str, protocol: &str, address: &str) -> Result<String, String> {
        let topic = TopicName::parse(topic).unwrap();
        let endpoint =
            SubscriptionEndpoint::check(Some(protocol.into()), Some(address.into()), &topic);
        let address = endpoint.map(|endpoint| endpoint.address);
        address.map_err(|error| error.message().replacen("Invalid parameter: ", "", 1))
    }

    #[test]
    fn an_address_fits_its_protocol() {
        const UUID: &str = "0123abcd-0000-4000-8000-000000000001";
        let app = format!("arn:aws:sns:us-east-1:000000000000:endpoint/GCM/app/{UUID}");
        for (protocol, address) in [
            ("sqs", "arn:aws:sqs:us-east-1:000000000000:orders"),
            ("lambda", "arn:aws:lambda:us-east-1:000000000000:function:f"),
            ("firehose", "arn:aws:firehose:us-east-1:000000000000:deliverystream/s"),
            ("http", "http://127.0.0.1:8000/hook"),
            ("https", "https://example.com"),
            ("email", "a@example.com"),
            ("email-json", "a@example.com"),
            ("sms", "+15551234567"),
            ("application", &app),
        ] {
            assert_eq!(check("news", protocol, address).as_deref(), Ok(address));
        }
        assert_eq!(check("news", "sms", "+15/55-123.4567").as_deref(), Ok("+15551234567"));
    }

    #[test]
    fn a_password_is_hidden() {
        for secret in ["secret", "a:b@c", ""] {
            let url = format!("https://user:{secret}@host:8/in?a=b@c");
            assert_eq!(hide_password(&url), "https://user:****@host:8/in?a=b@c");
        }
        for plain in ["https://user@host:8/", "http://host:8/a:b@c", "a@example.com"] {
            assert_eq!(hide_password(plain), plain);
        }
    }

    #[test]
    fn a_phone_is_known_without_the_plus_sign() {
        let endpoint =
            |protocol| SubscriptionEndpoint { protocol, address: "15551234567".to_owned() };
        let phone = endpoint(DeliveryProtocol::Sms).phone();
        assert_eq!(phone, PhoneNumber::parse("+15551234567"));
        assert_eq!(endpoint(DeliveryProtocol::Email).phone(), None);
        assert_eq!(endpoint(DeliveryProtocol::Application).app(), None);
    }

    #[test]
    fn other_addresses_are_rejected_in_the_words_of_aws() {
        for (protocol, address, rejection) in [
            ("sqs", "http://localhost/queue", "SQS endpoint ARN"),
            ("lambda", "f", "Lambda endpoint ARN"),
            ("http", "https://a", "Endpoint must match the specified protocol"),
            ("http", "a", "Endpoint must match the specified protocol"),
            ("email", "this is not an email", "Email address"),
            ("email", "a@b@c", "Email address"),
            ("application", "x", "Application endpoint arn invalid:x"),
            ("sms", "+15--551234567", "Invalid SMS endpoint: +15--551234567"),
            ("fax", "1", "Amazon SNS does not support this protocol string: fax"),
            (
                "sqs",
                "arn:aws:sqs:us-east-1:000000000000:orders.fifo",
                "Invalid parameter: Endpoint Reason: FIFO SQS Queues can not be subscribed to \
                 standard SNS topics",
            ),
        ] {
            assert_eq!(check("news", protocol, address), Err(rejection.to_owned()));
        }
    }

    #[test]
    fn fifo_topics_take_queues_only() {
        for queue in ["orders", "orders.fifo"] {
            let arn = format!("arn:aws:sqs:us-east-1:000000000000:{queue}");
            assert!(check("news.fifo", "sqs", &arn).is_ok());
        }
        let rejected = check("news.fifo", "email", "a@example.com");
        assert_eq!(rejected, Err("Invalid protocol type: email".to_owned()));
    }
}
