//! External gateways: email, SMS, push and Lambda.

use std::sync::Arc;

use crate::inbox::Inbox;

/// The gateway settings. A protocol that lacks its gateway cannot be subscribed.
#[derive(Clone, Debug, Default)]
pub struct Gateways {
    /// The mail server.
    pub mail: Option<Mail>,
    /// The URL of the SMS gateway.
    pub texts: Option<String>,
    /// Receives emails and SMS messages that have no gateway. Only `dev` has an inbox.
    pub inbox: Option<Arc<Inbox>>,
    /// The Lambda endpoints.
    pub functions: Vec<Functions>,
    /// Limits on concurrent calls per function.
    pub function_calls: super::FunctionCalls,
    /// Overrides the address of Firebase Cloud Messaging.
    pub fcm: Option<String>,
    /// Overrides the addresses of the Apple Push Notification service.
    pub apns: Option<String>,
}

/// SMTP settings.
#[derive(Clone, Debug)]
pub struct Mail {
    /// The server's URL, such as `smtps://user:password@smtp.example.com`.
    pub url: String,
    /// The sender's address.
    pub from: String,
}

/// The Lambda endpoint of one function, or the default endpoint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Functions {
    /// The function's name; `None` for the default endpoint.
    pub name: Option<String>,
    /// A service that implements Lambda's Invoke API. A URL with a path addresses a single
    /// function.
    pub url: String,
}

impl Functions {
    /// Parses `[NAME=]URL`.
    pub fn parse(text: &str) -> Option<Functions> {
        let (name, url) = match text.split_once('=') {
            Some((name, url)) if !name.contains(':') => (Some(name.to_owned()), url),
            _ => (None, text),
        };
        is_http(url).then(|| Functions {
            name,
            url: url.trim_end_matches('/').to_owned(),
        })
    }
}

/// Whether a string is an HTTP or HTTPS URL with a host.
pub fn is_http(url: &str) -> bool {
    let uri: Option<http::Uri> = url.parse().ok();
    uri.is_some_and(|uri| {
        matches!(uri.scheme_str(), Some("http" | "https")) && uri.host().is_some()
    })
}

#[cfg(test)]
mod tests {
    use super::Functions;

    #[test]
    fn a_function_may_have_a_place_of_its_own() {
        let parse = |text: &str| Functions::parse(text).map(|found| (found.name, found.url));
        let url = "http://localhost:9000/2015-03-31/functions/function/invocations";
        let one = parse(&format!("orders={url}")).unwrap();
        assert_eq!(one, (Some("orders".to_owned()), url.to_owned()));
        let all = parse("http://localhost:9000/?a=b").unwrap();
        assert_eq!(all, (None, "http://localhost:9000/?a=b".to_owned()));
        assert_eq!(parse("orders"), None);
    }
}
